#!/bin/bash
# check.sh [--image]: prints a line for each thing that this machine lacks; PracticeHost has the messages. It changes nothing.
set -u
# shellcheck source-path=SCRIPTDIR
. "${0%/*}/common.sh"

# need PROGRAM PACKAGE
need() { command -v "$1" > /dev/null || echo "package $2"; }
for program in unshare nsenter findmnt flock pivot_root; do need $program util-linux; done
[ "$UID" = 0 ] || need newuidmap uidmap
if [ "${1-}" = --image ]; then
  need mmdebstrap mmdebstrap
  [ -e /usr/share/keyrings/debian-archive-keyring.gpg ] || echo package debian-archive-keyring
fi

# 5.14 brought cgroup.kill, which is how a node loses its power.
printf '5.14\n%s\n' "$(uname -r)" | sort --version-sort --check=quiet || echo kernel

if ! first_id /etc/subuid > /dev/null || ! first_id /etc/subgid > /dev/null; then
  echo ids
elif [ "$UID" = 0 ] || command -v newuidmap > /dev/null; then
  cd / || exit
  if ! refusal=$(as_room_root unshare --mount --net --pid --fork sh -ec 'mount -t proc proc /proc; mount -t sysfs -o ro sysfs /sys' 2>&1 < /dev/null); then
    if grep -qsx 1 /proc/sys/kernel/apparmor_restrict_unprivileged_userns; then echo apparmor; else echo "namespaces ${refusal%%$'\n'*}"; fi
  fi
fi

if ! cgroup=$(own_cgroup); then
  echo cgroup2
elif [ ! -w "$cgroup/cgroup.procs" ] && ! has_scopes; then
  echo "delegation $(findmnt -nft cgroup2 -o TARGET)"
fi
