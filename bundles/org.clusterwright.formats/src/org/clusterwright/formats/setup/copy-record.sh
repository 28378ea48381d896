# shellcheck shell=sh disable=SC2154 # copy-files.sh or copy-disk.sh sets the variables.
# The record of a point begins with the state of its last copy, and that copy's device.

recorded() { [ ! -e "$record" ] || cat "$record"; }
keep_record() { # standard input
	mkdir -p "$records"
	cat > "$record.new"
	sync "$record.new"
	mv "$record.new" "$record"
	sync "$records"
}
set_state() { # state, more lines
	state=$1
	shift
	earlier=$(recorded)
	{ say "$state ${device:-below}"; say "$earlier" | sed '1d; /^read /d'; for line; do say "$line"; done; } |
		awk '!seen[$0]++' | keep_record
}
# An interrupted apply leaves its copy running.
take_lock() {
	exec 7> "$stage.lock"
	flock -w $((silence > 10 ? silence - 10 : silence)) 7 ||
		die "an earlier copy still runs on this node. Wait for its end, or end it with: sh $0 cancel '$point'"
}
