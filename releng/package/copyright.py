#!/usr/bin/env python3
"""Prints the copyright file of a release: copyright.py [--spdx] DIRECTORY

The licenses come from the table in "bundled", and their texts and notices from the files that are shipped.
--spdx prints the license expression of the release's finished copyright file, for the RPM.
"""
import fnmatch
import os
import re
import subprocess
import sys
import textwrap
import zipfile
from pathlib import Path
from typing import NamedTuple

RUNTIME_LICENSE = "GPL-2.0-only WITH Classpath-exception-2.0"
NOTICE = re.compile(r"(?i)(?:.*/)?(?:LICEN[CS]E|NOTICE)[^/]*|about_files/.+")
# Debian asks for a reference to these instead of a copy, and the EPL is printed once.
COMMON = re.compile(r"\s*(?:#+ *)?(?:Apache License|GNU LESSER|(?i:Mozilla Public License)|Eclipse Public License)")
HEAD = """\
Clusterwright is distributed under the Eclipse Public License 2.0. It comes
with the libraries below, in desktop/plugins. The jars in cli hold classes of
the same libraries under the same licenses; some are rewritten to start faster.
Each library is published on Maven Central, under the version in its name. An
Eclipse plug-in's about.html describes its parts. A download of the command
line alone has only the libraries in cli, and its archive has no runtime.

On Debian systems, the full texts of the common licenses are in
/usr/share/common-licenses/Apache-2.0, /usr/share/common-licenses/GPL-2,
/usr/share/common-licenses/LGPL-2.1, /usr/share/common-licenses/MPL-1.1 and
/usr/share/common-licenses/MPL-2.0. The plug-ins and runtime/legal have copies.
"""
RUNTIME = """\
Files: runtime (OpenJDK {version})
Copyright: Oracle and/or its affiliates, and the OpenJDK contributors
License: {license}
 runtime/legal has the license, its exceptions, and the notices of the JDK's
 maker and libraries. The source is at https://github.com/openjdk.
"""
BSD = """\
Redistribution and use in source and binary forms, with or without
modification, are permitted provided that the following conditions are met:
1. Redistributions of source code must retain the above copyright notice, this
   list of conditions and the following disclaimer.
2. Redistributions in binary form must reproduce the above copyright notice,
   this list of conditions and the following disclaimer in the documentation
   and/or other materials provided with the distribution.
3. Neither the name of the copyright holder nor the names of its contributors
   may be used to endorse or promote products derived from this software
   without specific prior written permission.

THIS SOFTWARE IS PROVIDED BY THE COPYRIGHT HOLDERS AND CONTRIBUTORS "AS IS" AND
ANY EXPRESS OR IMPLIED WARRANTIES, INCLUDING, BUT NOT LIMITED TO, THE IMPLIED
WARRANTIES OF MERCHANTABILITY AND FITNESS FOR A PARTICULAR PURPOSE ARE
DISCLAIMED. IN NO EVENT SHALL THE COPYRIGHT HOLDER OR CONTRIBUTORS BE LIABLE
FOR ANY DIRECT, INDIRECT, INCIDENTAL, SPECIAL, EXEMPLARY, OR CONSEQUENTIAL
DAMAGES (INCLUDING, BUT NOT LIMITED TO, PROCUREMENT OF SUBSTITUTE GOODS OR
SERVICES; LOSS OF USE, DATA, OR PROFITS; OR BUSINESS INTERRUPTION) HOWEVER
CAUSED AND ON ANY THEORY OF LIABILITY, WHETHER IN CONTRACT, STRICT LIABILITY,
OR TORT (INCLUDING NEGLIGENCE OR OTHERWISE) ARISING IN ANY WAY OUT OF THE USE
OF THIS SOFTWARE, EVEN IF ADVISED OF THE POSSIBILITY OF SUCH DAMAGE.
"""


class Entry(NamedTuple):
    """A line of the table, with the plug-ins that it stands for."""
    patterns: list[str]
    license: str
    holders: str
    plugins: list[Path]


def entries(release: Path) -> list[Entry]:
    table = Path(__file__).with_name("bundled")
    found = []
    for number, line in enumerate(table.read_text(encoding="utf-8").splitlines(), 1):
        fields = [field.strip() for field in line.split("|")]
        if not line.strip() or line.startswith("#"):
            continue
        if len(fields) != 3 or not all(fields):
            sys.exit(f"{table}:{number}: expected PLUG-INS | LICENSE | COPYRIGHT HOLDERS")
        found.append(Entry(fields[0].split(), fields[1], fields[2], []))
    for plugin in sorted((release / "desktop/plugins").iterdir()):
        entry = next((e for e in found if any(fnmatch.fnmatchcase(plugin.name, p) for p in e.patterns)), None)
        if entry is None:
            sys.exit(f"{table}: no line matches {plugin.name}; add one with its license")
        entry.plugins.append(plugin)
    return [entry for entry in found if entry.plugins]


def notices(plugins: list[Path]) -> dict[str, list[str]]:
    """Each license text or notice in the jars, with the places that have it."""
    found: dict[str, list[str]] = {}
    for plugin in filter(Path.is_file, plugins):
        with zipfile.ZipFile(plugin) as jar:
            for name in jar.namelist():
                if NOTICE.fullmatch(name) and not name.endswith((".class", "/")):
                    text = "\n".join(jar.read(name).decode("utf-8", "replace").splitlines()).strip("\n")
                    if not COMMON.match(text):
                        found.setdefault(text, []).append(f"{plugin.name}: {name}")
    return found


def section(title: str, text: str) -> str:
    return f"{'=' * 79}\n{title}\n\n{text.rstrip()}\n"


def paragraph(entry: Entry) -> str:
    files = textwrap.fill("Files: " + " ".join(plugin.name for plugin in entry.plugins), 79, subsequent_indent=" ",
                          break_long_words=False, break_on_hyphens=False)
    return f"{files}\nCopyright: {entry.holders}\nLicense: {entry.license}\n"


def copyright_file(release: Path) -> str:
    table = entries(release)
    runtime = release / "runtime"
    version = re.findall(r'(?m)^JAVA_VERSION="(.*)"', (runtime / "release").read_text(encoding="utf-8"))[0]
    # The release's own Java may be for Windows.
    java = Path(os.environ.get("JAVA_HOME", runtime)) / "bin/java"
    # Bouncy Castle's jars have their license only as a class that prints it.
    castle = subprocess.run([java, "-cp", next(release.glob("desktop/plugins/bcprov_*")),
                             "org.bouncycastle.LICENSE"], check=True, capture_output=True, text=True).stdout
    # ICU's jar has none. The JDK holds a part of ICU, under the same license.
    unicode = (runtime / "legal/java.base/icu.md").read_text(encoding="utf-8")
    shipped = notices([plugin for entry in table for plugin in entry.plugins])
    return "\n".join([
        HEAD, *map(paragraph, table), RUNTIME.format(version=version, license=RUNTIME_LICENSE),
        section("EPL-2.0", (release / "LICENSE").read_text(encoding="utf-8")),
        section("BSD-3-Clause", BSD), section("Bouncy Castle", castle),
        section("Unicode-3.0, as in runtime/legal/java.base/icu.md", unicode),
        *(section("\n".join(places), text) for text, places in shipped.items())])


def main(arguments: list[str]) -> None:
    if len(arguments) == 2 and arguments[0] == "--spdx":
        table = (Path(arguments[1]) / "COPYRIGHT").read_text(encoding="utf-8").partition("=" * 79)[0]
        names = [name for line in re.findall(r"(?m)^License: (.*)", table) for name in line.split(" AND ")]
        print(" AND ".join(dict.fromkeys(names)))
    elif len(arguments) == 1:
        sys.stdout.buffer.write(copyright_file(Path(arguments[0])).encode())
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
