# shellcheck shell=sh
# Prints the program that updates this node. A system may also have the package manager of another, so its own is first.
show_package_manager() {
	case $(grep -hsE '^ID(_LIKE)?=' /etc/os-release) in
	*suse* | *sles*) set -- zypper ;;
	*debian* | *ubuntu*) set -- apt-get ;;
	*) set -- dnf yum zypper apt-get ;;
	esac
	for program; do
		! command -v "$program" > /dev/null || { echo "$program"; return; }
	done
	echo none
}
ask package-manager show_package_manager
