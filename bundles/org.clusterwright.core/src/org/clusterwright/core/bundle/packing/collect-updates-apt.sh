# shellcheck shell=sh disable=SC2154,SC2034
# apt resolves for each node in turn, with that node's list as its own status.
collect_updates() { # files with repositories
	require apt-get "collect on Debian or Ubuntu, with the script from --script if need be"
	say "Reading the repositories"
	prepare_apt "$@"
	# Ubuntu would choose by the ID of this machine.
	echo 'APT::Get::Always-Include-Phased-Updates "true";' >> "$work/etc/apt.conf"
	apt-cache -c "$work/etc/apt.conf" dumpavail | versions > "$work/offered"
	action=upgrade
	for list in "$work"/etc/installed/*; do
		say "Collecting the updates for list ${list##*/}"
		echo "Dir::State::status \"$list\";" >> "$work/etc/apt.conf"
		download --with-new-pkgs
		versions < "$list" | awk 'pass == 1 { offered[$0]; next } pass == 2 { sub(/_.*/, "", $1); updated[$1]; next }
			!($0 in offered) && !($1 in updated) { print $1 }
			' pass=1 "$work/offered" pass=2 "$work/wanted" pass=3 - | note_unchecked
	done
}

versions() { awk '$1 == "Package:" { name = $2 } $1 == "Version:" { print name, $2 }'; }
