# shellcheck shell=sh
# A minimal EL has no tar, but dnf needs Python.
unpack() { # archive, directory
	if command -v tar > /dev/null; then tar -C "$2" -xzf "$1"; else python3 -m tarfile -e "$1" "$2"; fi
}
