#!/bin/sh
# Installs this bundle on the node it was exported for. Needs only a POSIX shell, coreutils, awk and sed.
#
# It checks the bundle and the machine, works out what would change, backs that up in /var/lib/clusterwright/CLUSTER/DATE, writes the new files next to
# the old ones and renames them. If it is killed, run it again to finish, or run rollback.sh. It restarts nothing, and never partitions a disk, creates
# a file system or writes DRBD metadata.
# shellcheck disable=SC2015,SC2016 # A && B || die is intended; awk programs are in single quotes
set -u
# include common
# include platform
# include bundle
# include target
# include marks
# include access
# include earlier
# include state
# include room
# include restart
# include numbers
# include disks
# include age
# include pairs

help() {
	cat <<END
usage: $program [--dry-run] [--yes] [--live] [--keep-going] [--older] [--replace-cluster] [--force-host] [--force-os] [--secrets FILE] [--root DIR]
       [--reassign-drbd] [--live-drbd] [--leave-files PATHS] [--uncopied PATHS] [--previous] [--reset-rights PATH]... [--only PATH]...

Installs this bundle on the node it was exported for. Running it again changes nothing.
  --dry-run          show a diff for each file and change nothing; secrets are hidden
  --yes              do not ask for confirmation
  --live             install even though $daemon is running
  --keep-going       skip files that are in use by DRBD or LVM, or that would hide active volumes, and install the rest
  --live-drbd        replace DRBD's files even though its devices are up; they take effect with drbdadm adjust
  --only PATH        install only the file with this path on the node; can be repeated
  --previous         with --only: put back the version of a supplied file that this bundle has replaced
  --reset-rights PATH  give this file of the design the bundle's mode and owner, even if that opens it or takes it from an account
  --older            install even though the node has a newer ${version_file##*/}, or newer files of yours
  --replace-cluster  install even though the node belongs to another cluster
  --reassign-drbd    install even though a DRBD resource gets another minor, port or backing disk, or those of another
  --leave-files PATHS  install even though a guest gets other disks in the place of these
  --uncopied PATHS   with --only: the disks of guests that the change's procedure has not copied
  --force-host       install even though the host name or MAC addresses do not match
  --force-os         install even though this machine does not run $system
  --secrets FILE     read secrets from NAME=VALUE lines; you must own FILE and its mode must be 0600; FILE.gpg is decrypted with gpg -d
                     and - is standard input
  --root DIR         install into DIR instead of this machine, without asking or checking the host or its services; without --secrets,
                     cluster.conf keeps its @SECRET(NAME)@ placeholders, and other files with secrets are left for later
Files that did not come from a bundle, or were edited since, are listed before they are replaced. Everything replaced is backed up in
/var/lib/clusterwright/CLUSTER/DATE; rollback.sh restores it. verify.sh checks the installation.
Exit codes: 0 done or nothing to do; 1 refused or failed; 2 usage error.
END
}

dry='' yes='' live='' going='' older='' replacing='' forced='' any_os='' secret_file='' reassigning=''
resets='' live_drbd='' previous='' only='' left_disks='' uncopied=''
while [ $# -gt 0 ]; do
	case $1 in
		-h | --help) help; exit 0 ;;
		-n | --dry-run) dry=1 ;;
		-y | --yes) yes=1 ;;
		--live) live=1 ;;
		--keep-going) going=1 ;;
		--older) older=1 ;;
		--previous) previous=1 ;;
		--replace-cluster) replacing=1 ;;
		--reassign-drbd) reassigning=1 ;;
		--live-drbd) live_drbd=1 ;;
		--only)
			[ $# -ge 2 ] && [ -n "$2" ] || usage "$1 needs a value"
			only=$only$newline$2
			shift ;;
		--reset-rights)
			[ $# -ge 2 ] && [ -n "$2" ] || usage "$1 needs a value"
			resets="$resets mode:$2"
			shift ;;
		--leave-files)
			[ $# -ge 2 ] && [ -n "$2" ] || usage "$1 needs a value"
			left_disks=$left_disks,$2
			shift ;;
		--uncopied)
			[ $# -ge 2 ] && [ -n "$2" ] || usage "$1 needs a value"
			uncopied=$uncopied,$2
			shift ;;
		--force-host) forced=1 ;;
		--force-os) any_os=1 ;;
		--secrets | --root)
			[ $# -ge 2 ] && [ -n "$2" ] || usage "$1 needs a value"
			if [ "$1" = --root ]; then root=$2; else secret_file=$2; fi
			shift ;;
		--secrets=?*) secret_file=${1#*=} ;;
		--root=?*) root=${1#*=} ;;
		*) usage "unknown argument $1" ;;
	esac
	shift
done
[ -z "$previous" ] || [ -n "$only" ] || usage "--previous needs --only"
case $secret_file in '' | - | /*) ;; *) secret_file=$PWD/$secret_file ;; esac

work=
echo_off=
progress="nothing was changed"
leave() {
	[ -z "$echo_off" ] || stty "$echo_off"
	echo_off=
	close_seal
	if [ -n "$dry" ]; then [ -z "$work" ] || rm -rf "$work"; else unlock; fi
}
trap leave EXIT
trap 'trap - EXIT; exec 2>&9; [ -z "$locked" ] || places | clear_rooms; leave; [ -n "$dry" ] || warn "interrupted; $progress"; exit 1' HUP INT TERM PIPE

require_bundle
cluster=$(manifest_value cluster)
node=$(manifest_value node)
unknown=$(say "$only" | awk -F '\t' 'pass == 1 { if ($1 == "file" || $1 == "supplied" || $1 == "patch") known[$5]; next }
	$0 != "" && !($0 in known)' pass=1 "$here/MANIFEST" pass=2 -)
[ -z "$unknown" ] || usage "--only: this bundle has no file $unknown"
host=$(manifest_value host)
read_marks
marks=$marks$resets
enter_root
state_directory "$cluster"

# include host
[ -n "$root$forced" ] || check_host
[ -n "$root$any_os" ] || right_system || die "$(wrong_system). Change 'stack' in the design and export again, or use --force-os. Nothing was changed"

# include secrets

# What would be written where a file to be patched is not there: $from, or nothing.
absent_target() { # path
	case $1 in
		/etc/sysconfig/iptables | /etc/sysconfig/ip6tables | /etc/multipath.conf) from=/dev/null; mode=600 ;;
		/etc/sysctl.conf) from=/dev/null; mode=644 ;;
		*) from= ;;
	esac
}

later="" waiting="" directories="" links=""
missing_directory() {
	case "$newline$directories$newline" in *"$newline$1$newline"*) ;; *) directories="${directories:+$directories$newline}$1" ;; esac
}

# include supplied

# Writes $work/plan: all files with the sums that they should have; those that are to be patched or hold secrets are made in $work/NUMBER.
make_plan() {
	number=0
	set --
	while IFS=$tab read -r kind sum mode owner path gate escape source <&3; do
		case $previous$kind in file | patch | *supplied) ;; *) continue ;; esac
		case ${only:+$only$newline} in '' | *"$newline$path$newline"*) ;; *) continue ;; esac
		number=$((number + 1))
		case $gate in
			drbd | drbd:*) [ -z "$live_drbd" ] || gate=- ;;
			mount:*)
				if [ -z "$root" ] && ! mounted "${gate#mount:}"; then
					later="$later$newline  $path: ${gate#mount:} is not mounted, and the file would be hidden under it"
					continue
				fi ;;
		esac
		link=
		if replaces_link "$path"; then link=1; links="$links$newline  $path"; fi
		new=$work/$number
		origin=filled
		if [ "$kind" = supplied ]; then
			stage_supplied || continue
		elif ! reachable "$path" "$link"; then
			die "$why. Nothing was changed"
		elif [ "$kind" = patch ]; then
			origin=patched
			patch_program "$path"
			from=.$path
			mode=-
			owner=-
			[ -f ".$path" ] || { owner=root:root; absent_target "$path"; }
			if [ -z "$from" ]; then
				later="$later$newline  $path: it does not exist yet; install its package first"
				continue
			fi
			awk -f "$patch" < "$from" > "$new" || die "awk cannot apply patches/${patch##*/} to $root$path (see above). Is the disk full, or the file damaged? Nothing was changed"
			sum_of "$new" || die "$new cannot be read"
			if [ -z "$root" ] && holds_placeholder "$new"; then die "$path would hold a placeholder @SECRET(NAME)@ after its patch. Nothing was changed"; fi
		elif [ "$escape" != - ]; then
			stage_secret "$path" "$escape" || continue
			sum_of "$new" || die "$new cannot be read"
		else
			origin=bundle
			! is_marked sealed "$path" || sum_of "$payload/files$path" || die "$payload/files$path cannot be read"
		fi
		if [ "$kind" = file ]; then
			settle_access file "$path" "$path"
			[ "$doubt" != inherited ] || warn "$(inheritance "$path")"
		fi
		! is_file ".$path" || set -- "$@" ".$path"
		printf '%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$number" "$origin" "$sum" "$mode" "$owner" "$path" "$gate" "$escape" "$source" >&4 || die "$work cannot be written; is the disk full? Nothing was changed"
	done 3< "$here/MANIFEST" 4> "$work/plan"
	if [ $# -gt 0 ]; then
		sha256sum -- "$@" > "$work/sums" && stat -c '%a %u:%g %n %U:%G' -- "$@" > "$work/stats" || die "files cannot be read; are you root? Nothing was changed"
	else
		printf '' > "$work/sums" && printf '' > "$work/stats" || die "$work cannot be written; is the disk full? Nothing was changed"
	fi
	# Only what differs: number, origin, mode, owner, path, gate, escape, sum now or -, sum then, mode now, owner now, source.
	awk -F '\t' -v user="$user" '
		pass == 1 { now[substr($0, 67)] = substr($0, 1, 64); next }
		pass == 2 { split($0, part, " "); path = part[3]; mode[path] = part[1]; ids[path] = part[2]; names[path] = substr($0, length(part[1] part[2] path) + 4); next }
		{
			path = "." $6
			there = path in now
			owner = $5 == "root:root" ? "0:0" : $5
			if (there && $4 == "-") { $4 = mode[path]; owner = ids[path] }
			same = there && now[path] == $3 && mode[path] + 0 == $4 + 0 && (user != 0 || owner == ids[path] || owner == names[path])
			if (!same) print $1, $2, $4, owner, $6, $7, $8, there ? now[path] : "-", $3, there ? mode[path] : "-", there ? ids[path] : "-", $9
		}' OFS='\t' pass=1 "$work/sums" pass=2 "$work/stats" pass=3 "$work/plan" > "$work/changes" || die "$work cannot be written; is the disk full? Nothing was changed"
	count=$(awk 'END { print NR }' "$work/changes")
}

content() { if [ "$1" = bundle ]; then new=$payload/files$2; else new=$work/$3; fi; } # origin, path, number; sets $new

# include show

# ---------------------------------------------------------------- what may not be replaced, or not now
refused=
refuse() { refused="$refused$newline  $1"; }
check_cluster() {
	[ "$count" -gt 0 ] || return 0
	cluster_there
	next=$(manifest_value config_version)
	if [ "$there_name" = "?" ]; then
		[ -n "$replacing" ] || refuse "$root$name_file does not clearly say which cluster it belongs to. Check it; to replace it anyway, use --replace-cluster"
	elif [ -n "$there_name" ] && [ "$there_name" != "$cluster" ]; then
		[ -n "$replacing" ] || refuse "$root$name_file belongs to the cluster $there_name, but this bundle is for $cluster. If this node is leaving $there_name, or that is the old name of $cluster, use --replace-cluster"
	elif [ "$there_version" = "?" ]; then
		[ -n "$older" ] || refuse "the $version_word in $root$version_file is missing or is not a plain number, so this bundle may be older than what is installed. Correct it there, or use --older to replace the file anyway"
	elif [ -n "$there_version" ] && ! [ "$there_version" -le "$next" ]; then
		[ -n "$older" ] || refuse "this bundle is older than what is installed: its $version_word is $next, and $root$version_file has $there_version. Use the newest bundle, or raise 'version' in the design above $there_version and export again. To go back anyway, use --older"
	fi
	[ "$there_version" != "?" ] || there_version=
	if [ -z "$root" ] && cluster_runs; then
		member=1
		[ -n "$live" ] || refuse "$daemon is running. Stop the cluster on this node first ($stop_cluster), or use --live to update a running node"
	fi
}

# Whether volumes that are in use could not be found any more with this lvm.conf, the system's own for one: it would not start again. LVM itself is asked, since a device has many names.
hides_volumes() { # lvm.conf; sets $why
	command -v pvs >/dev/null && command -v lvs >/dev/null || return 1
	why=
	mkdir "$work/lvm" && cp "$1" "$work/lvm/lvm.conf" || die "$work cannot be written; is the disk full? Nothing was changed"
	if ! volumes=$(lvs --noheadings -o vg_name,lv_attr --config "$no_locks" 2> "$work/error") \
		|| ! visible=$(LVM_SYSTEM_DIR=$work/lvm pvs --noheadings -o pv_uuid --config "$no_locks devices { write_cache_state = 0 cache_dir = \"$work/lvm\" }" 2> "$work/error") \
		|| ! present=$(pvs --noheadings -o pv_uuid,pv_name,vg_name --config "$no_locks" 2> "$work/error"); then
		why="LVM does not say whether its filter would hide a volume that is in use ($(tail -n 1 "$work/error")). Make lvs and pvs work first"
	fi
	hidden=$(printf '%s\n' "${volumes-}" --- "${visible-}" --- "${present-}" | awk '
		$1 == "---" { part++; next }
		!part { if (substr($2, 5, 1) == "a") used[$1]; next }
		part == 1 { found[$1]; next }
		$3 in used && !($1 in found) { printf "%s%s of %s", sep, $2, $3; sep = ", " }')
	rm -rf "$work/lvm"
	[ -z "$why" ] || return 0
	[ -n "$hidden" ] || return 1
	why="its filter hides $hidden, which is in use: the system may not boot. Add the device to the filter in the design and export again"
}
check_gates() {
	shut=
	while IFS=$tab read -r number origin mode owner path gate escape old sum old_mode old_owner source <&3; do
		if [ -z "$root" ]; then
			if [ "$gate" = cluster ] && [ -n "$member" ] && [ -n "$live" ]; then check_version "$path" "$next"; fi
			if gate_shut "$gate" "$path" || { [ "$path" = /etc/lvm/lvm.conf ] && hides_volumes "$work/$number"; }; then
				shut="$shut$newline  $path: $why"
				continue
			fi
		fi
		printf '%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$number" "$origin" "$mode" "$owner" "$path" "$gate" "$escape" "$old" "$sum" "$old_mode" "$old_owner" "$source" >&4 \
			|| die "$work cannot be written; is the disk full? Nothing was changed"
	done 3< "$work/changes" 4> "$work/open"
	if [ -z "$shut" ]; then return 0; fi
	mv -f "$work/open" "$work/changes"
	count=$(awk 'END { print NR }' "$work/changes")
}

# Files that somebody wrote or edited, and that are replaced as a whole. A patch leaves the rest of its file as it is.
name_strangers() {
	[ -z "$links" ] || say "These symbolic links will be replaced by files; what they point to stays, and rollback.sh restores them:$links"
	installed_before | awk -F '\t' '
		pass == 1 { known[$2]; as[$2, $1]; next }
		$2 == "patched" || $8 == "-" || $8 == $9 { next }
		!($5 in known) { foreign = foreign "\n  " $5; next }
		!(($5, $8) in as) { edited = edited "\n  " $5 }
		END {
			if (edited != "") print "Edited since they were installed:" edited
			if (foreign != "") print "Not from a bundle:" foreign
			if (edited foreign != "") print "These files will be overwritten. Their current contents are backed up, and rollback.sh restores them."
		}' pass=1 - pass=2 "$work/changes"
}

# ---------------------------------------------------------------- backup, install
# Takes over the set of a run that was interrupted, or begins one; then "old" has what the changes replace, and the journal says so.
interrupted=
find_interrupted() {
	find_sets
	for name in $sets; do
		if is_untouched "$name"; then
			rm -rf "${state:?}/$name"
		elif [ ! -f "$state/$name/done" ]; then
			interrupted=$name
		fi
	done
	[ -z "$interrupted" ] || set=$state/$interrupted
}
new_set() {
	find_sets
	date=$(date -u +%Y%m%dT%H%M%SZ)
	# Sets are ordered by their names, also where the clock went back.
	if [ -n "$newest" ] && [ "$(printf '%s\n%s\n' "$newest" "$date" | sort | tail -n 1)" = "$newest" ]; then
		case $newest in
			*Z-*) tries=${newest#*Z-}; tries=$((${tries#0} + 1)) ;;
			*) tries=2 ;;
		esac
		date=${newest%%Z*}Z-$(printf %02d "$tries")
	fi
	set=$state/$date
	mkdir "$set" "$set/old"
}
no_backup() {
	[ -n "$interrupted" ] || rm -rf "$set"
	die "the backup in $set cannot be written: $(reason). Nothing was changed"
}
# The journal says that no file was there. rollback.sh restores old/NUMBER.link; a change that removes the file takes the one in "links".
keep_link() { # path, number
	stand_in "${1%/*}" && cp -a "./${1##*/}" "$set/old/$2.link" || return 1
	go_home
	is_roots_link "$set/old/$2.link" || { say "$1 is being changed by another process" >&2; return 1; }
	mkdir -p "$set/links${1%/*}" && rm -f "$set/links$1" && cp -a "$set/old/$2.link" "$set/links$1"
}
back_up() {
	if [ -z "$interrupted" ]; then
		new_set 2> "$work/error" || no_backup
		printf '' > "$work/journal"
		say "$(! is_way_back || printf 'undone ')$(bundle_mark)" > "$set/bundle" 2> "$work/error" || no_backup
		{ manifest_value config_version > "$set/version" && passed_files > "$set/passed"; } 2> "$work/error" || no_backup
	else
		cp "$set/journal" "$work/journal" 2> "$work/error" || no_backup
	fi
	number=$(awk -F '\t' '$2 > n { n = $2 } END { print n + 0 }' "$work/journal")
	if [ -n "$directories" ]; then
		say "$directories" | awk '{ print "directory\t-\t-\t-\t-\t" $0 }' >> "$work/journal" || no_backup
	fi
	while IFS=$tab read -r _ _ _ _ path gate _ old wanted_sum _ <&3; do
		known_as=
		[ -z "$interrupted" ] || known_as=$(awk -F '\t' -v path="$path" '$6 == path && $1 != "directory" { print $2, $3, $4; exit }' "$work/journal")
		if [ -n "$known_as" ]; then
			# Backed up by the interrupted run. What somebody else wrote since is kept beside.
			[ ! -h ".$path" ] || is_same_link ".$path" "$set/old/${known_as%% *}.link" \
				|| die "$root$path has become a symbolic link since the interrupted run; remove it. Nothing was changed"
			before=${known_as#* }
			after=${before#* }
			before=${before%% *}
			if [ "$old" != - ] && [ "$old" != "$before" ] && [ "$old" != "$after" ]; then
				take_copy "$path" "$set/old/${known_as%% *}.found" 2> "$work/error" || no_backup
				warn "$root$path was changed by hand after the interrupted run; that is kept as $set/old/${known_as%% *}.found"
			fi
			awk -F '\t' -v OFS='\t' -v path="$path" -v sum="$wanted_sum" '$6 == path { $4 = sum } { print }' "$work/journal" > "$work/journal.next" && mv -f "$work/journal.next" "$work/journal" || no_backup
			continue
		fi
		number=$((number + 1))
		[ ! -h "$set/old/$number.link" ] || rm -f "$set/old/$number.link"
		if [ "$old" != - ]; then
			take_copy "$path" "$set/old/$number" 2> "$work/error" || no_backup
			sum_of "$set/old/$number" && [ "$sum" = "$old" ] || { say "$path is being changed by another process" > "$work/error"; no_backup; }
		elif [ -h ".$path" ]; then
			keep_link "$path" "$number" 2> "$work/error" || no_backup
		fi
		printf '%s\t%s\t%s\t%s\t%s\t%s\n' file "$number" "$old" "$wanted_sum" "$gate" "$path" >> "$work/journal" || no_backup
	done 3< "$work/changes"
	dd if="$work/journal" of="$set/journal.new" conv=fsync 2> "$work/error" || no_backup
	mv -f "$set/journal.new" "$set/journal" 2> "$work/error" || no_backup
	# Flushed, and its name too: /var may be another file system than those that change now.
	[ -n "$root" ] || sync
}

# Stops in the middle: what is installed is whole, what is not is as it was.
stop_here() { # path
	places | clear_rooms
	die "$root$1 cannot be written: $(reason). $installed of $count files are installed; fix that and run install.sh again, or restore the old files: $(call rollback.sh)"
}
put() { # file, name, mode, owner
	case $3 in 644) umask 022 ;; 640) umask 027 ;; esac
	dd if="$1" of="./$2" bs=65536 conv=fsync || return 1
	umask 077
	[ "$user" != 0 ] || [ "$4" = 0:0 ] || chown "$4" "./$2" || return 1
	case $3 in 600 | 640 | 644) ;; *) chmod "$3" "./$2" ;; esac
}
write_files() {
	installed=0
	# What is to be labeled. A new directory starts with the SELinux type of its parent.
	set --
	while IFS= read -r path <&3; do
		[ -z "$path" ] || { stand_in "${path%/*}" && mkdir -m 0755 "./${path##*/}"; } 2> "$work/error" || stop_here "$path"
		[ -z "$path" ] || set -- "$@" ".$path"
	done 3<<END
$directories
END
	while IFS=$tab read -r number origin mode owner path rest <&3; do
		content "$origin" "$path" "$number"
		{ enter_room "$path" && put "$new" "${path##*/}" "$mode" "$owner"; } 2> "$work/error" || stop_here "$path"
	done 3< "$work/changes"
	go_home
	checked=$(awk -F '\t' -v room="$room/" '{ match($5, /[^\/]*$/); print $9 "  ." substr($5, 1, RSTART - 1) room substr($5, RSTART) }' "$work/changes" | sha256sum -c 2>/dev/null) || {
		places | clear_rooms
		die "nothing was replaced. These files changed right after they were written; either another process is writing to their directory, or the disk or memory is faulty:$newline$(say "$checked" | sed -n "/: OK\$/!s,^\.\(.*/\)$room/\(.*\): .*,  \1\2,p")"
	}
	while IFS=$tab read -r number origin mode owner path rest <&3; do
		{ enter_room "$path" && mv -fT "./${path##*/}" "../${path##*/}"; } 2> "$work/error" || stop_here "$path"
		installed=$((installed + 1))
		set -- "$@" ".$path"
	done 3< "$work/changes"
	places | clear_rooms
	go_home
	if [ -z "$root" ] && command -v restorecon >/dev/null; then restorecon "$@" || warn "restorecon could not set the SELinux contexts; see above"; fi
	{ stat -c 'access %a %u:%g %n' -- "$@" && note_secrets; } >> "$set/installed" 2> "$work/error" || die "$set cannot be written; run it again"
}
# Which rights the files had, which of them a dry run may show later, and which rollback.sh must not open to others again.
note_secrets() {
	while IFS=$tab read -r _ origin _ _ path _ escape old sum old_mode old_owner _; do
		say "was $old_mode $old_owner .$path"
		if is_marked secret "$path" || [ "$escape" != - ]; then
			[ "$origin" != supplied ] && [ "$old" != "$sum" ] || say "secret .$path"
		elif [ "$origin" = bundle ]; then
			say "public $sum $path"
		fi
	done < "$work/changes"
}
finish_set() {
	rm -rf "$work"
	printf '' > "$set/done" && flush "$set/done" || die "$set cannot be written; run it again"
	[ -n "$root" ] || sync
}

# ---------------------------------------------------------------- after it
how_to_roll_back() { say "To restore the old files: $(call rollback.sh)"; }
validate() {
	[ -z "$root" ] || return 0
	bad=
	check_installed
	if { [ -z "$only" ] || touches /etc/drbd; } && [ -f ./etc/drbd.conf ] && command -v drbdadm >/dev/null; then
		# Without -d, drbdadm insists on the replication address, which a new node only has after its reboot.
		drbdadm -d dump > /dev/null || bad="$bad 'drbdadm dump'"
	fi
	[ -n "$bad" ] || return 0
	warn "the files are installed, but they fail validation:$bad (see above)"
	how_to_roll_back
	exit 1
}
next_steps() {
	missing=
	if [ -z "$root" ] && command -v "$packager" >/dev/null; then
		# shellcheck disable=SC2013 # one word a line
		for package in $(awk -F '\t' '$1 == "package" { print $2 }' "$here/MANIFEST"); do
			has_package "$package" || missing="$missing $package"
		done
	fi
	say "Next:"
	[ -z "$missing" ] || say "  - install the missing packages:$missing (see packages.txt)"
	activation | sed 's/^/  - /'
	say "  - check the installation: $(call verify.sh)"
	[ ! -f "$here/change.md" ] || { say "  - continue with $here/change.html (or change.md)"; return; }
	say "  - continue with $here/runbook.html (or runbook.md). It uses these scripts, which install.sh does not run:"
	awk -F '\t' '$1 == "step" && $5 ~ /\.sh$/ && ++n <= 3 { print "      steps/" $5 } END { if (n > 3) print "      and " n - 3 " more" }' "$here/MANIFEST"
}
tell_later() {
	forgotten_files
	competitors
	[ -z "$later" ] || say "Left for later; run install.sh again when this is resolved:$later"
	[ -z "${shut-}" ] || say "Left unchanged:$shut"
	[ -z "$forgotten" ] || say "Installed from an earlier bundle and not in this one. They are still in effect; remove what you do not need:$newline$forgotten"
	[ -z "$waiting" ] || say "These files have @SECRET(NAME)@ placeholders instead of secrets. To fill them in, run install.sh again with --secrets $(if [ -f "$here/secrets.gpg" ]; then typed "$here/secrets.gpg"; else say FILE; fi):$waiting"
}

# ---------------------------------------------------------------- the run
if [ -n "$dry" ]; then
	case ${TMPDIR-} in /*) ;; *) TMPDIR=/tmp ;; esac
	work=$(mktemp -d "$TMPDIR/clusterwright.XXXXXX") || die "cannot create a temporary directory in $TMPDIR"
else
	leave_tree
	said=$(make_state 2>&1) || die "cannot create $state: $said. Nothing was changed"
	lock
	make_work
	places | clear_rooms
	find_interrupted
fi
[ -z "$secret_file" ] || load_secrets "$secret_file"
open_seal || die "$why. Nothing was changed"
make_plan
check_cluster
check_age
check_drbd
check_disks
check_gates
check_pairs
strangers=$(name_strangers; filter_notice; drbd_notice; restart_notice)
if [ -n "$dry" ]; then
	while IFS=$tab read -r number origin mode owner path gate escape old sum old_mode old_owner source <&3; do
		content "$origin" "$path" "$number"
		case $origin in
			supplied) say "$root$path would be written; it is $source, and is not shown." ;;
			*) show_change ;;
		esac
	done 3< "$work/changes"
	[ -z "$strangers" ] || say "$strangers"
	[ -z "$refused" ] || say "install.sh would refuse this now:$refused"
	tell_later
	[ "$count" -gt 0 ] || say "Nothing would change: all files are installed."
	say "Nothing was changed (--dry-run)."
	exit 0
fi
[ -z "$refused" ] || die "refused; nothing was changed.$refused"
if [ -n "$shut" ] && [ -z "$going" ]; then die "refused; nothing was changed. These files cannot be replaced now; --keep-going leaves them alone and installs the others:$shut"; fi
if [ "$count" -eq 0 ]; then
	if [ -n "$interrupted" ]; then
		finish_set
		say "The interrupted run had already installed all files."
	else
		say "Nothing to change: all files of $node are installed."
	fi
	tell_later
	validate
	exit 0
fi
touched=" $(awk -F '\t' '{ printf "%s ", $5 }' "$work/changes")"
[ -z "$strangers" ] || say "$strangers"
[ -n "$root" ] || confirm "Install $(files "$count") of $node on this machine ($(uname -n))?"
progress="run it again to finish, or run rollback.sh to undo it"
back_up
write_files
finish_set
progress="all files are installed; check them with verify.sh"
say "Installed $(files "$count") of $node${root:+ in $root}. The old files are in $set"
tell_later
validate
[ -n "$only${CLUSTERWRIGHT_NEXT-}" ] || next_steps
