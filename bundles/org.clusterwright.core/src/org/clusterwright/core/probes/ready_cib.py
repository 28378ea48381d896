"""The resources of a CIB, as one node would be given them."""
import os
import re
from typing import Dict, List, Optional, Set, Tuple
from xml.etree import ElementTree
from ready_base import ancestors, mounts
from ready_secrets import learn_parameter

Element = ElementTree.Element

# The facts of agent-needs.txt by type and key, with a space between them. ReadinessScript fills this in.
AGENT_FACTS: Dict[str, List[str]] = {}


def is_true(value: str) -> bool:
    return value.lower() in ("true", "yes", "on", "y", "1")


def is_on_for_agent(value: str) -> bool:
    """An agent asks ocf_is_true, which has other words than Pacemaker."""
    return value in ("yes", "true", "1", "YES", "TRUE", "True", "ja", "on", "ON")


def path_of_unit(name: str) -> str:
    """For the unit of a mount or device; see systemd-escape(1)."""
    path = "/" + name.rpartition(".")[0].replace("-", "/")
    return re.sub(r"\\+x(..)", lambda code: chr(int(code.group(1), 16)), path)


class Resource:
    def __init__(self, name: str, definition: Element, top: Element) -> None:
        self.id = name
        self.standard = definition.get("class", "")
        self.provider = definition.get("provider", "")
        self.type = definition.get("type", "")
        self.top = top.get("id", "")
        self.is_cloned = top.tag in ("clone", "master")
        self.parameters: Dict[str, str] = {}
        self.has_unread_rule = False
        self.earlier: Optional[Resource] = None
        # For each node that runs it: since when, and the seconds between its monitors there.
        self.started: Dict[str, int] = {}
        self.monitored: Dict[str, int] = {}
        # The nodes on which an operation is under way.
        self.changing: Set[str] = set()
        # For each node where it has failed: the seconds between which that happened.
        self.failed: Dict[str, Tuple[int, int]] = {}
        # Whether it runs with these very parameters, so that the active node shows what is enough.
        self.is_unchanged = True

    def facts(self, key: str) -> List[str]:
        is_unit = self.standard in ("systemd", "service", "lsb")
        return AGENT_FACTS.get(("unit:" if is_unit else "") + re.sub(r"\.service$", "", self.type) + " " + key, [])

    def value(self, fact: str) -> str:
        """Of a fact that is PARAMETER:DEFAULT, or only a value."""
        name, _, usual = fact.rpartition(":")
        return self.parameters.get(name, usual)

    def makes(self) -> List[str]:
        """The directories and links that exist only where it runs."""
        if self.type.endswith(".mount"):
            return [path_of_unit(self.type)]
        facts = ["{link}"] if self.type == "symlink" else self.facts("makes")
        paths = [re.sub(r"{(\w+)}", lambda name: self.parameters.get(str(name[1]), "?"), fact) for fact in facts]
        return [ancestors(path)[0] for path in paths if path.startswith("/") and path != "/"]


class Cib:
    def __init__(self, configuration: Element, status: Element, node: str) -> None:
        self.node = node
        self.configuration = configuration
        self.by_id = {element.get("id", ""): element for element in configuration.iter()}
        self.attributes = {"#uname": node, "#kind": "cluster"}
        self.permanent = set(self.attributes)
        for each in configuration.iterfind("nodes/node"):
            pairs = self.pairs(each.findall("instance_attributes/nvpair"))
            self.permanent.update(pairs)
            if each.get("uname") == node:
                self.attributes.update(pairs)
        self.resources: Dict[str, Resource] = {}
        self.members: Dict[str, List[Resource]] = {}
        self.top_of: Dict[str, str] = {}
        for top in configuration.iterfind("resources/*"):
            self.read_top(top)
        self.online = sorted(state.get("uname", "") for state in status if state.get("join") == "member")
        for state in status:
            if state.get("uname") in self.online:
                self.read_history(state)
        self.leaders: Dict[str, Set[str]] = {}
        self.firsts: Dict[str, Set[str]] = {}
        self.closed: Set[str] = set()
        self.banned_after_failure: Set[str] = set()
        self.read_ties()
        self.read_locations()
        self.made = {path: each for each in self.resources.values() for path in each.makes()}
        self.addresses = {each.parameters.get("ip", each.parameters.get("ipv6addr", "")): each
                          for each in self.resources.values() if "address" in each.facts("is")}

    def referred(self, element: Element) -> Element:
        return self.by_id.get(element.get("id-ref", " "), element)

    def pairs(self, elements: List[Element]) -> Dict[str, str]:
        return {pair.get("name", self.referred(pair).get("name", "")): self.referred(pair).get("value", "")
                for pair in reversed(elements)}

    def read_top(self, top: Element) -> None:
        members = self.members.setdefault(top.get("id", ""), [])
        self.top_of.update({element.get("id", ""): top.get("id", "") for element in top.iter()})
        if top.tag == "bundle":
            # Its primitive runs inside the container.
            for container in top.iterfind("*[@image]"):
                agent = Element("primitive", {"class": "ocf", "provider": "heartbeat", "type": container.tag})
                members.append(Resource(top.get("id", ""), agent, top))
                members[-1].parameters = {"image": container.get("image", ""), "allow_pull": "true"}
        else:
            parents = {child: parent for parent in top.iter() for child in parent}
            for primitive in top.iter("primitive"):
                definition = self.by_id.get(primitive.get("template", " "), primitive)
                resource = Resource(primitive.get("id", ""), definition, top)
                for owner in (primitive, definition, parents.get(primitive, top), top):
                    self.read_parameters(resource, owner)
                resource.earlier = members[-1] if members else None
                members.append(resource)
        self.resources.update({each.id: each for each in members})

    def read_parameters(self, resource: Resource, owner: Element) -> None:
        for block in sorted(map(self.referred, owner.iterfind("instance_attributes")), key=lambda one: -score_of(one)):
            rule = block.find("rule")
            holds = True if rule is None else self.holds(rule)
            resource.has_unread_rule |= holds is None
            for name, value in self.pairs(block.findall("nvpair")).items():
                learn_parameter(name, value)
                if holds and value:
                    resource.parameters.setdefault(name, value)

    def holds(self, rule: Element) -> Optional[bool]:
        """None unless the node's name and permanent attributes decide."""
        rule = self.referred(rule)
        if rule.tag == "rule":
            parts = [self.holds(part) for part in rule]
            deciding = rule.get("boolean-op") == "or"
            return deciding if deciding in parts else None if None in parts else not deciding
        if rule.get("attribute") not in self.permanent or rule.get("value-source", "literal") != "literal":
            return None
        value = self.attributes.get(rule.get("attribute", ""))
        is_equal = value is not None and value.lower() == rule.get("value", "").lower()
        return {"eq": is_equal, "ne": not is_equal, "defined": value is not None,
                "not_defined": value is None}.get(rule.get("operation", ""))

    def read_history(self, state: Element) -> None:
        for history in state.iter("lrm_resource"):
            resource = self.resources.get(history.get("id", "").split(":")[0])
            done = sorted(history.findall("lrm_rsc_op"), key=lambda operation: int(operation.get("call-id", "0")))
            for each in done:
                if resource and each.get("op-status") == "-1":
                    resource.changing.add(state.get("uname", ""))
                # A probe that finds it running is filed as a failure too.
                if resource and each.get("id", "").endswith("_last_failure_0") and each.get("rc-code") != "0":
                    at, took, interval = (int(each.get(key, 0)) for key in ("last-rc-change", "exec-time", "interval"))
                    # For an agent that time is the start of the operation, and for a unit its end.
                    resource.failed[state.get("uname", "")] = (at - (took + interval) // 1000 - 1, at + took // 1000)
            # 8 is promoted, and 190 and 191 are degraded.
            if not resource or not done or done[-1].get("rc-code") not in ("0", "8", "190", "191") \
                    or done[-1].get("operation") in ("stop", "migrate_to"):
                continue
            start = ([each for each in done if each.get("interval", "0") == "0"] or done)[-1]
            resource.started[state.get("uname", "")] = int(start.get("last-rc-change", "0"))
            resource.monitored[state.get("uname", "")] = int(done[-1].get("interval", "0")) // 1000

    def tops(self, element: Element, attribute: str) -> Set[str]:
        return {self.top_of.get(name, "") for name in [element.get(attribute, " ")]
                + [each.get("id", "") for each in element.iter("resource_ref")]} - {""}

    def read_ties(self) -> None:
        for tie in self.configuration.iterfind("constraints/rsc_order"):
            for top in self.tops(tie, "then"):
                self.firsts.setdefault(top, set()).update(self.tops(tie, "first"))
        for tie in self.configuration.iterfind("constraints/rsc_colocation"):
            for top in self.tops(tie, "rsc") if score_of(tie) > 0 else ():
                self.firsts.setdefault(top, set()).update(self.tops(tie, "with-rsc"))
                if score_of(tie) >= 1000000 and tie.get("rsc") and tie.get("rsc-role", "Started") == "Started":
                    self.leaders.setdefault(top, set()).update(self.tops(tie, "with-rsc"))

    def read_locations(self) -> None:
        admitted: Set[str] = set()
        for location in self.configuration.iterfind("constraints/rsc_location"):
            # An operator's ban is gone tomorrow.
            if location.get("id", "").startswith("cli-ban-"):
                if location.get("node") == self.node and location.get("resource-discovery") == "never":
                    self.banned_after_failure.add(location.get("rsc", ""))
                continue
            tops = self.tops(location, "rsc")
            for part in location.findall("rule") or [location]:
                holds = part.get("node") == self.node if part is location else self.holds(part)
                if holds and score_of(part) <= -1000000 and part.get("role", "Started") == "Started":
                    self.closed.update(tops)
                elif holds is not False:
                    admitted.update(tops or self.members)
        options = self.pairs(self.configuration.findall("crm_config/*/nvpair"))
        if not is_true(options.get("symmetric-cluster", "true")):
            self.closed.update(set(self.members) - admitted)

    def may_get(self, resource: Resource) -> bool:
        return self.node in resource.started or not self.closed & reached(resource.top, self.leaders)

    def before(self, resource: Resource) -> List[Resource]:
        """All that may start ahead of it."""
        found = [each for top in reached(resource.top, self.firsts) - {resource.top} for each in self.members[top]]
        while resource.earlier:
            resource = resource.earlier
            found.append(resource)
        return found

    def maker(self, path: str) -> Optional[Resource]:
        """The resource that brings up the storage at a path."""
        return next((self.made[each] for each in ancestors(path) if each in self.made), None)

    def is_pending(self, path: str) -> bool:
        """Whether the cluster has yet to bring that storage up here."""
        return os.path.isabs(path) and any(
            each in self.made and (not self.made[each].is_unchanged
                                   or each not in mounts() and self.node not in self.made[each].started)
            for each in ancestors(path))


def score_of(element: Element) -> int:
    text = element.get("score", "0").upper().replace("INFINITY", "1000000")
    return int(text) if re.fullmatch(r"[+-]?\d+", text) else 0


def reached(start: str, edges: Dict[str, Set[str]]) -> Set[str]:
    found, waiting = {start}, [start]
    while waiting:
        new = edges.get(waiting.pop(), set()) - found
        found |= new
        waiting.extend(new)
    return found
