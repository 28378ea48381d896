#!/bin/sh
# Tries ./copy, which is the step that copies files, on real file systems. Run it in a mount namespace of its own.
set -eux
mount -t tmpfs tmpfs /run
truncate -s 24M outer.img inner.img
mkfs.ext4 -qF outer.img
mkfs.ext4 -qF inner.img
mkdir outer
mount outer.img outer
point="$PWD/outer/the data"
mkdir -p "$point/sub"
echo first > "$point/sub/row"
ln "$point/sub/row" "$point/.hard"
ln -s nowhere "$point/link"
truncate -s 30M "$point/sparse"
chown -hR 26:27 "$point"
chmod 2750 "$point"
python3 -c 'import os, sys; os.setxattr(sys.argv[1], "user.label", b"x")' "$point/sub/row"

copy() { mode=$1; shift; sh copy "$mode" "$point" "$PWD/inner.img" ext4 "$@"; }
refuses() { words=$1; shift; if "$@" 2> said; then exit 1; fi; grep -v '^+' said | grep "$words"; }
listing() { (cd "$point" && find . ! -type d -printf '%p %n %s %l\n' , -printf '%p %y %m %U %G\n' | sort); }
# Puts a cp on the PATH that does this after its work.
faulty_cp() { mkdir -p bin; printf '#!/bin/sh\n/bin/cp "$@"\n%s\n' "$1" > bin/cp; chmod +x bin/cp; }
before=$(listing)
is_whole() { mount inner.img "$point"; [ "$(listing)" = "$before" ]; }

case $1 in
whole)
  copy onto
  copy check
  copy onto
  is_whole
  python3 -c 'import os, sys; os.getxattr(sys.argv[1], "user.label")' "$point/sub/row" ;;
killed)
  # shellcheck disable=SC2016 # the other shell expands it
  faulty_cp 'echo half > /run/clusterwright-copy/device/torn; kill -9 $PPID'
  if (PATH=$PWD/bin:$PATH; copy onto); then exit 1; fi
  [ "$(listing)" = "$before" ]
  copy onto
  is_whole ;;
damaged)
  faulty_cp 'echo frost > /run/clusterwright-copy/device/sub/row'
  refuses 'differs from the original' env PATH="$PWD/bin:/usr/bin" sh copy onto "$point" "$PWD/inner.img" ext4 ;;
too-large)
  head -c 8M /dev/urandom > "$point/large"
  mkfs.ext4 -qF inner.img 4M
  refuses 'has only' copy check ;;
in-use)
  exec 8< "$point/sub/row"
  copy check
  refuses 'still use' copy onto ;;
both-hold-files)
  copy onto
  echo later > "$point/sub/row"
  refuses 'they differ' copy check
  copy first
  mount inner.img "$point"
  grep -x first "$point/sub/row" ;;
back)
  copy onto
  mount inner.img "$point"
  echo later > "$point/sub/row"
  rm "$point/link"
  current=$(listing)
  sh copy look "$point" | grep '^below 1 1 '
  sh copy back "$point"
  umount "$point"
  [ "$(listing)" = "$current" ]
  grep -x later "$point/sub/row"
  grep -x first outer/.clusterwright-replaced.*/sub/row ;;
database)
  mkdir -p "$point/base/5"
  : > "$point/base/5/1259"
  [ -z "$(copy first database)" ]
  : > "$point/base/5/16388"
  before=$(listing)
  copy first database
  is_whole ;;
*) exit 2 ;;
esac
