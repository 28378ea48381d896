#!/usr/bin/env python3
"""Rewrites guest-systems.txt from two unpacked packages of osinfo-db: guest-systems.py DEBIAN12 DEBIAN13."""
import sys
import xml.etree.ElementTree as ET
from pathlib import Path

TABLE = (Path(__file__).resolve().parent.parent
         / "bundles/org.clusterwright.model/src/org/clusterwright/model/catalog/guest-systems.txt")
HEAD = """\
# The names that virt-install takes for a guest's system. "new" marks those that Debian 12 does not have.
# Written by releng/guest-systems.py from the osinfo-db of Debian 12 and Debian 13.
"""


def names(root: str) -> set[str]:
    files = (Path(root) / "usr/share/osinfo/os").rglob("*.xml")
    return {"generic"} | {name.text or "" for file in files for name in ET.parse(file).iterfind("os/short-id")}


def main() -> None:
    old, new = names(sys.argv[1]), names(sys.argv[2])
    TABLE.write_text(HEAD + "".join(name + ("\n" if name in old else " new\n") for name in sorted(old | new)))


if __name__ == "__main__":
    main()
