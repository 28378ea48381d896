"""What guests and containers need on their host."""
import glob
import json
import os
import re
from typing import Any, Dict, List, Tuple
from xml.etree import ElementTree
from ready_base import BAD, OK, UNKNOWN, Answer, Unasked, read
from ready_cib import Cib, is_on_for_agent
from ready_files import located
from ready_inquiry import GUESS, HINT, LIKELY, Inquiry, question, words_of
from ready_run import query, run
from ready_servers import complaint, test_configuration


@question("memory")
def ask_memory(cib: Cib, size: str) -> Answer:
    total = sum(map(int, re.findall(r"(?:Mem|Swap)Total: +(\d+)", read("/proc/meminfo")))) << 10
    if int(size) > total:
        return Answer(BAD, f"it needs {int(size) >> 20} MiB of memory, and the node has {total >> 20} MiB")
    return Answer(OK)


@question("libvirt")
def ask_libvirt(cib: Cib, network: str) -> Answer:
    """By its files, because a connection would start its daemon."""
    if not glob.glob("/run/libvirt/libvirt-sock") + glob.glob("/run/libvirt/virtqemud-sock"):
        return Answer(BAD, "libvirt has no socket in /run/libvirt")
    folders = ("/run/libvirt/network", "/etc/libvirt/qemu/networks/autostart")
    if network and not any(network + ".xml" in os.listdir(folder) for folder in folders if os.path.isdir(folder)):
        return Answer(BAD, f"libvirt's network {network} is not active")
    return Answer(OK)


@question("machine")
def ask_machine(cib: Cib, machine: str, emulator: str) -> Answer:
    # A guest's definition may name any program.
    if not re.fullmatch(r"/usr/(bin|libexec)/(qemu-system-\w+|qemu-kvm|kvm)", emulator):
        raise Unasked(f"{emulator} is not the system's QEMU")
    code, said = run([emulator, "-machine", "help"])
    return Answer(OK) if machine in said.split() else Answer(BAD, said if code else f"{emulator} has no {machine}")


def need_guest(inquiry: Inquiry) -> None:
    path = inquiry.resource.parameters.get("config", "")
    # The cluster may start libvirt and its networks, and the agent does with start_resources.
    is_started_later = is_on_for_agent(inquiry.resource.parameters.get("start_resources", "")) or any(
        not each.facts("is") for each in inquiry.waiting)
    inquiry.ask(HINT if is_started_later else GUESS, "libvirt", "")
    inquiry.ask(LIKELY, "path", path)
    text = inquiry.text(path)
    if text is None or os.path.exists(path):
        # The test driver parses it in virsh's own memory.
        test_configuration(inquiry, located("virsh"), lambda: path if text is None else guest_complaint(path))
    try:
        domain = ElementTree.fromstring(text or "")
    except ElementTree.ParseError:
        return
    if domain.get("type") == "kvm":
        inquiry.ask(LIKELY, "path", "/dev/kvm")
    for memory in domain.iterfind("memory"):
        unit = 1024 ** "BKMGT".index(memory.get("unit", "K")[0].upper())
        inquiry.ask(LIKELY, "memory", str(int(memory.text or 0) * unit))
    for file in domain.findall("os/loader") + domain.findall("os/kernel") + domain.findall("os/initrd"):
        inquiry.ask(LIKELY, "path", file.text or "/")
    emulator = domain.findtext("devices/emulator", "")
    if emulator and inquiry.ask(LIKELY, "program", emulator):
        for system in domain.iterfind("os/type[@machine]"):
            inquiry.ask(LIKELY, "machine", system.get("machine", ""), emulator)
    for source in domain.iterfind("devices/disk/source"):
        if source.get("startupPolicy", "mandatory") == "mandatory":
            disk = source.get("dev", source.get("file", ""))
            if disk:
                inquiry.ask(LIKELY, "device" if disk.startswith("/dev/") else "path", disk)
            else:
                inquiry.note(HINT, "device", "pool", Answer(UNKNOWN, "a disk is in a pool, or on the network"))
    need_guest_state(inquiry, domain)
    for source in domain.iterfind("devices/interface/source"):
        if source.get("network"):
            inquiry.ask(HINT if is_started_later else GUESS, "libvirt", source.get("network", ""))
        elif source.get("bridge") or source.get("dev"):
            inquiry.ask(LIKELY, "nic", source.get("bridge", source.get("dev", "")))


def need_guest_state(inquiry: Inquiry, domain: ElementTree.Element) -> None:
    """A node without these files would start the guest all the same, with other UEFI variables and another TPM."""
    if domain.find("devices/tpm/backend[@type='emulator']") is not None:
        inquiry.ask(LIKELY, "program", "swtpm")
    conf = f"/etc/libvirt/guest-state.d/{os.path.basename(domain.findtext('uuid', '').lower())}.conf"
    for store in re.findall("(?m)^/.*", read(conf)):
        for path in (conf, "/etc/libvirt/hooks/qemu.d/clusterwright-guest-state",
                     "/usr/local/sbin/clusterwright-guest-state"):
            inquiry.ask(LIKELY, "path", path, share=True)
        if store.startswith("/dev/"):
            inquiry.ask(LIKELY, "device", store)


def guest_complaint(path: str) -> str:
    said = complaint(run(["virsh", "-c", "test:///default", "define", "--file", path]), "^error", "Failed to def")
    # That driver lacks features which QEMU's has.
    if re.search("(?i)unsupported conf|not supported|capabilities|hypervisor", said) and "unknown" not in said:
        raise Unasked("only QEMU's driver could judge its definition: " + said)
    return said


def inspected(kind: str, name: str, form: str) -> Tuple[int, str]:
    # A connection to its socket would start it.
    if not os.path.exists("/run/docker.pid"):
        raise Unasked("docker is not running")
    return query(["docker", kind, "inspect", "--format", form, "--", name])


def stored(cib: Cib, kind: str) -> List[Dict[str, Any]]:
    """The images or containers of podman, by its files, because each of its commands writes to its store."""
    settings = re.sub("#.*", "", read("/etc/containers/storage.conf") or read("/usr/share/containers/storage.conf"))
    stores = re.findall('"(/[^"]*)"', settings) + ["/var/lib/containers/storage"]
    if os.geteuid() != 0 or any(map(cib.is_pending, stores)):
        raise Unasked(f"podman's {kind} cannot be read")
    indexes = [path for store in stores for path in glob.glob(f"{store}/*-{kind}/{kind}.json")]
    return [entry for index in indexes for entry in json.loads(read(index))]


def image_ids(cib: Cib, image: str) -> List[str]:
    name = image if ":" in image.split("/")[-1] else image + ":latest"
    found = []
    for entry in stored(cib, "images"):
        names = [form for each in entry.get("names", []) for form in (each, each.replace("/library/", "/"))]
        if any(("/" + each).endswith("/" + name) for each in names) or entry["id"].startswith(image) \
                or "@" in image and image.split("@")[1] in json.dumps(entry):
            found.append(entry["id"])
    return found


@question("image")
def ask_image(cib: Cib, image: str, engine: str) -> Answer:
    if engine == "docker":
        code, said = inspected("image", image, "found")
        return Answer(OK) if code == 0 else Answer(BAD if "No such image" in said else UNKNOWN, said)
    return Answer(OK) if image_ids(cib, image) else Answer(BAD, f"podman has no image {image}")


@question("container")
def ask_container(cib: Cib, name: str, image: str, engine: str) -> Answer:
    """An old container starts all the same, so it is only a doubt."""
    if engine == "docker":
        code, said = inspected("container", name, "{{.Image}}")
        is_old = code == 0 and said != inspected("image", image, "{{.Id}}")[1]
    else:
        is_old = any(name in entry.get("names", []) and entry["image"] not in image_ids(cib, image)
                     for entry in stored(cib, "containers"))
    if is_old:
        return Answer(UNKNOWN, f"it reuses the container {name}, which was made from another image than {image}")
    return Answer(OK)


def need_container(inquiry: Inquiry) -> None:
    values = inquiry.resource.parameters
    is_reused = is_on_for_agent(values.get("reuse", ""))
    if inquiry.ask(LIKELY, "program", inquiry.resource.type):
        weight = HINT if is_on_for_agent(values.get("allow_pull", "")) else LIKELY
        inquiry.ask(weight, "image", values.get("image", ""), inquiry.resource.type)
        if is_reused and inquiry.resource.is_unchanged:
            inquiry.ask(HINT, "container", values.get("name", inquiry.resource.id), values.get("image", ""),
                        inquiry.resource.type)
    words = words_of(re.sub(r"(--volume|--publish|--env-file)=", r"\1 ", values.get("run_opts", "")))
    for name, value in zip(words, words[1:]):
        source = value.split(":")[0]
        if name in ("-v", "--volume", "--env-file") and source.startswith("/"):
            if source not in values.get("mount_points", "").split(","):
                # A container that is reused has read its options long ago, and docker makes a missing directory.
                is_needed = not is_reused and (name == "--env-file" or inquiry.resource.type == "podman")
                inquiry.ask(LIKELY if is_needed else GUESS, "path", source)
        elif name in ("-p", "--publish") and ":" in value:
            host, _, port = value.rpartition(":")[0].rpartition(":")
            # Its packets are forwarded, and pass none of the rules for input.
            inquiry.ask(GUESS, "port", port, "udp" if value.endswith("/udp") else "tcp", host.strip("[]") or "0.0.0.0")
