"""Whether the node would come back from a reboot, and leave the services to the cluster."""
import glob
import os
import re
from typing import Callable, Dict, List
from ready_base import BAD, OK, SCRATCH, UNKNOWN, Answer, NotChecked, ancestors, digest, mounts, once, read
from ready_base import unescaped
from ready_cib import Cib
from ready_inquiry import answer_to
from ready_run import approved, query, run
from ready_secrets import learn_secrets
from ready_servers import complaint
from ready_units import unit_of, units_of

COROSYNC_CONF = "/etc/corosync/corosync.conf"
# ReadinessScript fills this in.
NEXT_KERNEL = ""
# Nodes that differ in one of these cannot talk to each other.
AGREED = re.compile(r"totem\.(cluster_name|transport|crypto_cipher|crypto_hash)")


@once
def running_corosync() -> Dict[str, str]:
    """It needs the node's own /dev/shm, so the first call comes before protect_node."""
    said = query(["corosync-cmapctl", "totem.", "nodelist.", "quorum."], seconds=3)[1]
    return dict(re.findall(r"(?m)^(\S+) \(\w+\) = (.*)", said))


@once
def written_corosync() -> Dict[str, str]:
    """With the keys of corosync-cmapctl, as far as those follow from the file alone."""
    values: Dict[str, str] = {}
    path: List[str] = []
    for number, line in enumerate(map(str.strip, read(COROSYNC_CONF).splitlines())):
        if line.endswith("{") and not line.startswith("#"):
            name = line[:-1].strip()
            path.append(f"{name}.{number}" if name in ("node", "interface") else name)
        elif line == "}":
            del path[-1:]
        elif re.match(r"\w+\s*:", line):
            values[".".join(path + [line.split(":")[0].strip()])] = line.split(":", 1)[1].strip()
    return values


def corosync_file(cib: Cib) -> Answer:
    there = answer_to(cib, "path", COROSYNC_CONF)
    if there.state != OK:
        return there
    log = written_corosync().get("logging.logfile", "")
    if written_corosync().get("logging.to_logfile") == "yes" and not os.path.isdir(os.path.dirname(log) or "/"):
        return Answer(BAD, f"corosync cannot create its log file {log}")
    # Its test would open that file.
    text = re.sub(r"(?m)^\s*?(logfile|to_logfile|to_stderr)\s*:.*", "", read(COROSYNC_CONF))
    learn_secrets(text.replace("key:", "secret:").replace("token", ""))
    test = ["/bin/sh", "-c", 'cat > "$1" && exec "$0" -t -f -c "$1"', approved("corosync"), SCRATCH + "/corosync.conf"]
    said = complaint(run(test, given=text), "(?i)error|invalid|can't|could not", "exiting")
    if said and "invalid option" not in said:
        said = re.sub(r"\w+ \d+ [\d:.]+ \w+ +\[.*?] ", "", said)
        return Answer(BAD, "corosync: " + said.replace(SCRATCH, "/etc/corosync"))
    written, running = written_corosync(), running_corosync()
    if not running:
        raise NotChecked("corosync does not tell what it runs with")
    for key, value in written.items():
        if AGREED.fullmatch(key) and running.get(key, value) != value:
            return Answer(BAD, f"{COROSYNC_CONF} has {key} {value}, but the cluster runs with {running[key]}")
    if node_list(written) != node_list(running):
        odd = sorted(set(node_list(written)) ^ set(node_list(running)))
        return Answer(BAD, f"the nodes of {COROSYNC_CONF} differ from the running ones: " + "; ".join(odd))
    if int(written.get("totem.config_version", "0")) < int(running.get("totem.config_version", "0")):
        return Answer(BAD, f"{COROSYNC_CONF} has an older config_version than the running cluster")
    for key in ("quorum.two_node", "quorum.provider", "quorum.device.model"):
        if running.get(key, "0") not in ("0", written.get(key)):
            return Answer(BAD, f"{COROSYNC_CONF} lacks {key} {running[key]}, with which the cluster runs")
    return Answer(OK)


def node_list(values: Dict[str, str]) -> List[str]:
    return sorted(f"{values.get(key.rsplit('.', 1)[0] + '.name', 'a node')} has {key.split('.')[-1]} {value}"
                  for key, value in values.items() if re.fullmatch(r"nodelist\.node\.\d+\.ring\d_addr", key)
                  or key.endswith(".nodeid") and any(each.endswith(".nodeid") for each in written_corosync()))


def corosync_key(cib: Cib) -> Answer:
    """The verdict compares these facts among the nodes."""
    written = written_corosync()
    if written.get("totem.crypto_hash", "none") == "none" and written.get("totem.secauth") != "on" \
            or "totem.key" in written:
        return Answer(OK)
    path = written.get("totem.keyfile", "/etc/corosync/authkey")
    if not read(path):
        return Answer(UNKNOWN, f"{path} cannot be read")
    is_new = os.path.exists("/run/corosync.pid") and os.stat(path).st_ctime > os.stat("/run/corosync.pid").st_mtime
    return Answer(OK, "", {"path": path, "digest": digest(read(path)), "new": "yes" * is_new})


def cluster_start(cib: Cib) -> Answer:
    for name in ("corosync.service", "pacemaker.service"):
        if answer_to(cib, "unit", name).state != OK:
            return answer_to(cib, "unit", name)
        unit = unit_of(cib, name)
        # A site may have added units and commands of its own, which have not run since the last boot.
        required = [each for each in unit["Requires"].split() if each.endswith(".service")]
        answers = [answer_to(cib, "unit", each) for each in required]
        for each in [unit] + [unit_of(cib, each) for each in required]:
            commands = re.findall(r"path=(.*?) ; argv.*? ; ignore_errors=no", each["ExecStartPre"] + each["ExecStart"])
            answers += [answer_to(cib, "program", program) for program in commands]
        for answer in (each for each in answers if each.state == BAD):
            return Answer(BAD, f"{name} would not start: {answer.words}")
    return Answer(OK, "", {"enabled": unit_of(cib, "pacemaker.service")["UnitFileState"]})


def boot_units(cib: Cib) -> Answer:
    found = set()
    for resource in filter(cib.may_get, cib.resources.values()):
        values = resource.parameters
        file = values.get("configfile", values.get("config", "/etc/nginx/nginx.conf"))
        # A unit may run on every node if it is cloned, and beside an agent's server that has files of its own.
        is_usual = re.fullmatch(r"/etc/(\w+/)*(apache2|httpd|nginx|my|redis)\.co?nf", file)
        for name in units_of(resource) if (is_usual if resource.standard == "ocf" else not resource.is_cloned) else []:
            if unit_of(cib, name)["UnitFileState"] == "enabled":
                found.add(name)
        folder = os.path.dirname(values.get("config", values.get("pgdata", "") + "/"))
        if folder.startswith("/etc/postgresql/") and re.search(r"(?m)^\s*auto", read(folder + "/start.conf")):
            if unit_of(cib, "postgresql.service")["UnitFileState"] == "enabled":
                found.add("postgresql.service")
        if resource.type == "VirtualDomain":
            found.update(glob.glob("/etc/libvirt/qemu/autostart/" + glob.escape(os.path.basename(file))))
    if found:
        return Answer(BAD, "it would start at boot what only the cluster may start: " + ", ".join(sorted(found)))
    return Answer(OK)


def boot_mounts(cib: Cib) -> Answer:
    devices = {each.parameters.get("device") for each in cib.made.values()} - {"tmpfs", "none"}
    for fields in map(str.split, read("/etc/fstab").splitlines()):
        options = "".join(fields[3:4]).split(",")
        if len(fields) < 3 or fields[0].startswith("#") or "noauto" in options or not fields[1].startswith("/"):
            continue
        device, point = unescaped(fields[0]), ancestors(unescaped(fields[1]))[0]
        if point in cib.made or device in devices:
            return Answer(BAD, f"/etc/fstab mounts {device} at {point}, which only the cluster may do")
        if point not in mounts() and not {"nofail", "_netdev", "x-systemd.automount"} & set(options) \
                and re.match("/dev/|[A-Z]+=", device) and answer_to(cib, "device", device).state == BAD:
            return Answer(BAD, f"its boot would stop at {device} in /etc/fstab, which does not exist")
    return Answer(OK)


def next_kernel(cib: Cib) -> Answer:
    if not os.path.exists("/sys/module/drbd/version") or all(each.type != "drbd" for each in cib.resources.values()):
        return Answer(OK)
    code, said = run(["/bin/sh", "-c", NEXT_KERNEL], {"major": "8"})
    return Answer(BAD if "has no module" in said else UNKNOWN, re.split(r"\.\s", said)[0]) if code else Answer(OK)


BOOT_QUESTIONS: Dict[str, Callable[[Cib], Answer]] = {
    "corosync": corosync_file, "key": corosync_key, "start": cluster_start, "units": boot_units, "mounts": boot_mounts,
    "kernel": next_kernel}
