# Sourced by the scripts SYSTEM-machine, with $root and $system set.
# shellcheck shell=sh disable=SC2154
. "$root/releng/setup.sh"
export PATH="$PATH:/usr/sbin:/sbin" PYTHONDONTWRITEBYTECODE=1 RACK_REPORTS="$root/.build/machines"

need python3:python3
case " $* " in *' --help '* | *' -h '*) exec python3 "$root/releng/beds/machines/rack/${system}_main.py" "$@" ;; esac
[ "$(id -u)" -eq 0 ] || die "releng/bed $system-machine needs root, for the image and the network namespace"
need qemu-system-x86_64:qemu-system-x86 qemu-img:qemu-utils mmdebstrap:mmdebstrap mke2fs:e2fsprogs sfdisk:fdisk \
  ip:iproute2 ssh:openssh-client grub-mkimage:grub-common /usr/lib/grub/i386-pc/lnxboot.img:grub-pc-bin
use_jdk
"$root/releng/loop"
CLASSPATH=$(cat "${OUT:-$root/.build/loop}/classpath")
RACK_WORK=$(mktemp -d /var/tmp/clusterwright-machine.XXXXXX)
export CLASSPATH RACK_WORK
trap 'rm -rf "$RACK_WORK"' EXIT

# In a PID namespace of its own, no machine outlives the run, however that ends. --hold reads standard input.
exec 3<&0
setpriv --pdeathsig KILL unshare --pid --fork --kill-child --mount-proc \
  python3 "$root/releng/beds/machines/rack/${system}_main.py" "$@" <&3 &
rack=$!
trap 'kill -KILL "$rack"; exit 130' INT TERM HUP
wait "$rack"
