# shellcheck shell=sh disable=SC2015,SC2034,SC2154,SC2181,SC2317
# ---------------------------------------------------------------- how far this node has come, and the kinds of steps
state=/var/lib/clusterwright-next/$(manifest_value cluster 2> /dev/null)
boot=$(cat /proc/sys/kernel/random/boot_id)
locked=

run_directory() { say "$state/$id-build-$run"; }
read_current() {
	current_id='' current_mode=- current_run=0
	[ ! -f "$state/current" ] || read -r current_id current_mode current_run < "$state/current" ||
		die "$state/current is damaged. Move it away, and begin again; finished steps do no harm"
}
lock() {
	[ -z "$locked" ] || return 0
	mkdir -p "$state" && exec 8> "$state/lock" || die "cannot write to $state"
	flock -n 8 || die "it is running already, or a step of an earlier run still is. Wait for that to end"
	locked=1
}
begin_run() {
	lock
	make_way "$(run_directory)" && mkdir "$(run_directory)" || die "cannot write to $state"
	record "$state/current" "$id build $run"
}
mark() { record "$progress/$1" "$boot"; }
has() { [ -e "$progress/$1" ]; }
is_of_this_boot() { has "$1" && [ "$(cat "$progress/$1")" = "$boot" ]; }

# Stops at the first command that fails. The shell's own -e would go on after a failure before "&&". Never call
# this as a condition: there the shell ignores a "set -e" among the commands.
run_lines() (
	script='' part=''
	while IFS= read -r line; do
		part=$part$line$newline
		case $1 in *'<<'*) continue ;; esac
		case $line in *\\) continue ;; esac
		if printf %s "$part" | sh -n 2> /dev/null; then script=$script${part}'passed $?'$newline part=; fi
	done <<- END
		$1
	END
	passed() { [ "$1" = 0 ] || exit "$1"; }
	set +u
	umask 022
	export CLUSTERWRIGHT_NEXT=1
	# This shell holds the lock while it waits. A server that a command starts must not.
	eval "$script${part}passed \$?" 8>&-
)

# Fails if there is nothing to do. With --list, it only prints the step.
is_due() { # number, title, what it does
	if [ -n "$listing" ]; then
		printf '%s %s. %s\n' "$(if has "$1.done"; then say '[x]'; else say '[ ]'; fi)" "$1" "$2"
		[ -z "$3" ] || say "$3" | sed 's/^/        /'
		return 1
	fi
	! has "$1.done"
}
announce() { # number, title, text
	step=$1 title=$2
	say "$newline== $node, step $1 of $count: $2"
	show "$3"
}
perform() { # commands
	run_lines "$1"
	[ $? != 0 ] || return 0
	say "${newline}This has failed:$newline$(say "$1" | sed 's/^/    /')" >&2
	show "\"$title\" in $guide explains the step. Remove the cause, and then run:" >&2
	say "    $(call "$program")" >&2
	exit 1
}
# What a step has written must be on the disks before the step counts as done.
complete_step() {
	sync -f /etc "$state"
	mark "$step.done"
	say "$(date -u +%Y-%m-%dT%H:%M:%SZ) build $step $title" >> "$state/log"
}

run_step() { # number, title, text, commands
	is_due "$1" "$2" "$4" || return 0
	announce "$@"
	perform "$4"
	complete_step
}

reboot_step() { # number, title, text, commands before the reboot
	is_due "$1" "$2" "${4:+$4$newline}reboot" || return 0
	step=$1 title=$2
	if has "$1.rebooting" && ! is_of_this_boot "$1.rebooting"; then complete_step; return; fi
	announce "$@"
	await_yes
	perform "$4"
	sync
	mark "$1.rebooting"
	say "${newline}$node reboots now. Then log in, and run:$newline    $(call "$program")"
	perform reboot
	exit 3
}

ask_step() { # number, title, text, the test that makes it needless
	is_due "$1" "$2" "${4:+unless: $4$newline}ask: $3" || return 0
	announce "$1" "$2" ""
	run_lines "${4:-false}"
	if [ $? != 0 ]; then
		show "$3"
		await_yes
	fi
	complete_step
}
