# shellcheck shell=sh disable=SC2154
usage="usage: $0 [--yes | --dry-run] [--from DIRECTORY] [PACKAGE...]"
yes='' dry='' from=''
while [ $# -gt 0 ]; do
	case $1 in
	--yes) yes=-y ;;
	--dry-run) dry=1 ;;
	--from) [ -d "${2-}" ] || die "$usage"; from=$(cd "$2" && pwd); shift ;;
	-*) die "$usage" ;;
	*) break ;;
	esac
	shift
done
cd "$(dirname "$0")/.." || exit
given=$#
# shellcheck disable=SC2086 # The names are single words.
[ $# -gt 0 ] || set -- $required
for package; do
	shift
	is_installed "$package" || set -- "$@" "$package"
done
[ $# -gt 0 ] || { [ -z "$dry" ] && is_interrupted; } || { say "This is done already."; exit 0; }

if [ -z "$from" ] && grep -qs '  packages/' SHA256SUMS; then
	sh verify.sh --bundle > /dev/null || die "no package was installed"
	from=$PWD/packages
fi
advice='see "Packages" in the runbook, and try again'
if [ -n "$from" ]; then
	(
		scratch=$(mktemp -d /var/tmp/clusterwright.XXXXXX) || exit
		trap 'rm -rf "$scratch"' EXIT
		trap 'exit 1' HUP INT TERM
		use_packages "$from" || exit
		[ -n "$dry" ] || finish_interrupted || exit
		[ $# -gt 0 ] || exit 0
		if ! try_packages "$@" > "$scratch/alone"; then
			say "The packages in $from are not enough. Asking the node's repositories too."
			{ use_repositories_too && try_packages "$@"; } > "$scratch/together" 2>&1 || {
				cat "$scratch/alone" >&2
				say "The repositories do not make up for that. No package was installed." >&2
				exit 1
			}
		else
			grep -E '^note: (this node is newer|dnf will downgrade)' "$scratch/alone" || :
		fi
		[ -n "$dry" ] || install_packages "$@"
	) || die "$advice"
elif [ -n "$dry" ]; then
	say "Not checked: whether the repositories have $*."
elif [ "$given$yes" = 0 ]; then
	(install_as_in_runbook) || die "$advice"
else
	(refresh_lists && finish_interrupted && install_packages "$@") || die "$advice"
fi
for package; do
	[ -n "$dry" ] || is_installed "$package" || die "$package is still not installed; $advice"
done
