#!/bin/sh
# Prints that many DRBD resources on three nodes.
for minor in $(seq "$1"); do
  echo "resource r$minor { device minor $minor; disk /dev/vg/r$minor; meta-disk internal;"
  for node in 1 2 3; do echo "on n$node { node-id $node; address 192.0.2.$node:$((7000 + minor)); }"; done
  echo "connection-mesh { hosts n1 n2 n3; } }"
done
