# shellcheck shell=sh
# Stands in for the wait of CibPush.SETTLE, and passes every other call on.
crm_resource() (
  [ "$*" = "--quiet --wait --timeout=1800" ] || exec crm_resource "$@"
  deadline=$(($(date +%s) + 1800))
  rechecks=0
  while :; do
    began=$(date +%s)
    status=0
    said=$(command crm_resource --quiet --wait --timeout=5 2>&1) || status=$?
    now=$(date +%s)
    # The exit status of a timeout differs between versions, so it is told from a failure by the time.
    if [ "$status" = 0 ] || [ $((now - began)) -lt 5 ] || [ "$now" -ge "$deadline" ]; then break; fi
    # Any change of a transient attribute starts a transition. It would also abort one that runs.
    if [ "$rechecks" -lt 3 ] &&
      crmadmin --status "$(crmadmin --dc_lookup | sed 's/.* //')" 2>&1 | grep -q S_IDLE; then
      rechecks=$((rechecks + 1))
      attrd_updater --name clusterwright-recheck --update "$rechecks" || :
    fi
  done > /dev/null 2>&1
  [ "$rechecks" = 0 ] || attrd_updater --name clusterwright-recheck --delete || :
  [ -z "$said" ] || printf '%s\n' "$said" >&2
  exit "$status"
)
