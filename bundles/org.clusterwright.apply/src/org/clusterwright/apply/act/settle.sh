# shellcheck shell=sh
# Stands in for the wait of CibPush.SETTLE, and passes every other call on. It names what is pending on descriptor 6,
# because a caller may hold back its output. $unawaited has lines with resources whose operations need not end.
exec 6>&1
crm_resource() (
  [ "$*" = "--quiet --wait --timeout=1800" ] || exec crm_resource "$@"
  tell() (printf '%s\n' "$1 $(printf '%s\n' "$pending" | head -n 5 | paste -sd, - | sed 's/,/, /g')" >&6)
  deadline=$(($(date +%s) + 1800))
  rechecks=0
  pending=
  while :; do
    began=$(date +%s)
    status=0
    said=$(command crm_resource --wait --timeout=5 2>&1) || status=$?
    now=$(date +%s)
    # The exit status of a timeout differs between versions, so it is told from a failure by the time.
    if [ "$status" = 0 ] || [ $((now - began)) -lt 5 ] || [ "$now" -ge "$deadline" ]; then break; fi
    earlier=$pending
    pending=$(printf '%s\n' "$said" | sed -n 's/^[[:space:]]*Action [0-9]*: //p' | tr '\t' ' ')
    if [ -n "$pending" ] && ! echo "$pending" | sed 's/_[a-z]*_[0-9]* on .*//' | grep -qvxF -e "${unawaited-}"; then
      tell "Not waiting for" || :
      status=0
      break
    fi
    [ -z "$pending" ] || tell "Waiting for" || :
    crmadmin --status "$(crmadmin --dc_lookup | sed 's/.* //')" 2>&1 | grep -q S_IDLE || continue
    if [ "$rechecks" -lt 3 ]; then
      # Any change of a transient attribute starts a transition. It would also abort one that runs.
      rechecks=$((rechecks + 1))
      attrd_updater --name clusterwright-recheck --update "$rechecks" || :
    elif [ -n "$pending" ] && [ "$pending" = "$earlier" ]; then
      # The cluster is at rest. The checks that follow judge what it has become.
      tell "The controller is idle, and will not run" || :
      status=0
      break
    fi
  done > /dev/null 2>&1
  [ "$rechecks" = 0 ] || attrd_updater --name clusterwright-recheck --delete || :
  [ "$status" = 0 ] || printf '%s\n' "$said" >&2
  exit "$status"
)
