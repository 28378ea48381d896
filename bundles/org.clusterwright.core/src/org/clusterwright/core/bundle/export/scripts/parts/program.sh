# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- the command line that travels beside the bundles
commands='status why logs plan apply drift history rollback operate support backup restore'
apply_state=/var/lib/clusterwright-apply
scratch='' unsealed='' building=''
# The program's cache for a quick start would take a node's processor for a minute.
export CLUSTERWRIGHT_ARCHIVE=off

# For what is decrypted. It is in memory, and goes when the script ends.
make_scratch() {
	scratch=$(mktemp -d /dev/shm/clusterwright.XXXXXX 2> /dev/null || mktemp -d) || die "there is no room in /dev/shm"
	trap 'close_seal; rm -rf "$scratch"' EXIT
	trap 'exit 3' HUP INT TERM
}

# Prints the first file in a list of sums that matches.
listed() { # SHA256SUMS, pattern
	cut -c 67- "$1" | grep -Ex -m 1 "$2"
}

# Sets $site to the folder that was exported with this bundle. Root runs what is in it, so it must not be a stranger's.
find_site() {
	own=$(sha256sum < "$here/SHA256SUMS")
	for site in "${here%/*}/$cluster-site" "${here%/*/*}/$cluster-site" "/root/$cluster-site"; do
		grep -qs " ${own%% *}\$" "$site/BUNDLES" || continue
		case $(stat -L -c %u "$site") in 0 | "$user" | "$(stat -c %u "$here")") ;; *) continue ;; esac
		[ ! -f "$here/SHA256SUMS.asc" ] || is_signed ||
			die "the signature of $site cannot be checked. Put the signer's public key in /root/signer.gpg, or import it." \
				"If it is there, check that this node's clock is not behind"
		return 0
	done
	site=''
}
is_signed() {
	set -- "$site/SHA256SUMS.asc" "$site/SHA256SUMS"
	if [ ! -r /root/signer.gpg ]; then
		command gpg --verify "$@"
	elif command -v gpgv > /dev/null; then
		gpgv --ignore-time-conflict --keyring /root/signer.gpg "$@"
	else
		sqv --keyring /root/signer.gpg --signature-file "$@"
	fi > /dev/null 2>&1
}
site_has() { [ -n "$site" ] && listed "$site/SHA256SUMS" "$1" > /dev/null && [ -f "$site/$1" ]; }
check_site_file() {
	grep "  $1\$" "$site/SHA256SUMS" | (cd "$site" && sha256sum -c --quiet) || die "$site/$1 is damaged; copy it again"
}

# A stick may forbid programs, and keeps no modes. So the program is unpacked once, under its checksum.
unpack_program() {
	cache=${XDG_CACHE_HOME:-$HOME/.cache}/clusterwright/programs
	# Under sudo, HOME may be another user's.
	[ "$user" != 0 ] || cache=/root/.cache/clusterwright/programs
	home=$cache/$(grep '  program\.tgz$' "$site/SHA256SUMS" | cut -c 1-16)
	launcher=$home/bin/clusterwright
	[ ! -d "$home" ] || return 0
	check_site_file program.tgz
	say "Unpacking the program in $home" >&2
	mkdir -p "$cache" && part=$(mktemp -d "$home.XXXXXX") || die "cannot write to $cache"
	unpack "$site/program.tgz" "$part" && sync -f "$part" && { mv -T "$part" "$home" || [ -d "$home" ]; } ||
		{ rm -rf "$part"; die "the program cannot be unpacked in $cache; it needs 250 MB there"; }
}
find_program() {
	find_site
	if [ -n "${CLUSTERWRIGHT_PROGRAM-}" ]; then
		launcher=$CLUSTERWRIGHT_PROGRAM
	elif site_has program.tgz; then
		unpack_program
		[ ! -d "$home/runtime" ] || "$home/runtime/bin/java" -version 2> /dev/null ||
			die "$home/runtime/bin/java does not run here. Install the package clusterwright-cli, and set" \
				"CLUSTERWRIGHT_PROGRAM=clusterwright"
	elif ! launcher=$(command -v clusterwright); then
		die "this needs the program. Run next.sh in the export's folder $cluster-site, or copy that folder to" \
			"${here%/*}. Nothing was changed"
	fi
}

ask_passphrase() {
	[ ! -f "$scratch/passphrase" ] || return 0
	if echo_on=$(stty -g 2> /dev/null); then trap 'stty "$echo_on"; exit 3' HUP INT TERM; stty -echo; fi
	printf 'Passphrase of the bundle: ' >&2
	IFS= read -r passphrase
	[ -z "$echo_on" ] || stty "$echo_on"
	trap 'exit 3' HUP INT TERM
	say "" >&2
	say "$passphrase" > "$scratch/passphrase" || die "cannot write to $scratch"
}
# Sets $opened to a file with the plain content.
open_file() { # file, a name for its copy
	opened=$1
	case $1 in *.gpg) ;; *) return 0 ;; esac
	ask_passphrase
	opened=$scratch/$2
	gpg -q -d "$1" > "$opened" || die "$1 stays sealed. Nothing was changed"
}

has_option() { # options apart by "|", arguments
	wanted=$1
	shift
	printf '%s\n' "$@" | grep -Eq "^($wanted)(=.*)?\$"
}

# Sets $opened to the file with the secrets' values, or fails.
open_secrets() {
	if site_has secrets.gpg; then
		check_site_file secrets.gpg
		open_file "$site/secrets.gpg" secrets
	elif listed "$here/SHA256SUMS" 'secrets\.gpg' > /dev/null; then
		warn "without the folder $cluster-site, only the secrets in the files of $node are known"
		open_file "$here/secrets.gpg" secrets
	else
		return 1
	fi
}

run_program() { # command, its arguments
	verb=$1
	shift
	find_program
	make_scratch
	# For open_seal too. A node may have no gpg, and that would ask once for each file. It is defined only here,
	# because a build's steps need the real one.
	gpg() { "$launcher" unseal "$3" --passphrase-file "$scratch/passphrase"; } # -q -d file
	design=
	# A backup has its own.
	if [ "$verb" != restore ]; then
		open_file "$here/$(listed "$here/SHA256SUMS" '[^/]*\.cluster(\.gpg)?')" "$cluster.cluster"
		design=$opened
	fi
	# A report is written beside the design.
	[ "$verb ${1-}" != "operate drill" ] || has_option -o "$@" || set -- "$@" -o "$here"
	case $verb in plan | apply)
		if [ -n "$building" ]; then
			:
		elif earlier=$(listed "$here/SHA256SUMS" 'back/[^/]*\.cluster(\.gpg)?'); then
			open_file "$here/$earlier" earlier.cluster
			set -- "$@" --since "$opened"
		elif [ -f "$here/change.md" ]; then
			die "$node is new in this change, so use the bundle of another node"
		fi
		has_option --secrets "$@" || ! open_secrets || set -- "$@" --secrets "$opened" ;;
	esac
	case $verb in plan | apply | restore)
		if ! has_option --packages "$@" && listed "$here/SHA256SUMS" '(packages|images|supplied)/.*' > /dev/null; then
			! listed "$here/SHA256SUMS" 'files\.gpg' > /dev/null || ask_passphrase
			open_seal || die "$why. Nothing was changed"
			set -- "$@" --packages "$here" ${unsealed:+--unsealed "$unsealed"}
		fi ;;
	esac
	: > "$scratch/passphrase"
	passphrase='' refusing=all
	if is_paired && ! has_option '-F.*|--user|--password-file|--network' "$@"; then
		find_nodes "$scratch" "$verb"
		set -- "$@" -F "$scratch/config"
	fi
	CLUSTERWRIGHT_SCRIPT="$here/$program" "$launcher" "$verb" ${design:+"$design"} "$@" 8>&-
	ended=$?
	leave_arbiter "$scratch" $ended
	return $ended
}
