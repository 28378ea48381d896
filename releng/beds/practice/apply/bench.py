"""Measures plan and apply against what an administrator would do instead."""
import concurrent.futures
import copy
import os
import pathlib
import statistics
import subprocess
import time

from apply import trial
from apply.design import first_design
from apply.designed_cluster import Cluster, practice_cluster
from cluster import expect

ROUNDS = 5
PLAN_TO_STATUS = 1.5
PLAN_MIB = 256
TOKEN_TO_RESTART = 0.25


def measure(*arguments: str | pathlib.Path, exits: tuple[int, ...] = (0,)) -> tuple[float, float]:
    """Seconds, and the peak of resident memory in MiB."""
    start = time.monotonic()
    process = subprocess.Popen(Cluster.command(*arguments), stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    expect(process.returncode in exits, f"{arguments[0]}: exit code {process.returncode}")
    return time.monotonic() - start, usage.ru_maxrss / 1024


def plan_against_status(target: list[str | pathlib.Path], status_exits: tuple[int, ...] = (0,)) -> list[bool]:
    # The first runs make the caches.
    rounds = [(measure("status", *target, exits=status_exits), measure("plan", *target)) for _ in range(ROUNDS + 1)][1:]
    status, plan = (statistics.median(each[column][0] for each in rounds) for column in (0, 1))
    memory = max(each[1][1] for each in rounds)
    return [verdict(f"an unchanged plan takes {plan:.2f} s, status {status:.2f} s; ratio", plan / status,
                    PLAN_TO_STATUS), verdict("peak memory in MiB", memory, PLAN_MIB)]


def unchanged_plan(cluster: Cluster) -> list[bool]:
    verdicts = plan_against_status(["--practice", cluster.file])
    mark = cluster.mark_logs()
    measure("plan", "--practice", cluster.file)
    end = cluster.mark_logs()
    # Writing the second mark is a login too.
    connections = max(cluster.on(node, f"sed -n '/{mark}/,/{end}/p' /var/log/messages").count("Accepted publickey") - 1
                      for node in cluster.members())
    return [*verdicts, verdict("connections for each node", connections, 1)]


def restart(cluster: Cluster) -> float:
    """Seconds from stopping the cluster on all nodes until the services run again."""
    start = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor() as threads:
        for command in "stop pacemaker", "stop corosync", "start corosync pacemaker":
            list(threads.map(cluster.on, cluster.members(), [f"systemctl {command}"] * len(cluster.members())))
    last = cluster.design.groups()[-1][-1]
    cluster.on_any(f"timeout 300 sh -c 'until crm_resource --locate -r {last} | grep running.on; do sleep 0.3; done'")
    cluster.settle()
    seconds = time.monotonic() - start
    cluster.expect_running()
    return seconds


def token_change(cluster: Cluster) -> list[bool]:
    times, mark = [], cluster.mark_logs()
    for token in "11s", "12s", "10s":
        design = copy.deepcopy(cluster.design)
        design.totem["token"] = token
        cluster.write(design)
        times.append(measure("apply", "--yes", "--practice", cluster.file)[0])
        trial.expect_as_designed(cluster, design)
    stopped = len(cluster.interrupted_since(mark))
    change, whole = statistics.median(times), restart(cluster)
    return [verdict(f"a token change takes {change:.1f} s, a restart {whole:.1f} s; ratio", change / whole,
                    TOKEN_TO_RESTART), verdict("resources that a token change stops", stopped, 0)]


def verdict(what: str, value: float, most: float) -> bool:
    print(f"{'ok  ' if value <= most else 'OVER'} {what}: {value:.3g} (at most {most})", flush=True)
    return value <= most


def run_on(cluster: Cluster) -> None:
    print(f"load average {os.getloadavg()[0]:.1f} on {os.cpu_count()} processors")
    expect(all(unchanged_plan(cluster) + token_change(cluster)), "a goal is missed")


def run() -> None:
    with practice_cluster(first_design(guests=False)) as cluster:
        run_on(cluster)
