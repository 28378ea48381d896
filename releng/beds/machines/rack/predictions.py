"""Holds what "clusterwright what-if" predicts against what the machines do."""
import json
from typing import Any

from applying import MAIN
from design import java
from host import Failure
from trial import Trial


def predict(trial: Trial, *words: str) -> Any:
    answer = java(MAIN, "what-if", trial.applier.file, *words, *trial.applier.stack, "--json")
    prediction = json.loads(answer)["predictions"][0]
    trial.rack.note(f"what-if {' '.join(words)}: {prediction['summary']}")
    return prediction


def compare(trial: Trial, prediction: Any) -> None:
    """Who was fenced, and where each resource runs. A fence device works wherever Pacemaker watches it."""
    trial.rack.consoles[trial.other].attempt("crm_resource --wait --timeout 120", 180)
    status = trial.cluster.status(trial.other)
    if not status or not prediction["resources"]:
        raise Failure("not checked: the prediction of what-if")
    devices = {device.id for device in trial.rack.design.of_type("fence_.*")}
    fenced = set(trial.rack.fenced)
    pairs = [("fencing", {step["node"] for step in prediction["fencing"]}, fenced)]
    # A fenced node may be back already.
    pairs += [(resource["id"], set(resource["on"]), set(status.active.get(resource["id"], [])) - fenced)
              for resource in prediction["resources"] if resource["id"] not in devices]
    for what, predicted, found in pairs:
        if predicted != found:
            raise Failure(f"for {what}, what-if named {sorted(predicted)}, but it was {sorted(found)}")
