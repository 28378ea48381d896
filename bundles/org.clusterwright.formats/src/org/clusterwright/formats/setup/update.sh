# shellcheck shell=sh disable=SC2154,SC2034
usage() { say "usage: sh update.sh [--dry-run] [--partial] [--from DIRECTORY]" >&2; exit 2; }

# As a design names it.
own_stack() (
	# shellcheck disable=SC1091 # It is the node's.
	. /etc/os-release
	case ${ID-} in
	debian | ubuntu) echo "$ID${VERSION_ID-}" | tr -d . ;;
	*) release=${PLATFORM_ID:-el${VERSION_ID-}} && release=${release#platform:} && echo "${release%%.*}" ;;
	esac
)

check_folder() {
	[ "$(head -n 1 "$from/COLLECTED" 2> /dev/null)" = "$(printf 'clusterwright-updates\t1')" ] ||
		die "$from is not a folder of updates, or its file COLLECTED is damaged"
	stack=$(awk -F '\t' '$1 == "stack" { print $2 }' "$from/COLLECTED")
	[ "$stack" = "$(own_stack)" ] || die "the updates are for $stack, but this node has $(own_stack)"
	awk -F '\t' '$1 == "file" { print $2 "  " $3 }' "$from/COLLECTED" > "$scratch/sums"
	if [ "$(tail -n 1 "$from/COLLECTED")" != end ] || ! (cd "$from" && sha256sum -c --quiet "$scratch/sums"); then
		die "the folder is incomplete or damaged. Copy it again, or collect again. No package was installed"
	fi
}

# The package manager sees only what was collected, because nobody has checked the signature of any other file.
link_collected() {
	mkdir "$scratch/folder" || return
	cut -c 67- "$scratch/sums" | sed 's,/.*,,' | sort -u > "$scratch/names"
	while IFS= read -r name; do ln -s "$from/$name" "$scratch/folder/" || return; done < "$scratch/names"
	ln -s "$from/COLLECTED" "$scratch/folder/" || return
	(cd "$from" && printf '%s\n' *.deb *.rpm) | grep -vxF -e '*.deb' -e '*.rpm' -f "$scratch/names" |
		sed 's/.*/note: & was not collected, and is left out/'
}

# The collector has only looked for updates of what was in the nodes' lists.
name_unlisted_packages() {
	unlisted=$(awk 'pass == 1 { listed[$0]; next } pass == 2 { collected[$1]; next }
		!($0 in listed) && !($1 in collected) { print $1 }
		' pass=1 "$from/INSTALLED" pass=2 "$scratch/collected" pass=3 "$scratch/own" | sort -u | paste -sd ' ')
	[ -z "$unlisted" ] || say "incomplete: nobody has looked for updates of this node's $unlisted"
}

judge() {
	name_unlisted_packages
	if [ -s "$scratch/collected" ]; then
		try_updates
		name_newer_packages
	fi
	unchecked=$(awk -F '\t' '$1 == "unchecked" { print $2 }' "$from/COLLECTED" | paste -sd ' ')
	[ -z "$unchecked" ] || say "not checked: whether there are updates for $unchecked"
}

dry='' partial='' required='' from=$(dirname "$0")
while [ $# -gt 0 ]; do
	case $1 in
	--dry-run) dry=1 ;;
	--partial) partial=1 ;;
	--from) [ $# -gt 1 ] || usage; from=$2; shift ;;
	*) usage ;;
	esac
	shift
done
from=$(cd -- "$from" && pwd) || exit 2
[ "$(id -u)" = 0 ] || die "this script must be run as root"
# In a chroot, as from a rescue system, systemctl succeeds without an answer.
if [ -z "$dry" ]; then
	case $(systemctl is-active pacemaker 2> /dev/null) in
	active | activating | deactivating | reloading) runs=1 ;;
	'') runs=$(grep -sx pacemakerd /proc/[0-9]*/comm) ;;
	*) runs= ;;
	esac
	[ -z "$runs" ] ||
		die "the cluster runs on this node. First take the node out; see \"Install updates\" in the runbook"
fi
scratch=$(mktemp -d /var/tmp/clusterwright.XXXXXX) || exit
trap 'rm -rf "$scratch"' EXIT
trap 'exit 1' HUP INT TERM
check_folder
{ link_collected && use_packages "$scratch/folder"; } || die "the folder cannot be used; see above"
installed_packages > "$scratch/own"
[ -s "$scratch/own" ] || die "cannot tell what is installed. No package was installed"
collected_packages > "$scratch/collected"
judge > "$scratch/judged"
cat "$scratch/judged"
again="Collect again with a new list from this node: $list_command"
if grep -q '^missing: ' "$scratch/judged"; then
	die "the updates cannot be installed, and none was. Remove the cause above. Is it a missing package? $again"
fi
if [ -z "$partial" ] && grep -q '^incomplete: ' "$scratch/judged"; then
	die "the folder is incomplete for this node, so no package was installed. To install what it has, add --partial." \
		"$again"
fi
if [ ! -s "$scratch/collected" ]; then
	say "The folder has no updates."
elif [ -n "$dry" ]; then
	say "ok: this node can install the updates"
else
	install_updates || die "the update has failed; see above. Remove the cause, and run it again"
	say "The updates are installed."
fi
