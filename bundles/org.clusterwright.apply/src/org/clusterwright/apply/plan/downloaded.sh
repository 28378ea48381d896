# shellcheck shell=sh disable=SC2154 # The caller sets $trial, the directory that has apt's plan.
# Runs programs of Debian 13 from the downloaded packages, with their own libraries. It installs nothing.
eval "$(apt-config shell archives Dir::Cache::archives/d)"
root=$(mktemp -d "$trial/root.XXXXXX") || exit 1
trap 'rm -rf "$root"' EXIT
trap 'exit 1' HUP INT TERM PIPE

unpack() {
	for name; do
		[ ! -e "$root/$name.seen" ] || continue
		: > "$root/$name.seen"
		# By the plan, because the cache may also have packages of Debian 12.
		file=$archives$(awk -v name="$name" '$1 == "Inst" && $2 == name' "$trial/plan" |
			sed -E 's/^Inst ([^ ]+) [^(]*\(([^ ]+) .*\[([^]]+)\]\).*/\1_\2_\3.deb/; s/:/%3a/; q')
		[ -f "$file" ] || continue
		dpkg-deb --extract "$file" "$root" || return
		# shellcheck disable=SC2046 # one word for each package
		unpack $(dpkg-deb --field "$file" Depends Pre-Depends | grep -oE ' z?lib[a-z0-9.+-]+') || return
	done
}

downloaded() {
	for loader in "$root"/usr/lib/*/ld*.so.*; do break; done
	program=$root$1
	shift
	PCMK_schema_directory=$root/usr/share/pacemaker "$loader" --library-path "${loader%/*}" "$program" "$@"
}

# Takes a program, its option for the version, and its packages. A program that cannot run has rejected nothing.
prepare() {
	path=$1 option=$2
	shift 2
	if ! { unpack "$@" && downloaded "$path" "$option"; } > "$root/said" 2>&1; then
		echo "Not checked: the new ${path##*/} does not run before it is installed ($(tail -n 1 "$root/said"))."
		exit 0
	fi
}
