"""Reads the commands of a procedure from the Markdown in a bundle, as the person at the site gets it."""
import re
from pathlib import Path

from design import Section, Step, read_bundle

BLOCK = re.compile(r"^```.*?^```$|^[^\n].*?(?=\n\n)", re.M | re.S)
ON_EACH = re.compile(r"(both|all) nodes|each node")


def read(bundle: Path, name: str, nodes: list[str]) -> list[Section]:
    sections = [Section("", "", [])]
    caption = ""
    for block in BLOCK.findall(read_bundle(bundle)[name].decode()):
        if heading := re.fullmatch(r"(###?) [\d.]+ (.*)", block):
            sections.append(Section(heading[2] if heading[1] == "##" else sections[-1].chapter, heading[2], []))
        elif block.startswith("```sh\n"):
            named = [node for node in nodes if f"`{node}`" in caption]
            sections[-1].steps.append(Step(caption, block.splitlines()[1:-1], named or nodes,
                                           bool(named or ON_EACH.search(caption)), False))
        else:
            caption = " ".join(block.split())
    return sections
