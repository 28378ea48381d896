#!/bin/sh
# Starts a real primary and replica, and prints what ./functions says of the replica in each state.
# Run it as the first process of network and PID namespaces of its own.
set -u
agent=$1
ip link set lo up
# shellcheck source=/dev/null
. ./functions
crm_node() { echo b; }
judge() { replica_states "$(cat monitor.xml)"; }
await() { for _ in $(seq 300); do judge | grep "$1" && return; sleep 0.2; done; judge; exit 1; }

if [ "$agent" = redis ]; then
  printf '%s\n' 'requirepass "pass word"' 'masterauth "pass word"' 'repl-diskless-sync-delay 0' > redis.conf
  redis-server ./redis.conf --port 7001 --dbfilename primary.rdb > primary.log &
  primary=$!
  redis-server ./redis.conf --port 7002 --unixsocket "$PWD/redis.sock" --replicaof 127.0.0.1 7001 > replica.log &
  replica=$!
  # The link stays up, but nothing is applied.
  hold_back() {
    "$2" "add table inet lag; add chain inet lag in { type filter hook input priority 0; }
      add rule inet lag in tcp dport $(tell 7001 client list type replica | sed 's/.* addr=[0-9.]*:\([0-9]*\).*/\1/') drop"
    tell 7001 set key value
  }
  tell() { REDISCLI_AUTH='pass word' redis-cli -p "$@"; }
else
  serve() {
    mkdir "$1"
    mariadbd --no-defaults --user=root --datadir="$PWD/$1" --socket="$PWD/$1.sock" --port="$2" --server-id="$2" \
      --log-bin=log --skip-grant-tables --skip-innodb --default-storage-engine=MyISAM 2> "$1.log" &
    until tell "$1" 'SELECT 1' > /dev/null 2>&1; do kill -0 $! || exit 1; sleep 0.1; done
  }
  tell() { mariadb --no-defaults -S "$PWD/$1.sock" -e "$2"; }
  serve primary 7001; primary=$!
  serve replica 7002; replica=$!
  tell replica "CHANGE MASTER TO master_host='127.0.0.1', master_port=7001, master_user='copy', master_use_gtid=no,
    master_delay=600; START SLAVE"
  hold_back() { tell primary 'CREATE DATABASE shop'; }
fi
await current
kill -STOP "$primary"
judge
kill -CONT "$primary"
hold_back "$@" > /dev/null
judge
kill -KILL "$replica"
await unknown
