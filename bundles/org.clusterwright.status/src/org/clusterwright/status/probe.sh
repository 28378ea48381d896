# probe.sh: says what the cluster's programs say on this node, again and again, until its standard input ends. Each line begins with the name of its probe:
#   NAME:TEXT  a line of what it says now, the first of them its exit code (126: failed without root, 127: not installed)      NAME.  that was all      NAME~  it still says the same
# Each probe has a loop of its own: one that hangs holds up no other.
PATH=$PATH:/usr/sbin:/sbin LC_ALL=C; export PATH LC_ALL
# Without a terminal nobody ends what runs here when the connection is gone; the end of standard input does.
exec 4<&0; (cat <&4 > /dev/null; kill 0) &
IFS='
'; set -f
user=$(id -u)
tell() {
  new=$("$1" 2>&1); code=$?
  # corosync refuses another user in the same words as when it does not run.
  case $user:$code in 0:* | *:0 | *:127) ;; *) code=126 ;; esac
  new=$code$IFS$new
  eval "old=\$said_$1"
  if [ "$new" = "$old" ]; then echo "$1~"; return; fi
  eval "said_$1=\$new"
  for line in $new; do printf '%s:%s\n' "$1" "$line"; done; echo "$1."
}
every() { s=$1; shift; while :; do for p in "$@"; do tell "$p"; done; sleep "$s"; done & }
has() { command -v "$1" > /dev/null; }

members() { if has cman_tool; then cman_tool status && cman_tool nodes; else corosync-quorumtool -s; fi; }
# NodeWatch defines sbd_state, replica_states, show_served and password_names.
fencing() { if has fence_tool; then fence_tool ls; elif has sbd; then sbd_state; fi; }
# Before 2.0.3, crm_mon has only --as-xml.
xml=--output-as=xml
! crm_mon --version 2>&1 | grep -Eq '^Pacemaker (1[.]|2[.]0[.][0-2])' || xml=--as-xml
# Reads a CIB, "==" and the XML to print. A password that an agent has quoted is hidden here, where it is known.
without_passwords() {
  awk "$password_names"'
    function learn(name, value) {
      if (value != "" && (tolower(name) ~ PASSWORD_NAMES || tolower(name) ~ LIKELY_NAMES || name ~ UPPERCASE_NAMES) && tolower(name) !~ HARMLESS_NAMES && tolower(name "=" value) !~ HARMLESS_VALUES) secrets[value]
    }
    # A part of a value may be one too: NAME=PASSWORD, --NAME PASSWORD, NAME:PASSWORD@HOST, or what a script echoes.
    function learn_parts(name, value,    count, words, i, at) {
      count = split(value, words, /[ ,?]|&amp;/)
      for (i = 1; i <= count; i++) {
        if (match(words[i], /=[^=]+=*$/)) { at = RSTART; learn(substr(words[i], 1, at - 1), substr(words[i], at + 1)) }
        else if (words[i] ~ /^--/ && words[i + 1] !~ /^-/) learn(words[i], words[i + 1])
        else if (name ~ /_script$/ && words[i] ~ /(echo|printf)$/ && i < count) secrets[words[count]]
        if (match(words[i], /[A-Za-z0-9_.%+-]*:[^\/@].*@/) && tolower(substr(words[i], RSTART)) !~ HARMLESS_LOGINS) {
          value = substr(words[i], RSTART, RLENGTH - 1)
          secrets[substr(value, index(value, ":") + 1)]
        }
      }
    }
    !begun && match($0, / name="[^"]+/) {
      name = substr($0, RSTART + 7, RLENGTH - 7)
      if (match($0, / value="[^"]+/)) { value = substr($0, RSTART + 8, RLENGTH - 8); learn(name, value); learn_parts(name, value) }
    }
    !begun { begun = $0 == "=="; next }
    match($0, /reason="[^"]+/) {
      said = substr($0, RSTART + 8, RLENGTH - 8)
      for (secret in secrets) if (index(said, secret)) said = substr(said, 1, index(said, secret) - 1) "(hidden)"
      $0 = substr($0, 1, RSTART + 7) said substr($0, RSTART + RLENGTH)
    }
    { print }'
}
services() {
  if has clustat; then clustat -x; return; fi
  # The time of the answer would make each one new.
  has crm_mon || { crm_mon; return; }
  # With operations, it leaves out the fail count of a resource that was only probed on that node.
  code=64
  [ $xml = --as-xml ] || { x=$(crm_mon -1 $xml --exclude=operations 2>&1); code=$?; }
  # 2.0.3 lacks --exclude.
  [ $code -ne 64 ] || { x=$(crm_mon -1 $xml 2>&1); code=$?; }
  case $x in *reason=\"[!\"]*)
    if cib=$(cibadmin --query --scope configuration 2> /dev/null); then
      x=$(printf '%s\n==\n%s\n' "$cib" "$x" | without_passwords)
    else
      # Without the CIB, any word of an agent may be a password.
      x=$(printf '%s\n' "$x" | sed 's/reason="[^"][^"]*"/reason="(hidden)"/g')
    fi ;;
  esac
  printf '%s\n' "$x" | grep -v -e '<last_update' -e '<pacemakerd '
  replica_states "$x"
  return $code
}
# Without the counters of DRBD, which never stand still.
kernel() { set +f; grep -Hsv '^ *ns:' /proc/drbd /proc/net/bonding/* /sys/class/net/*/carrier /sys/class/net/*/operstate; [ $? -le 2 ]; }
# DRBD 9 says nothing in /proc. Asked without the module, drbdsetup would load it.
drbd9() { v=; [ ! -r /proc/drbd ] || read -r v < /proc/drbd; [ "${v#version: 9}" != "$v" ]; }
drbd() {
  drbd9 || return 0
  x=$(drbdsetup events2 --now --statistics) || return
  printf '%s\n' "$x" | sed -r 's/ (read|written|sent|received|unacked|[a-z-]*(writes|pending|in-flight)):[0-9]+//g'
}
# A line whenever DRBD reports a change, and one every five seconds for resync progress and as a sign of life.
drbd_events() {
  while :; do ! drbd9 || drbdsetup events2; sleep 15; done &
  while echo tick; do sleep 5; done
}
guests() { set +f; for f in /var/run/libvirt/qemu/*.pid; do [ ! -e "$f" ] || { [ -r "$f" ] || return; read -r p < "$f"; [ ! -d "/proc/$p" ] || echo "$f"; }; done; }
# The portals that the node should be logged in to, its sessions, and the paths of its multipath disks.
san() {
  set +f
  grep -rlsE '^(node.startup = automatic|# Made by clusterwright-iscsi)' /etc/iscsi/nodes /var/lib/iscsi/nodes |
    sed -n 's|.*/nodes/\([^/]*\)/\([^,]*\),\([0-9]*\).*|iscsi-portal \1 \2 \3|p' | sort -u
  for s in /sys/class/iscsi_session/session*; do
    c=/sys/class/iscsi_connection/connection${s##*session}:0
    ! grep -qsx LOGGED_IN "$s/state" || echo "iscsi-session $(cat "$s/targetname" "$c/persistent_address" "$c/persistent_port" 2>&1 | tr '\n' ' ')"
  done
  grep -qs '^mpath-' /sys/block/dm-*/dm/uuid || return 0
  # An idle path counts as active until multipathd next tests it, but the kernel has blocked it by then.
  dmsetup status --target multipath 2> /dev/null | while read -r name paths; do
    all=0; good=0; last=
    for word in $paths; do
      case $last in *:*) all=$((all + 1)); [ "$word" != A ] || grep -qsv running "/sys/dev/block/$last/device/state" || good=$((good + 1)) ;; esac
      last=$word
    done
    [ "$name" = "${name%:}" ] || echo "disk-paths ${name%:} $good $all"
  done
}
system() {
  IFS=' '; read -r up _ < /proc/uptime; read -r load _ < /proc/loadavg; echo "up $((${up%.*} / 60))"; echo "load ${load%?}"
  grep -hso -e ' /[^ ]* gfs2 ' -e 'config_version="[0-9]*"' /proc/mounts /etc/cluster/cluster.conf
  san
  ! has pacemakerd || ps -C pacemakerd > /dev/null || pacemakerd --features 2>&1 | grep -o 'Supporting v[0-9.]*'
  # It exits with 1 if none of them runs.
  x=$(ps -C corosync,fenced,dlm_controld,rgmanager,clvmd,lvmlockd,pacemakerd,libvirtd -o comm=) || [ $? = 1 ] || return 1
  [ -z "$x" ] || printf '%s\n' "$x" | sort -u
}
# What Pacemaker would do if this node died, in parts that end with "==". The copy of the CIB has passwords, and stays here.
placed() { CIB_file=$1 crm_mon -1 --inactive $xml > "$work/placed" && sed -n '/<resources/,/<\/resources>/p' "$work/placed"; echo ==; }
failover() {
  ! has clustat || return 0
  me=$(crm_node --name) && work=$(mktemp -d) || return
  trap 'rm -rf "$work"' EXIT; trap 'exit 1' HUP TERM PIPE
  cibadmin --query > "$work/now" && cp "$work/now" "$work/in" || return
  set -- --node-fail "$me"
  # Some resources start only in a later transition.
  for _ in 1 2 3; do
    CIB_file=$work/in CIB_shadow_dir=$work nice crm_simulate --live-check --simulate "$@" --save-graph "$work/graph" --save-output "$work/out" > /dev/null || return
    set --; mv "$work/out" "$work/in"
    grep -Eq '<rsc_op .*operation="(start|promote)"' "$work/graph" || break
  done
  corosync-cmapctl -g quorum.auto_tie_breaker_node 2> /dev/null; echo ==
  placed "$work/now"; placed "$work/in"
  date +%z; without_parameters "$work/now"
}
# What "why" and fencing need of a CIB, in few lines. An address with "@" may have a password.
without_parameters() {
  { cat "$1"; printf '\n==\n'; cat "$1"; } | without_passwords | awk '
    /<alerts>/, /<\/alerts>/ { next }
    /<(resources|op_defaults)>/ { private = 1 }
    /<\/(resources|op_defaults)>/ { private = 0 }
    private && /<instance_attributes[ >]/ && !/\/>$/ { depth++ }
    depth && /<\/instance_attributes>/ { depth-- }
    depth && /<nvpair / && / value=/ && (/@/ || !/ name="(pcmk_(host_(list|map|check)|reboot_timeout|(reboot|off)_action)|host(name|list)?|HOSTLIST|nodename)"/) { next }
    {
      gsub(/^ +| (op-(digest|secure|restart|force)[a-z-]*|transition-magic|crm[a-z_-]*(origin|set)|options|run-command|description)="[^"]*"/, "")
      if (!/name="#digests-/) line = line $0
      if (length(line) > 600) { print line; line = "" }
    }
    END { print line }'
}
# Like every, but a simulation is repeated only when the CIB has changed, and every five minutes for rules with times.
every_change() {
  while :; do
    now=$(has clustat || cibadmin --query 2>&1 | cksum)$(($(date +%s) / 300))
    if [ "$now" = "${seen-}" ]; then echo "$2~"; else seen=$now; tell "$2"; fi
    sleep "$1"
  done &
}
# Pacemaker keeps no record of alerts but its log.
alerts() {
  ! has clustat || return 0
  x=$(cibadmin --query --scope alerts 2>&1)
  # There is no such section (105, once 6), or no Pacemaker to send any (102, once 107), which "services" tells.
  case $? in 0) ;; 6 | 102 | 105 | 107 | 127) return 0 ;; *) printf '%s\n' "$x"; return 1 ;; esac
  paths=$(printf '%s\n' "$x" | sed -n 's/.*<alert .*path="\([^"]*\)".*/\1/p')
  [ -n "$paths" ] || return 0
  for path in $paths; do [ -x "$path" ] || echo "missing $path"; done
  x=$(journalctl -q -o cat -t pacemaker-execd -t lrmd --since -1h) || return 1
  printf '%s\n' "$x" | grep -e 'Could not send alert' -e 'Alert .* exited with status' | tail -n 1 | sed 's/^/failed /'
}
# The lock, the marks and the last journal entries of apply and of jobs. Its holder touches the lock with each command, and holds "busy" during one.
apply() {
  set -- /var/lib/clusterwright-apply
  [ -d "$1" ] || return 0
  cd "$1" || return
  set +f
  if [ -f lock ]; then
    echo locked; sed -n '2s/^/who /p; 3s/^/since /p' lock
    if [ -n "$(find lock -mmin -2 2> /dev/null)" ] || { [ -f busy ] && ! flock -n -s 9 9< busy; }; then echo active; fi
  fi
  for f in marks/*; do [ ! -f "$f" ] || echo "mark ${f#*/}"; done
  show_served
  for f in journal/*/entry.json; do :; done
  [ ! -f "$f" ] || cat "$f"
  for f in jobs/*/entry.json; do :; done
  [ -f "$f" ] || return 0
  cat "$f" || return
  # Fencing does not wait for the lock, so the job before it may still run.
  other=$(grep -EL '"job": "(fence|confirm-fenced) ' jobs/*/entry.json | tail -n 1)
  [ "${other:-$f}" = "$f" ] || cat "$other"
}
every 2 kernel guests apply; every 3 members; every 5 fencing; every 5 services; every 15 system; every_change 5 failover; every 30 alerts
drbd_events | while read -r event; do case $event in exists*) ;; *) tell drbd ;; esac; done &
wait
