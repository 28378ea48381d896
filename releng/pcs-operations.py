#!/usr/bin/env python3
"""Rewrites pcs-operations.txt: the operations that pcs gives a new resource, from the installed agents' metadata."""
import os
import subprocess
import xml.etree.ElementTree as ET
from pathlib import Path

TABLE = (Path(__file__).resolve().parent.parent
         / "bundles/org.clusterwright.model/src/org/clusterwright/model/cib/pcs-operations.txt")
HEAD = """\
# The operations that pcs gives a new resource: an agent, then NAME,ATTRIBUTE=VALUE,... for each operation.
# Written by releng/pcs-operations.py from the metadata of Debian 12's agents.
# Pacemaker 2.1 makes up the same metadata for every systemd unit, and for every init script.
systemd start,timeout=100 stop,timeout=100 monitor,interval=60,timeout=100
service start,timeout=100 stop,timeout=100 monitor,interval=60,timeout=100
lsb start,timeout=15 stop,timeout=15 restart,timeout=15 force-reload,timeout=15 monitor,interval=15,timeout=15
"""


def operation(action: ET.Element) -> str:
    """pcs calls the depth OCF_CHECK_LEVEL, and leaves it out if it is 0."""
    words = [action.attrib["name"]]
    words += [f"{key}={action.get(key)}" for key in ("interval", "timeout", "role", "start-delay") if action.get(key)]
    if action.get("depth", "0") != "0":
        words.append(f"OCF_CHECK_LEVEL={action.get('depth')}")
    return ",".join(words).replace(" ", "")


def row(agent: Path) -> str:
    """Empty if the file is no agent, or cannot describe itself on this machine."""
    environment = dict(os.environ, OCF_ROOT="/usr/lib/ocf")
    output = subprocess.run([agent, "meta-data"], env=environment, capture_output=True, check=False).stdout
    try:
        actions = ET.fromstring(output.strip()).findall("actions/action")
    except ET.ParseError:
        return ""
    kept = [operation(a) for a in actions if a.get("name") not in ("meta-data", "status", "validate-all")]
    return " ".join([f"ocf:{agent.parent.name}:{agent.name}", *kept]) + "\n"


AGENTS = sorted(p for p in Path("/usr/lib/ocf/resource.d").glob("*/[!.]*") if os.access(p, os.X_OK))
TABLE.write_text(HEAD + "".join(map(row, AGENTS)))
