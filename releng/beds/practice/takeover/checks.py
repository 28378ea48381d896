"""Imports a cluster that was built by hand, and checks that Clusterwright changes only what it is asked to."""
import base64
import contextlib
import dataclasses
import difflib
import io
import json
import pathlib
import re
import socket
import subprocess
import tarfile
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator

from cluster import CHANGES_FOUND, Answer, Failure, expect
from takeover.hand_built import Edit, Site, Style

COROSYNC_CONF = "/etc/corosync/corosync.conf"
SYSTEM = r"""set -e
find /etc -printf 'entry %p %y %m %u:%g %l\n'
find /etc -type f -exec sha256sum {} + | sed -E 's/^(\S+)  (.*)/content \2 \1/'
dpkg-query --show --showformat 'package ${Package} ${Version} ${db:Status-Abbrev}\n'
# Units are enabled by links, here or in /etc. Under emulation, systemctl takes minutes to list them.
find /run/systemd/system -type l -printf 'unit %p %l\n'
echo "processes $(pidof corosync pacemakerd)"
"""
# What the site's name service would answer with this node. Floating addresses are not in its files.
NAMES = r"""own=$(ip -o -4 address show scope global primary | awk '!/\/32 / { sub("/.*", "", $4); print $4 }')
hostname
crm_node --name
for address in $own; do
  echo $address
  awk -v address=$address '{ sub("#.*", "") } $1 == address { $1 = ""; print }' /etc/hosts
done
"""
SAVED = """cd /; tar -c --ignore-failed-read --exclude=authkey etc/hostname etc/hosts etc/resolv.conf etc/timezone \
etc/fstab etc/network/interfaces* etc/nftables.conf etc/sysctl.d/9[0-8]* etc/corosync etc/drbd.conf etc/drbd.d \
etc/default/corosync etc/default/pacemaker etc/systemd/system/site-* etc/systemd/system/multi-user.target.wants \
etc/os-release usr/lib/os-release usr/lib/ocf/resource.d/site var/lib/pacemaker/cib/cib.xml | base64"""
# Pacemaker keeps these attributes of <cib> itself.
BOOKKEEPING = {"epoch", "num_updates", "cib-last-written", "update-origin", "update-client", "update-user", "dc-uuid"}


@dataclasses.dataclass(frozen=True)
class State:
    """The lists have an item for each node."""
    systems: list[set[str]]
    corosync: list[str]
    cib: str

    def operations(self) -> set[tuple[str, str, str]]:
        """The node, the resource and the number of each resource's last start, stop, promotion or reload."""
        return {(node.attrib["uname"], resource.attrib["id"], operation.attrib["call-id"])
                for node in ElementTree.fromstring(self.cib).iter("node_state")
                for resource in node.iter("lrm_resource")
                for operation in resource if operation.attrib["id"].endswith("_last_0")}


def changed_lines(old: list[str], new: list[str]) -> str:
    return "\n".join(list(difflib.unified_diff(old, new, n=0, lineterm=""))[2:])


class Takeover:
    def __init__(self, site: Site, style: Style, folder: pathlib.Path, ssh_config: pathlib.Path) -> None:
        self.site = site
        self.style = style
        self.folder = folder
        self.ssh_config = ssh_config
        self.design = folder / "imported.cluster"
        self.faults: list[str] = []
        self.hosts = [name.strip() for name in site.on_each("crm_node --name")]

    def sources(self) -> list[str]:
        return [f"ssh://{host}" for host in self.hosts[:1 if self.style.one_address else None]]

    def run(self, command: str, *arguments: str | pathlib.Path) -> Answer:
        return self.site.run(command, "-F", self.ssh_config, *arguments)

    @contextlib.contextmanager
    def check(self, what: str) -> Iterator[None]:
        """A fault is noted, so that one run shows as many as possible."""
        try:
            yield
            print(f"ok      {self.style.name}: {what}", flush=True)
        except Failure as failure:
            self.faults.append(f"{self.style.name}: {what}: {failure}")
            print(f"FAILED  {self.faults[-1]}", flush=True)

    def state(self) -> State:
        cib = self.site.on(self.site.nodes[0], "crm_resource --wait --timeout=300s >&2 && cibadmin --query")
        return State([set(text.splitlines()) for text in self.site.on_each(SYSTEM)],
                     self.site.on_each(f"cat {COROSYNC_CONF}"), cib)

    def built(self) -> State:
        """Also saves the nodes' files, in folders that import can read."""
        state = self.state()
        status = self.site.on(self.site.nodes[0], "crm_mon --one-shot --inactive --output-as=xml")
        (self.folder / "crm_mon.xml").write_text(status)
        (self.folder / "cib.xml").write_text(state.cib)
        for host, archive, system in zip(self.hosts, self.site.on_each(SAVED), state.systems):
            with tarfile.open(fileobj=io.BytesIO(base64.b64decode(archive))) as files:
                files.extractall(self.folder / "nodes" / host)
            (self.folder / f"{host}.txt").write_text("\n".join(sorted(system)) + "\n")
        monitor = ElementTree.fromstring(status)
        idle = [each.attrib["id"] for each in monitor.iter("resource")
                if each.get("active") != "true" and each.get("target_role") != "Stopped"]
        expect(not idle and monitor.find("failures/failure") is None,
               f"the cluster was not built properly; see {self.folder / 'crm_mon.xml'}")
        return state

    def all_checks(self) -> None:
        found = self.built()
        with self.check("import"):
            self.run("import", "--protect", *self.sources(), "-o", self.design)
        unchanged = self.design.exists() and self.expect_no_change(self.design, "after the import")
        with self.check("looking has changed nothing"):
            self.expect_same(found, self.state())
            written = "".join(self.site.on_each("find /var/lib -maxdepth 1 -name 'clusterwright*'"))
            expect(not written, f"the nodes now have {written}")
        for number, edit in enumerate(self.style.edits, 1):
            # Otherwise, apply would do whatever that plan has listed.
            if unchanged:
                unchanged = self.edit_and_roll_back(edit, self.folder / f"edit{number}.cluster")

    def expect_no_change(self, design: pathlib.Path, when: str) -> bool:
        """Whether the plan is empty."""
        earlier = len(self.faults)
        with self.check(f"plan has nothing to change {when}"):
            said = self.run("plan", design).text
            expect("Nothing to change" in said, f"it says:\n{said}")
        empty = len(self.faults) == earlier
        with self.check(f"drift finds none {when}"):
            self.expect_no_drift(design)
        return empty

    def expect_no_drift(self, design: pathlib.Path) -> None:
        harmful = sorted(self.style.harmful_holds)
        answer = self.site.run("drift", "-F", self.ssh_config, design, "--json",
                               exits=(CHANGES_FOUND if harmful else 0,))
        report = json.loads(answer.output)
        problems = sorted(item["id"].partition(":")[0] for item in report["items"] if item["problem"])
        expect(all(item["kind"] == "hold" for item in report["items"]) and problems == harmful
               and not report["unchecked"], f"expected only holds, with the problems {harmful}:\n{answer.text}")

    def edit_and_roll_back(self, edit: Edit, edited: pathlib.Path) -> bool:
        """Whether the imported design has an empty plan again."""
        before = self.state()
        applied = False
        with self.check(f"{edit.old} -> {edit.new} changes that value and nothing else"):
            text, count = re.subn(rf"(?<![\w.-]){re.escape(edit.old)}(?![\w.-])", edit.new, self.design.read_text())
            expect(count == 1, f"{self.design} has {edit.old} {count} times, so no edit of one line changes it")
            edited.write_text(text)
            self.run("apply", edited, "--yes")
            applied = True
            self.expect_same(before, self.state(), edit)
        if not applied:
            return False
        self.expect_no_change(edited, "after the edit")
        with self.check("rollback undoes it"):
            self.run("rollback", edited, "--yes")
            self.expect_same(before, self.state(), edit, undone=True)
        return self.expect_no_change(self.design, "after the rollback")

    def expect_same(self, before: State, after: State, edit: Edit | None = None, undone: bool = False) -> None:
        """Except for the edit."""
        setting = edit.corosync if edit and not undone else None
        faults = []
        for number, host in enumerate(self.hosts):
            old, new = ([line for line in sorted(state.systems[number])
                         if not line.startswith(f"content {COROSYNC_CONF} ")] for state in (before, after))
            if old != new:
                faults.append(f"{host} has changed:\n{changed_lines(old, new)}")
            wanted = before.corosync[number]
            if setting:
                wanted = wanted.replace(f"{setting[1]}\n", f"{setting[2]}\n")
            if wanted != after.corosync[number]:
                faults.append(f"corosync.conf on {host} is not as it should be:\n"
                              + changed_lines(wanted.split("\n"), after.corosync[number].split("\n")))
        if edit and edit.corosync:
            key, value = edit.corosync[0], edit.corosync[1 if undone else 2]
            running = [line.split()[-1] for line in self.site.on_each(f"corosync-cmapctl -g runtime.config.{key}")]
            if set(running) != {value}:
                faults.append(f"corosync runs with {key} {running}, not {value}")
        changes = self.cib_changes(before, after)
        if changes != ([f"value={edit.new}"] if edit and not edit.corosync and not undone else []):
            faults.append(f"the changes to the CIB are {changes}")
        touched = {resource for _, resource, _ in before.operations() ^ after.operations()}
        if touched != set(edit.affects if edit else ()):
            faults.append(f"Pacemaker has acted on {sorted(touched)}")
        expect(not faults, "\n".join(faults))

    def cib_changes(self, before: State, after: State) -> list[str]:
        """What crm_diff finds outside the status: NAME=VALUE for an attribute in the configuration, or else XML."""
        files = "".join(f"cat > {name} <<'END OF CIB'\n{state.cib}\nEND OF CIB\n"
                        for name, state in (("old", before), ("new", after)))
        patch = self.site.on(self.site.nodes[0], f'cd "$(mktemp -d)"\n{files}'
                             'crm_diff --original old --new new; status=$?; rm -r "$PWD"; [ $status -le 1 ]')
        changes = []
        for change in ElementTree.fromstring(patch).findall("change") if patch.strip() else []:
            path = change.attrib["path"]
            attributes = [(each.attrib["name"], each.get("value")) for each in change.iter("change-attr")]
            if path == "/cib" and attributes:
                changes += [f"/cib/@{name}={value}" for name, value in attributes if name not in BOOKKEEPING]
            elif not path.startswith("/cib/status"):
                changes += ([f"{name}={value}" for name, value in attributes]
                            or [" ".join(ElementTree.tostring(change, encoding="unicode").split())])
        return changes


@contextlib.contextmanager
def administrator_login(site: Site, user: str, folder: pathlib.Path) -> Iterator[pathlib.Path]:
    """An SSH configuration with a key for this user alone, in which every name and address of a node leads to it."""
    key, config = folder / "key", folder / "ssh_config"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "administrator", "-f", key], check=True)
    site.on_each(f"set -e; install -d -m 700 -o {user} ~{user}/.ssh\n"
                 f"echo '{key.with_suffix('.pub').read_text().strip()}' >> ~{user}/.ssh/authorized_keys")
    entries = []
    for node, names in zip(site.nodes, site.on_each(NAMES)):
        listing = subprocess.run(["ssh", "-G", "-F", site.ssh_config, node], capture_output=True, text=True, check=True)
        settings = dict(line.partition(" ")[::2] for line in listing.stdout.splitlines())
        entries.append(f"Host {' '.join(dict.fromkeys(names.split() + names.lower().split()))}\n"
                       f"    Port {settings['port']}\n    UserKnownHostsFile {settings['userknownhostsfile']}\n")
    # Any other host is a port that refuses connections, so that nothing goes to a real network.
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        config.write_text("".join(entries) + f"Host *\n    HostName 127.0.0.1\n    Port {closed.getsockname()[1]}\n"
                          f"    User {user}\n    IdentityFile {key}\n    IdentitiesOnly yes\n"
                          "    StrictHostKeyChecking yes\n    ConnectTimeout 60\n")
        yield config
