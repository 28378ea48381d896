# shellcheck shell=sh disable=SC2154 # copy-files.sh sets the variables.
# What would make a copy of $source, which servers see at $point, incomplete. These functions only read.

# The cluster mounts its own inner file systems again. The NFS server has pipes in its directory, which are no files.
must_hide_no_mount() {
	inner=$(findmnt -lno TARGET -t norpc_pipefs | point=$point awk 'index($0, ENVIRON["point"] "/") == 1' |
		grep -Fvx -e "$keeps" | sed 1q)
	[ -z "$inner" ] || die "$inner is a mount inside $point that the cluster does not know. Its files would be" \
		"neither copied nor visible afterward. Unmount it, or make it a part of the service"
}

# cp and find take a subvolume of Btrfs for another file system.
must_hide_no_subvolume() {
	inner=$(entries "$source" -type d -printf '%D %P\0' | sed -z "/^$(stat -c %d "$source") /d; s/^[0-9]* //" |
		tr '\0' '\n' | sed -n 1p | printable)
	must_have_read_source
	[ -z "$inner" ] || die "$point/$inner is a subvolume, whose files would not be copied. Make it a plain directory"
}

# Prints the project ID, the flags and the name of each file. Not every file system has project IDs.
attributes() {
	option=-p
	lsattr -dp "$source" > /dev/null 2>&1 || option=
	entries "$source" \( -type f -o -type d \) -print0 | (cd "$source" && xargs -0r lsattr -d $option . 2> /dev/null) |
		awk '$2 ~ /^\./ { print 0, $0; next } $1 ~ /^[0-9]+$/ && $3 ~ /^\./ { sub(/^ */, ""); print }'
}

# Prints a sentence for each kind of thing that the source has, and that no copy gets.
losses() {
	for aside in "$source/$replaced".*; do
		[ ! -d "$aside" ] || say "$point/${aside##*/} holds $(used "$aside") KiB that were set aside earlier." \
			"They are not copied, and stay on their device. Rename that directory to have them copied." | printable
	done | grep -F "$point/$replaced." || :
	options=$(findmnt -no OPTIONS --target "$source" | tail -n 1)
	quotas=$(say "$options" | tr , '\n' | grep -E '^(usr|grp|prj|[ugp])?(j?quota|qnoenforce)' | paste -sd ,)
	[ -z "$quotas" ] || say "The file system of $point is mounted with $quotas, and a copy has no quota limits." \
		"Note them with repquota or xfs_quota, and set them again afterward."
	if ! command -v lsattr > /dev/null; then
		say "Not checked: whether files at $point have project IDs or flags, which a copy loses. Install e2fsprogs."
		return 0
	fi
	attributes | point=$point awk '
		function note(kind) {
			name = $0
			sub(/^[^ ]* +[^ ]* +\./, "", name)
			if (!count[kind]++ || name < example[kind]) example[kind] = name
		}
		$1 != 0 { note("project") }
		$2 ~ /[ACDSFmdcxEV]/ { note("flags") }
		END {
			if (count["project"]) print ENVIRON["point"] example["project"] " has a project ID. A copy loses all of" \
				" those, so their quotas limit nothing. Note them with lsattr -Rp, and set them again afterward."
			if (count["flags"]) print ENVIRON["point"] example["flags"] " has flags of chattr. A copy loses all of" \
				" those. Note them with lsattr -R, and set them again afterward."
		}' | printable
}

must_have_no_flags() {
	flagged=$(attributes | sed -n 's,^[0-9]* *[^ ]*[ia][^ ]* *\./,,p' | sed -n 1p | printable)
	[ -z "$flagged" ] || die "$point/$flagged is immutable or append-only, and its copy would not be." \
		"Clear that with chattr -ia, and set it again afterward"
}

# Prints the processes that have a file open or mapped. It goes by inode, since a container has other paths.
holders() {
	numbers=$(findmnt -nro MAJ:MIN --target "$source" | tail -n 1)
	{
		timeout -s KILL 300 find -L /proc/[0-9]*/cwd /proc/[0-9]*/root -maxdepth 0 -printf '%D %i %p\n' ||
			[ $? = 1 ] || say hung
		timeout -s KILL 300 find -L /proc/[0-9]*/fd -maxdepth 1 -printf '%D %i %p\n' || [ $? = 1 ] || say hung
		grep -H " $(printf '%02x:%02x' "${numbers%:*}" "${numbers#*:}") " /proc/[0-9]*/maps |
			awk -v device="$(stat -c %d "$source")" '{ print device, $5, $1 }'
		find "$source" -xdev -printf '%D %i\n'
	} 2> /dev/null | awk '
		NF == 1 { print }
		NF == 3 { split($3, part, "/"); pids[$1 " " $2] = pids[$1 " " $2] part[3] "\n" }
		NF == 2 && $0 in pids { printf "%s", pids[$0] }'
}

# Prints a process and a place for each other mount of these files. It would go on showing the old ones.
second_mounts() {
	numbers=$(findmnt -nro MAJ:MIN --target "$source" | tail -n 1)
	root=$(findmnt -lno FSROOT --target "$source" | tail -n 1)
	[ "$source" != "$below" ] || root=${root%/}${point#"${holder%/}"}
	grep -H " $numbers " /proc/[0-9]*/mountinfo 2> /dev/null | root=${root%/} point=$point awk -v stage="$stage" '
		{ inside = $4 "/"; place = $5; gsub(/\\040/, " ", inside); gsub(/\\040/, " ", place); split($1, part, "/") }
		index(inside, ENVIRON["root"] "/") == 1 && index(place "/", ENVIRON["point"] "/") != 1 &&
			index(place, stage) != 1 && !seen[place]++ { print part[3], place }'
}

# Whether a process will outlast the stop of the service. In doubt it does not: the copy looks again.
is_stranger() { # process
	group=$(grep -E '^0::|:name=systemd:' "/proc/$1/cgroup") || group=
	unit=$(say "$group" | sed -n 's,.*/system\.slice/\([^/]*\.slice/\)*\([^/]*\.service\).*,\2,p' | sed 1q)
	[ -e "/proc/$1" ] && [ "$unit" != pacemaker.service ] || return 1
	! grep -qz '^OCF_RESOURCE_INSTANCE=' "/proc/$1/environ" || return 1
	# Pacemaker gives each unit that it starts this file.
	settings=$([ -z "$unit" ] || systemctl show -p DropInPaths -p PartOf -p BindsTo -p UnitFileState "$unit") || return 1
	case $settings in *50-pacemaker.conf*) return 1 ;; esac
	if [ "$(readlink "/proc/$1/ns/mnt")" = "$copy_is_private" ] && [ "$(ps -o tty= -p "$1" | tr -d ' ?')" ]; then
		return 0
	elif [ -n "$has_helpers" ]; then
		return 1
	fi
	! say "$settings" | grep -Eq '^(PartOf=.|BindsTo=.|UnitFileState=(static|disabled))'
} 2> /dev/null

must_be_unused() {
	users=
	for pid in $(holders | sort -u); do
		[ "$pid" != hung ] || die "the open files of this node cannot be listed. A network mount may hang"
		name=$(cat "/proc/$pid/comm" 2> /dev/null) || continue
		[ "$(readlink "/proc/$pid/ns/mnt")" != "$(readlink /proc/self/ns/mnt)" ] || continue
		if [ "$access" = rw ] || is_stranger "$pid"; then users="$users $pid ($name)"; fi
	done
	[ -z "$users" ] || die "the processes$users still use $point. End them, so that its files can be copied"
	second_mounts | while read -r pid place; do
		if [ "$access" = rw ] || is_stranger "$pid"; then
			die "process $pid has files of $point mounted at $place, and would go on using the old ones." \
				"End it, or unmount that"
		fi
	done
}
