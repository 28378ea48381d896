# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- whose turn it is
# New nodes have no way to reach each other, so the person carries a code from one to the next: TURN-DIGITS. The last
# three digits tie it to its export, and catch a slip. Four more stand for what some commands have printed that must be
# the same on both nodes.
next_turn='' next_node='' next_commands='' next_needs_key=''

command_for() { # node
	case $here in
	*/"$node") say "sh $(typed "${here%/*}/$1/$program")" ;;
	*) if [ "$1" = "$node" ]; then call "$program"; else say "sh $program"; fi ;;
	esac
}
digits_of() { cksum | awk -v count="$1" '{ printf "%0" count "d\n", $1 % 10 ^ count }'; }
output_digits() { [ -z "$1" ] || run_lines "$1" 2> /dev/null < /dev/null | digits_of 4; }
make_code() { # turn, digits of the output
	say "$1-$2$(say "$id $1-$2" | digits_of 3)"
}

read_code() {
	say "$code" | grep -Eqx '[1-9][0-9]{0,3}-[0-9]{3}([0-9]{4})?' ||
		usage "$code is no code; type it as the other node shows it"
	code_turn=${code%-*} code_output=${code#*-}
	code_output=${code_output%???}
}
check_code() {
	[ "$code" = "$(make_code "$code_turn" "$code_output")" ] ||
		die "the code $code is mistyped, or the nodes' bundles are not from the same export. Nothing was changed"
	case " $turns " in
	*" $code_turn "*) ;;
	*) die "the code $code is for another node than $node. Nothing was changed" ;;
	esac
}
keep_code() { record "$progress/turn-$code_turn" "$code_output"; }

give_turn() { # its number, its node, the commands whose output that node compares with its own, a word if it needs the key
	next_turn=$1 next_node=$2 next_commands=$3 next_needs_key=$4
	[ -z "$listing" ] || say "    Then it is the turn of $2."
}
show_hand_over() {
	[ -n "$next_turn" ] || return 0
	if has "given-$next_turn"; then
		say "If you have not done so yet, run this on $next_node:"
	else
		say "Now run this on $next_node:"
	fi
	say "    $(command_for "$next_node") $(make_code "$next_turn" "$(output_digits "$next_commands")")"
	[ -z "$next_needs_key" ] || show_key
	has "given-$next_turn" || mark "given-$next_turn"
}
# The step that follows ends only if the next node takes it too.
overlap() { # its number
	[ -z "$listing" ] && ! has "$1.done" || return 0
	say ""
	show_hand_over
	say "Leave this one running meanwhile; its next step waits for $next_node."
}
take_turn() { # its number, the node before it
	if [ -n "$listing" ] || has "turn-$1"; then
		next_turn=
		return
	fi
	say ""
	if [ -z "$next_turn" ]; then
		show "It is not this node's turn yet. Run this on $leader:$newline    $(command_for "$leader")"
		show "$2 then shows the command for this node."
		show_how_to_join
		exit 3
	fi
	show_hand_over
	say "It is this node's turn again when $2 shows the command for it."
	exit 3
}

compare() { # turn, the node before it, advice, commands
	[ -z "$listing" ] && ! has "same-$1" || return 0
	if [ "$(output_digits "$4")" != "$(cat "$progress/turn-$1")" ]; then
		say "${newline}On $2, these commands print something else than here:$newline$(say "$4" | sed 's/^/    /')" >&2
		show "$3${newline}Then run $program on $2, which shows the command for this node again." >&2
		exit 1
	fi
	mark "same-$1"
}
