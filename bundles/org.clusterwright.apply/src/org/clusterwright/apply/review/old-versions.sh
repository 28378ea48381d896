# shellcheck shell=sh
# ENTRY is the directory of an apply in the journal. Its design is written when it begins and its entry.json when it
# ends, so the node's own times tell what that apply has written, whatever the clock of its user said.

# when_written FILE ENTRY   prints before, during or after.
when_written() {
	if [ ! -f "$2/design.cluster" ] || [ ! -f "$2/entry.json" ] || [ -z "$(find "$1" -newer "$2/design.cluster")" ]; then
		echo before
	elif [ -z "$(find "$1" -newer "$2/entry.json")" ]; then
		echo during
	else
		echo after
	fi
}

# old_versions CLUSTER PATH [ENTRY]   prints every version of a file that install.sh has replaced, or only those that
# it has replaced during an apply; see its parts/state.sh.
old_versions() {
	set +f
	for journal in /var/lib/clusterwright/"$1"/[0-9]*Z*/journal; do
		[ -f "$journal" ] || continue
		[ $# -lt 3 ] || [ "$(when_written "$journal" "$3")" = during ] || continue
		number=$(wanted=$2 awk -F '\t' '$1 == "file" && $6 == ENVIRON["wanted"] { print $2; exit }' "$journal") || return
		[ ! -f "${journal%/*}/old/$number" ] || cat "${journal%/*}/old/$number" || return
	done
}

# old_cibs ENTRY OWNER NAME VALUE   prints a line for each CIB that Pacemaker has kept, oldest first: when it was
# written, and whether the element with the ID OWNER has the parameter there. VALUE is escaped as in XML. It is printed
# nowhere, and is no argument of any process.
old_cibs() {
	set +f
	[ -d /var/lib/pacemaker/cib ] || return 0
	names=$(ls -tr /var/lib/pacemaker/cib) || return
	for name in $names; do
		case $name in cib.xml | cib-*[0-9].raw) ;; *) continue ;; esac
		printf '%s ' "$(when_written "/var/lib/pacemaker/cib/$name" "$1")"
		printf '%s\n' "$2" "$3" "$4" | awk '
			# Releases of Pacemaker differ in which characters they escape.
			function plain(text) { gsub(/&apos;|&#39;/, "\047", text); gsub(/&gt;/, ">", text); return text }
			NR <= 3 { wanted[NR] = plain($0); next }
			/<(primitive|alert|recipient) / { inside = index($0, " id=\"" wanted[1] "\"") && !/\/>[ \t]*$/ }
			/<\/(primitive|alert|recipient)>/ { inside = 0 }
			inside && index($0, " name=\"" wanted[2] "\"") && index(plain($0), " value=\"" wanted[3] "\"") { has = 1 }
			END { print has ? "has" : "lacks" }' - "/var/lib/pacemaker/cib/$name" || return
	done
}
