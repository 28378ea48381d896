"""What the journal has about the last failure of a resource on this node."""
import json
import re
from typing import Dict, List, Optional, Sequence, Tuple
from ready_base import NotChecked, once
from ready_cib import Cib, Resource
from ready_run import query
from ready_secrets import learn_secrets, shown
from ready_units import units_of

MOST_LOG_LINES = 60
# The search ends here, however much has been logged.
MOST_ENTRIES = 3000


@once
def journal(*matches: str) -> List[Dict[str, str]]:
    said = query(["journalctl", "--quiet", "--output", "json", "--lines", str(MOST_ENTRIES), *matches])[1]
    entries = [json.loads(line) for line in said.split("\n") if line.startswith("{") and line.endswith("}")]
    for entry in entries:
        # A message with control characters comes as a list of bytes, and a very long one as null.
        message = entry.get("MESSAGE") or ""
        if not isinstance(message, str):
            message = bytes(byte for byte in message if isinstance(byte, int)).decode("utf-8", "replace")
        entry["MESSAGE"] = re.sub(r"\x1b\[[\d;]*m", "", message)
    return entries


def cleared_failure(resource: Resource) -> Optional[Tuple[int, int]]:
    """The CIB has forgotten when it was, but the controller has logged that."""
    begin, found = 0, None
    for entry in journal("SYSLOG_IDENTIFIER=pacemaker-controld"):
        second = int(entry["__REALTIME_TIMESTAMP"]) // 1000000
        words = entry["MESSAGE"]
        if f" of start operation for {resource.id} on " in words:
            if "Result of" not in words:
                begin = second
            else:
                found = None if words.endswith((": ok", ": OK", "(ok)")) else (begin or second - 60, second)
    return found


def lines_of(resource: Resource, window: Sequence[str]) -> List[List[str]]:
    lines = []
    if resource.standard in ("systemd", "service"):
        entries = journal("--unit", units_of(resource)[0], *window)
        # An earlier run may have had another fault.
        starts = [at for at, entry in enumerate(entries)
                  if entry.get("_PID") == "1" and entry["MESSAGE"].startswith("Starting ")]
        for entry in entries[max(starts, default=0):]:
            if entry.get("_PID") != "1":
                lines.append(["own", entry["MESSAGE"]])
            elif entry.get("PRIORITY", "6") < "6":
                lines.append(["manager", entry["MESSAGE"]])
        return lines
    agent = f"{resource.type}({resource.id})"
    printed = re.compile(r"[ -]" + re.escape(resource.id) + r"_(?!stop_)[a-z_]+_\d+\S* [a-z ]*\[ (.*) \]")
    tags = ("SYSLOG_IDENTIFIER=" + tag for tag in (agent, "pacemaker-controld", "pacemaker-execd"))
    for entry in journal(*tags, *window):
        output = printed.search(entry["MESSAGE"])
        if entry.get("SYSLOG_IDENTIFIER") == agent:
            lines.append(["own", entry["MESSAGE"]])
        elif output:
            # Pacemaker logs that for a failure, so it counts like the agent's own errors.
            lines += [["own", "ERROR: " + line.replace("ocf-exit-reason:", "")] for line in output[1].split("\\n")
                      if line[:1].strip()]
    return lines


def failure_log(cib: Cib, resource: Resource) -> Optional[List[List[str]]]:
    """Each line with who has said it. None unless it has failed here."""
    times = resource.failed.get(cib.node)
    try:
        if not times and resource.top in cib.banned_after_failure:
            times = cleared_failure(resource)
        if not times:
            return None
        lines = lines_of(resource, ["--since", f"@{times[0]}", "--until", f"@{times[1] + 2}"])[-MOST_LOG_LINES:]
    except (NotChecked, ValueError):
        return [] if times else None
    learn_secrets("\n".join(re.findall(r"\S+=\S+", "\n".join(text for _, text in lines))))
    # That is often the second half of a password with a space in it.
    lines = [[who, re.sub(r"(environment assignment, ignoring:).*", r"\1 (hidden)", text)] for who, text in lines]
    return [[who, shown(text)] for who, text in lines if text.strip()]
