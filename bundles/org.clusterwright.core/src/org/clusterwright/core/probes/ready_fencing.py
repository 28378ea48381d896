"""Whether a node could use a fence device. Nothing is switched."""
import re
from typing import Dict
from ready_base import BAD, OK, UNKNOWN, Answer, Session, Unasked
from ready_inquiry import GUESS, SURE, Inquiry, attempted
from ready_reservations import need_keys
from ready_run import approved, run
from ready_servers import complaint

FENCE_SECONDS = 5
FENCE_LIBRARY = "/usr/share/fence"
# A monitor that runs this often makes a login of ours needless.
FRESH_SECONDS = 60
# These take several sessions at once. A PDU often takes one, and ours could keep the fencer out.
ASKED_AGENTS = re.compile(r"fence_(ipmilan(plus)?|idrac|ilo[345]|imm|redfish|virsh|pve|vmware_rest|vmware_soap)")


def need_fence_device(inquiry: Inquiry, may_log_in: bool) -> None:
    device = inquiry.resource
    inquiry.is_understood = True
    if not device.type.startswith("fence_"):
        raise Unasked(f"only Pacemaker can run {device.type}")
    if not inquiry.ask(SURE, "program", device.type):
        return
    need_keys(inquiry)
    if re.fullmatch("fence_(ipmilan(plus)?|idrac|ilo[345]|imm)", device.type):
        inquiry.ask(SURE, "program", device.parameters.get("ipmitool_path", "ipmitool"))
    for name, value in device.parameters.items():
        if re.fullmatch("identity_file|key_file|passw(or)?d_script", name) and value.startswith("/"):
            inquiry.ask(SURE if name != "key_file" else GUESS, "path", value.split()[0])
    targets = re.split(r"[\s,;]+", device.parameters.get("pcmk_host_list", "").strip())
    # One node asks for all: the one that monitors the device, unless the device is for that node itself.
    askers = [node for node in sorted(device.started) + inquiry.cib.online if [node] != targets]
    is_fresh = 0 < device.monitored.get(inquiry.cib.node, 0) <= FRESH_SECONDS
    # A line break would add an option. "lrm://" stands for a secret that only Pacemaker reads.
    is_text = all(value != "lrm://" and value.isprintable() for value in device.parameters.values())
    if may_log_in and device.started and askers[:1] == [inquiry.cib.node] and not is_fresh and is_text \
            and ASKED_AGENTS.fullmatch(device.type) and not Session.unprotected:
        inquiry.note(SURE, "login", device.id, attempted(lambda: log_in(inquiry)))


def require_helpers(parameters: Dict[str, str]) -> None:
    """An agent runs what these parameters name."""
    for name, value in parameters.items():
        if re.fullmatch(r"\w+_script|(?!api_)\w+_path", name):
            if not re.fullmatch(r"/[\w./+@-]+", value):
                raise Unasked(f"no login was tried, because its {name} is not just the path of a program")
            approved(value)
        elif name == "ssh_options" and re.search(r"(?i:command|provider|include)|(^|\s)-\w*[FI]", value):
            raise Unasked("no login was tried, because its ssh_options can run a program")


def log_in(inquiry: Inquiry) -> Answer:
    device = inquiry.resource
    options = [f"{name}={value}" for name, value in device.parameters.items()
               if re.fullmatch(r"\w+", name) and not re.match("pcmk_|(action|option|delay|debug|verbose)", name)]
    # Without an action, an agent reboots. So it comes first, in case the input is cut short, and last, to win.
    given = "\n".join(["action=monitor"] + options + ["action=monitor", ""])
    require_helpers(device.parameters)
    said = complaint(run([device.type], {"HOME": "/root"}, given, seconds=FENCE_SECONDS, loads=[FENCE_LIBRARY]))
    said = re.sub(r"[\d-]+ [\d:,]+ ERROR: ", "", said)
    return Answer(UNKNOWN if "Read-only" in said else BAD, f"{device.type}: {said}") if said else Answer(OK)
