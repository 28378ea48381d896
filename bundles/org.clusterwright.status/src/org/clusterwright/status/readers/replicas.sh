# shellcheck shell=sh
# Asks the replicas on this node whether they have what their primary has written. A link that has gone silent counts
# as up for a minute, so the primary is asked for its position, and the replica must reach that. Sockets and logins are
# found as the agents find them. No password becomes an argument.
#
# A name or an address does not say which server is meant: it may float, or be a tunnel. So a replica prints the IDs of
# the server that it "follows", the promoted node those of what it "is", and Replica compares them.
replica_parameter() { # name, default
  crm_resource --resource "$id" --get-parameter "$1" 2> /dev/null | grep . || printf '%s\n' "$2"
}

# A parameter may name any program, and it would run as root.
replica_client() { # parameter, default; sets $client
  client=$(root_program "$(replica_parameter "$1" "$2")") && return
  [ "$role" = primary ] || echo "unknown its $1 is missing, or another account than root can change it"
  return 1
}

replica_field() { printf '%s\n' "$2" | tr -d '\r' | sed -n "s/^ *$1: *//p" | head -n 1; }

replica_id() { # "is" or "follows", kind of ID, its value
  [ -z "$3" ] || echo "$1 $2 $3"
}

# A server that refuses our login has answered. So may one whose socket is only for root.
replica_is_silent() { # exit status and output of a client
  case $1:$2 in
    *"Permission denied"* | *"ERROR 2002"*"(13"*) return 1 ;;
    124:* | 1:*"Could not connect"* | 1:*"ERROR 200"[23]* | 1:*"ERROR 2013"* | ?:BUSY*) return 0 ;;
    *) return 1 ;;
  esac
}

replica_redis_info() ( # options of redis-cli
  [ -z "$password" ] || export REDISCLI_AUTH="$password"
  timeout 3 "$client" "$@" info 2>&1
)

replica_redis() {
  config=/etc/redis.conf
  [ -f $config ] || config=/etc/redis/redis.conf
  config=$(replica_parameter config $config)
  replica_client client_bin /usr/bin/redis-cli || return 0
  socket=$(replica_parameter rundir /var/run/redis)/$(replica_parameter socket_name redis.sock)
  password=$(sed -n 's/^[[:space:]]*requirepass[[:space:]]*//p' "$config" | tail -n 1 | sed 's/^"\(.*\)"$/\1/')
  own=$(replica_redis_info -s "$socket")
  if replica_is_silent $? "$own"; then echo "stale its server does not answer"; return; fi
  if [ "$role" = primary ]; then
    replica_id is stream "$(replica_field master_replid "$own")"
    replica_id is server "$(replica_field run_id "$own")"
    return
  fi
  case $(replica_field role "$own"):$(replica_field master_link_status "$own") in
    *:up) ;;
    *:down) echo "stale its link to the primary is down"; return ;;
    master:) echo "stale it follows no primary"; return ;;
    *) echo "unknown its server could not be asked"; return ;;
  esac
  replica_id follows stream "$(replica_field master_replid "$own")"
  theirs=$(replica_redis_info -h "$(replica_field master_host "$own")" -p "$(replica_field master_port "$own")")
  if replica_is_silent $? "$theirs"; then echo "stale it cannot reach the primary"; return; fi
  replica_id follows server "$(replica_field run_id "$theirs")"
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

# Servers of different clusters often share a server_id, and MariaDB has no server_uuid.
replica_sql_server() { # options of mysql
  variables=$(replica_sql "SHOW GLOBAL VARIABLES WHERE Variable_name IN
    ('server_id', 'server_uuid', 'server_uid', 'hostname', 'port', 'datadir')" "$@") || return 0
  printf '%s\n' "$variables" | grep '^ *Value:' | cksum | cut -d ' ' -f 1
}

replica_mysql() {
  replica_client client_binary mysql || return 0
  socket=/var/run/mysqld/mysqld.sock
  [ -S $socket ] || socket=/var/lib/mysql/mysql.sock
  socket=$(replica_parameter socket $socket)
  login=$(replica_parameter replication_user root)
  password=$(replica_parameter replication_passwd '')
  if [ "$role" = primary ]; then
    own=$(replica_sql 'SELECT @@server_id AS id' -S "$socket") || return 0
    replica_id is stream "$(replica_field id "$own")"
    replica_id is server "$(replica_sql_server -S "$socket")"
    return
  fi
  own=$(replica_sql 'SHOW SLAVE STATUS' -S "$socket")
  asked=$?
  if replica_is_silent $asked "$own"; then echo "stale its server does not answer"; return; fi
  [ $asked = 0 ] || { echo "unknown its server could not be asked"; return; }
  if [ "$(replica_field Slave_IO_Running "$own") $(replica_field Slave_SQL_Running "$own")" != "Yes Yes" ]; then
    echo "stale its replication is not running"
    return
  fi
  replica_id follows stream "$(replica_field Master_Server_Id "$own")"
  set -- --protocol=tcp -h "$(replica_field Master_Host "$own")" -P "$(replica_field Master_Port "$own")"
  theirs=$(replica_sql 'SHOW MASTER STATUS' "$@")
  if replica_is_silent $? "$theirs"; then echo "stale it cannot reach the primary"; return; fi
  replica_id follows server "$(replica_sql_server "$@")"
  position=$(replica_field Position "$theirs" | tr -cd 0-9)
  [ -n "$position" ] || { echo "unknown the primary does not tell its position"; return; }
  file=$(replica_field File "$theirs" | tr -cd 'A-Za-z0-9._-')
  case $(replica_field events "$(replica_sql "SELECT MASTER_POS_WAIT('$file', $position, 2) AS events" -S "$socket")") in
    [0-9]*) echo current ;;
    *) echo "stale it lags behind the primary" ;;
  esac
}

# Takes crm_mon's XML, and prints "replica ID@NODE VERDICT REASON" for each unpromoted instance here. The lines with
# IDs begin in the same way.
replica_states() (
  case $1 in *heartbeat:redis\"* | *heartbeat:mysql\"* | *heartbeat:mariadb\"*) ;; *) return 0 ;; esac
  unset IFS
  me=$(crm_node --name) || return 0
  printf '%s\n' "$1" | grep -F -B 1 "<node name=\"$me\"" |
    sed -E 's/ role="(Promoted|Master)"/ role=primary/; s/ role="(Unpromoted|Slave)"/ role=replica/' |
    sed -nE 's/.*<resource id="([^":]*).*:heartbeat:(redis|mysql|mariadb)".* role=([a-z]+).*/\1 \2 \3/p' |
  while read -r id agent role; do
    if [ "$agent" = redis ]; then replica_redis; else replica_mysql; fi < /dev/null |
      while read -r said; do echo "replica $id@$me $said"; done
  done 2> /dev/null
)
