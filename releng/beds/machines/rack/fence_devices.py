"""BMCs and PDUs that the real fence agents can talk to."""
import socket
import socketserver
import subprocess
import threading
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO

from design import Device

IPMI_AGENTS = "fence_(ipmilan|ipmilanplus|idrac|imm|ilo[345])"
PDU_AGENTS = "fence_apc"


def serve(server: socketserver.BaseServer) -> None:
    threading.Thread(target=server.serve_forever, daemon=True).start()


class Bmc:
    """OpenIPMI's simulator, which passes every request about power on to chassis()."""

    def __init__(self, device: Device, logins: list[tuple[str, str]], folder: Path,
                 chassis: Callable[[str], str]) -> None:
        self.device = device
        self.folder = folder
        self.process: subprocess.Popen[bytes] | None = None
        folder.mkdir()
        self.set_logins(logins)
        (folder / "commands").write_text(
            "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n")
        name = f"bmc-{device.name}"
        (folder / "chassis.sh").write_text(f'echo "$*" | socat -t 60 - ABSTRACT-CONNECT:{name}\n')

        class Request(socketserver.StreamRequestHandler):
            def handle(self) -> None:
                self.wfile.write(chassis(self.rfile.readline().decode().strip()).encode())

        serve(socketserver.UnixStreamServer("\0" + name, Request))

    def set_logins(self, logins: list[tuple[str, str]]) -> None:
        users = "".join(f'user {number} true "{user}" "{password}" admin 10 none md2 md5 straight\n'
                        for number, (user, password) in enumerate(logins, 2))
        (self.folder / "lan.conf").write_text(
            f'name "bmc"\nset_working_mc 0x20\nstartlan 1\naddr {self.device.address} 623\npriv_limit admin\n'
            "allowed_auths_admin none md2 md5 straight\nguid a123456789abcdefa123456789abcdef\nendlan\n"
            f'chassis_control "sh chassis.sh"\n{users}')
        if self.process:
            self.set_powered(False)
            self.set_powered(True)

    def set_powered(self, powered: bool) -> None:
        if powered and not self.process:
            self.process = subprocess.Popen(
                ["ipmi_sim", "-n", "-c", "lan.conf", "-f", "commands", "-s", "."], cwd=self.folder,
                stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
        elif self.process and not powered:
            self.process.kill()
            self.process.wait()
            self.process = None


class Pdu:
    """A switched APC PDU with the telnet command line of firmware 5."""
    WILL_ECHO_AND_SUPPRESS_GO_AHEAD = b"\xff\xfb\x01\xff\xfb\x03"

    def __init__(self, device: Device, logins: list[tuple[str, str]], used: set[str],
                 switched: Callable[["Pdu", str], None]) -> None:
        self.device = device
        self.logins = logins
        self.switched = switched
        self.outlets = {outlet: True for outlet in sorted({str(n) for n in range(1, 9)} | used, key=int)}
        pdu = self

        class Login(socketserver.StreamRequestHandler):
            def handle(self) -> None:
                try:
                    pdu.converse(self.rfile, self.connection)
                except (EOFError, OSError):
                    pass

        server = socketserver.ThreadingTCPServer((device.address, 23), Login)
        server.daemon_threads = True
        serve(server)

    def converse(self, keys: BinaryIO, screen: socket.socket) -> None:
        def ask(prompt: str) -> str:
            screen.sendall(prompt.replace("\n", "\r\n").encode())
            line = b""
            while (key := keys.read(1)) != b"\r":
                if not key:
                    raise EOFError
                if key == b"\xff":
                    keys.read(2)  # The rest of a telnet negotiation.
                elif key >= b" ":
                    line += key
            return line.decode(errors="replace").strip()

        screen.sendall(self.WILL_ECHO_AND_SUPPRESS_GO_AHEAD)
        if (ask("\nUser Name : "), ask("Password  : ")) in self.logins:
            answer = "\n\nAmerican Power Conversion   Network Management Card AOS   v5.1.9\n"
            while (line := ask(answer + "\napc>")) not in ("4", "exit", "quit"):
                answer = self.obey(*line.partition(" ")[::2])

    def obey(self, command: str, outlet: str) -> str:
        if command == "olStatus":
            return "E000: Success\n" + "".join(f"{number}: Outlet {number}: {'On' if on else 'Off'}\n"
                                               for number, on in self.outlets.items())
        if command in ("olOn", "olOff") and outlet in self.outlets:
            self.outlets[outlet] = command == "olOn"
            self.switched(self, outlet)
            return "E000: Success\n"
        return "E101: Command Not Found\n"
