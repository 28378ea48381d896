# shellcheck shell=sh disable=SC2016 # The formats are apt's and dpkg's.
# Prints what is in the way of an upgrade to Debian 13, as lines of a word and a detail. It changes nothing.
set -e
held=$(apt-mark showhold)
for name in $held; do echo "held $name"; done

# Without release information, it also lists the sources that have never been fetched.
all=$(apt-get indextargets --no-release-info --format '$(REPO_URI) $(RELEASE)' 'Created-By: Packages')
debian=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian')
[ -n "$debian" ] || echo "no-sources -"
echo "$all" | sort -u | while read -r address suite; do
	case $suite in
	'' | trixie*) continue ;;
	bookworm | bookworm-updates | bookworm-security) ! echo "$debian" | grep -qxF -e "$address" -e '' || continue ;;
	esac
	echo "source $address $suite" | sed 's|//[^/]*@|//|'
done
grep -sl '^Pin:' /etc/apt/preferences /etc/apt/preferences.d/* | sed 's/^/pinned /'

packages=$(dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n')
echo "$packages" | awk '$1 !~ /^(installed|not-installed|config-files)$/ { print "unfinished", $2 }
	$1 != "installed" { next }
	$2 ~ /^((mariadb|mysql|mysql-community|redis|rabbitmq)-server|slapd|dovecot-core)$/ { print "converts", $2 }
	$2 ~ /^postgresql-[0-9]+$/ { print "postgresql", $2 }'
ssh=$(echo "$packages" | awk '$2 == "openssh-server" { print $3 }')
! dpkg --compare-versions "$ssh" lt-nl 1:9.2p1-2+deb12u7 || echo "old-ssh $ssh"
! grep -qs '^[[:space:]]*[a-z-]' /etc/sysctl.conf || echo "sysctl /etc/sysctl.conf"

# Directories on one file system share its room. Subvolumes and bind mounts have the same source.
room=$(df --output=source,avail -BM /usr /var/cache/apt /boot)
echo "$room" | awk 'BEGIN { split("/usr /var/cache/apt /boot", path); split("2000 1000 300", size) }
	NR > 1 { free[$1] = $NF + 0; need[$1] += size[NR - 1]; paths[$1] = paths[$1] " and " path[NR - 1] }
	END {
		for (disk in need) if (free[disk] < need[disk])
			print "space the file system of", substr(paths[disk], 6),
				"has", free[disk], "MiB free and needs", need[disk]
	}'
echo "end -"
