#!/bin/sh
# Tries ./copy, which is the step that copies a disk, on loop devices. Run it in a mount namespace of its own.
set -eux
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /var/lib
loops=
# shellcheck disable=SC2086 # These are several devices.
trap 'losetup --detach $loops' EXIT
attach() { # file, size, options of losetup; sets $loop
  truncate -s "$2" "$1"
  file=$1
  shift 2
  loop=$(losetup --find --show "$@" "$file")
  loops="$loops $loop"
}
attach old.img 6M; old=$loop
attach new.img 9M; new=$loop
write() { printf '%s' "$3" | dd of="$1" bs=1K seek="$2" conv=notrunc,fsync status=none; } # device, KiB, text
dd if=/dev/urandom of="$old" bs=1M count=6 conv=fsync status=none
write "$old" 0 "$(printf '%01024d' 0)"

there() { mode=$1; shift; sh copy "$mode" "$new" "$old" "$@"; }
back() { mode=$1; shift; sh copy "$mode" "$old" "$new" "$@"; }
move() { there check; there begin; there copy; there use; }
refuses() { words=$1; shift; if "$@" 2> said; then exit 1; fi; grep -v '^+' said | grep "$words"; }
sum() { head -c 6M "$1" | cksum; }
# Puts a dd on the PATH that does this after it has copied a large piece.
faulty_dd() {
  mkdir -p bin
  # shellcheck disable=SC2016 # The new script expands these.
  printf '#!/bin/sh\n/bin/dd "$@" || exit\ncase $* in *" seek=4096 "*) %s ;; esac\n' "$1" > bin/dd
  chmod +x bin/dd
}
original=$(sum "$old")

case $1 in
there-and-back)
  there look | grep -x 'size 6291456'
  move
  [ "$(sum "$new")" = "$original" ]
  back look | grep -x goes-back
  write "$new" 100 since
  current=$(sum "$new")
  refuses 'holds other data' back check
  refuses 'holds other data' back copy
  [ "$(sum "$old")" = "$original" ]
  back copy --overwrite
  back use
  [ "$(sum "$old")" = "$current" ]
  write "$old" 200 again
  there copy --overwrite
  original=$(sum "$old")
  [ "$(sum "$new")" = "$original" ] ;;
other-data)
  write "$new" 5000 somebody
  refuses 'holds other data' there copy --overwrite
  mkswap "$new"
  refuses 'holds other data' there copy --new
  wipefs --all "$new"
  there copy --new
  there use
  write "$new" 100 since
  current=$(sum "$new")
  there begin
  refuses 'holds other data' there copy --new
  [ "$(sum "$new")" = "$current" ]
  dd if="$old" of="$new" bs=1M conv=fsync status=none
  there copy --new ;;
used-since)
  # Neither a copy that has been in use nor an original that has been written to is taken for an older state.
  move
  write "$new" 100 since
  refuses 'holds other data' there copy --overwrite
  write "$old" 100 other
  original=$(sum "$old")
  refuses 'holds other data' back copy --overwrite ;;
killed)
  # shellcheck disable=SC2016
  faulty_dd 'kill -9 $PPID'
  PATH=$PWD/bin:$PATH refuses 'was killed' there copy
  refuses 'no verified copy' there use
  head -c 100 "$new" | grep -a 'has not finished'
  write "$old" 100 since
  original=$(sum "$old")
  there copy
  [ "$(sum "$new")" = "$original" ] ;;
damaged)
  faulty_dd "printf flipped | /bin/dd of=$new bs=1K seek=3000 conv=notrunc,fsync"
  PATH=$PWD/bin:$PATH refuses 'differs from' there copy
  refuses 'no verified copy' there use ;;
written-since)
  there copy
  write "$old" 5000 since
  original=$(sum "$old")
  refuses 'has changed since its copy' there use
  move
  [ "$(sum "$new")" = "$original" ] ;;
unreadable)
  # The way back must not touch the older state before it has read the current one.
  move
  mkdir bin
  # shellcheck disable=SC2016
  printf '#!/bin/sh\ncase $* in "if=%s "*" count=6291456 "*) exit 1 ;; esac\nexec /bin/dd "$@"\n' "$new" > bin/dd
  chmod +x bin/dd
  PATH=$PWD/bin:$PATH refuses "cannot be read whole.*--leave-files $new" back check --overwrite
  PATH=$PWD/bin:$PATH refuses 'cannot be read whole' back copy --overwrite ;;
too-small)
  attach small.img 4M
  refuses 'Make it larger' sh copy check "$loop" "$old"
  attach other.img 9M --sector-size 4096
  refuses 'sectors of different sizes' sh copy check "$loop" "$old"
  mkdir mute
  # shellcheck disable=SC2016 # The new script expands these.
  printf '#!/bin/sh\n[ "$2" != LOG-SEC ] && exec /bin/lsblk "$@"\n' > mute/lsblk
  chmod +x mute/lsblk
  refuses 'how large the sectors' env PATH="$PWD/mute:$PATH" sh copy check "$loop" "$old"
  move
  write "$new" 8000 grown
  refuses 'the added space is in use' back copy --overwrite ;;
partitioned)
  # What the new disk had before is no data of the guest, but a table that has grown into it is.
  echo 'label: gpt
    2048,4096' | sfdisk --quiet --no-reread --no-tell-kernel "$old"
  original=$(sum "$old")
  write "$new" 8000 earlier
  there copy --new
  there use
  back check --overwrite
  sfdisk --quiet --no-reread --no-tell-kernel --relocate gpt-bak-std "$new"
  refuses 'the added space is in use' back copy --overwrite ;;
in-use)
  sleep 100 3< "$old" &
  there check
  refuses 'in use on this node, by the process' there copy
  kill $! ;;
resumed)
  move
  there copy > said
  if grep Copying said; then exit 1; fi
  there use ;;
by-hand)
  dd if="$old" of="$new" bs=1M conv=fsync status=none
  move ;;
*) exit 2 ;;
esac
[ "$(sum "$old")" = "$original" ]
