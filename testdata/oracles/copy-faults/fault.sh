#!/bin/sh
# Takes the place of cp, mv and others in copy_faults.py. It counts the calls with which a copy reads or changes files
# or its record, and lets the fault strike before one of them.
PATH=/usr/sbin:/usr/bin
state=/run/trial
stage=/run/clusterwright-copy
program=${0##*/}
case "$PWD $*" in *$stage/* | */copies/*) ;; *) exec "$program" "$@" ;; esac
case "$program $*" in 'sha256sum ' | 'cat ' | 'cat /'* | 'sync /'*) exec "$program" "$@" ;; esac
if [ -z "${copy_work-}" ] || [ ! -e $state/fault ]; then exec "$program" "$@"; fi

read -r fault call < $state/fault
echo "$program" >> $state/calls
[ "$(wc -l < $state/calls)" = "$call" ] || exec "$program" "$@"
touch $state/struck
case $fault in
kill) kill -s KILL 0 ;;
timeout) exec sleep 600 ;;
read-error)
  # After this request, ext4 answers every read with an I/O error.
  python3 -c 'import fcntl, os, struct; fcntl.ioctl(os.open("/var/lib/mysql", 0), 0x8004587D, struct.pack("I", 1))' ;;
full-disk)
  # The filler has no name, so its room is free again when its process ends.
  for place in $stage/device /var/lib/mysql; do
    mountpoint -q "$place" || continue
    python3 - "$place" $state/filler 5<&- 6<&- 7>&- > /dev/null 2>&1 <<'END'
import os, sys, time
os.chdir("/")
filler = os.open(sys.argv[1], os.O_TMPFILE | os.O_WRONLY)
try:
    while True:
        os.write(filler, bytes(4096))
except OSError:
    pid = os.fork()
    if pid == 0:
        time.sleep(600)
    else:
        open(sys.argv[2], "w").write(str(pid))
END
    break
  done ;;
esac
exec "$program" "$@"
