"""hand_built_main.py SCRIPT LOGS DESCRIPTOR: builds a style of releng/bed takeover on two Debian 12 machines.

When the cluster runs, a line of JSON on the file descriptor says how to reach it. It ends with standard input.
The exit code is 1 if the build failed, or if a machine was fenced or has crashed."""
import fcntl
import json
import os
import shutil
import sys
from pathlib import Path

import image as images
from by_hand import run_script
from clock import EMULATED_STRETCH, Clock, has_kvm
from design import Design, Device, Disk, Network, Nic, Node, Resource
from host import Failure, digest, say
from rack import Rack, in_parallel
from snapshots import hardware_digest, is_complete

PACKAGES = ["--no-install-recommends", "corosync", "pacemaker", "pacemaker-cli-utils", "crmsh", "resource-agents",
            "fence-agents", "ipmitool", "drbd-utils"]
DATA_DISK = Disk("disk/by-id/share", 64 << 11, 512, "none", False, "", [])


def hardware() -> Design:
    """releng/beds/practice/takeover/styles/drbd.sh counts on these names and addresses."""
    networks = [Network("lan", "lan", 0, "192.168.10.0/24", "192.168.10.1", False, False),
                Network("sync", "sync", 0, "10.20.0.0/24", "", True, True)]
    nodes = [Node(f"nas{n}", f"nas{n}.example.com", [f"192.168.10.1{n}", f"10.20.0.1{n}"],
                  [Nic(f"eth{i}", f"52:54:00:00:0{n}:0{i + 1}", network.link, 0, "")
                   for i, network in enumerate(networks)],
                  [DATA_DISK], [Device(f"nas{n}", f"10.20.0.11{n}", "sync", "")], []) for n in (1, 2)]
    login = Resource("bmc", "fence_ipmilan", {"username": "admin", "password": "calvin"}, "")
    return Design("nas", "debian12", PACKAGES, networks, nodes, [], [], [login], {}, [])


def restore_built(rack: Rack, script: str, logs: Path) -> None:
    """Takes the snapshots that are missing, and deletes those that they replace."""
    folder = images.cache() / "snapshots-hand-built"
    blank = folder / hardware_digest(rack, rack.image) / "blank"
    built = blank.with_name("built") / digest(script)
    if not is_complete(blank):
        shutil.rmtree(folder, ignore_errors=True)
        blank.mkdir(parents=True)
        rack.install(blank)
        rack.save(blank)
    if not is_complete(built):
        shutil.rmtree(built.parent, ignore_errors=True)
        built.mkdir(parents=True)
        restore(rack, blank)
        run_script(rack, script, logs)
        expect_unharmed(rack)
        say("saving a snapshot")
        rack.save(built)
    restore(rack, built)


def restore(rack: Rack, snapshot: Path) -> None:
    rack.restore(snapshot)
    # On a busy host, the first login can take longer than ssh waits.
    in_parallel(lambda console: rack.clock.wait_until(console.connect, 120, f"{console.name} answers"),
                rack.consoles.values())


def expect_unharmed(rack: Rack) -> None:
    if rack.fenced or rack.panics():
        raise Failure(f"fenced: {rack.fenced}; kernel panics: {rack.panics()}")


def write_ssh_config(rack: Rack) -> Path:
    """It shares the consoles' connections, because a login takes seconds."""
    config, known_hosts = rack.work / "ssh_config", rack.work / "known_hosts"
    hosts, keys = [], []
    for name, console in rack.consoles.items():
        port = console.machine.hardware.console_port
        hosts.append(f"Host {name}\n    Port {port}\n    ControlPath {console.socket}\n")
        keys.append(f"[127.0.0.1]:{port} {console.run('cat /etc/ssh/ssh_host_ed25519_key.pub')}")
    known_hosts.write_text("".join(keys))
    config.write_text("".join(hosts) + f"Host *\n    HostName 127.0.0.1\n    User root\n"
                      f"    IdentityFile {rack.image.key}\n    UserKnownHostsFile {known_hosts}\n")
    return config


def serve(script: str, logs: Path, answer: int, work: Path) -> None:
    image = images.build("debian12", PACKAGES)
    rack = Rack(hardware(), image, Clock(1 if has_kvm() else EMULATED_STRETCH), work, logs, None)
    try:
        restore_built(rack, script, logs)
        # /proc is that of the caller's PID namespace.
        ready = {"sshConfig": str(write_ssh_config(rack)), "nodes": rack.nodes,
                 "network": f"/proc/{os.readlink('/proc/self')}/ns/net"}
        os.write(answer, json.dumps(ready).encode() + b"\n")
        sys.stdin.read()
        expect_unharmed(rack)
    except Failure:
        for console in (console for console in rack.consoles.values() if console.is_connected):
            (logs / f"{console.name}.log").write_text(console.attempt("journalctl --no-pager --quiet")[1])
        raise
    finally:
        rack.switch_off()


def main() -> int:
    script, logs, answer = sys.argv[1:]
    work = images.cache() / "running"
    images.cache().mkdir(parents=True, exist_ok=True)
    # This is the lock of releng/bed machines.
    with (images.cache() / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say("another run is under way; wait until it has ended")
            return 1
        try:
            shutil.rmtree(work, ignore_errors=True)
            work.mkdir()
            serve(Path(script).read_text(), Path(logs), int(answer), work)
        except Failure as failure:
            say(str(failure))
            return 1
        finally:
            shutil.rmtree(work, ignore_errors=True)
    return 0


if __name__ == "__main__":
    # Threads may still be waiting for a machine that is gone.
    os._exit(main())
