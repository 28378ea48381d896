"""The kernel's settings in a node's inventory, with SELinux's switches."""
import glob
import os
import re
from typing import Dict, List, Optional
from ready_base import Answer, Inventory, differs, lacks, once, read
from ready_cib import Cib
from ready_inquiry import Inquiry

# These are compared even if no file sets them.
USUAL_SETTINGS = """net.ipv4.ip_nonlocal_bind net.ipv6.ip_nonlocal_bind net.ipv4.ip_forward net.ipv6.conf.all.forwarding
net.ipv6.conf.all.disable_ipv6 net.ipv6.conf.lo.disable_ipv6 net.ipv6.bindv6only net.ipv4.conf.all.rp_filter
net.ipv4.conf.all.arp_ignore net.ipv4.conf.all.arp_announce net.ipv4.conf.all.route_localnet net.core.somaxconn
net.ipv4.ip_unprivileged_port_start net.ipv4.ip_local_port_range net.ipv4.ip_local_reserved_ports
net.ipv4.ip_default_ttl vm.overcommit_memory vm.max_map_count vm.nr_hugepages kernel.sem kernel.shmmax kernel.shmall
fs.aio-max-nr"""
# These make a service faster or safer, but none depends on them.
TUNING = re.compile(r"swappiness|dirty_|vfs_cache|printk|kernel\.sys|panic|keepalive|[_.][rw]mem|backlog|congestion|"
                    r"qdisc|_timeout|tw_reuse|slow_start|syncookies|martians|redirects|protected_|_restrict|core_")
SETTINGS_FOLDERS = ("/etc", "/run", "/usr/local/lib", "/usr/lib", "/lib")


def running_setting(name: str) -> Optional[str]:
    """None if this kernel does not have it."""
    path = "/proc/sys/" + name.translate(str.maketrans("./", "/."))
    if name.startswith("SELinux "):
        path = "/sys/fs/selinux/" + name.split()[1]
    if ".." in path or not os.path.isfile(path):
        return None
    return " ".join(read(path).split()[:1 if name.startswith("SELinux ") else None])


@once
def saved_settings() -> Dict[str, List[str]]:
    """The value and the file of each, in the order of sysctl.d(5)."""
    files = {os.path.basename(path): path for folder in reversed(SETTINGS_FOLDERS)
             for path in glob.glob(folder + "/sysctl.d/*.conf")}
    found = {}
    for path in [files[name] for name in sorted(files)] + ["/etc/sysctl.conf"]:
        for name, value in re.findall(r"(?m)^[ \t]*-?(\w[\w./-]*)[ \t]*=(.*)", read(path)):
            is_path = "/" in name.split(".")[0]
            found[name.translate(str.maketrans("./", "/.")) if is_path else name] = [" ".join(value.split()), path]
    return found


def take_settings(cib: Cib, running: List[Inquiry]) -> Inventory:
    """A value ends with " saved" if an administrator's file sets it."""
    own = {name for name, (_, path) in saved_settings().items() if path.startswith("/etc/")}
    selinux = glob.glob("/sys/fs/selinux/booleans/*") + glob.glob("/sys/fs/selinux/enforce")
    found = {}
    for name in sorted(own) + USUAL_SETTINGS.split() + ["SELinux " + path.split("/", 4)[4] for path in selinux]:
        value = running_setting(name)
        if value is not None and not (value == "0" and "booleans/" in name) and not re.search("key|secret", name):
            found[name] = value + " saved" * (name in own)
    return found


def compare_settings(own: Inventory, other: Inventory, node: str) -> List[Answer]:
    answers = []
    for name in sorted({*own, *other}):
        here, there = running_setting(name), other.get(name, "").replace(" saved", "")
        label = name.replace("booleans/", "boolean ")
        if here is None or name in other and here == there:
            continue
        if name not in other:
            answers.append(differs(f"{label} is set to {here}, and not on {node}"))
            continue
        # With these, 1 takes something away.
        off = "1" if re.search("disable|enforce|v6only", name) else "0"
        is_unset = other[name].endswith(" saved") and not own.get(name, "").endswith(" saved")
        # A container engine turns forwarding on when it needs that.
        is_off = here == off and "rp_filter" not in name and ("forward" not in name or other[name].endswith(" saved"))
        words = f"{label} is {here or 'empty'}, and {there or 'empty'} on {node}"
        answers.append(lacks(words) if (is_unset or is_off) and not TUNING.search(name) else differs(words))
    return answers
