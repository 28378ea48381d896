#!/bin/sh
# Gives the hosts the files of a running cluster, without its history.
set -eu
echo 2 > hosts/running-version
for node in one two; do
  ssh -F hosts/config $node tar -C / -xpz etc < "$TESTDATA/released/14ae6c67/$node.tar.gz"
done
