#!/bin/bash
# image.sh FILE: builds the nodes' root file system, a tar archive of Debian 12 with the packages in packages.txt.
# The build runs with subordinate ids on a file system in memory, so it cannot touch the host and leaves nothing if it is killed.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/common.sh"
image=$1
packages=$(grep -v '^#' "${0%/*}/packages.txt" | xargs)

exec 9> "${image%/*}/lock"
flock 9
[ ! -e "$image" ] || exit 0
trap 'rm -f "$image.part"' EXIT

options=(--verbose --mode=unshare --variant=minbase --format=tar --include="$packages")
for unused in share/{doc,info,locale,man} lib/python3/dist-packages/botocore/data; do
  options+=(--dpkgopt="path-exclude=/usr/$unused/*")
done
# The host's proxy is used for the download, but stays out of the image, like its name servers and the SSH host keys.
while read -r setting; do
  options+=(--aptopt="$setting")
done < <(apt-config dump Acquire::http Acquire::https)
# shellcheck disable=SC2016 # mmdebstrap expands it
options+=(--customize-hook='cd "$1" && rm -f etc/apt/apt.conf.d/99mmdebstrap etc/ssh/ssh_host_* && : > etc/resolv.conf && : > etc/hostname')

cd /
as_room_root http_proxy="${http_proxy-}" https_proxy="${https_proxy-}" no_proxy="${no_proxy-}" unshare --mount --pid --fork --kill-child --mount-proc \
  sh -ec 'mount -t tmpfs tmpfs /tmp; exec "$@"' - mmdebstrap "${options[@]}" bookworm - ${CLUSTERWRIGHT_MIRROR:+"$CLUSTERWRIGHT_MIRROR"} < /dev/null 9>&- | cat > "$image.part"
sync "$image.part"
rm -f "${image%/*}"/image-*.tar
mv "$image.part" "$image"
