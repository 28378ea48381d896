#!/bin/bash
# A bundle's install.sh places a file on a shared file system only while that is mounted. /etc/practice/mounts lists
# such directories; each is mounted on itself.
set -eu

while IFS= read -r directory; do
  mkdir -p -- "$directory"
  mountpoint -q -- "$directory" || mount --bind -- "$directory" "$directory"
done < /etc/practice/mounts
