"""What the hardware did, and which node runs which simulated resource."""
import collections
import re
import time

from system import lock

events = collections.deque(maxlen=20000)
ran_twice = collections.deque(maxlen=100)
# The nodes that run each guest, and each other resource that must run only once.
guests = {}
singles = {}


def note(kind, text, node="", subject="", by=""):
    event = {"millis": int(time.time() * 1000), "kind": kind, "node": node, "subject": subject, "by": by, "text": text}
    with lock:
        events.append(event)
    return event


def hear_stand_in(node, line):
    """A line from stand-in.sh. Anything on the node may have written it."""
    told = re.fullmatch(r"(\w+) (guest|single|clone) ([\w.-]{1,200})\n", line, re.ASCII)
    if not told or len(guests) + len(singles) > 10000:
        return
    action, kind, resource = told.groups()
    with lock:
        hosts = {"guest": guests, "single": singles, "clone": {}}[kind].setdefault(resource, [])
        if node in hosts:
            hosts.remove(node)
        if action in ("start", "migrate_from"):
            if action == "start":
                note("STARTED", f"{resource} started on {node}", node, resource)
            else:
                note("MIGRATED", f"{resource} migrated to {node}", node, resource)
            if hosts:
                ran_twice.append(note("RAN_TWICE", f"{resource} started on {node} while it was still running on {hosts[0]}", node, resource))
            hosts.append(node)
        elif action == "stop":
            note("STOPPED", f"{resource} stopped on {node}", node, resource)
        elif action == "refused":
            note("REFUSED", f"{resource} cannot start on {node}: its disk is not available there", node, resource)


def forget(node):
    """Only the loss of power ends what a node runs: a node that hangs may wake up and write."""
    for hosts in [*guests.values(), *singles.values()]:
        if node in hosts:
            hosts.remove(node)
