#!/bin/bash
# Puts stand-ins in the place of the resource agents on standard input, one a line, as pcs writes them.
set -eu
# systemd looks here first, so a unit that the design brings can stay in /etc/systemd/system.
units=/etc/systemd/system.control
mkdir -p $units

while IFS=: read -r class name type; do
  case $class in
    ocf)
      agent=/usr/lib/ocf/resource.d/$name/$type
      [ ! -e "$agent" ] || cmp -s /etc/practice/stand-in.sh "$agent" || install -D "$agent" "/usr/lib/ocf/real/$type"
      install -D /etc/practice/stand-in.sh "$agent"
      ;;
    lsb)
      install /etc/practice/stand-in.sh "/etc/init.d/$name"
      ;;
    systemd | service)
      printf '[Unit]\nDescription=Stand-in for %s\n[Service]\nExecStart=/bin/sleep infinity\n' "$name" \
        > "$units/${name%.service}.service"
      ;;
  esac
done
