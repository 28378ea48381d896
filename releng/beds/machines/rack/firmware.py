"""A guest with UEFI and a TPM. Its system, tiny-uefi-guest.c, keeps comparing both with its disk."""
import shlex

import site_life
from jobs import expect
from trial import Trial


def move_and_hang(trial: Trial) -> None:
    """A guest keeps a UEFI variable and a value in its TPM when it migrates, and when its new node then hangs."""
    guest = next(guest for guest in trial.rack.design.guests if guest.is_uefi)

    def check(moment: str) -> None:
        def report() -> list[int]:
            console = trial.rack.consoles[trial.cluster.node_of(guest.resource)]
            read = f"dd if={shlex.quote(guest.disk)} bs=4096 count=1 iflag=direct status=none"
            return [int(word) for word in console.run(f"{read} | od -An -tu4 -j1028 -N12").split()]

        trial.await_writes()
        # After three more comparisons, the copy that the other node has is too old to pass.
        enough = report()[0] + 3
        trial.rack.clock.wait_until(lambda: report()[0] >= enough, 300, f"{guest.resource} compares its state")
        checks, variables, tpms = report()
        trial.rack.note(f"{moment}: in {checks} comparisons, {variables} variables and {tpms} TPM values were wrong")
        expect(not variables and not tpms, f"{moment}, {guest.resource} has lost a UEFI variable or its TPM's state")

    check("at first")
    trial.applier.insist("operate", trial.applier.file, trial.folder, "move", guest.resource, trial.other, "--yes")
    expect(trial.cluster.node_of(guest.resource) == trial.other, f"{guest.resource} has not moved")
    check("after the move")
    trial.active, trial.other = trial.other, trial.active
    site_life.hang_active(trial)
    check("after the failover")
    trial.bring_back(trial.active)
