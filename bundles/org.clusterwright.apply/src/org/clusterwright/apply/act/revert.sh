# shellcheck shell=sh disable=SC2154 # The lines before this set $state, $seconds, $unit and the files as arguments.
# Restores the network's files, unless an apply stops this first.
sleep "$seconds"
logger -t clusterwright "the network change was not confirmed; restoring the old files"
logger -t clusterwright "the new ones are kept in $state/reverted; remove that when you no longer need them"
# Somebody may have edited them at the console since.
keep() { [ ! -e "$1" ] || { mkdir -p "$state/reverted${1%/*}" && cp -p --backup=numbered "$1" "$state/reverted$1"; }; }
for file; do
	[ -e "$state/absent$file" ] || [ -e "$state/active$file" ] || continue
	hidden=
	# On a full disk, the node must become reachable all the same. A hidden name takes no room, and is not read.
	if ! keep "$file"; then
		hidden=${file%/*}/.${file##*/}.reverted
		logger -t clusterwright "$file is kept as $hidden instead"
		mv --backup=numbered "$file" "$hidden"
	fi
	if [ -e "$state/absent$file" ]; then
		rm -f "$file" "$state/absent$file"
	else
		if cp -p "$state/active$file" "$file" || mv "$state/active$file" "$file"; then
			rm -f "$state/active$file"
			! command -v restorecon > /dev/null || restorecon "$file"
		elif [ -n "$hidden" ]; then
			mv "$hidden" "$file"
		fi
	fi
done
# shellcheck disable=SC2086 # two paths
rm -f $unit "$state/revert.sh" "$state/reached"
! command -v update-initramfs > /dev/null || update-initramfs -u
systemctl --no-block reboot
