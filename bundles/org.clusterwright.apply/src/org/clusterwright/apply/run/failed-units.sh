# shellcheck shell=sh disable=SC2154 # LockedSite sets $seconds.
# Prints the end of the journal of each unit that systemd has complained of lately. systemctl does not say why.
timeout 20 journalctl --quiet --since "-${seconds}s" --priority warning --output export _PID=1 2> /dev/null |
	sed -n 's/^UNIT=//p' | sort -u | head -n 3 | while read -r unit; do
	echo "The journal of $unit ends with:"
	timeout 20 journalctl --quiet --unit "$unit" --lines 8 --output cat | sed 's/^/  /'
done
