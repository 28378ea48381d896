# shellcheck shell=sh
# Asks a node which build steps are done, and what would stop the others. It changes nothing. Each function is a command
# for "ask", and BuildState reads what it prints.

show_step() { # its test
	timeout 60 sh -c "$1"
	case $? in
	0) printf '\ndone\n' ;;
	1) printf '\nundone\n' ;;
	*) return 1 ;;
	esac
}

# For a question on which only advice rests, so that its failure need not refuse the plan.
unchecked() { echo "unchecked $1, because $2 has failed"; }

rejects_key() { # a part of the key's name
	# The variable's fifth byte is its value.
	od -An -tu1 -j4 /sys/firmware/efi/efivars/SecureBoot-* 2> /dev/null | grep -qw 1 || return
	# "mokutil --disable-validation" leaves Secure Boot on and the kernel open.
	! grep -qsF '[none]' /sys/kernel/security/lockdown || return
	! { grep asymmetri /proc/keys; mokutil --list-enrolled; } 2> /dev/null | grep -qiF -e "$1"
}

# Whether the module, or one that it needs, is kept from loading. One that is loaded now is gone after a reboot.
is_forbidden() { # module
	commands=$(modprobe --show-depends "$1" 2> /dev/null)
	# Some packages wrap the loading in a command of their own.
	! echo "$commands" | grep -vE 'modprobe|insmod' | grep -qE '^install (.*[/ ;])?(true|false|exit|logger|:)( |$)' ||
		return 0
	case $commands in
	*insmod*) [ -d "/sys/module/$1" ] || ! grep -qsx 1 /proc/sys/kernel/modules_disabled || return 0 ;;
	esac
	grep -qsE "(^| )module_blacklist=([^ ]*,)?$1(,| |\$)" /proc/cmdline
}

show_forbidden_modules() { # names
	for module; do ! is_forbidden "$module" || echo "$module"; done
	echo end
}

show_module() { # name, and who signs it if it does not come with the kernel
	[ ! -d "/sys/module/$1" ] || { echo loaded; return; }
	signer=$2
	case $(modinfo -F filename "$1" 2> /dev/null) in
	*/extra/* | *updates/*) signer=$(modinfo -F signer "$1" | grep . || echo "$2") ;;
	esac
	if [ -n "$2" ] && rejects_key "$signer"; then
		echo rejected
	elif grep -qsx 1 /proc/sys/kernel/modules_disabled || is_forbidden "$1"; then
		echo forbidden
	elif modprobe --dry-run "$1" > /dev/null 2>&1; then
		echo ready
	elif find /lib/modules/ -name "$1.ko*" 2> /dev/null | grep -q .; then
		echo other_kernel
	else
		echo missing
	fi
}

# Of these units and all that they require. The files tell also of a unit whose package is still to come.
show_masked_units() { # full names
	set -f
	seen=
	while [ $# -gt 0 ]; do
		seen="$seen $*"
		required=$(timeout 20 systemctl show -p Id -p Requires -p BindsTo -- "$@" 2> /dev/null) ||
			unchecked "whether a unit that the cluster's units require is masked" "systemctl show"
		set --
		for unit in $(echo "$required" | sed -n 's/^[^=]*=//p'); do
			case "$seen $* " in *" $unit "*) ;; *) set -- "$@" "$unit" ;; esac
		done
	done
	for unit in $seen; do
		case $unit in *@*) seen="$seen ${unit%%@*}@.${unit##*.}" ;; esac
	done
	for unit in $seen; do
		for top in etc run; do
			# A link to /dev/null, or an empty file.
			[ ! -e "/$top/systemd/system/$unit" ] || [ -s "/$top/systemd/system/$unit" ] || echo "$top $unit"
		done
	done
	echo end
}

show_missing_devices() { # sbd's file, the design's watchdog if it has one, SBD's disks
	watchdog=${2:-$(sed -n 's/^ *SBD_WATCHDOG_DEV=\([^ ]*\).*/\1/p' "$1" 2> /dev/null | tail -n 1 | tr -d \"\')}
	if [ ! -c "${watchdog:=/dev/watchdog}" ]; then
		echo "watchdog $watchdog"
		grep -hs '^[[:alnum:]]' /etc/modules /etc/modules-load.d/*.conf | while read -r module _; do
			[ -d "/sys/module/$module" ] || is_forbidden "$module" || echo "at-boot $module"
		done
	fi
	shift 2
	for disk; do [ -b "$disk" ] || echo "disk $disk"; done
	echo end
}

show_other_firewalls() { # the design's
	for unit in ufw firewalld nftables iptables; do
		# Ubuntu enables the unit of ufw, which does nothing until this is set.
		[ $unit != ufw ] || grep -qs '^ENABLED=yes' /etc/ufw/ufw.conf || continue
		[ $unit != "$1" ] || continue
		# It fails for a disabled unit too. Before systemd 253, it has no word for one that is not installed.
		case $(LC_ALL=C systemctl is-enabled $unit 2>&1 | tail -n 1) in
		enabled | alias) echo $unit ;;
		*'unit file state'*'No such file or directory') ;;
		'' | *' '*) unchecked "whether another firewall starts at boot" "systemctl is-enabled" ;;
		esac
	done
	echo end
}

show_root_login() {
	settings=$(sshd -T 2> /dev/null) || unchecked "whether sshd lets root in, as live migration needs" "sshd -T"
	echo "$settings" | grep -ixE 'permitrootlogin (no|forced-commands-only)|deny(users|groups) root'
	echo end
}

# The name servers that come from the network settings, and go with them. A static resolv.conf stays.
show_name_servers() {
	file=/etc/resolv.conf
	case $(readlink -f $file) in
	*/systemd/*)
		file=/run/systemd/resolve/resolv.conf
		! grep -qsE '^ *(Fallback)?DNS *= *[^ ]' /etc/systemd/resolved.conf /etc/systemd/resolved.conf.d/*.conf || file=
		;;
	*/run/resolvconf/*)
		! grep -qs ^nameserver /etc/resolvconf/resolv.conf.d/head /etc/resolvconf/resolv.conf.d/base \
			/etc/resolvconf/resolv.conf.d/tail || file=
		;;
	*)
		if grep -qs '^# Generated by dhcpcd' $file; then
			! grep -qs ^nameserver $file.head $file.tail || file=
		elif ! grep -qs '^# Generated by NetworkManager' $file ||
			grep -qsE '^(dns *= *none|rc-manager *= *unmanaged|\[global-dns-domain)' \
				/etc/NetworkManager/NetworkManager.conf /etc/NetworkManager/conf.d/*.conf; then
			file=
		fi
		;;
	esac
	[ ! -f "$file" ] || awk '$1 == "nameserver" { print $2 }' "$file" || return
	echo end
}

show_errors() {
	{ grep . "$scratch/said" || echo "it did not end in time"; } | tail -n 3 | sed 's/^/error /'
}

# BuildProbe replaces these two if the design names repositories.
has_repositories=
write_repositories() { :; }

write_repository_file() { # its path on the node, its text
	case $1 in
	*.asc) copy=$scratch/${1##*/} ;;
	*) copy=$scratch/sources/${1##*/} ;;
	esac
	# apt reads keys as the user _apt.
	printf %s "$2" | sed "s,^Signed-By: .*/,Signed-By: $scratch/," > "$copy" && chmod 644 "$copy"
}

# Makes $scratch/sources with the repositories that the node will have: its own, and the design's in place of an earlier
# design's. If no design has any, the directory is not made, and the package manager's own setting holds.
stage_repositories() { # the node's files
	case "$has_repositories $*" in 1* | */clusterwright-*) ;; *) return 0 ;; esac
	mkdir "$scratch/sources" || return
	for file; do
		case $file in */clusterwright-*) continue ;; esac
		# A link, because the file may hold a login.
		[ ! -f "$file" ] || ln -sf "$file" "$scratch/sources/" || return
	done
	write_repositories
}

# The node's own lists may be empty or old, so fresh ones go into the scratch directory.
configure_apt() {
	mkdir -p "$scratch/lists/partial" "$scratch/cache/archives/partial" && chmod 755 "$scratch" || return
	cat > "$scratch/apt.conf" <<- END || return
		Dir::State::Lists "$scratch/lists"; Dir::Cache "$scratch/cache"; Dir::Log "$scratch";
		Dir::Cache::pkgcache "pkgcache.bin"; Acquire::Languages "none"; Acquire::Retries "1";
		#clear APT::Update::Pre-Invoke;
		#clear APT::Update::Post-Invoke;
		#clear APT::Update::Post-Invoke-Success;
	END
	stage_repositories /etc/apt/sources.list.d/* || return
	[ ! -d "$scratch/sources" ] || echo "Dir::Etc::SourceParts \"$scratch/sources\";" >> "$scratch/apt.conf"
}

search_apt() {
	configure_apt || return
	timeout 180 apt-get -c "$scratch/apt.conf" -qq update > "$scratch/said" 2>&1 || { show_errors; return; }
	# A repository that cannot be reached is only a warning, and matters only if a package is not found.
	apt-get -c "$scratch/apt.conf" -qq --simulate --no-upgrade install "$@" > "$scratch/tried" 2>&1 && return
	apt-cache -c "$scratch/apt.conf" policy "$@" > "$scratch/policy" || return
	awk '/^[^ ]/ { name = $1 } $1 == "Candidate:" && $2 != "(none)" { sub(/:$/, "", name); print name }' \
		"$scratch/policy" > "$scratch/offered"
	show_lacking "$@" || cat "$scratch/tried" >> "$scratch/said"
	[ ! -s "$scratch/said" ] || show_errors
}

search_dnf() {
	# With a copy of its cache, dnf fetches only what has changed. The two plugins would rewrite files in /etc.
	cp -a /var/cache/dnf "$scratch/cache" 2> /dev/null
	stage_repositories /etc/distro.repos.d/*.repo /etc/yum/repos.d/*.repo /etc/yum.repos.d/*.repo || return
	sources=
	[ ! -d "$scratch/sources" ] || sources=--setopt=reposdir=$scratch/sources
	timeout 240 dnf -qy --refresh --disableplugin=subscription-manager,product-id --setopt=cachedir="$scratch/cache" \
		--setopt=logdir="$scratch" --setopt=persistdir="$scratch" ${sources:+"$sources"} repoquery --provides \
		--whatprovides "$(echo "$*" | tr ' ' ,)" > "$scratch/provides" 2> "$scratch/said" || { show_errors; return; }
	cut -d ' ' -f 1 "$scratch/provides" > "$scratch/offered"
	show_lacking "$@" || :
}

show_lacking() { # Fails if none is.
	printf '%s\n' "$@" | grep -vxFf "$scratch/offered" | sed 's/^/lacks /' | grep .
}

make_scratch() {
	scratch=$(mktemp -d /var/tmp/clusterwright.XXXXXX) || return
	trap 'rm -rf "$scratch"' EXIT
	trap 'exit 1' HUP INT TERM PIPE
}

# Slow, so the repositories are searched only if a package is missing.
show_repositories() { # apt or dnf, the test of whether all packages are installed, their names
	tool=$1
	if ! sh -c "$2" > /dev/null 2>&1; then
		shift 2
		make_scratch && "search_$tool" "$@" || return
	elif [ "$tool" = apt ] && [ -n "$has_repositories" ]; then
		# apt stops working if the node lists the same repository with another key file. This fetches nothing.
		make_scratch && configure_apt || return
		apt-get -c "$scratch/apt.conf" --print-uris update > /dev/null 2> "$scratch/said" || show_errors
	fi
	echo end
}
