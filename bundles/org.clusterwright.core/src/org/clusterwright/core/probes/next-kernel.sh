# shellcheck shell=sh disable=SC2154 # The script that includes this sets $major.
# Fails unless the kernel that boots next has a DRBD module of the major version $major or a later one. Linux has
# DRBD 8.4 in its own tree, so a module is found even where the build of DRBD 9 has failed.
if [ -r /sys/module/drbd/version ]; then
  loaded=$(cut -d . -f 1 /sys/module/drbd/version)
  [ "$loaded" -le "$major" ] || major=$loaded
elif ! drbdadm sh-resources 2> /dev/null | grep -q .; then
  echo "this node has no DRBD resource"
  exit 0
fi
# Without grubby, GRUB's first entry is the highest version. POWER has vmlinux, and SUSE has Image on Arm and image
# on IBM Z. A compressed vmlinux is for debuggers.
kernel=$(grubby --default-kernel 2> /dev/null | grep -E '/(vmlinu[xz]|[Ii]mage)-') ||
  kernel=$(find /boot/ -maxdepth 1 | grep -E '/(vmlinu[xz]|[Ii]mage)-[0-9]' | grep -vE '[.]([gx]z|zst|hmac)$' |
    sort -t - -k 2V | tail -n 1)
if [ -z "$kernel" ]; then
  echo "no kernel was found in /boot, so it is not known whether the next one has DRBD. The node was not rebooted"
  exit 1
fi
kernel=${kernel##*/}
kernel=${kernel#*-}
found=$(modinfo -k "$kernel" -F version drbd 2> /dev/null | head -n 1)
if [ -z "$found" ] || [ "${found%%.*}" -lt "$major" ]; then
  echo "the kernel $kernel would boot next, and has no module for DRBD $major${found:+, only for $found}."
  echo "The node was not rebooted. Install the module for that kernel, or remove the kernel"
  exit 1
fi
echo "the kernel $kernel has DRBD $found"
