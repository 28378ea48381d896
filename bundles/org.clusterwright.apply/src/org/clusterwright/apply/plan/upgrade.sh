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

for need in /usr:2000 /var/cache/apt:1000 /boot:300; do
	free=$(df --output=avail -BM "${need%:*}")
	free=$(echo "$free" | tr -dc 0-9)
	[ "$free" -ge "${need#*:}" ] || echo "space ${need%:*} has $free MiB free and needs ${need#*:}"
done
echo "end -"
