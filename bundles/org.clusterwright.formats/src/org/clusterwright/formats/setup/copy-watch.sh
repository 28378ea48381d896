# shellcheck shell=sh disable=SC2154 # copy-files.sh or copy-disk.sh sets the variables.
# Runs the work in a child process, shows its progress, and ends it if it has done nothing for this many seconds.
# A copy may take any time, but a disk that hangs must not keep its service stopped.
silence=${CLUSTERWRIGHT_COPY_SILENCE:-600}

# The worker says with this what it does next, and how many KiB it is going to read for that.
phase() { # words, KiB
	say "${2:-0} $(awk '$1 == "rchar:" { print $2 }' /proc/$$/io 2> /dev/null | grep . || say 0) $1" > "$work/phase.new"
	mv "$work/phase.new" "$work/phase"
}

# Prints the worker and its descendants.
workers() {
	grep -H '^PPid:' /proc/[0-9]*/status 2> /dev/null | awk -v worker="$worker" '
		{ split($1, part, "/"); parent[part[3]] = $2 }
		END {
			for (pid in parent) {
				ancestor = pid
				while (ancestor != worker && (ancestor in parent)) ancestor = parent[ancestor]
				if (ancestor == worker) print pid
			}
		}'
}

# Prints counters that grow as long as anything happens. While the cache is flushed, only those of the disk do.
activity() {
	for pid in $(workers | sort); do
		cat "/proc/$pid/io" || :
		awk '{ sub(/.*\) /, ""); print "time", $12, $13 }' "/proc/$pid/stat" || :
	done
	awk '{ print "sectors", $7 }' "/sys/dev/block/$(cat "$work/disk")/stat" || :
} 2> /dev/null

show_progress() { # activity
	read -r total start words < "$work/phase" || return 0
	amount=$(say "$1" | awk -v total="$total" -v start="$start" '
		$1 == "rchar:" { bytes += $2 }
		END {
			if (total < 1024 || bytes <= start) exit
			kib = (bytes - start) / 1024
			if (kib > total) kib = total
			printf ": %d of %d MiB (%d%%)", kib / 1024, total / 1024, 100 * kib / total
		}')
	say "$words $point$amount"
}

# Returns when the work has to end, and leaves the reason in a file.
watch_worker() {
	interval=$((silence < 5 ? 1 : 5)) seconds=0 idle=0 last=
	while sleep 1 && kill -0 $$ 2> /dev/null; do
		if [ -e "$work/cancel" ]; then
			say "the work on $point was canceled" > "$work/reason"
			return
		fi
		seconds=$((seconds + 1))
		[ $((seconds % interval)) = 0 ] || continue
		now=$(activity)
		if [ "$now" != "$last" ]; then
			idle=0 last=$now
			show_progress "$now"
		else
			idle=$((idle + interval))
		fi
		if [ $idle -ge "$silence" ]; then
			say "nothing was read or written for $silence s during the work on $point, so it was ended." \
				"A disk may hang; see dmesg. No file was deleted" > "$work/reason"
			return
		fi
	done
}

# A process that waits for a disk cannot be killed, so this does not wait long for them.
end_workers() {
	pids=$(workers)
	# shellcheck disable=SC2086 # These are numbers.
	kill -s KILL $pids 2> /dev/null || :
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		sleep 0.3
		for pid in $pids; do
			! grep -qs '^State:.[^Z]' "/proc/$pid/status" || continue 2
		done
		break
	done
	# shellcheck disable=SC2086
	kill $relays 2> /dev/null || :
}

# The worker prints to files, because one that hangs would keep the caller's pipes open.
run_watched() { # the script's arguments
	work=$(mktemp -d "$stage.XXXXXX")
	trap 'rm -rf "$work"' EXIT
	touch "$work/out" "$work/err"
	say "0 0 Looking at" > "$work/phase"
	copy_is_private=$(readlink /proc/self/ns/mnt)
	export copy_is_private
	# Unmounts still arrive from outside, so the namespace keeps no other device busy.
	copy_work=$work unshare --mount --propagation slave sh "$0" "$@" >> "$work/out" 2>> "$work/err" &
	worker=$!
	tail -n +1 -s 0.02 -f --pid=$worker "$work/out" &
	relays=$!
	tail -n +1 -s 0.02 -f --pid=$worker "$work/err" >&2 &
	relays="$relays $!"
	{
		trap - EXIT
		watch_worker || :
		kill $$ 2> /dev/null || { end_workers; rm -rf "$work"; }
	} >> "$work/err" 2>&1 &
	watcher=$!
	trap give_up HUP INT TERM
	status=0
	wait $worker 2> /dev/null || status=$?
	kill $watcher 2> /dev/null || :
	wait 2> /dev/null
	[ $status -le 128 ] || say "$0: the work on $point was killed. No file was deleted" >&2
	exit $status
}
give_up() {
	trap '' HUP INT TERM
	kill "$watcher" 2> /dev/null || :
	end_workers
	reason=$(cat "$work/reason" 2> /dev/null) || reason="the work on $point was interrupted"
	rm -rf "$work"
	die "$reason"
}

cancel_copies() {
	for running in "$stage".??????; do
		[ ! -d "$running" ] || touch "$running/cancel" || :
	done
}
