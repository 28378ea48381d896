"""Let a running fencer try the CIBs of FencingAgreementTest. Their node1 is no machine, and no agent switches."""
import argparse
import shlex
from pathlib import Path
from xml.etree import ElementTree

from cluster import expect, run_test, scratch_folder
from shop import ACTIVE, STANDBY, Lab, running_lab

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


def count_wrong(lab: Lab, files: list[Path]) -> int:
    wrong = 0
    original = lab.on(ACTIVE, "cibadmin --query --scope configuration")
    try:
        for node in (ACTIVE, STANDBY):
            lab.on(node, f"printf %s {shlex.quote(AGENT)} | install /dev/stdin /usr/sbin/fence_stub")
        own = lab.on(ACTIVE, "crm_attribute -n maintenance-mode -v true; crm_attribute -n startup-fencing -v false; "
                     "crm_attribute -n enable-startup-probes -v false; cibadmin --query --scope configuration")
        for file in files:
            said = lab.on(STANDBY, f"{load(own)}; sleep 0.5; {load(configuration(file, own))}; sleep 1.5; "
                          f"stonith_admin --fence {TARGET} --timeout 3 && echo fenced || :")
            is_right = ("fenced" in said) == ("NONE" in file.name)
            print(file.name, "as expected" if is_right else "OTHERWISE", flush=True)
            wrong += not is_right
    finally:
        lab.on(ACTIVE, f"{load(original)}; crm_node --force --remove {TARGET}; stonith_admin --cleanup --history '*'")
    return wrong


def main() -> int:
    parser = argparse.ArgumentParser("releng/bed fencer", description=__doc__)
    parser.add_argument("count", nargs="?", type=int, default=60, help="of CIBs (default: 60)")
    parser.add_argument("seed", nargs="?", type=int, default=1)
    parser.add_argument("--keep", action="store_true", help="leave the practice cluster running for the next run")
    arguments = parser.parse_args()
    with scratch_folder() as folder:
        run_test("FencingAgreementTest", CIBS=str(arguments.count), CIBS_SEED=str(arguments.seed),
                 CIBS_FOLDER=str(folder))
        files = sorted(folder.iterdir())
        expect(files and len(files) == arguments.count, f"the test has written {len(files)} CIBs")
        with running_lab(arguments.keep) as lab:
            return 1 if count_wrong(lab, files) else 0
