#!/bin/sh
# Starts a real primary (a), replica (b) and a server of another cluster (c), each in a directory of that name. For each
# state, it prints "== STATE" and what ./functions says on the nodes a and b.
# Run it as the first process of network and PID namespaces of its own.
set -u
agent=$1
nft=$2
ip link set lo up
mkdir a b c
# shellcheck source=/dev/null
. ./functions
crm_node() { echo "${PWD##*/}"; }
on() (cd "$1" && replica_states "$(cat ../monitor.xml)")
judge() { echo "== $1"; on a; on b; }
await() { for _ in $(seq 600); do "$@" > /dev/null 2>&1 && return; sleep 0.1; done; echo "never: $*"; exit 1; }

if [ "$agent" = redis ]; then
  serve() { # directory, port
    printf '%s\n' 'requirepass "pass word"' 'masterauth "pass word"' 'repl-diskless-sync-delay 0' > "$1/redis.conf"
    redis-server "$1/redis.conf" --port "$2" --dir "$1" --unixsocket "$PWD/$1/redis.sock" > "$1.log" &
    await tell "$1" ping
  }
  tell() (cd "$1" && shift && REDISCLI_AUTH='pass word' redis-cli -s redis.sock "$@")
  is_linked() { tell "$1" info | grep master_link_status:up; }
  follow() { tell "$1" replicaof "$2" "$3" && await is_linked "$1"; } > /dev/null
  follow_nobody() { tell b replicaof no one; }
  # The link stays up, but nothing is applied.
  hold_back() {
    port=$(tell a client list type replica | sed 's/.* addr=[0-9.]*:\([0-9]*\).*/\1/' | paste -sd,)
    "$nft" "add table inet lag; add chain inet lag in { type filter hook input priority 0; }
      add rule inet lag in tcp dport { $port } drop"
    tell a set key value
  }
else
  serve() { # directory, port, server ID
    mariadbd --no-defaults --user=root --datadir="$PWD/$1" --socket="$PWD/$1/mysql.sock" --port="$2" --server-id="$3" \
      --log-bin=log --skip-grant-tables --skip-innodb --default-storage-engine=MyISAM 2> "$1.log" &
    await tell "$1" 'SELECT 1'
  }
  tell() { mariadb --no-defaults --vertical -S "$PWD/$1/mysql.sock" -e "$2"; }
  is_linked() { tell "$1" 'SHOW SLAVE STATUS' | grep 'Slave_IO_State: Waiting for master to send'; }
  follow() {
    tell "$1" "STOP SLAVE; CHANGE MASTER TO master_host='$2', master_port=$3, master_user='copy', master_use_gtid=no,
      master_delay=600; START SLAVE"
    await is_linked "$1"
  }
  follow_nobody() { tell b 'STOP SLAVE; RESET SLAVE ALL'; }
  hold_back() { tell a 'CREATE DATABASE shop'; }
fi
serve a 7001 1; primary=$!
serve b 7002 2; replica=$!
serve c 7003 1

follow b 127.0.0.1 7003; judge foreign
if [ "$agent" = redis ]; then
  follow c 127.0.0.1 7001; follow b 127.0.0.2 7003; judge indirect
  tell c replicaof no one > /dev/null; follow b 127.0.0.1 7003
  tell c config set requirepass other > /dev/null; judge foreign-with-another-password
fi
follow_nobody > /dev/null; judge alone
follow b localhost 7001; judge by-name
follow b 127.0.0.50 7001; judge by-another-address
echo '== primary-not-asked'; on b
if [ "$agent" = redis ]; then
  echo 'requirepass wrong' >> b/redis.conf; judge login-refused; cp a/redis.conf b
fi
kill -STOP "$primary"; echo '== primary-hung'; on b; kill -CONT "$primary"
hold_back > /dev/null; judge lagging
kill -STOP "$replica"; judge hung
kill -KILL "$replica"; wait "$replica"; judge dead
