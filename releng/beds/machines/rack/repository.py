"""Builds an apt repository with what a list of packages adds to an image, recommended packages included."""
import os
import re
import shutil
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import image as images
from host import digest, run, say

# An emulated machine would spend minutes on xz. The files and the maintainer scripts stay as they are.
RECOMPRESS = """
mkdir "$1.d"; cd "$1.d"
echo 2.0 > debian-binary
dpkg-deb --ctrl-tarfile "$1" > control.tar
dpkg-deb --fsys-tarfile "$1" | zstd -q > data.tar.zst
ar rcS "$2" debian-binary control.tar data.tar.zst
"""


def build(image: images.Image, stack: str, packages: list[str]) -> Path:
    folder = images.cache() / f"repository-{digest(image, sorted(set(packages)))}"
    if folder.exists():
        return folder
    say("downloading the packages for the rack's repository")
    work = folder.with_suffix(".part")
    pool = work / "pool"
    shutil.rmtree(work, ignore_errors=True)
    pool.mkdir(parents=True)
    try:
        publish(download(image, stack, packages, work), pool)
        pool.rename(folder)
    finally:
        shutil.rmtree(work, ignore_errors=True)
    return folder


def build_upgrade(image: images.Image, packages: list[str]) -> Path:
    """A mirror with what takes an image of Debian 12 to 13, and no updates for Debian 12."""
    folder = images.cache() / f"upgrade-{digest(image, sorted(set(packages)))}"
    if folder.exists():
        return folder
    say("downloading Debian 13 for the rack's mirror")
    work = folder.with_suffix(".part")
    pool = work / "pool"
    shutil.rmtree(work, ignore_errors=True)
    pool.mkdir(parents=True)
    try:
        run(*prepare_apt(image, "debian13", work), "dist-upgrade", "--download-only", *packages)
        publish(sorted((work / "archives").glob("*.deb")), pool)
        for suite, text in (("bookworm", "Package: rack\nVersion: 1\nArchitecture: all\n\n"),
                            ("trixie", (pool / "Packages").read_text())):
            top = pool / "dists" / suite
            (top / "main/binary-amd64").mkdir(parents=True)
            (top / "main/binary-amd64/Packages").write_text(text)
            (top / "Release").write_text(f"Origin: Debian\nCodename: {suite}\n" + index("release", top))
        pool.rename(folder)
    finally:
        shutil.rmtree(work, ignore_errors=True)
    return folder


def publish(files: list[Path], pool: Path) -> None:
    def recompress(file: Path) -> None:
        run("bash", "-eo", "pipefail", "-c", RECOMPRESS, "-", file, pool / file.name.replace("%3a", "."))

    with ThreadPoolExecutor(os.cpu_count()) as threads:
        list(threads.map(recompress, files))
    for name in ("Packages", "Release"):
        (pool / name).write_text(index(name.lower(), pool))


def index(kind: str, folder: Path) -> str:
    text = run("apt-ftparchive", "--no-md5", "--no-sha1", "--no-sha512", kind, ".", cwd=folder)
    # The machines' clocks lag behind, and apt refuses an index from the future.
    return re.sub(r"(?m)^Date: .*", "Date: Sat, 01 Jan 2000 00:00:00 UTC", text)


def download(image: images.Image, stack: str, packages: list[str], work: Path) -> list[Path]:
    run(*prepare_apt(image, stack, work), "install", "--download-only", *packages)
    return sorted((work / "archives").glob("*.deb"))


def prepare_apt(image: images.Image, stack: str, work: Path) -> list[str]:
    """The command of an apt-get that sees the image's packages as installed."""
    for name in ("lists", "archives"):
        (work / name / "partial").mkdir(parents=True)
    (work / "sources.list").write_text("\n".join(images.apt_sources(images.SUITES[stack])) + "\n")
    settings = {"Dir::Etc::SourceList": work / "sources.list", "Dir::Etc::SourceParts": "-",
                "Dir::Etc::Trusted": image.keyring, "Dir::State": work, "Dir::State::status": image.installed,
                "Dir::Cache": work, "Dir::Cache::pkgcache": "pkgcache.bin", "Dir::Cache::srcpkgcache": "sources.bin",
                "APT::Install-Recommends": "true", "Acquire::Languages": "none"}
    apt = ["apt-get", "-qy", *(f"--option={name}={value}" for name, value in settings.items())]
    run(*apt, "update", "--error-on=any")
    return apt
