#!/bin/sh
# Describes a freshly installed machine, one fact to a line. It only reads, and needs no more than a minimal system has.
PATH=$PATH:/sbin:/usr/sbin LC_ALL=C
export PATH LC_ALL
exec < /dev/null 2> /dev/null
limited() {
	if command -v timeout > /dev/null; then timeout -s KILL 5 "$@"; else "$@"; fi
}
tagged() {
	awk -v tag="$1" '{ print tag, $0 }'
}

system() {
	uname -n | tagged name
	limited hostname -f | tagged full-name
	{ cat /etc/os-release || cat /usr/lib/os-release; } | tagged os
	tagged redhat < /etc/redhat-release
	if command -v systemd-detect-virt > /dev/null; then
		systemd-detect-virt --vm | grep -vx none | tagged virtual
	elif grep -qw hypervisor /proc/cpuinfo; then
		echo virtual unknown
	fi
	# Debian's package comes with a corosync.conf for one node on the loopback address.
	if grep -E '^[^#]*(ring[0-9]_addr|bindnetaddr)[[:space:]]*:' /etc/corosync/corosync.conf |
		grep -Eqv ':[[:space:]]*(127\.|localhost|::1$)'; then
		echo member /etc/corosync/corosync.conf
	elif [ -s /etc/cluster/cluster.conf ]; then
		echo member /etc/cluster/cluster.conf
	fi
	for file in /etc/netplan/*cloud-init*.yaml /etc/network/interfaces.d/*cloud-init* \
		/etc/NetworkManager/system-connections/cloud-init*; do
		[ ! -e "$file" ] || echo "cloud-init $file"
	done
	# With systemd-resolved, the first file names only its stub.
	cat /etc/resolv.conf /run/systemd/resolve/resolv.conf | awk '$1 == "nameserver" { print "dns", $2 }'
}

kind() {
	if [ -d bonding ]; then
		echo bond
	elif [ -d bridge ]; then
		echo bridge
	elif [ "$(cat type)" != 1 ] || [ -e wireless ] || [ -e phy80211 ] || [ -e device/physfn ]; then
		echo other
	elif [ -e device ]; then
		case $(readlink -f device) in
		*/usb*) echo usb ;;
		*) echo card ;;
		esac
	elif [ $(($(cat flags) & 128)) = 0 ]; then
		echo software
	else
		echo other
	fi
}

network() {
	for directory in /sys/class/net/*/; do
		cd "$directory" || continue
		name=${directory%/}
		name=${name##*/}
		# The kernel tells the carrier and the speed only of an interface that is up.
		echo "link $name $(kind) $(cat address),$(cat mtu),$(cat carrier),$(cat speed),$(cat bonding/mode)"
		for lower in $(cat bonding/slaves) brif/* lower_*; do
			lower=${lower#brif/}
			[ ! -e "/sys/class/net/${lower#lower_}" ] || echo "lower $name ${lower#lower_}"
		done
	done
	# A NIC in a bond shows the bond's address.
	cat /proc/net/bonding/* | awk '/^Slave Interface:/ { nic = $3 } /^Permanent HW addr:/ { print "permanent", nic, $4 }'
	ip -d -o link | tagged details
	ip -4 -o address | tagged address
	ip -4 route | grep '^default' | tagged route
}

# Prints why a disk is not blank, or "blank" if that is certain.
contents() {
	parts=$(limited lsblk -nro TYPE,MOUNTPOINT "$1") || { echo unreadable; return; }
	if echo "$parts" | grep -q ' /$'; then
		echo system
	elif echo "$parts" | grep -Eqvx '(disk|mpath) ?'; then
		echo used
	elif ! limited dd if="$1" of=/dev/null count=1; then
		# blkid would answer as it does for a blank disk.
		echo unreadable
	else
		found=$(limited blkid -p -o udev "$1")
		case $? in
		2) echo blank ;;
		0 | 8) echo "signature:$(echo "$found" | sed -En 's/^ID_(FS|PART_TABLE)_TYPE=//p' | head -n 1)" ;;
		*) echo unreadable ;;
		esac
	fi
}

disks() {
	limited lsblk -bdnro KNAME,TYPE,RO,RM,SIZE,LOG-SEC | while read -r name type fixed removable size sector; do
		case $name in drbd* | nbd* | rbd* | zd* | zram* | ram* | fd*) continue ;; esac
		[ "$type $fixed $removable" = "disk 0 0" ] || continue
		device=/dev/$(echo "$name" | tr '!' /)
		{
			echo "disk $name $size $sector $(contents "$device")"
			limited udevadm info --query=property --name="$device" | grep -E '^(ID_SERIAL|ID_WWN|DEVLINKS)=' |
				while read -r property; do echo "udev $name $property"; done
		} &
	done | cat
}

iscsi() {
	sed -n 's/^InitiatorName=/initiator /p' /etc/iscsi/initiatorname.iscsi
	for session in /sys/class/iscsi_session/session*; do
		connection=/sys/class/iscsi_connection/connection${session##*session}:0
		[ ! -d "$session" ] || echo "session $(cat "$session/targetname") $(cat "$connection/persistent_address")" \
			"$(cat "$connection/persistent_port") $(cat "$session/username")"
	done
}

printf '\nclusterwright begin\n'
system
network
disks
iscsi
echo clusterwright end
