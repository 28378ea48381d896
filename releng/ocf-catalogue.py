#!/usr/bin/env python3
"""Rewrites ocf-agents.txt from the metadata of the installed resource agents that resource-types.txt names."""
import os
import pathlib
import re
import subprocess
import xml.etree.ElementTree as ET

BUNDLES = pathlib.Path(__file__).resolve().parent.parent / "bundles"
HERE = BUNDLES / "org.clusterwright.model/src/org/clusterwright/model/stack/pacemaker"
GRAMMAR = (BUNDLES / "org.clusterwright.dsl/src/org/clusterwright/dsl/ClusterDsl.xtext").read_text()


def keywords(text):
    return set(re.findall(r"'([a-z][a-z0-9-]*)'", text))


RESERVED = keywords(GRAMMAR) - keywords(re.search(r"^LooseKey:.*?;", GRAMMAR, re.S | re.M).group(0))


def line(agent):
    _, provider, name = agent.split(":")
    metadata = ET.fromstring(subprocess.check_output([f"/usr/lib/ocf/resource.d/{provider}/{name}", "meta-data"], stderr=subprocess.DEVNULL,
                                                     env=dict(os.environ, OCF_ROOT="/usr/lib/ocf")))
    times = [metadata.find(f"actions/action[@name='{action}']").get(key).rstrip("s") + "s"
             for action, key in (("start", "timeout"), ("stop", "timeout"), ("monitor", "interval"), ("monitor", "timeout"))]
    parameters = [p.get("name") + ("?" if p.find("content").get("type") == "boolean" else "") + ("!" if p.get("required") == "1" else "")
                  for p in metadata.iter("parameter") if p.get("name") not in RESERVED]
    return " ".join([agent] + times + parameters) + "\n"


agents = sorted(set(re.findall(r"^[^#\s]+ (ocf:\S+)", (HERE / "resource-types.txt").read_text(), re.M)))
(HERE / "ocf-agents.txt").write_text(
    "# Written by releng/ocf-catalogue.py from resource-agents 4.12. Parameters named like a keyword are left out: 'option' sets them.\n"
    "# AGENT START-TIMEOUT STOP-TIMEOUT MONITOR-INTERVAL MONITOR-TIMEOUT PARAMETER... (? is a flag, ! is required)\n" + "".join(map(line, agents)))
