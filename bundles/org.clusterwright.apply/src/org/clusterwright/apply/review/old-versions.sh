# shellcheck shell=sh
# old_versions CLUSTER PATH   prints every version of a file that install.sh has replaced; see its parts/state.sh.
old_versions() {
	set +f
	for journal in /var/lib/clusterwright/"$1"/[0-9]*Z*/journal; do
		[ -f "$journal" ] || continue
		number=$(wanted=$2 awk -F '\t' '$1 == "file" && $6 == ENVIRON["wanted"] { print $2; exit }' "$journal") || return
		[ ! -f "${journal%/*}/old/$number" ] || cat "${journal%/*}/old/$number" || return
	done
}
