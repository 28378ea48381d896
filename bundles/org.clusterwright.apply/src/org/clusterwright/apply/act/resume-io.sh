# shellcheck shell=sh disable=SC2154 # The script that includes this sets $peer.
# With "fencing resource-and-stonith", DRBD holds all I/O until its handler has seen the peer fenced. Once the handler
# has given up, nothing calls it again. This lets go of the current copies that lack only $peer, which is now off.
frozen() {
  all=$(drbdsetup events2 --now) || { echo "DRBD has not told whether it holds I/O" >&2; return 1; }
  echo "$all" | sed -n 's/^exists resource name:\([^ ]*\) .*suspended:[^ ]*fencing.*/\1/p'
}
[ -e /proc/drbd ] || exit 0
# A handler that still waits sees the fencing by itself.
for _ in 1 2 3 4 5; do if ! names=$(frozen) || [ -n "$names" ]; then sleep 2; fi; done
names=$(frozen) || exit
for name in $names; do
  events=$(drbdsetup events2 --now "$name") || exit
  lost=$(echo "$events" | grep '^exists connection ' | grep -cv ' connection:Connected' || :)
  if [ "$lost" -gt 1 ] || echo "$events" | grep '^exists device ' | grep -qv ' disk:UpToDate' ||
    ! drbdadm dump-xml "$name" | grep -Fq "<host name=\"$peer\">"; then
    echo "DRBD still holds the I/O of $name. Follow \"DRBD has frozen I/O\" in the runbook"
    exit 1
  fi
  echo "drbdadm resume-io $name"
  drbdadm resume-io "$name"
done
