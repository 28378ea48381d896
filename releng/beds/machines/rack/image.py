"""Builds the root file system of a freshly installed Debian, once for each release and list of packages."""
import hashlib
import os
import re
import shlex
import shutil
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from host import Failure, run, say

GUEST_FILES = Path(__file__).with_name("guest")
EL_FILES = Path(__file__).with_name("el")
SUITES = {"debian12": "bookworm", "debian13": "trixie", "el9": "trixie", "el10": "trixie"}
SIZE = 6 << 30
DRBD9 = "drbd-dkms"
BASE_PACKAGES = "dbus,openssh-server,initramfs-tools,zstd,ifupdown,less,fdisk,e2fsprogs"
# What Debian's installer adds to that if it is given no root password, and no task but "SSH server".
STOCK_PACKAGES = ["sudo", "apparmor", "systemd-timesyncd"]
# What a minimal EL has, by Debian's names.
EL_PACKAGES = ("--no-install-recommends network-manager firewalld dnf dnf-plugins-core rpm sudo chrony lvm2 xfsprogs "
               "parted gawk ethtool iputils-arping policycoreutils libpam-systemd libpam-pwquality cracklib-runtime "
               "ca-certificates").split()
# Only mmdebstrap needs these. A minimal EL has not even tar.
NOT_ON_EL = ["usr/bin/apt*", "usr/*bin/dpkg*", "var/lib/dpkg/status*", "usr/bin/tar", "usr/sbin/*-rc.d"]

# Runs in the new system. Installing under emulation would take longer than all the rest of a build.
SETUP = """
apt-get install -y --no-install-recommends linux-image-amd64
echo update_initramfs=no > /etc/initramfs-tools/update-initramfs.conf
apt-get install -y "$@"
echo update_initramfs=yes > /etc/initramfs-tools/update-initramfs.conf
update-initramfs -u
systemctl enable rack-installer.service rack-console.socket
systemctl mask apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer e2scrub_reap.service fstrim.timer \
    man-db.timer logrotate.timer dpkg-db-backup.timer exim4.service exim4-base.timer cron.service getty@.service \
    serial-getty@.service
"""


@dataclass(frozen=True)
class Image:
    folder: Path

    @property
    def root(self) -> Path:
        return self.folder / "root.ext4"

    @property
    def key(self) -> Path:
        """Root's SSH key on every machine."""
        return self.folder / "key"

    @property
    def installed(self) -> Path:
        """A copy of dpkg's status file."""
        return self.folder / "status"

    @property
    def keyring(self) -> Path:
        """The keys of the release's archives."""
        return self.folder / "keyring.gpg"


def cache() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "clusterwright", "machines")


def is_el(stack: str) -> bool:
    return stack.startswith("el")


def setup(stack: str) -> str:
    return SETUP + ((EL_FILES / "image.sh").read_text() if is_el(stack) else "") + "rm -f /etc/resolv.conf\n"


def find(stack: str, packages: list[str], modules: Sequence[Path] = ()) -> Image:
    """Where the image is, or will be once it is built."""
    if stack not in SUITES:
        raise Failure(f"machines can be built for {', '.join(SUITES)}, not for {stack}; use --stack")
    digest = hashlib.sha256(repr((BASE_PACKAGES, setup(stack), sorted(set(packages)))).encode())
    for file in sorted(path for path in GUEST_FILES.rglob("*") if path.is_file()) + sorted(modules):
        digest.update(file.read_bytes())
    return Image(cache() / f"{'el' if is_el(stack) else stack}-{digest.hexdigest()[:12]}")


def build(stack: str, packages: list[str], modules: Sequence[Path] = ()) -> Image:
    image = find(stack, packages, modules)
    if image.folder.exists():
        return image
    work = image.folder.with_suffix(".part")
    log = image.folder.with_suffix(".log")
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    say(f"building the {stack} image, which takes a few minutes; the log is {log}")
    try:
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "rack", "-f", work / "key")
        if modules:
            pack_modules(modules, work)
            packages = [f"/{DRBD9}.deb" if name == DRBD9 else name for name in packages]
        with log.open("w") as output:
            command = bootstrap_command(stack, packages, work)
            if subprocess.run(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output).returncode:
                raise Failure(f"the image could not be built; see {log}")
        # The machines have no way out, so apt must not look for a mirror there, or for this host's proxy.
        (work / "root/etc/apt/sources.list").write_text("")
        (work / "root/etc/apt/apt.conf.d/99mmdebstrap").unlink(missing_ok=True)
        shutil.copy(work / "root/var/lib/dpkg/status", Image(work).installed)
        shutil.copy(work / "root/usr/share/keyrings/debian-archive-keyring.gpg", Image(work).keyring)
        for pattern in NOT_ON_EL if is_el(stack) else []:
            run("rm", "-f", *(work / "root").glob(pattern))
        # Debian 12's GRUB and kernel do not know the features that a newer mke2fs turns on.
        run("mke2fs", "-q", "-t", "ext4", "-L", "root", "-O", "^orphan_file,^metadata_csum_seed",
            "-E", "assume_storage_prezeroed=1", "-d", work / "root", work / "root.ext4", f"{SIZE >> 20}M")
        shutil.rmtree(work / "root")
        work.rename(image.folder)
        log.unlink()
    finally:
        shutil.rmtree(work, ignore_errors=True)
    return image


def kernel_of(modules: Sequence[Path]) -> str:
    found = [re.search(rb"vermagic=(\S+)", module.read_bytes()) for module in modules]
    kernels = {match[1].decode() for match in found if match}
    if None in found or len(kernels) != 1:
        raise Failure("--drbd-module takes uncompressed .ko files for one kernel")
    return kernels.pop()


def pack_modules(modules: Sequence[Path], work: Path) -> None:
    """Makes a package that stands in for LINBIT's. It only installs beside the kernel that the files are for."""
    kernel = kernel_of(modules)
    tree = work / DRBD9
    run("install", "-D", "-m", "644", "-t", tree / f"lib/modules/{kernel}/updates", *modules)
    (tree / "DEBIAN").mkdir()
    (tree / "DEBIAN/control").write_text(f"Package: {DRBD9}\nVersion: 9\nArchitecture: all\nMaintainer: root\n"
                                         "Description: The files of --drbd-module\n")
    (tree / "DEBIAN/postinst").write_text(
        f"#!/bin/sh\n[ -e /boot/vmlinuz-{kernel} ] && exec depmod {kernel}\n"
        f'echo "The DRBD module is for {kernel}, but the image has $(readlink /vmlinuz)"; exit 1\n')
    (tree / "DEBIAN/postinst").chmod(0o755)
    run("dpkg-deb", "-Znone", "--build", tree)
    shutil.rmtree(tree)


def bootstrap_command(stack: str, packages: list[str], work: Path) -> list[str]:
    suite = SUITES[stack]
    proxy = run("apt-config", "dump", "--no-empty", "Acquire::http", "Acquire::https").splitlines()
    hooks = [
        f'cp -r {shlex.quote(str(GUEST_FILES))}/. "$1"',
        f'install -D -m 600 {shlex.quote(str(work / "key.pub"))} "$1/root/.ssh/authorized_keys"',
        *(f'mv {shlex.quote(str(package))} "$1"' for package in work.glob("*.deb")),
        'chroot "$1" sh -ec ' + shlex.join([setup(stack), "-", *packages]),
    ]
    # Its own namespaces make sure that no mount and no process outlives an interrupted build.
    return ["unshare", "--mount", "--uts", "--pid", "--fork", "--kill-child", "--mount-proc",
            "mmdebstrap", "--mode=root", "--variant=important", f"--include={BASE_PACKAGES}",
            "--dpkgopt=force-unsafe-io", "--dpkgopt=path-exclude=/usr/share/man/*/*",
            "--dpkgopt=path-exclude=/usr/share/locale/*/*", '--aptopt=Apt::Install-Recommends "true"',
            *(f"--aptopt={setting}" for setting in proxy), *(f"--customize-hook={hook}" for hook in hooks),
            suite, str(work / "root"), *apt_sources(suite)]


def apt_sources(suite: str) -> list[str]:
    """Debian's archives for the suite, at the mirror that this host's apt uses."""
    lines = run("apt-get", "indextargets", "--format", "$(REPO_URI) $(RELEASE)",
                "Created-By: Packages", "Origin: Debian", "Component: main").splitlines()
    sources = set()
    for uri, release in map(str.split, lines):
        pocket = release.partition("-")[2]
        if pocket in ("", "security", "updates"):
            sources.add(f"deb {uri} {suite}{'-' if pocket else ''}{pocket} main")
    if not sources:
        raise Failure('apt knows no Debian mirror; run "apt-get update"')
    return sorted(sources)
