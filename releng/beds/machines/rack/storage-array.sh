# shellcheck shell=sh
# Functions that set up LIO through configfs. The calls follow; each changes nothing if it is repeated.
top=/sys/kernel/config/target
modprobe -a loop target_core_iblock iscsi_target_mod
mkdir -p /var/target/pr /etc/target/pr /srv/luns

target() { # name
	group=$top/iscsi/$1/tpgt_1
	mkdir -p "$group"
	echo 0 > "$group/attrib/authentication"
	grep -qx 1 "$group/enable" || echo 1 > "$group/enable"
}

portal() { # MAC address, IP address, prefix, port
	nic=$(basename "$(dirname "$(grep -l "$1" /sys/class/net/*/address)")")
	ip address replace "$2/$3" dev "$nic"
	ip link set "$nic" up
	mkdir -p "$group/np/$2:$4"
}

initiator() { # name, CHAP user or nothing, password
	mkdir -p "$group/acls/$1"
	[ -n "$2" ] || return 0
	printf %s "$2" > "$group/acls/$1/auth/userid"
	printf %s "$3" > "$group/acls/$1/auth/password"
	echo 1 > "$group/attrib/authentication"
}

lun() { # serial number, bytes
	file=/srv/luns/$1
	truncate -s ">$2" "$file"
	device=$(losetup --nooverlap --find --show "$file")
	losetup --set-capacity "$device"
	store=$top/core/iblock_0/$1
	[ ! -d "$store" ] || return 0
	mkdir -p "$store"
	echo "udev_path=$device" > "$store/control"
	echo 1 > "$store/enable"
	echo "$1" > "$store/wwn/vpd_unit_serial"
	number=$(find "$group/lun" -mindepth 1 -maxdepth 1 | wc -l)
	mkdir "$group/lun/lun_$number"
	ln -s "$store" "$group/lun/lun_$number/store"
	for acl in "$group"/acls/*; do
		mkdir "$acl/lun_$number"
		ln -s "$group/lun/lun_$number" "$acl/lun_$number/lun"
	done
}
