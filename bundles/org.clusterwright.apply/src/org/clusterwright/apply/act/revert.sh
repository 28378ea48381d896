# shellcheck shell=sh disable=SC2154 # The lines before this set $state, $seconds, $unit and the files as arguments.
# Restores the network's files, unless an apply stops this first.
sleep "$seconds"
logger -t clusterwright "the network change was not confirmed; restoring the old files"
logger -t clusterwright "the new ones are kept in $state/reverted; remove that when you no longer need them"
# Somebody may have edited them at the console since.
keep() { [ ! -e "$1" ] || { mkdir -p "$state/reverted${1%/*}" && cp -p --backup=numbered "$1" "$state/reverted$1"; }; }
for file; do
	[ -e "$state/absent$file" ] || [ -e "$state/active$file" ] || continue
	if ! keep "$file"; then
		logger -t clusterwright "$file stays, because no copy of it can be kept"
	elif [ -e "$state/absent$file" ]; then
		rm -f "$file" "$state/absent$file"
	else
		cp -p "$state/active$file" "$file" && rm -f "$state/active$file"
	fi
done
# shellcheck disable=SC2086 # two paths
rm -f $unit "$state/revert.sh" "$state/reached"
! command -v update-initramfs > /dev/null || update-initramfs -u
systemctl --no-block reboot
