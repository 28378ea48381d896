"""What happens at a site in the years after the build. The technician has only the consoles and next.sh."""
import guests
from fence_devices import IPMI_AGENTS
from jobs import boots, expect
from technician import KEY, Technician
from trial import Trial

NEW_PASSWORD = "rack-Secret-2"
COMPLETE = "The change is complete"


def script(trial: Trial) -> str:
    return f"sh /root/{trial.rack.design.name}-site/next.sh"


def move(trial: Trial) -> None:
    """With next.sh alone: a guest migrates live."""
    technician = Technician(trial.administrator)
    guest = trial.rack.design.guests[0].resource
    technician.run(trial.active, f"{script(trial)} operate move {guest} {trial.other} --yes")
    expect(trial.cluster.node_of(guest) == trial.other, f"{guest} has not moved")
    technician.expect_few_commands("the move")


def password(trial: Trial) -> None:
    """With next.sh alone: the BMCs get another password, with which a hung node is then fenced."""
    rack = trial.rack
    technician = Technician(trial.administrator)
    before = guests.count_boots(trial.cluster)
    technician.carry(trial.changes[-1].design, [trial.other])
    for bmc in rack.bmcs.values():
        bmc.set_logins([(user, NEW_PASSWORD) for user, _ in rack.design.logins(IPMI_AGENTS)])
    technician.follow(trial.other, script(trial), COMPLETE)
    technician.expect_few_commands("the new password")
    expect(guests.count_boots(trial.cluster) == before, "a guest was restarted")
    hang_active(trial)
    trial.bring_back(trial.active)


def reboot(trial: Trial) -> None:
    """With next.sh alone: the design of --change is made, which reboots each node once."""
    technician = Technician(trial.administrator)
    before = boots(trial)
    technician.carry(trial.changes[0].design, [trial.active])
    technician.follow(trial.active, script(trial), COMPLETE)
    technician.expect_few_commands("the change")
    expect(boots(trial) == [count + 1 for count in before], "not every node has rebooted exactly once")


def replace(trial: Trial) -> None:
    """With next.sh alone: the active node hangs, and a blank machine takes its place."""
    rack, dead = trial.rack, trial.active
    technician = Technician(trial.administrator)
    hang_active(trial)
    rack.set_plugged([dead], False)
    rack.replace(dead, trial.blank)
    technician.carry(rack.design, [dead])
    technician.run(trial.other, f"{script(trial)} --pair")
    technician.use_key(KEY.findall(technician.screen(trial.other))[-1])
    technician.follow(dead, script(trial), "Done. The cluster is as designed")
    technician.expect_few_commands("the replacement")


def hang_active(trial: Trial) -> None:
    trial.expect_fencing(trial.active)
    trial.rack.hang(trial.active)
    trial.await_fencing(trial.active)
    trial.await_writes()
