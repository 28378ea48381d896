"""Builds EL's repositories from the files of Debian's packages, without their maintainer scripts."""
import os
import re
import shutil
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import image as images
from el_packages import KMOD, PACKAGES, UNUSED, Package
from host import Failure, digest, run, say
from repository import prepare_apt

# The scenario "update" installs the first version of this empty package, and enables the repository of the second.
PATCH = "patch-day"
COMMON_EDIT = """
rm -rf etc/init.d var/lock var/run run usr/share/doc usr/share/man usr/share/locale usr/share/lintian usr/share/bug
[ ! -d etc/default ] || mv etc/default etc/sysconfig
grep -rlIZ /etc/default/ . | xargs -0r sed -i s,/etc/default/,/etc/sysconfig/,g
"""
SPEC = """%define _binary_payload w1.zstdio
%define _binary_filedigest_algorithm 1
%define _build_id_links none
Name: {name}
Version: {version}
Release: 1
Summary: A stand-in
License: Various
AutoReqProv: no
{relations}
%description
{scriptlets}
%files
{files}
"""


def build(image: images.Image, modules: Sequence[Path]) -> Path:
    """The folder has one repository for each of EL's IDs."""
    if modules and f"Package: linux-image-{images.kernel_of(modules)}\n" not in image.installed.read_text():
        raise Failure(f"the DRBD module is for {images.kernel_of(modules)}, which is not in {image.installed}")
    contents = [file.read_bytes() for file in modules]
    folder = images.cache() / f"repository-{digest(image, PACKAGES, UNUSED, COMMON_EDIT, SPEC, contents)}"
    if folder.exists():
        return folder
    say("repacking Debian's packages as RPMs")
    work = folder.with_suffix(".part")
    shutil.rmtree(work, ignore_errors=True)
    try:
        apt = prepare_apt(image, "debian13", work)
        packages = with_dependencies(apt)
        run(*apt, "download", *(name for package in packages.values() for name in package.debian.split()),
            cwd=work / "archives")
        if modules:
            run("install", "-D", "-m", "644", "-t",
                work / "trees" / KMOD / f"usr/lib/modules/{images.kernel_of(modules)}/extra/drbd9x", *modules)
        with ThreadPoolExecutor(os.cpu_count()) as threads:
            list(threads.map(lambda name: repack(name, packages[name], work), packages))
        repack(PATCH, Package("baseos"), work)
        repack(PATCH, Package("updates"), work, "2")
        for repository in (work / "pool").iterdir():
            run("createrepo_c", "--no-database", repository)
        (work / "pool").rename(folder)
    finally:
        shutil.rmtree(work, ignore_errors=True)
    return folder


def with_dependencies(apt: list[str]) -> dict[str, Package]:
    """What Debian's packages need and the image lacks keeps Debian's name."""
    owners = {debian: name for name, package in PACKAGES.items() for debian in package.debian.split()}
    packages = dict(PACKAGES)
    for name, package in (item for item in PACKAGES.items() if item[1].debian):
        simulation = run(*apt, "install", "--simulate", "--no-install-recommends", *package.debian.split())
        needed = {owners.get(debian, debian) for debian in re.findall(r"(?m)^Inst (\S+)", simulation)
                  if not re.fullmatch(UNUSED, debian)}
        packages |= {debian: Package("baseos", debian) for debian in needed - PACKAGES.keys()}
        packages[name] = replace(package, requires=" ".join([package.requires, *sorted(needed - {name})]))
    return packages


def repack(name: str, package: Package, work: Path, version: str = "1") -> None:
    tree = work / "trees" / name
    tree.mkdir(parents=True, exist_ok=True)
    # The first one gives the version.
    for debian in reversed(package.debian.split()):
        file = next((work / "archives").glob(f"{debian}_*.deb"))
        run("dpkg-deb", "--extract", file, tree)
        version = re.sub(r"^\d+%3a|-.*", "", file.name.split("_")[1])
    run("sh", "-ec", COMMON_EDIT + package.edit, cwd=tree)
    files = run("find", ".", "-mindepth", "1", "-type", "d", "-empty", "-printf", r'%%dir "/%P"\n', "-o", "-type", "d",
                "-o", "-path", "./etc/*", "-printf", r'%%config(noreplace) "/%P"\n', "-o", "-printf", r'"/%P"\n',
                cwd=tree)
    spec = work / f"{name}.spec"
    relations = [f"{tag}: {names}" for tag, names in (("Requires", package.requires), ("Provides", package.provides))
                 if names]
    spec.write_text(SPEC.format(name=name, version=version, scriptlets=package.scriptlets, files=files,
                                relations="\n".join(relations)))
    repository = work / "pool" / package.repository
    (repository / "x86_64").mkdir(parents=True, exist_ok=True)
    run("rpmbuild", "-bb", "--buildroot", tree, "--define", f"_topdir {tree}.build", "--define",
        f"_rpmdir {repository}", spec)
