#!/bin/bash
# prepare.sh STORAGE MOUNTS [AGENT...]: makes a running node ready for a changed design. It can be run again.
# STORAGE and MOUNTS are the new texts of those files. Each agent that the node does not know yet gets a stand-in.
set -eu
cd /etc/practice

# A stand-in may be reading it.
printf %s "$1" > storage.new
mv storage.new storage
printf %s "$2" > mounts
bash mounts.sh
shift 2

for agent; do
  if ! grep -qxF -- "$agent" stand-ins real; then
    bash replace.sh <<< "$agent"
    echo "$agent" >> stand-ins
  fi
done
systemctl daemon-reload
