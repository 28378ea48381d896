"""Compares PIT's survivors with excused.txt. Arguments: mutations.xml, the list of sources, and the chosen classes."""
import re
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

CHANGES = {"_IF": "pass", "_ELSE": "jump", "BooleanTrue": "true", "BooleanFalse": "false", "Empty": "empty",
           "EMPTY": "empty", "Call": "delete", "Naked": "delete"}


def position(mutant: ElementTree.Element) -> tuple[str, list[int]]:
    """Numbers the mutants of a line in the same way, however many lambdas come before it."""
    number = re.sub(r"\D", "", mutant.findtext("mutatedMethod", "")) or "-1"
    return mutant.findtext("sourceFile", ""), [
        int(mutant.findtext("lineNumber", "")), int(number), int(mutant.findtext("indexes/index", ""))]


def read_excuses() -> list[tuple[str, str, str]]:
    excuses = []
    for line in Path(__file__).with_name("excused.txt").read_text().splitlines():
        if line and not line.startswith("#"):
            match = re.fullmatch(r"(\w+) (\S+) (.+?) +# (equivalent|stricter|words): .+", line)
            if not match:
                sys.exit(f"excused.txt: not CLASS CHANGES CODE # KIND: REASON: {line}")
            excuses += [(match[1], change, match[3]) for change in match[2].split(",")]
    return excuses


def main(report: str, sources: str, *chosen: str) -> bool:
    code = {Path(path).stem: Path(path).read_text().splitlines() for path in Path(sources).read_text().splitlines()}
    excuses = [excuse for excuse in read_excuses() if not chosen or excuse[0] in chosen]
    numbers: Counter[tuple[str, int, str]] = Counter()
    counts: Counter[str] = Counter()
    for mutant in sorted(ElementTree.parse(report).getroot(), key=position):
        file, (line, *_) = position(mutant)
        name = Path(file).stem
        change = next(word for part, word in CHANGES.items() if part in mutant.findtext("mutator", ""))
        numbers[name, line, change] += 1
        change += str(numbers[name, line, change])
        text = code[name][line - 1].strip()
        status = mutant.attrib["status"].lower().replace("_", " ")
        excuse = next((one for one in excuses if one[:2] == (name, change) and one[2] in text), None)
        if excuse and status in ("survived", "no coverage"):
            excuses.remove(excuse)
            status = "excused"
        elif status != "killed":
            print(f"{status}, line {line}: {name} {change} {text}")
        counts[status] += 1
    for excuse in excuses:
        print("stale excuse:", *excuse)
    print(counts.total(), "mutants:", ", ".join(f"{count} {status}" for status, count in counts.most_common()))
    return not excuses and counts.keys() <= {"killed", "timed out", "excused"}


if __name__ == "__main__":
    sys.exit(0 if main(*sys.argv[1:]) else 1)
