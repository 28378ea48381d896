#!/bin/sh
# Installs a new node by the list in next/build. Everything after that is the program's work.
# shellcheck disable=SC2015,SC2016,SC2034,SC2154,SC2181,SC2317 # A && B || die is intended; the list calls most functions
set -u
# include common
# include platform
# include bundle
# include host
# include marks
# include unpack
# include dialog
# include progress
# include pairing
# include login
# include logins
# include arbiter
# include program
# include change
# include build
# include site

help() {
	cat <<END
usage: $program [--build] [--list] [OPTION...]
       $program [--back | --again] [--list] [OPTION...]
       $program --pair | --unpair | --join
       $program COMMAND [ARGUMENT...]
       $program unseal FILE

A build installs this node, reboots it, and pairs it with the others. On the last node, it then runs
"clusterwright apply", with its options. A bundle with a change runs that at once, on a node or on a laptop.
Run it again after a reboot, an error or an interruption.
  --build   build a new cluster from the bundle of a change
  --back    undo the bundle's change
  --again   make the bundle's change again, after it was undone
  --list    only print the steps, and which of them are done or left
  --pair    let root log in between the nodes, or show the key for that; a build does it by itself
  --unpair  end those logins to this node
  --join    on a new or reinstalled node, let the others log in and set it up
  COMMAND   one of the program's, for this bundle's design: $commands
Exit codes: 0 done; 1 refused or failed; 2 usage error, or no node answers; 3 stopped, and to be run again.
A COMMAND has its own.
END
}

case ${1-} in -h | --help) help; exit 0 ;; esac
require_bundle
cluster=$(manifest_value cluster)
node=$(manifest_value node)
host=$(manifest_value host)
read_current

require_own_node() {
	# The options that these messages name are those of install.sh.
	said=$( (CLUSTERWRIGHT_UNATTENDED=1 && check_host) 2>&1) || die "${said#"$program: "}. Nothing was changed"
	right_system || die "$(wrong_system). Nothing was changed"
	[ "$user" = 0 ] || die "run this as root"
}

case " $commands " in *" ${1:--} "*) run_program "$@"; exit ;; esac
case ${1-} in
unseal)
	find_program
	exec "$launcher" "$@" ;;
--pair | --unpair | --join)
	[ $# = 1 ] || usage "$1 takes no argument"
	require_own_node
	"${1#--}_node"
	exit ;;
esac
if is_build "$@"; then make_build "$@"; else make_change "$@"; fi
