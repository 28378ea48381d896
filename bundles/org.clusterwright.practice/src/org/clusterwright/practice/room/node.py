"""A node: its disk, its power and its processes."""
import io
import itertools
import os
import pathlib
import signal
import socket
import stat
import subprocess
import tarfile
import threading
import time

import journal
from network import Port
from system import Refused, background, lock, run, serve, unix_listener

LAB = pathlib.Path("/run/lab")
MAX_OUTPUT = 4 << 20
SSHD_START_SECONDS = 10
boots = itertools.count(1)


def key_pair(path):
    run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "practice", "-f", str(path))
    return path.read_text(), path.with_suffix(".pub").read_text()


def ssh_port():
    """A port of the host's loopback address. It refuses connections until a node gets it."""
    port = socket.socket()
    port.bind(("127.0.0.1", 0))
    return port


def own_uptime():
    """Options of unshare that make /proc/uptime count from now, if the kernel can."""
    return ["--time", f"--boottime=-{int(time.clock_gettime(time.CLOCK_BOOTTIME))}"] if os.path.exists("/proc/self/ns/time") else []


class Node:
    # Seconds from power to the operating system; None waits for boot(). A node that was back at once would return before anything had moved.
    firmware_seconds = 15

    def __init__(self, plan, ssh, added=False):
        self.name = plan["name"]
        self.plan = plan
        self.directory = LAB / "nodes" / self.name
        self.ports = [Port(port, added) for port in plan["ports"]]
        self.ssh = ssh
        self.state = "OFF"
        self.fed = True
        self.was_on = False
        self.process = None
        self.cgroup = None
        self.firmware = None
        self.booted_at = 0.0

    def install(self, files):
        """Gives it a disk of limited size on top of the image. The node unpacks the files itself, in node.sh."""
        disk = self.directory / "disk"
        disk.mkdir(parents=True)
        run("mount", "-t", "tmpfs", "-o", f"mode=755,size={self.plan['diskMiB']}m", "disk", str(disk))
        for directory in disk / "upper", disk / "work", self.directory / "root":
            directory.mkdir()
        run("mount", "-t", "overlay", "-o", f"userxattr,lowerdir=/run/image,upperdir={disk}/upper,workdir={disk}/work", "disk", str(self.directory / "root"))
        private_key, self.host_key = key_pair(self.directory / "host_key")
        files = [(file["path"], file["mode"], file["text"].encode()) for file in self.plan["files"]] + files
        files.append(("/etc/practice/host_key", 0o600, private_key.encode()))
        with tarfile.open(self.directory / "files.tar", "w") as archive:
            for path, mode, content in files:
                entry = tarfile.TarInfo(path.lstrip("/"))
                entry.mode, entry.size, entry.mtime = mode, len(content), int(disk.stat().st_mtime)
                archive.addfile(entry, io.BytesIO(content))
        serve(unix_listener(str(self.directory / "stand-in.socket")), self.hear_stand_in)
        self.ssh.listen()
        serve(self.ssh, self.forward_ssh)

    def extend(self, plan):
        """Gives it the ports and addresses of a changed design as well, and moves its power cords."""
        self.plan = plan
        for wanted in plan["ports"]:
            port = next((port for port in self.ports if port.plan["device"] == wanted["device"]), None)
            if port:
                port.extend(wanted)
                continue
            port = Port(wanted, added=True)
            if self.process:
                port.create(f"/proc/{self.process.pid}/ns/net")
            self.ports.append(port)

    def adopt(self, plan):
        """Leaves it only the ports and addresses of the design that it was extended for."""
        ports = {port.plan["device"]: port for port in self.ports}
        self.ports = [ports.pop(wanted["device"]) for wanted in plan["ports"]]
        for port in ports.values():
            port.remove()
        for port, wanted in zip(self.ports, plan["ports"]):
            port.key = wanted["id"]
            port.change(wanted)

    def give_up(self, addresses):
        """A node that has left the design must not answer for addresses that now belong to others."""
        for port in self.ports:
            kept = [own for own in port.plan["addresses"] if own.partition("/")[0] not in addresses]
            port.change({**port.plan, "addresses": kept})

    def power_on(self, device="", cause="", by="", seconds=None):
        if self.state != "OFF" or not self.fed:
            return
        self.state = "FIRMWARE"
        journal.note("POWER_ON", f"{self.name} was switched on{cause}", self.name, device, by)
        if Node.firmware_seconds is not None:
            self.firmware = threading.Timer(seconds or Node.firmware_seconds, self.leave_firmware)
            self.firmware.start()

    def power_off(self, device="", cause="", by=""):
        if self.state == "OFF":
            return
        self.state = "OFF"
        self.firmware = None
        if self.process:
            (self.cgroup / "cgroup.kill").write_text("1")
            self.process = None
        for port in self.ports:
            port.remove()
        journal.forget(self.name)
        journal.note("POWER_OFF", f"{self.name} was switched off{cause}", self.name, device, by)

    def feed(self, fed, device, cause, by):
        """Power arrives at its supplies or goes away. Like most servers, it then returns to the state it had."""
        if fed == self.fed:
            return
        self.fed = fed
        if not fed:
            self.was_on = self.state != "OFF"
            self.power_off(device, cause, by)
        elif self.was_on:
            self.power_on(device, cause, by)

    def hang(self):
        self.require_running()
        (self.cgroup / "cgroup.freeze").write_text("1")
        self.state = "HUNG"
        self.update_ports()
        journal.note("HUNG", f"{self.name} crashed", self.name)

    def update_ports(self):
        for port in self.ports:
            port.update(self.state == "RUNNING")

    def leave_firmware(self):
        with lock:
            if self.firmware is threading.current_thread():
                self.boot(True)

    def boot(self, with_cluster):
        """Starts systemd in new namespaces. A user namespace of its own leaves the node's root without any rights over the room."""
        self.firmware = None
        self.cgroup = pathlib.Path(f"/sys/fs/cgroup/boot-{next(boots)}")
        self.cgroup.mkdir()
        console = self.directory / "disk" / "console"
        with open(console, "w") as output:
            process = self.process = subprocess.Popen(
                ["unshare", "--user", "--net", "sh", "-c", 'echo; read -r _; exec "$@"', "-",
                 "unshare", "--mount", "--uts", "--ipc", "--pid", "--cgroup", *own_uptime(), "--fork",
                 "bash", LAB / "room/node.sh", self.directory, self.plan["hostName"], "practice-cluster.target" if with_cluster else "practice.target"],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=output, start_new_session=True)
        background(self.await_end, process, self.cgroup)
        with process.stdin, process.stdout:
            process.stdout.readline()
            (self.cgroup / "cgroup.procs").write_text(str(process.pid))
            # When memory runs out, the kernel should end something on a node rather than the room.
            for file, text in ("uid_map", "0 0 65536"), ("gid_map", "0 0 65536"), ("oom_score_adj", "500"):
                pathlib.Path(f"/proc/{process.pid}/{file}").write_text(text)
            for port in self.ports:
                port.create(f"/proc/{process.pid}/ns/net")
            os.write(process.stdin.fileno(), b"\n")
            if not process.stdout.readline():
                raise Refused(f"{self.name} does not boot: {self.console()}")
        self.state = "RUNNING"
        self.booted_at = time.monotonic()
        self.update_ports()
        journal.note("BOOTED", f"{self.name} booted", self.name)

    def await_end(self, process, cgroup):
        """The kernel ends a process 1 with SIGHUP if it asks for a reboot, and with SIGINT if it powers off."""
        status = abs(process.wait()) % 128
        with lock:
            if process is self.process:
                asked = status in (0, signal.SIGHUP, signal.SIGINT)
                self.power_off(cause=" by its own operating system" if asked else " because its process 1 died; the practice cluster may have run out of memory")
                if status == signal.SIGHUP:
                    self.power_on(cause=" again for a reboot")
        for _ in range(100):
            if subprocess.run(["find", cgroup, "-depth", "-type", "d", "-delete"], capture_output=True).returncode == 0:
                break
            time.sleep(0.2)

    def require_running(self):
        """The directory of its namespaces."""
        with lock:
            if self.state != "RUNNING":
                raise Refused(f"{self.name} " + {"OFF": "is off", "FIRMWARE": "is still booting", "HUNG": "has crashed"}[self.state])
            return f"/proc/{self.process.pid}/ns"

    def execute(self, command, seconds):
        namespaces = self.require_running()
        enter = [f"--{option}={namespaces}/{file}" for option, file in (
            ("user", "user"), ("mount", "mnt"), ("net", "net"), ("uts", "uts"), ("ipc", "ipc"), ("cgroup", "cgroup"), ("pid", "pid_for_children"))]
        with subprocess.Popen(["timeout", "--kill-after=1", str(seconds), "nsenter", *enter, "--", "env", "HOME=/root", *command],
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            output = process.stdout.read(MAX_OUTPUT)
        return {"exit": process.returncode, "output": output.decode(errors="replace")}

    def console(self):
        return self.tail(self.directory / "disk/console", 1000).strip()

    def log(self):
        return self.tail(self.directory / "disk/upper/var/log/messages", MAX_OUTPUT)

    @staticmethod
    def tail(path, size):
        """The end of a file that the node may have replaced with a link or a pipe."""
        if path.resolve() != path or not path.exists():
            return ""
        with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
            status = os.fstat(file.fileno())
            if not stat.S_ISREG(status.st_mode):
                return ""
            file.seek(max(0, status.st_size - size))
            return file.read(size).decode(errors="replace")

    def hear_stand_in(self, connection):
        connection.settimeout(5)
        line = connection.makefile(errors="replace").readline(300)
        with lock:
            if self.state != "OFF":
                journal.hear_stand_in(self.name, line)

    def forward_ssh(self, connection):
        """Like a console, this works whatever happens to the node's networks. A node that has crashed accepts the connection and says nothing."""
        with lock:
            if self.state not in ("RUNNING", "HUNG"):
                return
            network = f"--net=/proc/{self.process.pid}/ns/net"
            # A node counts as running before its sshd listens. Whoever logs in right then should not be turned away.
            retries = max(0, int(5 * (self.booted_at + SSHD_START_SECONDS - time.monotonic())))
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        subprocess.run(["nsenter", network, "--setuid=65534", "--setgid=65534", "socat", "STDIO",
                        f"TCP:127.0.0.1:22,nodelay,retry={retries},interval=0.2"],
                       stdin=connection, stdout=connection, stderr=subprocess.DEVNULL)
