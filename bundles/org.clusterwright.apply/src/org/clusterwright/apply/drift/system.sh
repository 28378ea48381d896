# shellcheck shell=sh
# Functions that report on the firewall and on init scripts, and change nothing.

# Prints a section only if the command succeeds.
answer() { # heading, command
	heading=$1
	shift
	output=$(timeout 30 "$@" 2> /dev/null) || return 0
	section "$heading"
	printf '%s\n' "$output"
}

# The file is loaded in an empty network namespace, which ends with the command.
# shellcheck disable=SC2016 # the inner shell expands it
ask_nftables() { # file
	answer "running $1" nft --stateless list ruleset
	answer "written $1" unshare -n sh -c 'nft -f "$1" && nft --stateless list ruleset' sh "$1"
}

# shellcheck disable=SC2016
ask_iptables() { # file
	answer "running $1" "${1##*/}-save"
	answer "written $1" unshare -n sh -c '"$2-restore" < "$1" && "$2-save"' sh "$1" "${1##*/}"
}

ask_firewalld() { # file of a zone or policy
	case $1 in */zones/*) kind=zone ;; *) kind=policy ;; esac
	name=${1##*/}
	timeout 30 firewall-cmd --state > /dev/null 2>&1
	case $? in
	0)
		rules=$(timeout 30 firewall-cmd "--info-$kind=${name%.xml}" 2> /dev/null)
		# One that has not been loaded has no rules: INVALID_ZONE is 112, and INVALID_POLICY 140.
		case $? in 0 | 112 | 140) section "running $1" && printf '%s\n' "$rules" ;; esac
		answer "written $1" firewall-cmd --permanent "--info-$kind=${name%.xml}"
		;;
	252) section "stopped $1" ;;
	esac
}

ask_chkconfig() { # init scripts
	command -v chkconfig > /dev/null || return 0
	section chkconfig
	for name; do
		# It fails for a script that is missing or was never added, and neither starts.
		case $(LC_ALL=C chkconfig --list "$name" 2>&1) in
		*3:on*) echo "$name on" ;;
		*3:off* | *'No such file or directory' | *'not referenced in any runlevel'*) echo "$name off" ;;
		esac
	done
}
