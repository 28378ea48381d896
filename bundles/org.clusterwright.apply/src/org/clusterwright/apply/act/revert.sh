# shellcheck shell=sh disable=SC2154 # The lines before this set $state, $seconds, $unit and the files as arguments.
# Restores the network's files, unless an apply stops this first.
sleep "$seconds"
logger -t clusterwright "the network change was not confirmed; restoring the old files"
for file; do
	if [ -e "$state/absent$file" ]; then
		rm -f "$file" "$state/absent$file"
	elif [ -e "$state/active$file" ]; then
		cp -p "$state/active$file" "$file" && rm -f "$state/active$file"
	fi
done
# shellcheck disable=SC2086 # two paths
rm -f $unit "$state/revert.sh" "$state/reached"
! command -v update-initramfs > /dev/null || update-initramfs -u
systemctl --no-block reboot
