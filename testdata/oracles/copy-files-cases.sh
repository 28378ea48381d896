#!/bin/sh
# Tries ./copy, which is the step that copies files, on real file systems. Run it in a mount namespace of its own.
set -eux
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /var/lib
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
# A file that is larger than the disk fits only with its holes. Each checksum of it takes long, so few trials have it.
case $1 in whole | room-for-changes | no-room-for-both) apparent=30M ;; *) apparent=300K ;; esac
truncate -s $apparent "$point/sparse"
chown -hR 26:27 "$point"
chmod 2750 "$point"
python3 -c 'import os, sys; os.setxattr(sys.argv[1], "user.label", b"x")' "$point/sub/row"

copy() { mode=$1; shift; sh copy "$mode" "$point" "$PWD/inner.img" ext4 "$@"; }
refuses() { words=$1; shift; if "$@" 2> said; then exit 1; fi; grep -v '^+' said | grep "$words"; }
listing() {
  (cd "$point" && find . ! -type d -printf '%p %n %s %l\n' , -printf '%p %y %m %U %G\n' |
    grep -v '^\./\.clusterwright-replaced' | sort)
}
# Puts a cp on the PATH that does this after its work.
faulty_cp() { mkdir -p bin; printf '#!/bin/sh\n/bin/cp "$@"\n%s\n' "$1" > bin/cp; chmod +x bin/cp; }
# Starts a process, and waits until it has come to $WAIT.
WAIT='echo > /run/ready; exec sleep 600'
mkfifo /run/ready
held=
release() { for pid in $held; do kill "$pid"; done; }
trap release EXIT
hold() { "$@" & held="$held $!"; read -r _ < /run/ready; }
before=$(listing)
is_whole() { mount inner.img "$point"; [ "$(listing)" = "$before" ]; }
incoming=/run/clusterwright-copy/device/.clusterwright-replaced.incoming
with_faults() { env PATH="$PWD/bin:$PATH" sh copy "$@"; }
# Leaves the service on larger.img, and its originals on inner.img.
move_to_larger() {
  mkdir old
  mount inner.img old
  cp -a "$point/." old
  umount old
  mount inner.img "$point"
  head -c "$1" /dev/urandom > "$point/orders"
  orders=$(cksum < "$point/orders")
  mkfs.ext4 -qF -b 4096 larger.img 48M
  sh copy move "$point" "$PWD/larger.img" ext4
  sh copy use "$point" "$PWD/larger.img"
  umount "$point"
  mount larger.img "$point"
}

case $1 in
whole)
  copy onto
  copy check
  copy onto
  is_whole
  python3 -c 'import os, sys; os.getxattr(sys.argv[1], "user.label")' "$point/sub/row" ;;
killed)
  faulty_cp "echo half > $incoming/sub/row; kill -9 \$PPID"
  if env PATH="$PWD/bin:$PATH" sh copy onto "$point" "$PWD/inner.img" ext4; then exit 1; fi
  [ "$(listing)" = "$before" ]
  copy onto
  is_whole ;;
damaged)
  faulty_cp "echo frost > $incoming/sub/row"
  refuses 'differs from the original' env PATH="$PWD/bin:/usr/bin" sh copy onto "$point" "$PWD/inner.img" ext4 ;;
too-large)
  head -c 8M /dev/urandom > "$point/large"
  mkfs.ext4 -qF inner.img 4M
  refuses 'has only' copy check ;;
in-use)
  # A server that an agent has started will stop. Anybody else is an obstacle already.
  hold env OCF_RESOURCE_INSTANCE=db sh -c "exec 8< '$point/sub/row'; $WAIT"
  copy check
  refuses 'still use' copy onto
  hold sh -c "cd '$point'; $WAIT"
  refuses "$! .* still use" copy check ;;
container)
  mkdir inside
  hold unshare --mount sh -c "mount --bind '$point/sub' inside; umount -l outer; $WAIT"
  refuses 'mounted at .*/inside' copy check
  copy check --has-helpers
  refuses 'mounted at .*/inside' copy onto --has-helpers
  hold unshare --mount sh -c "mount --bind outer inside; umount -l outer; exec 8>> 'inside/the data/.hard'; $WAIT"
  refuses 'still use' copy check ;;
inodes)
  seq 100 | (cd "$point" && xargs touch)
  mkfs.ext4 -qF -N 32 inner.img
  refuses 'inodes' copy check ;;
mount-inside)
  mount -t tmpfs tmpfs "$point/sub"
  refuses 'is a mount inside' copy check
  copy check --keeps "$point/sub" ;;
immutable)
  chattr +i "$point/sparse"
  refuses 'immutable' copy check ;;
empty)
  find "$point" -mindepth 1 -delete
  copy first
  mount inner.img "$point"
  [ "$(stat -c '%u:%g %a' "$point")" = '26:27 2750' ] ;;
moved-by-hand)
  faulty_cp 'exit 1'
  if env PATH="$PWD/bin:$PATH" sh copy onto "$point" "$PWD/inner.img" ext4; then exit 1; fi
  rm -r "$point/sub"
  image=$(cksum inner.img)
  copy check
  [ "$(cksum inner.img)" = "$image" ]
  refuses 'no verified copy' copy use
  copy onto
  mount inner.img "$point"
  grep -x first "$point"/.clusterwright-replaced.*/sub/row ;;
abandoned)
  copy onto
  echo later > "$point/sub/row"
  copy onto
  mount inner.img "$point"
  grep -x later "$point/sub/row" ;;
written-since)
  copy onto
  echo later > "$point/sub/row"
  refuses 'have changed' copy use
  copy onto
  copy use
  mount inner.img "$point"
  mkfs.ext4 -qF larger.img 48M
  use() { sh copy use "$point" "$PWD/larger.img"; }
  sh copy move "$point" "$PWD/larger.img" ext4
  use
  umount "$point"
  refuses 'nothing is mounted' use
  sh copy move "$point" "$PWD/larger.img" ext4 --from "$PWD/inner.img"
  use
  mount inner.img "$point"
  hold sh -c "cd '$point'; $WAIT"
  refuses 'still use' use
  rm "$point/link"
  refuses 'have changed' use ;;
there-and-back)
  copy onto
  mount inner.img "$point"
  head -c 12M /dev/urandom > "$point/large"
  mkfs.ext4 -qF larger.img 48M
  before=$(listing)
  sh copy move "$point" "$PWD/larger.img" ext4
  [ "$(listing)" = "$before" ]
  sh copy look "$point" | grep "^record verified $PWD/larger.img"
  umount "$point"
  mount larger.img "$point"
  echo later > "$point/sub/row"
  rm "$point/link"
  before=$(listing)
  refuses 'they differ' copy check-move
  mount inner.img "$point"
  sh copy use "$point" "$PWD/larger.img"
  umount "$point"
  copy check-move
  umount "$point"
  copy move --from "$PWD/larger.img"
  is_whole
  grep -x later "$point/sub/row" ;;
both-hold-files)
  copy onto
  mount inner.img "$point"
  echo newer > "$point/sub/row"
  umount "$point"
  refuses 'they differ' copy check
  refuses 'they differ' copy onto
  copy first
  mount inner.img "$point"
  grep -x newer "$point/sub/row" ;;
back)
  copy onto
  mount inner.img "$point"
  echo later > "$point/sub/row"
  rm "$point/link"
  head -c 12M /dev/urandom > "$point/large"
  current=$(listing)
  sh copy look "$point" | grep '^below 1 1 '
  sh copy back "$point"
  # Its own first copy takes the room.
  touch "$point/large"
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
unreadable)
  move_to_larger 1M
  umount "$point"
  debugfs -w -R 'sif /orders block[0] 0' larger.img
  mount larger.img "$point"
  image=$(cksum inner.img)
  refuses 'cannot be read whole' copy check-move
  [ "$(cksum inner.img)" = "$image" ]
  refuses 'cannot be read whole' copy move
  mount inner.img "$point"
  [ "$(cksum < "$point/orders")" = "$orders" ] ;;
bad-sector)
  # Only reading the contents finds this.
  head -c 6M /dev/urandom > "$point/large"
  umount outer
  last=$(debugfs -R 'blocks "/the data/large"' outer.img | tr ' ' '\n' | grep . | tail -n 1)
  size=$(dumpe2fs -h outer.img | sed -n 's/^Block size: *//p')
  mount -o ro outer.img outer
  listing
  truncate -s $((last * size)) outer.img
  losetup --set-capacity "$(findmnt -no SOURCE outer)"
  refuses 'large: Input/output error' copy check ;;
deleted-since)
  move_to_larger 1M
  rm "$point/orders"
  before=$(listing)
  copy move | grep "rm -r '$point/.clusterwright-replaced.*'"
  copy use
  is_whole
  [ "$(cat "$point"/.clusterwright-replaced.*/orders | cksum)" = "$orders" ]
  grep -x first "$point"/.clusterwright-replaced.*/sub/row
  # What was set aside stays on its device.
  echo later > "$point/sub/row"
  copy look | grep "^loses $point/.clusterwright-replaced.* were set aside"
  sh copy move "$point" "$PWD/larger.img" ext4
  umount "$point"
  [ -z "$(find "$point" -name orders)" ] ;;
no-room-for-both)
  move_to_larger 12M
  echo later >> "$point/orders"
  refuses 'which a copy never deletes' copy check-move
  refuses 'touch .clusterwright-copying' copy move
  mount inner.img old
  [ "$(cksum < old/orders)" = "$orders" ]
  # As the message advises.
  touch old/.clusterwright-copying
  rm old/orders
  umount old
  before=$(listing)
  copy move
  is_whole ;;
room-for-changes)
  move_to_larger 12M
  echo later > "$point/sub/row"
  python3 -c 'import os, sys; os.setxattr(sys.argv[1], "user.new", b"x")' "$point/orders"
  before=$(listing)
  copy check-move
  copy move
  is_whole
  python3 -c 'import os, sys; os.getxattr(sys.argv[1], "user.new")' "$point/orders"
  grep -x first "$point"/.clusterwright-replaced.*/sub/row ;;
second-rollback)
  # The originals are a part of the first rollback's copy, which never went into use.
  move_to_larger 12M
  echo later > "$point/sub/row"
  copy move
  echo latest > "$point/sub/row"
  mkdir bin
  # shellcheck disable=SC2016 # The other shell expands it.
  printf '#!/bin/sh\ncase $1 in -ax) exit 1 ;; esac\nexec /bin/cp "$@"\n' > bin/cp
  chmod +x bin/cp
  if with_faults move "$point" "$PWD/inner.img" ext4; then exit 1; fi
  mount inner.img "$point"
  [ ! -e "$point/.clusterwright-copying" ]
  [ "$(cksum < "$point/orders")" = "$orders" ] ;;
written-while-half-placed)
  # A kill has left a verified copy, and somebody has put a file beside it since.
  mkdir old
  mount inner.img old
  mkdir old/.clusterwright-replaced.verified
  echo stale > old/.clusterwright-replaced.verified/note
  echo mine > old/note
  touch old/.clusterwright-copying
  umount old
  copy onto
  is_whole
  grep -rx mine "$point" ;;
hangs-beside-a-writer)
  # The target of "back" is a file system that others write to.
  copy onto
  mount inner.img "$point"
  echo later > "$point/sub/row"
  hold sh -c 'echo > /run/ready; while date > outer/log; do sync outer/log; sleep 0.2; done'
  faulty_cp 'exec sleep 600'
  export CLUSTERWRIGHT_COPY_SILENCE=3
  refuses 'nothing was read or written' with_faults back "$point" ;;
again-without-room)
  # The part of a file that an interrupted copy has left makes way.
  head -c 14M /dev/urandom > "$point/large"
  before=$(listing)
  faulty_cp "truncate -s 13M $incoming/large; exit 1"
  if with_faults onto "$point" "$PWD/inner.img" ext4; then exit 1; fi
  copy check
  copy onto
  is_whole
  [ -z "$(find "$point" -name '.clusterwright-*')" ] ;;
slow)
  # It takes longer than the limit, but is never silent for that long. A busy disk of this machine could be.
  mv inner.img /run
  ln -s /run/inner.img .
  head -c 2M /dev/urandom > "$point/large"
  before=$(listing)
  faulty_cp 'for _ in 1 2 3 4 5 6 7 8 9 10; do cat /etc/passwd > /dev/null; sleep 0.4; done; rm /run/slow/cp'
  ln -s "$PWD/bin" /run/slow
  CLUSTERWRIGHT_COPY_SILENCE=3 with_faults onto "$point" "$PWD/inner.img" ext4 2> said
  grep "^Copying $point: .* MiB ([0-9]*%)" said
  is_whole ;;
canceled)
  faulty_cp "$WAIT"
  hold with_faults onto "$point" "$PWD/inner.img" ext4 2> said
  sh copy cancel /
  if wait "$!"; then exit 1; fi
  held=
  grep 'was canceled' said
  copy onto
  is_whole ;;
stays-busy)
  # Otherwise the cluster would hand a device to another node while it is mounted here.
  mount inner.img "$point"
  touch "$point/row"
  mkfs.ext4 -qF larger.img 48M
  faulty_cp "$WAIT"
  hold env PATH="$PWD/bin:$PATH" sh copy move "$point" "$PWD/larger.img" ext4
  refuses busy umount "$point"
  kill "$!"
  if wait "$!"; then exit 1; fi
  held=
  umount "$point" ;;
planted-link)
  move_to_larger 1M
  mount inner.img old
  echo precious > victim
  ln -s "$PWD/victim" old/.clusterwright-copying
  umount old
  refuses 'whose name the copy needs' copy move
  grep precious victim ;;
project)
  truncate -s 300M xfs.img
  mkfs.xfs -q xfs.img
  mount xfs.img "$point"
  mkdir "$point/plain" "$point/share"
  [ "$(copy look | grep -c ^loses)" = 0 ]
  chattr -p 7 +P "$point/share"
  chattr +d "$point/plain"
  copy look | grep "^loses $point/share has a project ID"
  copy look | grep "^loses $point/plain has flags"
  copy check-move | grep "^Warning: $point/share has a project ID" ;;
format-1)
  mkdir /var/lib/clusterwright
  for stored in "$(dirname "$0")"/../released/b2178f8e/copies/*; do
    ln -sfn "$stored" /var/lib/clusterwright/copies
    sh copy record /srv/data | sed 1q | grep -x "${stored##*/} /dev/loop1"
  done
  rm /var/lib/clusterwright/copies
  # The seal and the mark as release 1.5.0 has left them, after a move and after an interrupted copy.
  move_to_larger 1M
  mount inner.img old
  seal=$({ blkid -p -o value -s UUID larger.img; cd old; find . -mindepth 1 -path ./lost+found -prune \
    -o -type d -print -o -printf '%p %y %s %T@\n' | LC_ALL=C sort; } | sha256sum | cut -d ' ' -f 1)
  umount old
  printf 'in-use %s\noriginal %s\n' "$PWD/larger.img" "$seal" > "$(echo /var/lib/clusterwright/copies/*)"
  echo later > "$point/sub/row"
  before=$(listing)
  copy move
  mount inner.img old
  : > old/.clusterwright-copying
  truncate -s 1000 old/orders
  umount old
  copy move
  is_whole
  grep -x first "$point"/.clusterwright-replaced.*/sub/row ;;
*) exit 2 ;;
esac
