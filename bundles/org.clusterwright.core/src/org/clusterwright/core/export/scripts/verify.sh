#!/bin/sh
# Checks the installed contents, modes, owners, patches and packages against this bundle. Changes nothing.
# Needs only a POSIX shell, coreutils, awk and sed.
# shellcheck disable=SC2015,SC2016 # A && B || die is intended; awk programs are in single quotes
set -u
# include common
# include platform
# include bundle
# include target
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
check_supplied() { # path, sum, mode
	find_place "$1"
	if awaits_directory "$1"; then
		note "$1 is not checked: supply.sh has yet to copy $whole"
	elif [ ! -f ".$place" ]; then
		problem "$root$1 is missing"
	elif ! sum_of ".$place"; then
		problem "$root$1 cannot be read; are you root?"
	elif [ "$sum" != "$2" ]; then
		problem "$root$1 differs from the bundle (your file)"
	elif ! is_given_away ".$place" && [ "$(stat -L -c %a ".$place")" != "$3" ]; then
		problem "$root$1 has mode $(stat -L -c %a ".$place") instead of $3"
	fi
}

# Contents, one file at a time where it takes more than a sum; sets of names for the rest.
check_files() {
	set --
	while IFS=$tab read -r kind sum mode _ path gate escape _ <&3; do
		case $kind in file | supplied | patch) ;; *) continue ;; esac
		case $gate in
			mount:*)
				if [ -z "$root" ] && ! mounted "${gate#mount:}"; then
					note "$path is not checked: ${gate#mount:} is not mounted"
					continue
				fi ;;
		esac
		checked=$((checked + 1))
		if [ "$kind" = supplied ]; then
			check_supplied "$path" "$sum" "${mode#0}"
		elif replaces_link "$path"; then
			problem "$root$path is a symbolic link instead of the bundle's file; run install.sh"
		elif ! reachable "$path"; then
			problem "$why"
		elif [ ! -e ".$path" ]; then
			if [ "$kind" = patch ] && [ -n "$root" ]; then note "$root$path does not exist, so it is not patched"; else problem "$root$path is missing"; fi
		elif [ ! -r ".$path" ]; then
			problem "$root$path cannot be read; are you root?"
		elif [ "$kind" = patch ]; then
			patch_program "$path"
			sum_of ".$path"
			found=$sum
			if patched=$(awk -f "$patch" < ".$path" | sha256sum) && [ "${patched%% *}" = "$found" ]; then :; else problem "$root$path is not patched; run install.sh"; fi
		else
			set -- "$@" ".$path"
			if [ "$escape" != - ]; then
				if holds_placeholder ".$path"; then
					if [ -n "$root" ]; then note "$root$path still has secret placeholders"; else problem "$root$path still has secret placeholders: install.sh --secrets FILE"; fi
				fi
				kept=$(awk -v escape="$escape" "$kept_program$kept_lines" pass=1 ".$path" pass=2 "$here/files$path" | sha256sum)
				sum_of ".$path"
				[ "${kept%% *}" = "$sum" ] || problem "$root$path differs from the bundle in more than its secrets"
			fi
		fi
	done 3< "$here/MANIFEST"
	[ $# -gt 0 ] || return 0
	# Sums, modes and owners of all at once.
	differences=$({ sha256sum -- "$@" && stat -c 'is %a %u:%g %n %U:%G' -- "$@"; } | shown=$root awk -F '\t' -v user="$user" '
		BEGIN { root = ENVIRON["shown"] }
		pass == 1 && /^is / { split($0, part, " "); path = part[4]; mode[path] = part[2]; ids[path] = part[3]; names[path] = substr($0, length(part[2] part[3] path) + 7); next }
		pass == 1 { sum[substr($0, 67)] = substr($0, 1, 64); next }
		$1 == "file" {
			path = "." $5
			if (!(path in sum)) next
			wanted = $3
			sub(/^0/, "", wanted)
			if ($7 == "-" && sum[path] != $2) print root $5 " differs from the bundle (" $8 ")"
			if (mode[path] != wanted) print root $5 " has mode " mode[path] " instead of " wanted
			if ((root == "" || user == 0) && $4 != names[path] && !($4 == "root:root" && ids[path] == "0:0")) print root $5 " belongs to " names[path] " instead of " $4
		}' pass=1 - pass=2 "$here/MANIFEST")
	if [ -n "$differences" ]; then
		say "$differences"
		bad=$((bad + $(say "$differences" | awk 'END { print NR }')))
	fi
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
