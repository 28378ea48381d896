#!/usr/bin/python3
"""Stands in for the fence agents of hypervisors, and for fence_sbd where sbd cannot run.

The real agent prints the metadata and checks the parameters. Where it would log in, this asks the room instead.
"""
import importlib
import json
import os
import runpy
import socket
import subprocess
import sys
import time
from typing import Any

sys.path.append("/usr/share/fence")
fencing: Any = importlib.import_module("fencing")
show_docs = fencing.show_docs
AGENT = os.path.basename(sys.argv[0])
IS_SBD = AGENT == "fence_sbd"
# What the real sbd waits after writing a message.
MSGWAIT_SECONDS = 10
Options = dict[str, Any]


def ask(options: Options, action: str) -> dict[str, str]:
    with socket.socket(socket.AF_UNIX) as room:
        room.connect("/run/fence.socket")
        room.sendall(f"{action}\t{options.get('--ip', '')}\t{options.get('--plug', '')}\n".encode())
        states: dict[str, str] = json.load(room.makefile())
        return states


def get_power(_: None, options: Options) -> str:
    return ask(options, "status").get(options["--plug"], "unknown")


def set_power(_: None, options: Options) -> None:
    ask(options, options["--action"])


def list_machines(_: None, options: Options) -> dict[str, tuple[str, str]]:
    return {plug: (plug, state) for plug, state in ask(options, "status").items()}


def cycle(_: None, options: Options) -> bool:
    known = options["--plug"] in ask(options, "reset")
    time.sleep(MSGWAIT_SECONDS if IS_SBD else 0)
    return known


def answers(options: Options) -> bool:
    """The request itself does not cross the simulated network, so a ping does."""
    ping = ["ping", "-c", "1", "-w", str(max(1, int(options["--login-timeout"]))), "--", options["--ip"]]
    return subprocess.run(ping, capture_output=True).returncode == 0


def take_over(options: Options, docs: object = None) -> None:
    show_docs(options, docs)
    fencing.run_delay(options)
    if not IS_SBD and not answers(options):
        fencing.fail(fencing.EC_LOGIN_DENIED)
    sys.exit(fencing.fence_action(None, options, set_power, get_power, list_machines, cycle))


fencing.show_docs = take_over
runpy.run_path("/usr/lib/fence-real/" + AGENT, run_name="__main__")
