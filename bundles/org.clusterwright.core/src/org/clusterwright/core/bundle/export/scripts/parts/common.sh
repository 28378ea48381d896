umask 077
unset CDPATH
IFS=' 	
'
LC_ALL=C
PATH=${PATH:-/bin:/usr/bin}:/sbin:/usr/sbin
export LC_ALL PATH
tab='	'
# shellcheck disable=SC2034 # not all scripts need it
newline='
'
say() { printf '%s\n' "$*"; }
warn() { printf '%s\n' "$program: $*" >&2; }
# Whoever runs "clusterwright apply" cannot give our options, and its earlier steps may have changed something.
without_options() { sed -E 's/,? or use --[^.]*//; s/[.;] [^.;]*use --[^.]*//; s/\. Nothing was changed$//'; }
die() { if [ -n "${CLUSTERWRIGHT_UNATTENDED-}" ]; then warn "$(say "$*" | without_options)"; else warn "$*"; fi; exit 1; }
# What a signal makes us say goes to the user, also while the errors of a step go to a file.
exec 9>&2
usage() { warn "$*; try: $program --help"; exit 2; }

program=${0##*/}
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
here=$(cd -P -- "${here:-/}" && pwd -P) || die "cannot enter the directory of $0"

# Where files/ and patches/ have their content; see open_seal.
# shellcheck disable=SC2034 # not all scripts need it
payload=$here

# shellcheck disable=SC2034 # not all scripts need it
user=$(id -u)

# Files of the target are named from its root: ./etc/hosts. $root is its full path, or nothing for this machine.
root=
enter_root() {
	if [ -n "$root" ]; then
		[ -d "$root" ] || die "--root $root is not a directory; create it first"
		cd -P -- "$root" || die "--root $root: cannot enter it"
		root=$(pwd -P)
		[ "$root" != / ] || die "--root / is this machine itself; run it without --root, which checks that it is the right machine"
	else
		cd / || die "/ cannot be entered"
	fi
}

# A path as it is typed in a shell, and how a script of this bundle is called: by sh, since a stick keeps no modes.
typed() { case $1 in *[!A-Za-z0-9_./+:@%,-]*) say "'$(say "$1" | sed "s/'/'\\\\''/g")'" ;; *) say "$1" ;; esac; }
call() { say "sh $(typed "$here/$1")${root:+ --root $(typed "$root")}"; }

files() { if [ "$1" = 1 ]; then say "1 file"; else say "$1 files"; fi; }
manifest_value() { awk -F '\t' -v word="$1" '$1 == word { print $2; exit }' "$here/MANIFEST"; }

# Gives a file that is in the way a number, as --backup=numbered does. BusyBox has no such option.
make_way() { # path
	[ -e "$1" ] || [ -h "$1" ] || return 0
	spare=1
	while [ -e "$1.~$spare~" ] || [ -h "$1.~$spare~" ]; do spare=$((spare + 1)); done
	mv "$1" "$1.~$spare~"
}

# Whether a file system is mounted there.
mounted() { awk -v point="$1" '$2 == point { found = 1 } END { exit !found }' /proc/mounts 2>/dev/null; }

process_runs() { # name
	for stat in /proc/[0-9]*/stat; do
		read -r line 2>/dev/null < "$stat" || continue
		line=${line#* (}
		[ "${line%)*}" != "$1" ] || return 0
	done
	return 1
}

os_release() { sed -n "s/^$1=//p" /etc/os-release 2>/dev/null | tr -d "\"'"; }

# Whether this run changes a file whose path starts like this. $member is set if the cluster is running meanwhile.
touched='' member=''
touches() { case $touched in *" $1"*) ;; *) return 1 ;; esac; }
