# shellcheck shell=sh disable=SC2154,SC2034
# A list has no dependencies, so dnf fetches the newest version of all that a node has, for an empty system. What the
# node has already is then left out.
collect_updates() { # files with repositories
	prepare_dnf "$(cat "$work"/etc/installed/*)" "$@"
	say "Reading the repositories"
	own_dnf -q repoquery --latest-limit=1 --arch=x86_64,noarch,i686 --qf '%{name}-%{version}-%{release}.%{arch}' \
		> "$work/offered" || die "dnf cannot read a repository; see above"
	rpm_names < "$work/offered" > "$work/offered-names"
	for list in "$work"/etc/installed/*; do
		say "Collecting the updates for list ${list##*/}"
		collect_list "$list"
	done
	index_rpms
}

# Only a 32-bit package keeps its architecture, because an update may change between noarch and x86_64.
rpm_names() { sed -E 's/-[^-]+-[^-]+\.(x86_64|noarch)$//; s/-[^-]+-[^-]+\.i686$/.i686/' | sort -u; }

# shellcheck disable=SC2046 # The names are single words.
collect_list() { # file
	# The empty system has none of the node's module streams turned on.
	grep -E '\.module[+_]' "$1" | rpm_names | note_unchecked
	grep -vE '\.module[+_]' "$1" | rpm_names > "$work/names"
	grep -xFf "$work/offered-names" "$work/names" > "$work/wanted" ||
		die "the repositories have none of the packages in list ${1##*/}"
	grep -vxFf "$work/offered-names" "$work/names" > "$work/gone" || :
	note_unchecked < "$work/gone"
	if [ -s "$work/gone" ]; then
		own_dnf -q repoquery --qf '%{name}' --whatobsoletes "$(paste -sd , "$work/gone")" >> "$work/wanted"
	fi
	download --best $(cat "$work/wanted") || die "dnf has failed; see above. It needs every repository that the" \
		"nodes' packages come from. After a failed download, run it again to go on"
	(cd "$rpms" && printf '%s\n' *.rpm) | sed 's/\.rpm$//' | grep -vxFf "$1" | while IFS= read -r name; do
		[ -e "$work/new/$name.rpm" ] || put "$rpms/$name.rpm" "$work/new/$name.rpm"
	done
}
