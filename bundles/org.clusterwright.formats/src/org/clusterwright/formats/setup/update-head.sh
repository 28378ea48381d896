#!/bin/sh
# Installs the updates in a folder from "clusterwright collect --updates", and uses no repository.
# Destroys: nothing. Runs on a node that is out of the cluster, as root; with --dry-run, at any time.
set -u
PATH=$PATH:/sbin:/usr/sbin
say() { printf '%s\n' "$*"; }
die() { say "update.sh: $*" >&2; exit 1; }
