"""BMCs, PDUs and other hosts. Each has a network namespace with one port. The real fence agents talk to them."""
import concurrent.futures
import contextlib
import os
import pathlib
import re
import select
import shutil
import socket
import subprocess
import time

import journal
from network import Port
from system import background, in_network, lock, run, serve, unix_listener

# Between accepting "off" and the loss of power. It is what lets two nodes fence each other, as they do in real life.
OFF_SECONDS = 2
NOBODY = 65534
MOST_LOGINS = 10
# The values of the secrets that have been changed, by name. They are kept nowhere else.
secrets = {}


def filled(login):
    return {key: re.sub(r"@SECRET\(([\w.-]+)\)@", lambda name: secrets.get(name[1], "practice"), text)
            for key, text in login.items()}


def address_of(plan):
    return plan["port"]["addresses"][0]


class Host:
    """Answers ping; the quorum host also runs the real corosync-qnetd."""

    def __init__(self, plan, room, added):
        self.name = plan["name"]
        self.plan = plan
        self.room = room
        self.process = None
        self.port = Port(plan["port"], added)
        self.family = socket.AF_INET6 if ":" in plan["port"]["addresses"][0] else socket.AF_INET
        self.namespace = f"/run/netns/{self.port.id}"
        self.directory = pathlib.Path("/run/lab/devices", self.port.id)
        self.directory.mkdir(parents=True)
        os.chown(self.directory, NOBODY, NOBODY)
        run("ip", "netns", "add", self.port.id)
        self.port.create(self.namespace)
        self.orders = concurrent.futures.ThreadPoolExecutor(1)
        if plan.get("qnetd"):
            self.start("corosync-qnetd", "-f", "-s", "off", "-p", str(plan["listen"]),
                       "-S", f"lock_file={self.directory}/lock,local_socket_file={self.directory}/socket")

    def start(self, *command):
        """Programs that nodes can talk to run without any rights in the room."""
        self.process = subprocess.Popen(
            ["nsenter", f"--net={self.namespace}",
             "setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "--no-new-privs", *command],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, cwd=self.directory)

    def stop(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def remove(self):
        self.stop()
        self.port.remove()

    def can_become(self, kind, plan):
        """Whether it can play the device that a changed design has at its address."""
        same = ("node", "listen", "qnetd") if kind is Host else ("name", "node", "listen")
        return type(self) is kind and all(self.plan.get(key) == plan.get(key) for key in same)

    def extend(self, plan):
        """Accounts of earlier designs stay, unless this one has the same user name."""
        users = [login["user"] for login in plan.get("logins", [])]
        kept = [login for login in self.plan.get("logins", []) if login["user"] not in users]
        self.plan = {**plan, "logins": (plan.get("logins", []) + kept)[:MOST_LOGINS]}

    def later(self, seconds, work):
        """Carries out orders one after the other, even if whoever gave them dies meanwhile."""
        def obey():
            time.sleep(seconds)
            with lock:
                work()
        self.orders.submit(obey)

    def update_port(self):
        self.port.update(True)


class Bmc(Host):
    """OpenIPMI's simulator, which calls chassis.sh for everything that has to do with power. It sits behind relay()."""
    SIMULATOR = ("127.0.0.1", 9001)
    CLIENTS = 16

    def __init__(self, plan, room, added):
        super().__init__(plan, room, added)
        self.users = None
        self.node = room.nodes[plan["node"]]
        self.asker = ""
        serve(unix_listener(str(self.directory / "chassis")), self.chassis)
        os.chown(self.directory / "chassis", NOBODY, NOBODY)
        (self.directory / "commands").write_text("mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nsel_enable 0x20 100 0x0a\nmc_enable 0x20\n")
        self.extend(plan)
        background(in_network, self.namespace, self.relay)

    def extend(self, plan):
        """The simulator reads its accounts only when it starts."""
        super().extend(plan)
        # A value that was given for a PDU may not be fit for this file. Such an account does not work.
        logins = [login for login in map(filled, self.plan["logins"])
                  if re.fullmatch(r"[!-~]*", login["user"] + login["password"])]
        users = "".join(f'user {number} true "{login["user"]}" "{login["password"]}" admin 10 none md2 md5 straight\n'
                        for number, login in enumerate(logins, 2))
        if users == self.users:
            return
        self.users = users
        self.stop()
        # The simulator can write to its directory, so nothing in there is trusted.
        shutil.rmtree(self.directory / "ipmi_sim", ignore_errors=True)
        (self.directory / "lan.conf").unlink(missing_ok=True)
        with open(self.directory / "lan.conf", "x") as file:
            file.write(pathlib.Path("/run/lab/room/bmc.conf").read_text() + users)
        self.start("ipmi_sim", "-c", "lan.conf", "-f", "commands", "-s", ".", "-n")

    def relay(self):
        """Passes requests on to the simulator, noting who asks, except for one that it would leave unanswered."""
        outside = socket.socket(self.family, socket.SOCK_DGRAM)
        outside.bind((self.plan["address"], self.plan["listen"]))
        # A socket toward the simulator for each recent client, so that a reply finds its way back however late it comes.
        insides = {}
        while True:
            for ready in select.select([outside, *insides.values()], [], [])[0]:
                with contextlib.suppress(OSError):
                    packet, sender = ready.recvfrom(2000)
                    if ready is not outside:
                        outside.sendto(packet, next(client for client, inside in insides.items() if inside is ready))
                    elif reply := cipher_suites(packet):
                        outside.sendto(reply, sender)
                    else:
                        self.asker = self.room.node_at(sender[0])
                        insides[sender] = insides.pop(sender, None) or socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
                        insides[sender].sendto(packet, self.SIMULATOR)
            while len(insides) > self.CLIENTS:
                insides.pop(next(iter(insides))).close()

    def chassis(self, connection):
        order = connection.makefile(errors="replace").readline(100).strip()
        by = self.asker
        cause = " by its BMC" + (f" at the request of {by}" if by else "")
        if order == "get power":
            connection.sendall(b"power:0\n" if self.node.state == "OFF" else b"power:1\n")
        if order in ("set power 0", "set shutdown 1", "set reset 1"):
            self.later(OFF_SECONDS, lambda: self.node.power_off(self.name, cause, by))
        if order in ("set power 1", "set reset 1"):
            self.later(0, lambda: self.node.power_on(self.name, cause, by))

    def update_port(self):
        self.port.update(self.node.fed)


def cipher_suites(request):
    """The reply if this is Get Channel Cipher Suites (IPMI 2.0, 22.15), else None. Without one, each call of ipmitool's lanplus would wait 10 s."""
    header, message = request[:16], request[16:]
    if header[:6] != bytes.fromhex("0600ff07 0600") or len(message) != 10 or (message[1], message[5]) != (0x18, 0x54):
        return None
    body = bytes([0x20, message[4], 0x54]) + bytes.fromhex("00 01 c003014181")  # Success, channel 1, suite 3.
    reply = bytes.fromhex("811c63") + body + bytes([-sum(body) & 0xff])
    return header[:14] + len(reply).to_bytes(2, "little") + reply


class Pdu(Host):
    """A switched APC PDU with the telnet command line of firmware 5."""

    def __init__(self, plan, room, added):
        super().__init__(plan, room, added)
        # While its address changes, the same PDU answers at both.
        self.outlets = room.pdus[self.name].outlets if self.name in room.pdus else {}
        self.extend(plan)
        serve(in_network(self.namespace, lambda: socket.create_server(("", plan["listen"]), family=self.family)), self.telnet)

    def extend(self, plan):
        super().extend(plan)
        self.room.pdus[self.name] = self
        for outlet in plan["outlets"]:
            self.outlets.setdefault(outlet, True)

    def switch(self, outlet, on, by=""):
        if self.outlets[outlet] == on:
            return
        self.outlets[outlet] = on
        fed = next((node.name for node in self.room.nodes.values() for supply in node.plan["supplies"]
                    if (supply["pdu"], supply["outlet"]) == (self.name, outlet)), "")
        text = f"{self.name} switched {'on' if on else 'off'} outlet {outlet}, which feeds {fed or 'no node'}" + (f", at the request of {by}" if by else "")
        journal.note("OUTLET_ON" if on else "OUTLET_OFF", text, fed, self.name, by)
        self.room.update(self.name, f" by outlet {outlet} of {self.name}", by)

    def telnet(self, connection):
        connection.settimeout(180)
        by = self.room.node_at(connection.getpeername()[0])
        session = Telnet(connection)
        login = {"user": session.ask("\nUser Name : "), "password": session.ask("Password  : ")}
        if login not in map(filled, self.plan["logins"]):
            session.say("\nAuthentication failed\n")
            return
        session.say("\n\nAmerican Power Conversion   Network Management Card AOS   v5.1.9\n")
        while True:
            command, _, outlet = session.ask("\napc>").partition(" ")
            if command in ("4", "exit", "quit", "bye"):
                return
            session.say(self.obey(command, outlet, by))

    def obey(self, command, outlet, by):
        if command == "olStatus":
            return "E000: Success\n" + "".join(f"{number}: Outlet {number}: {'On' if on else 'Off'}\n" for number, on in self.outlets.items())
        if command in ("olOn", "olOff") and outlet in self.outlets:
            self.later(0 if command == "olOn" else OFF_SECONDS, lambda: self.switch(outlet, command == "olOn", by))
            return "E000: Success\n"
        return "E101: Command Not Found\n" if command else ""


class Telnet:
    COMMAND = b"\xff"
    WITH_OPTION = b"\xfb\xfc\xfd\xfe"
    WILL_ECHO_AND_SUPPRESS_GO_AHEAD = b"\xff\xfb\x01\xff\xfb\x03"

    def __init__(self, connection):
        self.connection = connection
        self.input = connection.makefile("rb")
        connection.sendall(self.WILL_ECHO_AND_SUPPRESS_GO_AHEAD)

    def say(self, text):
        self.connection.sendall(text.replace("\n", "\r\n").encode())

    def ask(self, prompt):
        self.say(prompt)
        line = b""
        while len(line) < 1000 and (byte := self.input.read(1)) != b"\r":
            if not byte:
                raise EOFError
            if byte == self.COMMAND:
                if self.input.read(1) in self.WITH_OPTION:
                    self.input.read(1)
            elif b" " <= byte <= b"~":
                line += byte
        return line.decode().strip()
