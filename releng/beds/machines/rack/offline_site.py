"""A site without a repository: what is prepared on a connected machine, and carried in."""
import io
import os
import re
import subprocess
import tarfile
from dataclasses import replace
from pathlib import Path

import guests
import image as images
import procedure
from design import PASSWORD, Design, java_command
from host import Failure, run, say
from rack import CLIENT, Rack

MAIN = "org.clusterwright.cli.Main"
ROOT = Path(__file__).resolve().parents[4]
MAKE_IMAGE = """
mkdir -p "$1/bin" && cd "$1" && cp /bin/busybox bin && echo "$2" > index.html
ldd bin/busybox | grep -o '/[^ ]*' | xargs -r cp --parents -t .
for program in sh true httpd; do ln -sf busybox bin/$program; done
tar -c . | podman import --change 'CMD ["/bin/httpd", "-f", "-p", "8080"]' --change 'STOPSIGNAL 9' - "$2"
"""


def collected_folder(file: Path) -> Path:
    return images.cache() / f"collected-{file.stem}"


class Office:
    """It needs the mirror, so it works before the rack has its own network."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.secrets: set[str] = set()
        self.certificates: set[str] = set()
        folder.mkdir(0o700)
        gpg = ["gpg", "--homedir", folder, "--batch", "--passphrase", "", "--pinentry-mode", "loopback"]
        # The machines' clocks lag behind, and a key from the future is refused.
        run(*gpg, "--faked-system-time", "20200101T000000", "--quick-generate-key", "Rack", "rsa3072", "sign", "never")
        run(*gpg, "--output", folder / "signer.gpg", "--export")
        self.write("key", run(*gpg, "--armor", "--export-secret-keys"))
        self.write("passphrase", PASSWORD + "\n")
        os.environ["CONTAINERS_STORAGE_CONF"] = str(self.write(
            "storage.conf",
            f'[storage]\ndriver="vfs"\ngraphroot="{folder}/images"\nrunroot="{folder.parents[1]}/run"\n'))

    def write(self, name: str, text: str) -> Path:
        (self.folder / name).touch(0o600)
        (self.folder / name).write_text(text)
        return self.folder / name

    def pack(self, file: Path, design: Design, since: Path | None = None, password: str = PASSWORD) -> Design:
        """The same design, with sealed and signed bundles that hold all that it needs, and their runbook."""
        say(f"collecting for {file.name}")
        for container in design.of_type("podman"):
            run("sh", "-ec", MAKE_IMAGE, "-", self.folder / "tree", container.parameters["image"])
        earlier = ["--since", since] if since else []
        collected = collected_folder(file)
        listed = run(*java_command(MAIN, "collect", file, *earlier, "-o", collected))
        # Each export brings a new certificate, also where the design has not changed.
        self.certificates |= set(re.findall(r"(?m)^your file +(\S+)\.crt ", listed))
        for path in self.certificates:
            stem = collected / "supplied" / path.lstrip("/")
            stem.parent.mkdir(parents=True, exist_ok=True)
            run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", f"/CN={file.stem}.example",
                "-keyout", f"{stem}.key", "-out", f"{stem}.crt")
        for guest in [] if since else design.guests:
            medium = collected / "supplied" / guest.cdrom.lstrip("/")
            medium.parent.mkdir(parents=True, exist_ok=True)
            medium.write_bytes(guests.cdrom_image(guest))
        self.secrets |= {line.split()[1] for line in listed.splitlines() if line.startswith("secret ")}
        self.write("values", "".join(f"{name}={password}\n" for name in self.secrets))
        output = self.folder / file.stem
        export = java_command(MAIN, "export", file, *earlier, "-o", output, "--packages", collected, "--with-secrets",
                              "--secrets", "values", "--passphrase-file", "passphrase", "--sign", "key")
        carrying = {"CLUSTERWRIGHT_HOME": str(ROOT / ".build/cli/home")}
        said = subprocess.run(export, cwd=self.folder, text=True, capture_output=True, env=os.environ | carrying)
        # The nodes have gpg from their build.
        allowed = "(?!packages missing from the bundles: gpg, gpg-agent[.])" if since else ""
        if said.returncode or re.search("clusterwright: warning: " + allowed, said.stderr):
            raise Failure(f"the export of {file.name} is not complete:\n{said.stderr}")
        return with_bundles(design, output, "change.md" if since else "runbook.md", self.folder / "signer.gpg")


def with_bundles(design: Design, folder: Path, document: str, *more: Path) -> Design:
    """The same design, with the bundles in that folder and their procedure. The other files are carried too."""
    bundles = {name: folder / bundle.name for name, bundle in design.bundles.items()}
    runbook = procedure.read(bundles[design.nodes[0].name], document, list(bundles))
    return replace(design, carried={name: [bundle, *more] for name, bundle in bundles.items()}, runbook=runbook)


def finish_installation(rack: Rack, has_clients: bool) -> None:
    # The client is no part of the cluster. As the quorum device's host alone, it stays minimal too.
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w") as archive:
        archive.add(rack.work / CLIENT / "archives", "archives")
    if has_clients:
        rack.consoles[CLIENT].run("cd /tmp && tar -x && apt-get -qy install ./archives/*.deb", 900, data.getvalue())
    for node in rack.nodes:
        found = rack.consoles[node].attempt("ip route show default; apt-get indextargets; command -v gpg python3")[1]
        if found.strip():
            raise Failure(f"{node} has more than a minimal machine without a network would: {found}")
