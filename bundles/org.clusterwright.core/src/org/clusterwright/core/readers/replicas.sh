# shellcheck shell=sh
# Asks the replicas on this node whether they have what their primary has written. A link that has gone silent counts
# as up for a minute, so the primary is asked for its position, and the replica must reach that. Sockets and logins are
# found as the agents find them. No password becomes an argument.
replica_parameter() { # name, default
  crm_resource --resource "$id" --get-parameter "$1" 2> /dev/null | grep . || printf '%s\n' "$2"
}

replica_field() { printf '%s\n' "$2" | tr -d '\r' | sed -n "s/^ *$1: *//p" | head -n 1; }

replica_redis_info() ( # options of redis-cli
  [ -z "$password" ] || export REDISCLI_AUTH="$password"
  timeout 3 "$client" "$@" info replication 2>&1
)

replica_redis() {
  config=/etc/redis.conf
  [ -f $config ] || config=/etc/redis/redis.conf
  config=$(replica_parameter config $config)
  client=$(replica_parameter client_bin /usr/bin/redis-cli)
  socket=$(replica_parameter rundir /var/run/redis)/$(replica_parameter socket_name redis.sock)
  password=$(sed -n 's/^[[:space:]]*requirepass[[:space:]]*//p' "$config" | tail -n 1 | sed 's/^"\(.*\)"$/\1/')
  own=$(replica_redis_info -s "$socket")
  case $(replica_field master_link_status "$own") in
    up) ;;
    down) echo "stale its link to the primary is down"; return ;;
    *) echo "unknown its server does not answer as a replica"; return ;;
  esac
  theirs=$(replica_redis_info -h "$(replica_field master_host "$own")" -p "$(replica_field master_port "$own")")
  case $?:$theirs in 124:* | *"Could not connect"*) echo "stale it cannot reach the primary"; return ;; esac
  position=$(replica_field master_repl_offset "$theirs")
  [ -n "$position" ] || { echo "unknown the primary does not tell its position"; return; }
  for pause in 0 0.2 0.8 1; do
    sleep $pause
    own=$(replica_redis_info -s "$socket")
    if [ "$(replica_field slave_repl_offset "$own")" -ge "$position" ]; then echo current; return; fi
  done
  echo "stale it lags behind the primary"
}

replica_sql() { # statement, options of mysql
  MYSQL_PWD=$password timeout 5 "$client" --no-defaults --connect-timeout=3 --vertical --user="$login" --execute "$@" 2>&1
}

replica_mysql() {
  client=$(replica_parameter client_binary mysql)
  socket=/var/run/mysqld/mysqld.sock
  [ -S $socket ] || socket=/var/lib/mysql/mysql.sock
  socket=$(replica_parameter socket $socket)
  login=$(replica_parameter replication_user root)
  password=$(replica_parameter replication_passwd '')
  own=$(replica_sql 'SHOW SLAVE STATUS' -S "$socket") || { echo "unknown its server does not answer"; return; }
  if [ "$(replica_field Slave_IO_Running "$own") $(replica_field Slave_SQL_Running "$own")" != "Yes Yes" ]; then
    echo "stale its replication is not running"
    return
  fi
  theirs=$(replica_sql 'SHOW MASTER STATUS' -h "$(replica_field Master_Host "$own")" \
    -P "$(replica_field Master_Port "$own")")
  case $?:$theirs in 124:* | *"ERROR 200"[23]* | *"ERROR 2013"*) echo "stale it cannot reach the primary"; return ;; esac
  position=$(replica_field Position "$theirs" | tr -cd 0-9)
  [ -n "$position" ] || { echo "unknown the primary does not tell its position"; return; }
  file=$(replica_field File "$theirs" | tr -cd 'A-Za-z0-9._-')
  case $(replica_field events "$(replica_sql "SELECT MASTER_POS_WAIT('$file', $position, 2) AS events" -S "$socket")") in
    [0-9]*) echo current ;;
    *) echo "stale it lags behind the primary" ;;
  esac
}

# Takes crm_mon's XML, and prints "replica ID@NODE VERDICT REASON" for each unpromoted instance here.
replica_states() (
  case $1 in *heartbeat:redis\"* | *heartbeat:mysql\"* | *heartbeat:mariadb\"*) ;; *) return 0 ;; esac
  unset IFS
  me=$(crm_node --name) || return 0
  printf '%s\n' "$1" | grep -F -B 1 "<node name=\"$me\"" | grep -E ' role="(Unpromoted|Slave)"' |
    sed -nE 's/.*<resource id="([^":]*).*:heartbeat:(redis|mysql|mariadb)".*/\1 \2/p' | while read -r id agent; do
    echo "replica $id@$me $(exec < /dev/null; if [ "$agent" = redis ]; then replica_redis; else replica_mysql; fi)"
  done 2> /dev/null
)
