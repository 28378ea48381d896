# shellcheck shell=sh disable=SC2154
# dnf resolves for an empty x86_64 system. Of this machine it only takes the repositories, the proxy and the keys.
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else unshare --map-root-user "$@"; fi; }

own_dnf() {
	as_root dnf -y --noplugins --installroot="$work/root" --releasever="$release" --forcearch=x86_64 --refresh \
		--setopt=reposdir="$sources" --setopt=varsdir=/etc/dnf/vars --setopt=module_platform_id="platform:el$release" \
		--disableexcludes=main --setopt=strict=1 --setopt=install_weak_deps=1 --setopt='*.gpgcheck=1' \
		--setopt='*.skip_if_unavailable=0' ${add_ons:+--enablerepo="$add_ons"} "$@"
}
download() { own_dnf install --downloadonly --destdir="$rpms" "$@"; } # names

prepare_dnf() { # what is asked for, then files with repositories
	asked=$1
	shift
	require dnf "collect on EL$release, with the script from --script if need be"
	require createrepo_c "install it for the index that dnf needs at the site"
	sources=$work/etc/yum.repos.d
	if [ $# = 0 ]; then
		grep -qs "^PLATFORM_ID=.platform:el$release.\$" /etc/os-release ||
			die "this machine is not EL$release. Give the .repo files of one that is, each with --sources FILE"
		set -- /etc/yum.repos.d/*.repo
	fi
	# What an interrupted run has fetched for other packages stays out.
	rpms=$work/rpms-$(echo "$stack $asked" | cksum | cut -d ' ' -f 1)
	mkdir -p "$sources" "$rpms"
	number=0
	for file; do
		number=$((number + 1))
		(umask 077 && sed '1s/^\xef\xbb\xbf//; s/\r$//' "$file" > "$sources/given-$number.repo")
	done
	# A package that the design names itself may be in either add-on.
	usual_add_ons='(rhel-[0-9]+-for-x86_64-)?(highavailability|resilientstorage)(-rpms)?'
	add_ons=$(sed -nE "s/^\\[($usual_add_ons|$needed_add_ons)\\].*/\\1/p" "$sources"/*.repo | paste -sd ,)
}

collect_packages() { # files with repositories
	prepare_dnf "$with_base $packages" "$@"
	own_packages .rpm | while IFS= read -r file; do
		name=$(as_root rpm --root "$work/root" -qp --nosignature --qf '%{NAME}' "$file")
		ln -s "$file" "$work/own/own+$name.rpm"
		note_own "$name"
	done
	set -- "$work"/own/*.rpm
	[ -f "$1" ] || set --
	say "Collecting the design's packages"
	# shellcheck disable=SC2086 # The names are single words.
	download "$@" $packages || die "dnf has failed; see above. It needs every repository that \"Packages\" in the" \
		"runbook names. After a failed download, run it again to go on"
	rm -f "$rpms"/own+*
	if [ -n "$with_base" ]; then
		# The nodes may be older than the mirror, and then need some of these too.
		say "Collecting the base system"
		download @core 2> "$work/said" || grep 'is not available' "$work/said" || die "$(cat "$work/said")"
	fi
	for file in "$rpms"/*.rpm; do
		[ ! -f "$file" ] || put "$file" "$work/new/"
	done
	index_rpms
}

index_rpms() {
	set -- "$work/new"/*.rpm
	[ -f "$1" ] || return 0
	! as_root rpmkeys --root "$work/root" --checksig "$work/new"/*.rpm | grep -v 'signatures OK$' ||
		die "no key of their repositories has signed these packages. Delete $folder/.collecting, and try again"
	createrepo_c --quiet --no-database --simple-md-filenames --general-compress-type gz "$work/new"
	as_root rpm --root "$work/root" -q gpg-pubkey --qf '%{DESCRIPTION}\n' > "$work/new/repodata/keys.asc"
}
