#!/bin/sh
# This step has a password in it, so it is sealed like the bundle's secrets. gpg asks for the passphrase.
sealed='@SEALED@'
# gpg finds its terminal on standard input.
exec 4<&0
step=$(printf '%s\n' "$sealed" | base64 -d | gpg -q -d /dev/fd/3 3<&0 <&4) || {
	printf '%s: gpg could not decrypt this step; nothing was changed\n' "$0" >&2
	exit 1
}
exec 4<&-
eval "$step"
