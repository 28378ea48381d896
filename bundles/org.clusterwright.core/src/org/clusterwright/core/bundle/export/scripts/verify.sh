#!/bin/sh
# Checks the installed contents, modes, owners, patches and packages against this bundle. Changes nothing.
# Needs only a POSIX shell, coreutils, awk and sed.
# shellcheck disable=SC2015,SC2016 # A && B || die is intended; awk programs are in single quotes
set -u
# include common
# include platform
# include bundle
# include target
# include marks
# include access
# include earlier
# include steps

help() {
	cat <<END
usage: $program [--bundle] [--complete] [--root DIR]

Checks the bundle, then the installation: contents, modes, owners, patches, packages and leftover @SECRET(NAME)@ placeholders.
Prints one line per problem. The values of secrets are not compared.
It also checks what the runbook's next steps and the reboot bring about: the host name, the services at boot, and the
ports in the running firewall. What is missing there is listed as "not yet", and is not a problem.
  --complete   those steps should have been done: what is missing or cannot be checked is a problem
  --bundle     only check that the bundle is unchanged since the export and that nothing was added
  --root DIR   check DIR instead of this machine; skips packages, checks owners only when run as root, and only notes placeholders
Exit codes: 0 no problems; 1 problems found; 2 usage error.
END
}

alone='' complete=''
while [ $# -gt 0 ]; do
	case $1 in
		-h | --help) help; exit 0 ;;
		--bundle) alone=1 ;;
		--complete) complete=1 ;;
		--root)
			[ $# -ge 2 ] && [ -n "$2" ] || usage "$1 needs a value"
			root=$2
			shift ;;
		--root=?*) root=${1#*=} ;;
		*) usage "unknown argument $1" ;;
	esac
	shift
done
[ -z "$complete" ] || [ -z "$alone$root" ] || usage "--complete checks this machine; leave out --bundle and --root"

require_bundle
cluster=$(manifest_value cluster)
node=$(manifest_value node)
if [ -n "$alone" ]; then
	say "The bundle of $node is intact, and nothing was added to it."
	exit 0
fi
enter_root
bad=0
checked=0
problem() { say "$*"; bad=$((bad + 1)); }
note() { say "note: $*"; }
missing_directory() { :; }

check_state() {
	[ -n "$root" ] || right_system || problem "$(wrong_system)"
	cluster_there
	next=$(manifest_value config_version)
	if [ "$there_name" = "?" ] || [ "$there_version" = "?" ]; then
		problem "$root$(if [ "$there_name" = "?" ]; then say "$name_file"; else say "$version_file"; fi) does not clearly say which cluster and $version_word it has"
	elif [ -n "$there_name" ] && [ "$there_name" != "$cluster" ]; then
		problem "$root$name_file belongs to the cluster $there_name, but this bundle is for $cluster"
	elif [ -n "$there_version" ] && [ "$there_version" -gt "$next" ]; then
		problem "a newer version is installed: $root$version_file has $version_word $there_version, this bundle $next"
	fi
	for name in "$root/var/lib/clusterwright/$cluster"/[0-9]*Z*; do
		case $name in *.restored) continue ;; esac
		if [ -f "$name/journal" ] && [ ! -f "$name/done" ]; then problem "install.sh was interrupted (${name##*/}): run it again, or rollback.sh"; fi
	done
}

# A link in its place does no harm if it leads to the same content.
check_supplied() { # path, sum or nothing
	find_place "$1"
	if awaits_directory "$1"; then
		note "$1 is not checked: supply.sh has yet to copy $whole"
	elif [ ! -f ".$place" ]; then
		problem "$root$1 is missing"
	elif ! sum_of ".$place"; then
		problem "$root$1 cannot be read; are you root?"
	elif [ -n "$2" ] && [ "$sum" != "$2" ]; then
		problem "$root$1 differs from the bundle (your file)"
	else
		check_access supplied "$1" "$place"
	fi
}

check_access() { # kind, path, place; with $mode and $owner of MANIFEST
	usual=${mode#0}
	settle_access "$@"
	[ "$doubt" != exposed ] || problem "$(exposure "$2")"
	[ "$doubt" != inherited ] || note "$(inheritance "$2")"
	actual=$(stat -L -c '%a %u:%g %U:%G' ".$3") || { problem "$root$2 cannot be read; are you root?"; return; }
	if [ $((0${actual%% *})) != $((0$mode)) ]; then
		problem "$root$2 has mode ${actual%% *} instead of $mode"
	elif [ "$1" = file ] && [ $((0$usual & ~0$mode & 044)) != 0 ]; then
		note "$root$2 has mode $mode instead of $usual, and no bundle widens that"
	fi
	[ -z "$root" ] || [ "$user" = 0 ] || return 0
	[ "$owner" != root:root ] || owner="0:0 root:root"
	for name in $owner; do
		case "$actual " in *" $name "*) return 0 ;; esac
	done
	problem "$root$2 belongs to ${actual##* } instead of ${owner##* }"
}

# Sets $sum to that of a sealed file's content. Fails if the seal is not open.
sum_of_sealed() { # kind, path
	sum=
	[ -n "$unsealed" ] || { not_checked "the content of $root$2" "$why_sealed"; return 1; }
	case $1 in
		file) sum_of "$payload/files$2" ;;
		supplied) sum_of "$payload/supplied$2" ;;
	esac
}

check_files() {
	while IFS=$tab read -r kind sum mode owner path gate escape source <&3; do
		case $kind in file | supplied | patch) ;; *) continue ;; esac
		case $gate in
			mount:*)
				if [ -z "$root" ] && ! mounted "${gate#mount:}"; then
					note "$path is not checked: ${gate#mount:} is not mounted"
					continue
				fi ;;
		esac
		checked=$((checked + 1))
		is_known=1
		! is_marked sealed "$path" || sum_of_sealed "$kind" "$path" || is_known=
		if [ "$kind" = supplied ]; then
			check_supplied "$path" "$sum"
		elif replaces_link "$path"; then
			problem "$root$path is a symbolic link instead of the bundle's file; run install.sh"
		elif ! reachable "$path"; then
			problem "$why"
		elif [ ! -e ".$path" ]; then
			if [ "$kind" = patch ] && [ -n "$root" ]; then
				note "$root$path does not exist, so it is not patched"
			elif [ "$escape" != - ] && awaits_secrets "$path"; then
				note "$root$path awaits the values of its secrets"
			else
				problem "$root$path is missing"
			fi
		elif [ ! -r ".$path" ]; then
			problem "$root$path cannot be read; are you root?"
		elif [ -z "$is_known" ]; then
			[ "$kind" = patch ] || check_access file "$path" "$path"
		elif [ "$kind" = patch ]; then
			patch_program "$path"
			sum_of ".$path"
			found=$sum
			if patched=$(awk -f "$patch" < ".$path" | sha256sum) && [ "${patched%% *}" = "$found" ]; then :; else problem "$root$path is not patched; run install.sh"; fi
		else
			if [ "$escape" = - ]; then
				found=$sum
				sum_of ".$path" && [ "$sum" = "$found" ] || problem "$root$path differs from the bundle ($source)"
			else
				if holds_placeholder ".$path"; then
					if [ -n "$root" ]; then note "$root$path still has secret placeholders"; else problem "$root$path still has secret placeholders: install.sh --secrets FILE"; fi
				fi
				kept=$(awk -v escape="$escape" "$kept_program$kept_lines" pass=1 ".$path" pass=2 "$payload/files$path" | sha256sum)
				sum_of ".$path"
				[ "${kept%% *}" = "$sum" ] || problem "$root$path differs from the bundle in more than its secrets"
			fi
			check_access file "$path" "$path"
		fi
	done 3< "$here/MANIFEST"
}

check_packages() {
	if [ -n "$root" ] || ! command -v "$packager" >/dev/null; then
		note "packages are not checked${root:+ in a tree}"
		return 0
	fi
	# shellcheck disable=SC2013 # one word a line
	for package in $(awk -F '\t' '$1 == "package" { print $2 }' "$here/MANIFEST"); do
		has_package "$package" || problem "the package $package is not installed"
	done
}

read_marks
trap close_seal EXIT
trap 'exit 1' HUP INT TERM PIPE
open_seal || { why_sealed=$why; problem "$why"; }
check_state
check_files
forgotten_files
competitors
[ -z "$forgotten" ] || note "these files are from an earlier bundle and not in this one; remove what you do not need:$newline$forgotten"
check_packages
check_steps
if [ "$bad" -gt 0 ]; then
	say "$bad problem$([ "$bad" = 1 ] || say s); $(files "$checked") of $node checked"
	exit 1
fi
if [ "$undone" -gt 0 ]; then
	say "The bundle is installed; $(files "$checked") of $node checked. The node is not ready: see \"not yet\" above."
	say "The runbook has those steps. After them, run: $(call verify.sh) --complete"
	exit 0
fi
say "No problems found; $(files "$checked") of $node checked."
