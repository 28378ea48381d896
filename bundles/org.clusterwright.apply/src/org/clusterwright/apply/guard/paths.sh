# shellcheck shell=sh disable=SC2154 # The script that includes this sets $addresses.
# Prints each way in which one of the addresses answers this node, then "no link" if none could, and then "end".
neighbor() { ip neigh show to "$@" 2> /dev/null | sed -n 's/.* lladdr \([^ ]*\).*/\1/p'; }
try() {
  # shellcheck disable=SC2016 # bash expands it.
  if said=$(timeout 3 bash -c ': < "/dev/tcp/$0/22"' "$1" 2>&1) || echo "$said" | grep -q refused; then
    echo "on TCP port 22 of $1"
  elif ping -n -c 1 -w 4 "$1" > /dev/null 2>&1; then
    echo "a ping to $1"
  else
    # A firewall drops neither ARP nor its answer. A router that answers for other machines proves nothing.
    own=$(neighbor "$1" nud reachable)
    for router in $(ip route | sed -n 's/.* via \([^ ]*\).*/\1/p'); do
      [ "$own" != "$(neighbor "$router")" ] || own=
    done
    [ -z "$own" ] || echo "ARP for $1, or has within the last minute"
  fi
}
has_link() {
  device=$(ip route get "$1" 2> /dev/null | sed -n 's/.* dev \([^ ]*\).*/\1/p')
  [ -n "$device" ] && ip link show dev "$device" | grep -q LOWER_UP
}
# A tool that cannot run hears nothing either.
ip neigh show > /dev/null && ip route > /dev/null && timeout 30 bash -c : || exit 1
linked=
for address in $(for name in $addresses; do getent ahosts "$name" || echo "$name"; done | cut -d ' ' -f 1 | sort -u); do
  ! has_link "$address" || linked=yes
  try "$address" &
done
wait
[ -n "$linked" ] || echo "no link"
echo end
