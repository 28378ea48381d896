# shellcheck shell=sh
# Runs the function "work", and then "finish", however the work ends. Nothing is printed until both are done, so a lost
# connection cannot stop them.
trap '' HUP PIPE
# These are put off until the work has ended.
trap : INT TERM
status=0
said=$(work 2>&1) || status=$?
# The CIB takes no changes while the cluster elects a controller.
for pause in 1 2 4 8 16 0; do
  if finish > /dev/null 2>&1; then break; fi
  sleep "$pause"
done
[ "$status" = 0 ] || printf '%s\n' "$said"
exit "$status"
