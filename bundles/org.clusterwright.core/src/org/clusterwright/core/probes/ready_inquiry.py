"""Collects the questions about one resource, with this node's answers."""
import glob
import os
import re
import shlex
from typing import Callable, Dict, List, NamedTuple, Optional, Set, Tuple
from ready_base import BAD, ELSEWHERE, FILE_SECONDS, OK, PROGRAM_SECONDS, SILENT, UNASKED, UNKNOWN, Answer, NotChecked
from ready_base import Result, Unasked, ancestors, limited, mount_of, once, read
from ready_cib import Cib, Resource
from ready_secrets import learn_secrets

# When a failed question means "not ready".
SURE = "always"
LIKELY = "unless the active node fails it too"
GUESS = "if the active node passes it"
HINT = "never, but it is worth a warning"
NOTE = "never, because a start may well put that right"

Question = Callable[..., Answer]
QUESTIONS: Dict[str, Question] = {}
# Gets the subject, this node's facts, those of the active node, and that node's name.
Comparison = Callable[[List[str], Dict[str, str], Dict[str, str], str], Answer]
COMPARISONS: Dict[str, Comparison] = {}
HUNG_MOUNTS: Set[str] = set()
MOST_FILES = 2000


class Item(NamedTuple):
    kind: str
    # These leave the node as they are, and so must hold no secret.
    subject: List[str]
    weight: str
    # Whether only the active node can know of it, so that the others are asked afterward.
    is_shared: bool
    answer: Answer


def question(kind: str) -> Callable[[Question], Question]:
    """Register a function of the CIB and some texts. It runs once for the same texts, and within a time limit."""
    def register(function: Question) -> Question:
        QUESTIONS[kind] = function
        return function
    return register


def comparison(kind: str) -> Callable[[Comparison], Comparison]:
    """Register what it means if two nodes have good answers to a question, with different facts."""
    def register(function: Comparison) -> Comparison:
        COMPARISONS[kind] = function
        return function
    return register


def on_mount(path: str, work: Callable[[], Result]) -> Result:
    """Wait only once for a mount that hangs."""
    point = mount_of(path).point
    if point in HUNG_MOUNTS:
        raise NotChecked(f"the mount at {point} does not answer")
    try:
        return limited(work, FILE_SECONDS, path)
    except NotChecked:
        HUNG_MOUNTS.update({point} - {"/"})
        raise


@once
def resolved(path: str) -> str:
    # Most paths stay on the root file system, for which the limit of the whole question is enough.
    is_plain = path.startswith("/") and ".." not in path and "\0" not in path and all(
        mount_of(each).point == "/" and not os.path.islink(each) for each in reversed(ancestors(path)))
    return ancestors(path)[0] if is_plain else on_mount(path, lambda: os.path.realpath(path))


def on_path(path: str, work: Callable[[], Result]) -> Result:
    """For the root file system, the limit of the whole question is enough."""
    return work() if mount_of(resolved(path)).point == "/" else on_mount(resolved(path), work)


def is_pending(cib: Cib, path: str) -> bool:
    return path.startswith("/") and (cib.is_pending(path) or cib.is_pending(resolved(path)))


def attempted(work: Callable[[], Answer]) -> Answer:
    try:
        return work()
    except NotChecked as failure:
        return Answer(UNKNOWN, str(failure), gap=UNASKED if isinstance(failure, Unasked) else SILENT)
    except OSError as failure:
        return Answer(UNKNOWN, f"{failure.filename}: {failure.strerror}", gap=SILENT)
    except Exception as failure:
        # The text of the exception could quote a secret.
        return Answer(UNKNOWN, f"something could not be read ({type(failure).__name__})", gap=SILENT)


@once
def answer_to(cib: Cib, kind: str, *subject: str) -> Answer:
    return attempted(lambda: limited(lambda: QUESTIONS[kind](cib, *subject), PROGRAM_SECONDS + 1, subject[0]))


def words_of(line: str) -> List[str]:
    try:
        return shlex.split(line) if re.search("[\"'\\\\]", line) else line.split()
    except ValueError:
        return line.split()


def option(words: List[str], name: str, usual: str = "") -> str:
    """The last value of an option on a command line."""
    for word, following in zip(words, words[1:] + [""]):
        if word == name:
            usual = following
        elif word.startswith(name + "=" if len(name) > 2 else name):
            usual = word[len(name):].lstrip("=")
    return usual


class Inquiry:
    def __init__(self, cib: Cib, resource: Resource) -> None:
        self.cib = cib
        self.resource = resource
        self.items: Dict[str, Item] = {}
        self.runs_here = cib.node in resource.started
        # Whether this node is the model for the others. The client check may take that back.
        self.is_proof = self.runs_here and resource.is_unchanged
        self.is_unserved = False
        self.waiting = [each for each in cib.before(resource) if cib.node not in each.started or not each.is_unchanged]
        # Whether its server has a test of its configuration, or it is no server.
        self.is_understood = False
        # Whether that test loads its certificates with their keys.
        self.tests_keys = False
        # Whether some of its files have been read from the cluster's storage, or could not be.
        self.shares = False
        self.lacks_files = False
        self.texts: Dict[str, str] = {}
        # Why its server's test might fail where a start would not.
        self.unlike_start = ""
        # Those by which its configuration files have been looked for.
        self.patterns: List[str] = []
        # The sources of its agent and of its own scripts.
        self.scripts: List[str] = []
        # Those on which clients of the cluster reach it.
        self.offered_ports: Set[str] = set()
        # The addresses and TCP ports that its settings or its agent name. An address is empty if it is not known.
        self.client_ports: Set[Tuple[str, int]] = set()
        # The directories whose files it offers to clients, each with the account that reads them.
        self.served_folders: List[Tuple[str, str]] = []
        self.pids: Set[str] = set()
        # How its unit is, if that is dead where the CIB has it running.
        self.death = ""

    def ask(self, weight: str, kind: str, *subject: str, share: bool = False) -> bool:
        """Return whether the answer is yes. The first text of the subject is what a message calls it."""
        # A running resource holds its own ports, and the system's programs need no library path of its own.
        is_shown = kind == "port" or kind == "libraries" and re.match(r"[^/]+$|/(usr/)?s?bin/", subject[0])
        answer = Answer(OK) if is_shown and self.runs_here else answer_to(self.cib, kind, *subject)
        if answer.state == BAD and self.may_appear(kind, subject[0]):
            answer = Answer(ELSEWHERE, subject[0])
        self.keep(Item(kind, list(subject), weight, share or self.shares, answer))
        if kind == "program" and answer.state == OK:
            self.ask(weight if weight in (HINT, NOTE) else GUESS, "libraries", subject[0], share=share)
        return answer.state == OK

    def may_appear(self, kind: str, name: str) -> bool:
        """Whether a resource that starts earlier may bring what is missing."""
        # A secondary shows neither its labels nor its volumes.
        if kind == "device" and not self.runs_here and not re.match(r"/dev/drbd(\d|/)", name):
            if any("drbd" in each.facts("is") for each in self.cib.before(self.resource)):
                return True
        if name.startswith(("/run/", "/var/run/", "/tmp/")):
            return any(not each.facts("is") for each in self.waiting)
        return any(may_provide(each, kind) for each in self.waiting)

    def note(self, weight: str, kind: str, subject: str, answer: Answer) -> None:
        """Add an answer that each node has to find by itself."""
        self.keep(Item(kind, [subject], weight, False, answer))

    def keep(self, item: Item) -> None:
        self.items.setdefault(key_of(item), item)

    def text(self, path: str) -> Optional[str]:
        """Read a file of the resource. None if it is on storage that is not here, or has been read already."""
        if is_pending(self.cib, path):
            self.lacks_files = True
            return None
        if path in self.texts or len(self.texts) >= MOST_FILES:
            return None
        self.shares |= self.is_on_storage(path)
        self.texts[path] = on_path(path, lambda: read(path))
        return self.texts[path]

    def is_on_storage(self, path: str) -> bool:
        return bool(self.cib.maker(path) or self.cib.maker(resolved(path)))

    def lines(self, pattern: str) -> List[str]:
        """Of the configuration files that match, without comments."""
        found: List[str] = []
        self.patterns.append(pattern)
        for path in sorted(on_path(pattern, lambda: glob.glob(pattern))) or [pattern]:
            lines = [line.strip() for line in (self.text(path) or "").replace("\\\n", " ").splitlines()]
            found += [line for line in lines if line and line[0] not in "#;"]
        learn_secrets("\n".join(found))
        return found

    def settings(self) -> Dict[str, List[str]]:
        """The lines of its parameters and files, without comments and without the source of a packaged agent."""
        found = {" parameters": [f"{name}={value}" for name, value in self.resource.parameters.items()]}
        for path, text in self.texts.items():
            if not re.search("/resource.d/(heartbeat|pacemaker|linbit)/|^ parameters|/mime.types$", path):
                lines = (line.split(" #")[0].strip() for line in text.splitlines())
                found[path] = [line for line in lines if line and line[0] not in "#;"]
        return found

    def has_changed(self, path: str) -> bool:
        """Whether a file has been written since the resource, or the one before it, was started."""
        since = min((self.resource.earlier or self.resource).started.values(), default=0)
        return on_path(path, lambda: os.path.exists(path) and os.stat(path).st_mtime >= since)


def may_provide(earlier: Resource, kind: str) -> bool:
    purposes = earlier.facts("is")
    if kind in ("device", "volume-group"):
        return not purposes or "volume" in purposes or "drbd" in purposes
    return kind in ("nic", "subnet") and (not purposes or earlier.type.startswith("iface-") or earlier.type == "Route"
                                          or kind == "subnet" and "address" in purposes and "nic" in earlier.parameters)


def key_of(item: Item) -> str:
    return "\0".join([item.kind] + item.subject)
