# shellcheck shell=sh disable=SC2015,SC2154
# ---------------------------------------------------------------- what a person is shown and asked, and what is recorded
# Lines to type are indented, and stay whole.
show() {
	[ -z "$1" ] || say "$1" | awk '/^ / { print; next } {
		line = $1
		for (i = 2; i <= NF; i++) if (length(line " " $i) > 79) { print line; line = $i } else line = line " " $i
		print line
	}'
}
stop() {
	say ""
	for line; do show "$line"; done
	exit 3
}
stop_here() { stop "Stopped. To go on from here, run:" "    $(call "$program")"; }
await_yes() {
	while printf 'Type yes to go on, or no to stop: '; do
		read -r answer || answer=no
		case $(say "$answer" | tr '[:upper:]' '[:lower:]' | tr -d '[:space:]') in
		yes) return ;;
		n | no) stop_here ;;
		esac
	done
}

# A crash leaves the old content or the new one.
record() { # file, text
	say "$2" > "$1.new" && sync "$1.new" && mv -f "$1.new" "$1" && sync "${1%/*}" ||
		die "cannot write $1; is the disk full?"
}
