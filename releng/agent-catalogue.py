#!/usr/bin/env python3
"""Rewrites agents.txt: the parameters that resource agents and Pacemaker know, for the checks and the forms.

    agent-catalogue.py RESOURCE_AGENTS_SOURCE PACEMAKER_SOURCE

The installed agents are asked for their meta-data. The two folders hold the newest sources of ClusterLabs'
resource-agents and pacemaker; they add the names that only newer versions have. Facts only, no descriptions.
"""
import dataclasses
import html
import os
import pathlib
import re
import subprocess
import sys

TABLE = (pathlib.Path(__file__).resolve().parent.parent
         / "bundles/org.clusterwright.model/src/org/clusterwright/model/cib/agents.txt")
OCF = pathlib.Path("/usr/lib/ocf")
STONITH_PLUGINS = pathlib.Path("/usr/lib/stonith/plugins/external")
# Some agents for clouds call their provider whatever the action, so their text is read and they are not run.
OF_CLOUDS = re.compile(r"aliyun|aws|azure|gcp|oci|openstack")
PARAMETER = re.compile(r"<parameter\s([^>]*)>(.*?)</parameter>", re.S)
# A default that depends on the resource, the node or a variable, or that is prose, is left out.
VARYING = re.compile(r"[$`@{%\t\n]|RESOURCE_ID|undef|-\.|-$|\b" + re.escape(os.uname().nodename) + r"\b"
                     r"|^/(bin/run|logs/|db/)|^auto |^exists")


@dataclasses.dataclass
class Parameter:
    required: bool = False
    type: str = "string"
    default: str = ""


@dataclasses.dataclass
class Agent:
    parameters: dict[str, Parameter]
    promotable: bool


def parse(text: str, with_defaults: bool = True) -> Agent:
    """In an agent's source, a default is a variable that may well be empty."""
    parameters = {}
    for attributes, body in PARAMETER.findall(text):
        name = re.search(r'name="([\w.-]+)"', attributes)
        if name:
            default = re.search(r'default="([^"]+)', body) if with_defaults else None
            kind = re.search(r'<content[^>]*type="(\w+)"', body)
            choices = "|".join(re.findall(r'<option value="([\w-]+)"', body))
            parameters[name.group(1)] = Parameter(
                bool(re.search(r'required="(1|true)"', attributes)) and not default,
                choices or (kind.group(1) if kind else "string"),
                html.unescape(default.group(1)).strip() if default and not VARYING.search(default.group(1)) else "")
    return Agent(parameters, re.search(r'<action\s+name="promote"', text) is not None)


def row(head: str, parameters: dict[str, Parameter]) -> str:
    return "\t".join([head] + [name + ("!" if p.required else "") + ("" if p.type == "string" else ":" + p.type)
                               + ("=" + p.default if p.default else "") for name, p in parameters.items()]) + "\n"


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=60,
                          env=dict(os.environ, OCF_ROOT=str(OCF), OCF_RESOURCE_INSTANCE="RESOURCE_ID")).stdout


def source(path: pathlib.Path) -> str:
    return path.read_text(errors="replace")


def line(path: pathlib.Path, sources: dict[str, pathlib.Path]) -> str:
    """Empty for an agent that has no parameters, or does not describe itself here."""
    provider = path.parent.name
    agent = parse(source(path) if OF_CLOUDS.match(path.name) else output(str(path), "meta-data"))
    if not agent.parameters:
        return ""
    for suffix in ("", ".in") if provider in sources else ():
        newest = sources[provider] / (path.name + suffix)
        if newest.is_file():
            for name, newer in parse(source(newest), with_defaults=False).parameters.items():
                agent.parameters.setdefault(name, Parameter(type=newer.type)).required &= newer.required
    return row(f"ocf:{provider}:{path.name}" + ("+" if agent.promotable else ""), agent.parameters)


def options(pacemaker: pathlib.Path, kind: str, daemons: list[str]) -> dict[str, Parameter]:
    headers = "".join(source(header) for header in (pacemaker / "include").rglob("*.h"))
    names = {name: Parameter() for name in re.findall(rf'#define\s+PCMK__?{kind}_\w+\s+(?:\\\s+)?"([\w-]+)"', headers)}
    for daemon in daemons:
        names.update(parse(output(f"/usr/lib/pacemaker/pacemaker-{daemon}", "metadata")).parameters)
    # Meta attributes with an underscore are what the daemons tell each other.
    return {name: names[name] for name in sorted(names) if kind != "META" or "_" not in name}


def main(resource_agents: pathlib.Path, pacemaker: pathlib.Path) -> None:
    sources = {"heartbeat": resource_agents / "heartbeat", "pacemaker": pacemaker / "agents/ocf"}
    lines = ["# Written by releng/agent-catalogue.py from the installed agents and the newest sources.\n",
             "# AGENT NAME[!][:TYPE][=DEFAULT]..., with tabs (+ can be promoted, ! is required in both versions)\n",
             "# property, meta and fencer are Pacemaker's own names.\n",
             row("property", options(pacemaker, "OPT", ["based", "controld", "schedulerd"])),
             row("meta", options(pacemaker, "META", [])),
             row("fencer", options(pacemaker, "STONITH", ["fenced"]))]
    lines += [line(path, sources) for path in sorted(OCF.glob("resource.d/*/[!.]*"))
              if path.is_file() and os.access(path, os.X_OK)]
    for plugin in sorted(STONITH_PLUGINS.iterdir()):
        names = {name: dataclasses.replace(p, required=False) for name, p in parse(source(plugin)).parameters.items()}
        if names:
            lines.append(row(f"stonith:external/{plugin.name}", names))
    TABLE.write_text("".join(lines))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]))
