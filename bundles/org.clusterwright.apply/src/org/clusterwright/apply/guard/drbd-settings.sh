# shellcheck shell=sh
# Only DRBD 8 has the protocol in /proc/drbd. drbdsetup leaves out the defaults, such as protocol C.
show_drbd_settings() {
	found=$(show_file /proc/drbd) || exit
	case $found in
	"version: 8."*) ;;
	*) found=$(limited drbdsetup show) || exit ;;
	esac
	printf '%s\n' "$found" | sed '/shared-secret/d'
}
