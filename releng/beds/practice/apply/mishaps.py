"""Takes random steps on a practice cluster, and records its logs and its status after each, for AgreementTest."""
import contextlib
import json
import random
import time
import zipfile

from apply.design import Design, Domain, Service
from apply.designed_cluster import Cluster, practice_cluster
from cluster import ROOT, Failure, run_test

RECORDING = ROOT / ".build/mishaps.zip"
NODES = ["node1", "node2"]
AGENT = r"""mkdir -p /usr/lib/ocf/resource.d/trial; cd /usr/lib/ocf/resource.d/trial; cat > frail <<'END'
#!/bin/sh
. $OCF_ROOT/lib/heartbeat/ocf-shellfuncs
if rm /run/fail-$1-$OCF_RESOURCE_INSTANCE 2> /dev/null; then ocf_exit_reason "it was told to fail its $1"; exit 1; fi
exec $OCF_ROOT/resource.d/pacemaker/Dummy "$@"
END
chmod +x frail; sync"""
FRAIL = """cibadmin --create -o resources -X '<primitive id="{0}" class="ocf" provider="trial" type="frail">
<operations><op id="{0}-monitor" name="monitor" interval="2s"/></operations></primitive>'"""
RESOURCES = f"""set -e
{FRAIL.format("app")}
crm configure <<END
primitive kv ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
clone kv-clone kv meta promotable=true
commit force
END
cibadmin --query --xpath '//primitive[@class="systemd"]' | sed 's/interval="60s"/interval="2s"/' |
cibadmin --replace -o resources --xml-pipe"""
STEPS = {"ban": 5, "clear": 3, "standby": 3, "online": 5, "outside": 3, "start": 5, "stop": 1, "cleanup": 4,
         "delete": 4, "disable": 1, "enable": 2, "split": 1, "unplug": 1}


class Walk:
    def __init__(self, cluster: Cluster, seed: int) -> None:
        self.cluster = cluster
        self.random = random.Random(seed)
        self.unplugged = ""
        self.has_extra = True
        self.logs = dict.fromkeys(NODES, "")

    def present(self) -> list[str]:
        return [node for node in NODES if node != self.unplugged]

    def on_all(self, script: str) -> None:
        for node in self.present():
            self.cluster.attempt(node, script)

    def on_one(self, script: str) -> str:
        return self.cluster.attempt(self.present()[0], script).output

    def practice(self, *words: str) -> None:
        self.cluster.run("practice", self.cluster.file, *words, exits=(0, 1))

    def take(self, step: str) -> str:
        """Returns what it did."""
        node = self.random.choice(NODES)
        frail = ["app", "extra"] if self.has_extra else ["app"]
        every = [*frail, "web", "kv-clone"]
        resource = self.random.choice(frail if step in ("start", "stop") else every)
        commands = {
            "ban": f"crm_resource --ban -r {resource} -N {node}.example.com",
            "clear": "; ".join(f"crm_resource --clear -r {each}" for each in every),
            "standby": f"crm_standby -N {node}.example.com -v on",
            "online": "; ".join(f"crm_standby -N {each}.example.com -v off" for each in NODES),
            "cleanup": "crm_resource --cleanup",
            "disable": f"crm_resource --meta -r {resource} -p target-role -v Stopped",
            "enable": "; ".join(f"crm_resource --meta -r {each} -d target-role" for each in every),
            "delete": "crm_resource --clear -r extra; crm_resource --delete -t primitive -r extra" if self.has_extra
                      else FRAIL.format("extra")}
        if step in commands:
            self.cluster.on(self.present()[0], "set -e; " + commands[step])
            self.has_extra ^= step == "delete"
            return commands[step]
        if step in ("outside", "start", "stop"):
            script = "systemctl stop unit102" if step == "outside" else (
                f"rm /run/Dummy-{resource}.state && touch /run/fail-{step}-{resource}")
            self.on_all(script)
            time.sleep(4)
            return script
        words = ["heal"] if self.unplugged else ["cut", node, "cluster"] if step == "split" else ["unplug", node]
        self.practice(*words)
        self.unplugged = node if words[0] == "unplug" else ""
        if words[0] == "cut":
            time.sleep(35)
            self.practice("heal")
        return " ".join(words)

    def settle(self) -> None:
        for attempt in range(120):
            time.sleep(1)
            if attempt == 60:
                # A node that is back before its fencing is confirmed stops its cluster software.
                self.on_all("systemctl start pacemaker")
            with contextlib.suppress(Failure):
                state = self.cluster.on(self.present()[0], "crm_resource --wait --timeout=5s; crm_mon --output-as=xml")
                if state.count(' online="true"') == len(self.present()) and 'unclean="true"' not in state and (
                        "S_IDLE" in self.on_one("crmadmin -S $(crmadmin -qD)")):
                    return
        raise Failure("the cluster does not settle:\n" + "\n".join(
            self.cluster.attempt(node, "crm_mon -1rf; grep -av sshd /var/log/messages | tail -30").output
            for node in self.present()))

    def record(self, archive: zipfile.ZipFile, folder: str) -> None:
        """Of the logs, only what is new."""
        archive.writestr(f"{folder}/crm_mon.txt", self.on_one("crm_mon -1rf"))
        archive.writestr(f"{folder}/crm_mon.xml", self.on_one("crm_mon --inactive --output-as=xml"))
        for node in self.present():
            log = self.cluster.on(node, "grep -av ' sshd' /var/log/messages")
            archive.writestr(f"{folder}/{node}.log", log.removeprefix(self.logs[node]))
            self.logs[node] = log
        live = self.cluster.run("status", f"ssh://{self.present()[0]}", "-F", self.cluster.ssh_config, "--json",
                                exits=(0, 1, 2))
        answer = json.loads(live.output)
        found = [{key: each[key] for key in ("severity", "code", "about")} for each in answer["judgements"]]
        archive.writestr(f"{folder}/live.json", json.dumps({"services": answer["services"], "judgements": found}))


def record(count: int, seed: int) -> None:
    RECORDING.parent.mkdir(exist_ok=True)
    design = Design([1, 2], {"left": Domain([1, 2])}, [])
    design.services = [Service("web", "left", [design.member(kind) for kind in ("address", "unit")])]
    with practice_cluster(design) as cluster, zipfile.ZipFile(RECORDING, "w", zipfile.ZIP_DEFLATED) as archive:
        walk = Walk(cluster, seed)
        walk.on_all(AGENT)
        cluster.on_any(f"{RESOURCES}\n{FRAIL.format('extra')}")
        walk.settle()
        deck: list[str] = []
        for number in range(1, count + 1):
            deck = deck or walk.random.sample(list(STEPS), sum(STEPS.values()), counts=STEPS.values())
            done = walk.take("heal" if walk.unplugged and walk.random.random() < 0.4 else deck.pop())
            print(f"{number}: {done}", flush=True)
            walk.settle()
            archive.writestr(f"{number:02}/step", done)
            walk.record(archive, f"{number:02}")


def run(count: int, seed: int) -> None:
    record(count, seed)
    run_test("AgreementTest", MISHAPS=str(RECORDING))
