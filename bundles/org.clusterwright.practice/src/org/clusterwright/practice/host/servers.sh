#!/bin/bash
# servers.sh IMAGE FILE PACKAGE...: installs packages on a copy of the nodes' image, and writes the files that this adds
# or changes to the tar archive FILE. The packages come from the list in Server.java, never from a design.
# Like image.sh, it runs with subordinate ids on a file system in memory.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/common.sh"
image=$1 archive=$2
shift 2

# The image is file descriptor 3, and the archive goes to standard output.
install_on_copy() {
  local proxy=$1 device
  shift
  exec 4>&1 >&2
  mount -t tmpfs -o mode=755 tmpfs /tmp
  cd /tmp
  tar -x --numeric-owner --anchored --exclude='./dev/*' <&3
  touch stamp

  mount -t proc proc proc
  mount -t tmpfs -o mode=755 tmpfs dev
  mount -t tmpfs -o mode=755 tmpfs run
  mkdir -m 1777 dev/shm run/lock
  ln -s /proc/self/fd dev/fd
  for device in null zero random urandom; do
    touch dev/$device
    mount --bind /dev/$device dev/$device
  done
  # The host's name servers and proxy are used for the download, but stay out of the archive.
  cat /etc/resolv.conf > etc/resolv.conf || :
  cat /etc/hosts > etc/hosts || :
  echo "$proxy" > etc/apt/apt.conf.d/99proxy
  printf '#!/bin/sh\nexit 101\n' > usr/sbin/policy-rc.d
  chmod +x usr/sbin/policy-rc.d

  export DEBIAN_FRONTEND=noninteractive
  local apt=(chroot . apt-get --yes --no-install-recommends -o Dpkg::Use-Pty=0
    -o Acquire::Retries=1 -o Acquire::http::Timeout=20)
  "${apt[@]}" update --error-on=any
  "${apt[@]}" install --download-only "$@"
  # Without the host's network: PostgreSQL's package would pick another port if the host uses 5432.
  chroot . hostname localhost
  unshare --net "${apt[@]}" install --no-download "$@"

  rm -rf etc/{resolv.conf,hosts,apt/apt.conf.d/99proxy} usr/sbin/policy-rc.d var/cache/apt var/lib/apt/lists
  # The archive is unpacked into memory, and a new database's log is mostly zeros.
  find var/lib -type f -size +1M -exec fallocate --dig-holes {} \;
  find . -xdev -mindepth 1 \( -path ./proc -o -path ./dev -o -path ./run \) -prune -o -cnewer stamp -print0 |
    tar -c --sparse --numeric-owner --no-recursion --null --files-from=- >&4
}

exec 9> "${archive%/*}/lock"
flock 9
[ ! -e "$archive" ] || exit 0
trap 'rm -f "$archive.part"' EXIT

proxy=$(apt-config dump Acquire::http Acquire::https 2> /dev/null) || :
cd /
as_room_root http_proxy="${http_proxy-}" https_proxy="${https_proxy-}" no_proxy="${no_proxy-}" \
  unshare --mount --uts --ipc --pid --fork --kill-child \
  bash -euo pipefail -c "$(declare -f install_on_copy); install_on_copy \"\$@\"" - "$proxy" "$@" \
  3< "$image" < /dev/null 9>&- | cat > "$archive.part"
sync "$archive.part"
mv "$archive.part" "$archive"
