# shellcheck shell=sh
# Functions that describe a node's storage, one fact on each line. They change nothing. NodeStorage reads the lines.
# They need those of disk-content.sh.
set +ef
PATH=$PATH:/sbin:/usr/sbin
LC_ALL=C
export PATH LC_ALL

# Looks for the magic number of DRBD 8.4 or 9 in the last 4 KiB. blkid misses that of 8.4 in use, and after a crash.
has_metadata() { # device, its sectors
	dd if="$1" bs=4096 skip=$(($2 / 8 - 1)) count=1 iflag=direct 2>/dev/null | od -An -tx1 -j60 -N4 2>/dev/null |
		grep -q '83 74 02 6[bcd]'
}

# A file can be there without its device: ELRepo's drbd9x-utils creates /dev/drbd0 to /dev/drbd15.
lacks_device() { # device file
	[ -d /sys/dev/block ] && [ ! -e "/sys/class/block/${1##*/}" ] && numbers=$(stat -c '0x%t 0x%T' "$1") &&
		[ ! -e "/sys/dev/block/$((${numbers% *})):$((${numbers#* }))" ]
}

device() { # path
	[ -b "$1" ] || return 0
	real=$(readlink -f "$1")
	! lacks_device "$real" || return 0
	read -r sectors < "/sys/class/block/${real##*/}/size" || { echo "failed reading the size of $1"; return 0; }
	case $real in
	# A secondary cannot be read, and the attempt could make a promotion fail.
	/dev/drbd*) content=unknown ;;
	*) if has_metadata "$1" "$sectors"; then content=drbd; else content=$(tag "$1" -s TYPE -s PTTYPE); fi ;;
	esac
	echo "device $1 $real $((sectors * 512)) $content"
	[ "$content" != - ] || unsigned="${unsigned-} $1"
	missing=0
	[ ! -r "/sys/class/block/${real##*/}/md/degraded" ] || read -r missing < "/sys/class/block/${real##*/}/md/degraded"
	[ "$missing" = 0 ] || echo "degraded $1"
}

# DRBD's metadata is in the last 4 KiB of its partition. If the disk ends there too, blkid takes the metadata for the
# disk's, and reports no partition table.
disk_tag() { # disk, tag
	last=$(partx -gr -o END - "$1" 2>/dev/null | sort -n | tail -n 1)
	if [ $((${last:-0} * 512 + 4096)) -ge "$(blockdev --getsize64 "$1")" ]; then
		tag "$1" -s "$2" -n nodrbd
	else
		tag "$1" -s "$2"
	fi
}

# The devices that hold the root file system. That of a container may be on none.
below_root() {
	source=$(findmnt -nvo SOURCE /) || return
	[ ! -b "$source" ] || lsblk -snpro NAME "$source" 2>/dev/null
}

# Prints the first of the links that leads to a disk. Unlike the kernel's name, it outlasts a reboot.
show_link() { # path, real path, links
	link_of=$1 link_target=$2
	shift 2
	for link; do
		# shellcheck disable=SC3013 # dash and bash have -ef.
		[ ! "$link" -ef "$link_target" ] || { echo "link $link_of $link"; return; }
	done
}

disk() { # path
	[ -b "$1" ] || return 0
	real=$(readlink -f "$1")
	if ! sizes=$(blockdev --getsize64 --getss "$1" 2>/dev/null); then
		! lacks_device "$real" || return 0
		# A card reader without a card, or a BMC's virtual drive, has no size.
		read -r sectors < "/sys/class/block/${real##*/}/size" && [ "$sectors" = 0 ] ||
			echo "disk $1 $((${sectors:-0} * 512)) 512 free unknown unknown unknown"
		return 0
	fi
	described="${described-} $1"
	table=$(disk_tag "$1" PTTYPE)
	below=$(below_root) || echo "failed the search for the system's disks"
	holders=/sys/class/block/${real##*/}/holders
	holders=$([ ! -e "$holders" ] || ls "$holders") || echo "failed listing the users of $1"
	case " $(echo "$below" | tr '\n' ' ')" in
	*" $real "*) use=root ;;
	*) if [ -n "$holders" ]; then use=held; else use=free; fi ;;
	esac
	# shellcheck disable=SC2086  # two numbers, each on a line
	echo disk "$1" $sizes "$use" "$(disk_tag "$1" TYPE)" "$table" "$(disk_tag "$1" PTUUID)"
	show_link "$1" "$real" /dev/disk/by-id/wwn-* /dev/disk/by-id/* /dev/disk/by-path/*
	case $table in gpt | dos) ;; *) return 0 ;; esac
	entries=$(partx -gr -o NR,START,SECTORS,NAME - "$1" 2>/dev/null) || echo "failed partx $1"
	printf '%s\n' "$entries" | while read -r entry; do [ -z "$entry" ] || echo "partition $1 $entry"; done
}

all_disks() {
	disks=$(lsblk -dnpro NAME,TYPE) || echo failed lsblk
	for found in $(echo "$disks" | tr ' ' ,); do
		name=${found%,*}
		case ${found##*,}:$name in
		disk:/dev/drbd* | disk:/dev/nbd* | disk:/dev/rbd* | disk:/dev/zd* | disk:/dev/zram*) ;;
		disk:*) disk "$name" ;;
		esac
	done
}

# Only these lines of the configuration leave the node, because its options may hold a shared secret.
drbd() {
	events=
	configuration=
	[ ! -e /proc/drbd ] || { events=$(drbdsetup events2 --now) && [ -n "$events" ]; } || echo failed drbdsetup
	echo "$events"
	set -- /etc/drbd.d/*.res
	[ -e "$1" ] && command -v drbdadm >/dev/null || return 0
	if ! configuration=$(drbdadm dump-xml 2>/dev/null); then
		[ ! -e /proc/drbd ] || echo failed drbdadm dump-xml
		return 0
	fi
	echo "$configuration" | sed -nE '
		s/^ *<resource name="([^"]*)".*/resource \1/p
		s/^ *<host name="([^"]*)">$/host \1/p
		s/^ *<volume vnr="([0-9]*)".*/volume \1/p
		s/^ *<device minor="([0-9]*)".*/minor \1/p
		s/^ *<disk>([^<]*)<.*/backing \1/p
		s/^ *<(flexible-)?meta-disk[^>]*>([^<]*)<.*/meta-disk \2/p
		s/^ *<address .*port="([0-9]*)">([^<]*)<.*/address \2 \1/p
		s/^ *<option name="(transport|load-balance-paths)" value="([^"]*)".*/connection-option \1 \2/p'
	for backing in $(echo "$configuration" | sed -nE 's/^ *<disk>([^<]*)<.*/\1/p' | sort -u); do device "$backing"; done
}

# The calls that would make a running resource agree with its file, without their arguments.
adjustments() { # resource
	case $events in *"exists resource name:$1 "*) ;; *) return 0 ;; esac
	case $configuration in *"<resource name=\"$1\""*) ;; *) return 0 ;; esac
	calls=$(drbdadm -d adjust "$1" 2>/dev/null) || echo "failed drbdadm -d adjust $1"
	echo "$calls" | while read -r _ call _; do [ -z "$call" ] || echo "adjust $1 $call"; done
}

# No mount outlasts a reboot, whatever a mark says.
expired_marks() { # directory
	set -- "$1"/mounted-*
	[ ! -e "$1" ] || find "$@" ! -newermt "@$(sed -n 's/^btime //p' /proc/stat)" -printf 'expired %f\n' ||
		echo "failed reading the age of the marks"
}

lvm_volumes() {
	command -v lvs >/dev/null || return 0
	set -- --nolocking --foreign --noheadings --nosuffix --units b
	found=$(lvs "$@" -o vg_name,lv_name,lv_size 2>/dev/null) || echo failed lvs
	echo "$found" | sed -n 's/^ *\([^ ]\)/lv \1/p'
	found=$(pvs "$@" -o pv_name,pv_size,pe_start,vg_name 2>/dev/null) || echo failed pvs
	echo "$found" | while read -r name rest; do [ -z "$name" ] || echo "pv $(readlink -f "$name") $rest"; done
}

# The devices that are mounted, wherever that is.
in_use() {
	sources=$(findmnt -nrvo SOURCE) || echo failed findmnt
	for source in $(echo "$sources" | grep '^/dev/' | sort -u); do echo "in-use $(readlink -f "$source")"; done
}

# Prints how many bytes of its device a mounted file system leaves unused, or that a mount would hide files.
mounted() { # mount point
	if ! found=$(findmnt -nvo FSTYPE,SOURCE --mountpoint "$1"); then
		# It exits with 1 both for no mount and for an error, so it has to find the root.
		findmnt -n / > /dev/null || echo "failed findmnt"
		[ ! -d "$1" ] || [ -z "$(find "$1/" -xdev ! -type d -print -quit 2>&1)" ] || echo "own-files $1"
		return 0
	fi
	source=${found##* }
	case $found in
	ext[234]\ *)
		bytes=$(dumpe2fs -h "$source" 2>/dev/null |
			awk '/^Block count:/ { n = $3 } /^Block size:/ { printf "%.0f", n * $3 }') ;;
	xfs\ *)
		bytes=$(xfs_info "$1" 2>/dev/null |
			awk -F '[=, ]+' '$1 == "data" { printf "%.0f", $3 * $5 }') ;;
	gfs2\ *) bytes=$(stat -f -c '%b %S' "$1" | awk '{ printf "%.0f", $1 * $2 }') ;;
	*) bytes=unknown ;;
	esac
	unused=unknown
	if [ "$bytes" != unknown ]; then
		if [ -n "$bytes" ] && size=$(blockdev --getsize64 "$source"); then
			unused=$((size - bytes))
		else
			echo "failed reading the size of the file system at $1"
		fi
	fi
	echo "mounted $unused $(readlink -f "$source") $1"
}

# What Pacemaker manages. The rest of the CIB stays on the node, because it holds passwords.
managed() {
	stored=/var/lib/pacemaker/cib/cib.xml
	found=$(timeout 60 cibadmin --query --scope resources 2>/dev/null) || found=$([ ! -e $stored ] || cat $stored) ||
		echo "failed reading $stored"
	printf '%s\n' "$found" |
		grep -E '<primitive .*type="pgsql"|<nvpair .*name="(drbd_resource|device|vgname|config|pgdata)"' |
		sed 's/^ */cib /'
	# udev's links are used for labels and UUIDs, because a search would read every disk.
	printf '%s\n' "$found" | sed -nE '/<nvpair .*name="device"/ {
		s/.* value="([^"]*)".*/\1/
		s/&quot;//g
		s,^(UUID=|-U *|--uuid[= ]),/dev/disk/by-uuid/,
		s,^(LABEL=|-L *|--label[= ]),/dev/disk/by-label/,
		p
	}' | while read -r path; do [ ! -b "$path" ] || echo "cib-device $(readlink -f "$path")"; done
}
