# shellcheck shell=sh
# Stands in for the wait of CibPush.SETTLE, and passes every other call on. It names what is pending on descriptor 6,
# because a caller may hold back its output. $unawaited has lines with resources whose operations need not end. The
# wait also ends as soon as the XPath in $until_found matches the CIB.
exec 6>&1
crm_resource() (
  [ "$*" = "--quiet --wait --timeout=1800" ] || exec crm_resource "$@"
  tell() (printf '%s\n' "$1 $(printf '%s\n' "$pending" | head -n 5 | paste -sd, - | sed 's/,/, /g')" >&6)
  wait_briefly() {
    timeout 60 crm_resource --wait --timeout=5 &
    while [ -n "${until_found-}" ] && sleep 0.3 && kill -0 $!; do
      if timeout 5 cibadmin --query --xpath "$until_found"; then kill $! || :; return 0; fi
    done > /dev/null 2>&1
    wait $!
  }
  watch_members() {
    present=$(timeout 5 crm_node --partition) && [ -n "$present" ] || return 0
    for member in $members; do
      case " $present " in *" $member "*) ;; *) (echo "$member has left the cluster" >&6) || : ;; esac
    done
    members=$present
  }
  deadline=$(($(date +%s) + 1800))
  rechecks=0
  pending=
  members=
  while :; do
    watch_members
    began=$(date +%s)
    status=0
    said=$(wait_briefly 2>&1) || status=$?
    now=$(date +%s)
    # The exit status of a timeout differs between versions, so it is told from a failure by the time.
    if [ "$status" = 0 ] || [ $((now - began)) -lt 5 ] || [ "$now" -ge "$deadline" ]; then break; fi
    watch_members
    earlier=$pending
    pending=$(printf '%s\n' "$said" | sed -n 's/^[[:space:]]*Action [0-9]*: //p' | tr '\t' ' ')
    if [ -n "$pending" ] && ! echo "$pending" | sed 's/_[a-z]*_[0-9]* on .*//' | grep -qvxF -e "${unawaited-}"; then
      tell "Not waiting for" || :
      status=0
      break
    fi
    # An attempt to fence holds up all else, even after a confirmation by hand, and is not among those actions.
    victim=$(timeout 5 crm_mon -1 --output-as=xml |
      sed -n '/<fence_event .*status="pending"/{/action="on"/d;s/.* target="\([^"]*\)".*/\1/p;q;}') || victim=
    if [ -n "$victim" ]; then
      (echo "Waiting for the attempt to fence $victim to end" >&6) || :
    elif [ -n "$pending" ]; then
      tell "Waiting for" || :
    fi
    # A question that is asked while there is no DC never gets an answer.
    controller=$(timeout 3 crmadmin --dc_lookup) || continue
    timeout 3 crmadmin --status "${controller##* }" 2>&1 | grep -q S_IDLE || continue
    if [ "$rechecks" -lt 3 ]; then
      # Any change of a transient attribute starts a transition. It would also abort one that runs.
      rechecks=$((rechecks + 1))
      timeout 10 attrd_updater --name clusterwright-recheck --update "$rechecks" || :
    elif [ -n "$pending" ] && [ "$pending" = "$earlier" ]; then
      # The cluster is at rest. The checks that follow judge what it has become.
      tell "The controller is idle, and will not run" || :
      status=0
      break
    fi
  done > /dev/null 2>&1
  [ "$rechecks" = 0 ] || timeout 10 attrd_updater --name clusterwright-recheck --delete || :
  [ "$status" = 0 ] || printf '%s\n' "$said" >&2
  exit "$status"
)
