"""What must be true of the inherited cluster, given what Clusterwright has said. Checks return their complaints."""
import dataclasses
import re
from typing import Any

from inherited.site import NODES, State


@dataclasses.dataclass(frozen=True)
class Setting:
    """A value that both the design and a colleague change."""
    name: str
    drift: str
    # Its element in the CIB, and what stands before it in the design.
    element: str
    lead: str
    pcs: str

    def pattern(self) -> re.Pattern[str]:
        return re.compile(rf'({self.lead}.*?\b{self.name}[= ]"?)([\w/.]+)', re.DOTALL)

    def designed(self, design: str) -> str:
        return str(self.pattern().findall(design)[0][1])

    def edit(self, design: str, value: str) -> str:
        return self.pattern().sub(rf"\g<1>{value}", design, count=1)

    def live(self, state: State) -> str:
        return state.value(f"{self.element}//nvpair[@name='{self.name}']")


# The last two stand beside values that the agents and Pacemaker write.
SETTINGS = [Setting("conf", "cib:reports", "primitive[@id='reports']", "primitive reports", "resource update reports"),
            Setting("room", "cib:node2", "node[@uname='node2']", "node node2", "node attribute node2"),
            Setting("batch-limit", "cib:crm_config", "crm_config", "", "property set")]
# What goes out of service with each of these.
PARTS = {"g_web": {"g_web", "queue"}, "ms_pg": {"ms_pg", "pg_ip"}}
DATABASES = ["ms_pg", "ms_ledger"]
SERVICES = ["g_web", "reports", "mailer", "fax", "licsrv"]


def differing(design: str, state: State) -> set[str]:
    return {setting.drift for setting in SETTINGS if setting.designed(design) != setting.live(state)}


def wrong_drift(report: Any, design: str, state: State) -> list[str]:
    # An unfinished apply and a node outside the cluster are reported on purpose.
    found = {item["id"] for item in report["items"]
             if item["kind"] != "hold" and not re.fullmatch("apply|node:.*", item["id"])}
    expected = differing(design, state)
    return ([f"{name} shows as drift, but nobody has changed it" for name in sorted(found - expected)]
            + [f"drift misses {name}" for name in sorted(expected - found) if not report["unchecked"]])


def running_twice(state: State) -> list[str]:
    return [f"{service} runs on both nodes" for service in sorted(state.services()) if len(state.running(service)) > 1]


def overwritten(state: State) -> list[str]:
    """The ledger writes its property only when its role changes, so a wrong one stays."""
    hooks = {"primary": "PRIM", "secondary": "SOK", "catching": "SFAIL"}
    found = {node: state.value(f"nvpair[@name='ledger_site_srHook_{node}']") for node in state.members()}
    return [f"the ledger on {node} is {state.fact(node, 'ledger')}, but the CIB says '{hook}'"
            for node, hook in found.items() if hooks.get(state.fact(node, "ledger"), hook) != hook]


def is_reached(words: list[str], before: State, after: State) -> bool:
    """Whether an action or job has done what its name says."""
    verb, *names = [word for word in words if not word.startswith("--")]
    name = names[0] if names else ""
    nodes = [name] if name else list(before.answers)
    match verb:
        case "move":
            return after.running(name) == names[1:] if names[1:] else after.running(name) != before.running(name)
        case "standby":
            return after.is_node(name, "standby") and (not after.fact(name, "runs") or is_unmanaged(after))
        case "unstandby":
            return not after.is_node(name, "standby")
        case "disable":
            return not after.running(name)
        case "enable":
            return after.value(f"*[@id='{name}']/meta_attributes/nvpair[@name='target-role']") != "Stopped"
        case "restart":
            return bool(after.running(name))
        case "ban":
            return names[1] not in after.running(name)
        case "clear":
            return not any(each.attrib["id"].startswith("cli-") for each in after.find(f"rsc_location[@rsc='{name}']"))
        case "maintenance" if names[1:] and names[1] in SERVICES + DATABASES:
            return bool(after.find(f"*[@id='{names[1]}'][@managed='false']")) == (name == "on")
        case "stop":
            return not any(after.fact(node, "corosync") or after.fact(node, "runs") for node in nodes)
        case "start":
            return set(nodes) <= set(after.members())
        case "reboot" | "update":
            return all(node in after.members() for node in nodes)
        case "fence":
            return name not in after.answers or after.fact(name, "boot") != before.fact(name, "boot")
        case "confirm-fenced":
            return not after.is_node(name, "unclean")
    return True


def is_unmanaged(state: State) -> bool:
    return bool(state.find("resource[@managed='false']"))


def has_traps(state: State) -> bool:
    """Whether a start will fail, which no command can foresee."""
    return any(state.fact(node, "traps") for node in NODES)


def taken_away(words: list[str], before: State, after: State) -> set[str]:
    """The services that have gone, although the command did not ask for that."""
    asked = PARTS.get(words[1], {words[1]}) if words[0] in ("disable", "ban") else set()
    return before.services() - after.services() - asked


def state_in_design(design: str) -> list[str]:
    return [f"the design has {name}, which is not its own"
            for name in ("pgsql-data-status", "last-lrm-refresh", "dc-version", "cli-ban", "cli-prefer")
            if re.search(rf"{name}[=-]", design)]
