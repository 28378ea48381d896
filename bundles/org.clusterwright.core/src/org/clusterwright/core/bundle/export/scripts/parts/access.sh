# shellcheck shell=sh disable=SC2015,SC2016,SC2034,SC2154
# ---------------------------------------------------------------- modes and owners
# In a tree, the user who runs this stands for root.
ours=$user:$(id -g)

# Whether others cannot read a file, or reach it.
private() { # path
	walked=.$1
	others='[4-7]'
	while [ "$walked" != . ]; do
		# shellcheck disable=SC2254 # a pattern
		case $(stat -L -c %a "$walked") in *$others) ;; *) return 0 ;; esac
		walked=${walked%/*}
		others='[1357]'
	done
	return 1
}

# Turns $mode and $owner, as MANIFEST has them, into what the file is to have here. Unless the design states it, nobody
# gains the right to read or write, and an account that the file was given to keeps it. Sets $doubt to "exposed" if
# everybody can read a secret whose server may need that, to "absent" if its server's account does not exist, and to
# "inherited" if a private file of the design stays with another account than root.
# FileRights does the same for a plan.
settle_access() { # kind, path in MANIFEST, place
	doubt='' reader='' bits=$((0$mode))
	if [ "$1" = supplied ] && [ $((bits & 04)) = 0 ]; then let_reader_in "$2"; fi
	if [ -f ".$3" ]; then
		had=$(stat -L -c '%a %u:%g' ".$3") || die "$root$3 cannot be read. Nothing was changed"
		holder=${had#* } had=$((0${had% *} & 0777))
		case $holder in 0:0 | "$ours") given= ;; *) given=1 ;; esac
		if [ "$1" = supplied ]; then settle_supplied "$2" "$3"; else settle_generated "$2"; fi
	fi
	mode=$((bits >> 6 & 7))$((bits >> 3 & 7))$((bits & 7))
}
let_reader_in() { # path
	reader=$(reader_of "$1")
	case $reader in '' | '?') return 0 ;; esac
	if group=$(id -g "$reader" 2> /dev/null) && [ "$user" = 0 ]; then
		bits=$((bits | (bits & 0500) >> 3)) owner=0:$group
	elif [ -z "$group$root" ]; then
		doubt=absent
	fi
}
settle_generated() { # path
	! is_marked mode "$1" || return 0
	look_behind_bundles "$1"
	limit=$((had | (had & 0444) >> 2))
	! is_marked owner "$1" || limit=$((limit | 0770))
	bits=$((bits & limit))
	[ -n "$given" ] && [ $((bits & 04)) = 0 ] && ! is_marked owner "$1" || return 0
	[ "${holder#*:}" = 0 ] || bits=$((bits | had & 040 | (had & 040) >> 2 & bits >> 3))
	# Root may run a program, so no other account may be able to rewrite it.
	if [ $((bits & 0100)) = 0 ]; then owner=$holder; else owner=0:${holder#*:}; fi
	[ "$owner" = 0:0 ] || doubt=inherited
}
# Rights that a bundle has set, and that nobody has changed since, are no choice of the node's. What counts then is what
# the file had before. Widens $had to that, and clears $given unless the file was somebody's already.
look_behind_bundles() { # path
	# Apply has shown its user a plan, and names the files whose rights are to be reset.
	[ -z "${CLUSTERWRIGHT_UNATTENDED-}" ] || return 0
	[ $((bits & ~had)) != 0 ] || [ -n "$given" ] || return 0
	set -- "$1" "$(printf '%o %s' "$had" "$holder")"
	# Only the names of the directories sort by age. With a file behind them, the second run of a second comes first.
	for run in "$root/var/lib/clusterwright/$cluster"/[0-9]*Z*; do
		case $run in *.restored) ;; *) [ ! -r "$run/installed" ] || set -- "$@" ".${run#"$root"}/installed" ;; esac
	done
	[ $# -gt 2 ] || return 0
	behind=$(rights=$2 named=.$1; shift 2; awk -v rights="$rights" -v place="$named" '
		$4 == place && $1 == "access" { after[++runs] = $2 " " $3 }
		$4 == place && $1 == "was" { before[runs] = $2 " " $3 }
		END { while (runs in before && after[runs] == rights) rights = before[runs--]; print rights }' "$@") ||
		die "the backups of $cluster cannot be read. Nothing was changed"
	case $behind in
		"- -") had=$((0777)) given= ;;
		*" 0:0" | *" $ours") had=$((had | 0${behind% *} & 0777)) given= ;;
		*) had=$((had | 0${behind% *} & 0777)) ;;
	esac
}
inheritance() { # path
	say "$root$1 is private, and stays open to $(stat -L -c %U:%G ".$1"), whom it belongs to here." \
		"To change that, state its owner or mode in the design"
}
settle_supplied() { # path, place
	# A bundle from Windows has no executable file, so the node's stays one.
	[ $((had & 0100)) != 0 ] || [ $((bits & 0100)) = 0 ] || had=$((had | (had & 0444) >> 2))
	if [ $((had & 04)) = 0 ] || ! is_marked secret "$1"; then
		bits=$had owner=$holder doubt=
	elif [ -n "$doubt" ] || [ "$reader$given" = '?' ]; then
		bits=$had owner=$holder doubt=
		private "$2" || doubt=exposed
	elif [ "$owner" != root:root ]; then
		bits=$((had & 0750))
	elif [ "${holder#*:}" = 0 ] || [ -z "$given" ]; then
		bits=$((had & 0700)) owner=$holder
	else
		bits=$((had & 0770)) owner=$holder
	fi
}
exposure() { # path
	say "$root$1 holds a key or a password, and everybody can read it. If its server has an account, give it to that" \
		"with chown. Then run: chmod 600 $(typed "$root$1")"
}
