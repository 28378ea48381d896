"""Let a running fencer try the CIBs that FencingAgreementTest has written to CIBS_FOLDER.

    releng/live-fencer FOLDER [--keep]

Their node1 is no machine, and the agents switch nothing.
"""
import shlex
import sys
from pathlib import Path
from xml.etree import ElementTree

from shop import ACTIVE, STANDBY, Lab, practice

TARGET = "node1.example.com"
AGENT = """#!/bin/sh
! grep -q action=metadata || echo '<resource-agent name="fence_stub"><parameters><parameter name="port"/></parameters>
<actions><action name="off"/><action name="status"/><action name="monitor"/></actions></resource-agent>'
"""
GLUE_PAIRS = {"ipmitool": "/bin/true", "userid": "a", "passwd": "b", "interface": "lan"}


def configuration(file: Path, own: str) -> str:
    """The lab's own, with the file's fencing. Only the lab's standby stands for node2."""
    text = file.read_text().replace("node2.example.com", STANDBY).replace("fence_ipmilan", "fence_stub")
    theirs, ours = ElementTree.fromstring(text), ElementTree.fromstring(own)
    section = {each.tag: each for each in ours}
    for part in theirs.iterfind("configuration/resources/*"):
        if part.get("id") in ("own", "peer", "t", "g"):
            section["resources"].append(part)
    for pairs in ours.iterfind(".//nvpair[@name='ipaddr']/.."):
        for name, value in GLUE_PAIRS.items():
            ElementTree.SubElement(pairs, "nvpair", id=name, name=name, value=value)
    for node in theirs.iterfind("configuration/nodes/node[@id='1']"):
        node.set("id", "9")
        section["nodes"].append(node)
    section["constraints"].extend(theirs.findall(".//rsc_location[@id='ban']"))
    ElementTree.SubElement(section["constraints"], "rsc_location", id="x", rsc="own", node=ACTIVE, score="-INFINITY")
    ours.extend(theirs.findall("configuration/fencing-topology"))
    return ElementTree.tostring(ours, "unicode")


def load(text: str) -> str:
    return "cibadmin --replace --scope configuration --xml-text " + shlex.quote(text)


def main(folder: str, *options: str) -> int:
    lab = Lab()
    wrong = 0
    original = lab.on(ACTIVE, "cibadmin --query --scope configuration")
    try:
        for node in (ACTIVE, STANDBY):
            lab.on(node, f"printf %s {shlex.quote(AGENT)} | install /dev/stdin /usr/sbin/fence_stub")
        own = lab.on(ACTIVE, "crm_attribute -n maintenance-mode -v true; crm_attribute -n startup-fencing -v false; "
                     "crm_attribute -n enable-startup-probes -v false; cibadmin --query --scope configuration")
        for file in sorted(Path(folder).iterdir()):
            said = lab.on(STANDBY, f"{load(own)}; sleep 0.5; {load(configuration(file, own))}; sleep 1.5; "
                          f"stonith_admin --fence {TARGET} --timeout 3 && echo fenced || :")
            is_right = ("fenced" in said) == ("NONE" in file.name)
            print(file.name, "as expected" if is_right else "OTHERWISE", flush=True)
            wrong += not is_right
    finally:
        lab.on(ACTIVE, f"{load(original)}; crm_node --force --remove {TARGET}; stonith_admin --cleanup --history '*'")
        if "--keep" not in options:
            practice("down")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if sys.argv[1:] and Path(sys.argv[1]).is_dir() else __doc__)
