# shellcheck shell=sh disable=SC2154
# apt resolves for an empty amd64 system. Of this machine it only takes the mirror, the proxy and the keys.
own_apt() { apt-get -c "$work/etc/apt.conf" "$@"; }

# The system's archives, at the mirror that this machine uses.
find_sources() {
	keyring=/usr/share/keyrings/$(echo "$origin" | tr '[:upper:]' '[:lower:]')-archive-keyring.gpg
	# shellcheck disable=SC2016 # The fields are for apt.
	apt-get indextargets --format '$(REPO_URI) $(RELEASE)' 'Created-By: Packages' "Origin: $origin" 'Component: main' |
		while read -r address release; do
			case $release in
			*-proposed*) continue ;;
			*-security | *-updates) pocket=-${release##*-} ;;
			*-*) continue ;;
			*) pocket= ;;
			esac
			echo "deb [signed-by=$keyring] $address $suite$pocket $components"
		done | sort -u | grep .
}

prepare_apt() { # files with repositories
	sources=$work/etc/apt/sources.list.d
	mkdir -p "$sources" "$work/lists/partial" "$work/archives/partial" "$work/empty/partial"
	[ $# -gt 0 ] || find_sources > "$sources/system.list" || die "apt on this machine knows no mirror of $origin." \
		"Run \"apt-get update\", or give a node's sources.list with --sources FILE"
	number=0
	for file; do
		number=$((number + 1))
		if grep -qi '^[^#]*Types:' "$file"; then kind=sources; else kind=list; fi
		(umask 077 && sed '1s/^\xef\xbb\xbf//; s/\r$//; /^ *deb  *cdrom:/d' "$file" > "$sources/given-$number.$kind")
	done
	! grep -hiE '^[^#]*(trusted|allow-(insecure|weak|downgrade-to-insecure)) *[=:]' "$sources"/* |
		grep -qviE '(trusted|insecure|weak) *[=:] *no' ||
		die "a source turns off the check of its signature. Remove that option, and name its key with signed-by"
	: > "$work/status"
	cat > "$work/etc/apt.conf" <<- END
		Dir::Etc::SourceList "/dev/null"; Dir::Etc::SourceParts "$sources"; Dir::Etc::Preferences "/dev/null";
		Dir::Etc::PreferencesParts "/dev/null"; Dir::State "$work"; Dir::State::Lists "$work/lists";
		Dir::State::status "$work/status"; Dir::Cache "$work"; Dir::Cache::archives "$work/archives"; Dir::Log "$work";
		Dir::Cache::pkgcache "cache.bin"; Dir::Cache::srcpkgcache "sources.bin"; APT::Sandbox::User "$(id -un)";
		#clear APT::Architectures;
		#clear APT::Update;
		#clear DPkg;
		APT::Architecture "amd64"; APT::Architectures { "amd64"; }; APT::Default-Release ""; Acquire::Languages "none";
		APT::Install-Recommends "true"; APT::Install-Suggests "false"; APT::Update::Error-Mode "any";
		APT::Get::AllowUnauthenticated "false"; Acquire::AllowInsecureRepositories "false";
		Acquire::AllowWeakRepositories "false"; Acquire::AllowDowngradeToInsecureRepositories "false";
	END
	own_apt update || die "apt cannot read or verify a repository; see above"
}

# For a package that no repository has, apt takes the user's file, and fetches what that needs.
offer_own_packages() {
	own_packages .deb | while IFS= read -r file; do
		name=$(dpkg-deb --field "$file" Package)
		! apt-cache -c "$work/etc/apt.conf" madison "$name" | grep -q . || continue
		put "$file" "$work/own/$name.deb"
		echo "APT::Sources::With { \"$work/own/$name.deb\"; };" >> "$work/etc/apt.conf"
		note_own "$name"
	done
}

has_sum() { [ -f "$1" ] && [ "SHA256:$(sha256sum < "$1" | cut -c 1-64)" = "$2" ]; }

# Afterward, apt takes these packages for installed.
action=install
download() { # options and names
	own_apt -qy --print-uris -o Acquire::ForceHash=SHA256 -o Dir::Cache::archives="$work/empty" "$action" "$@" \
		> "$work/said" || { cat "$work/said" >&2; die "apt cannot resolve the packages. If one is a vendor's," \
		"name its repository in the design, or put its file into $folder"; }
	grep -vE '/(work|\.collecting)/own/' "$work/said" |
		awk '/^\047/ { name = $2; sub(/_[0-9]+%3a/, "_", name); print $2, name, $4 }' > "$work/wanted"
	# apt would trust a file in its cache by its size.
	while read -r cached name sum; do
		! has_sum "$work/archives/$cached" "$sum" || continue
		rm -f "$work/archives/$cached"
		! has_sum "$folder/$name" "$sum" || put "$folder/$name" "$work/archives/$cached"
	done < "$work/wanted"
	own_apt -y --download-only "$action" "$@" || die "the download has failed; run it again to go on"
	while read -r cached name sum; do
		# Several nodes need the same update.
		[ ! -f "$work/new/$name" ] || continue
		# apt leaves the files of a local repository where they are.
		[ -f "$work/archives/$cached" ] || (cd "$work/archives" && own_apt -qq download "${name%%_*}")
		has_sum "$work/archives/$cached" "$sum" || die "$name is not the file that its repository has signed"
		put "$work/archives/$cached" "$work/new/$name"
		fields=$(dpkg-deb --field "$work/new/$name")
		printf '%s\nFilename: ./%s\nSize: %s\nSHA256: %s\n\n' "$fields" "$name" "$(wc -c < "$work/new/$name")" \
			"${sum#*:}" >> "$work/new/Packages"
		printf '%s\nStatus: install ok installed\n\n' "$fields" >> "$work/status"
	done < "$work/wanted"
}

# shellcheck disable=SC2086 # The names are single words.
collect_packages() { # files with repositories
	require apt-get "collect on Debian or Ubuntu, with the script from --script if need be"
	say "Reading the repositories"
	prepare_apt "$@"
	offer_own_packages
	if [ -n "$with_base" ]; then
		# The nodes may be older than the mirror, and then need some of these too.
		say "Collecting the base system"
		download --no-install-recommends '?essential' '?priority(required)' '?priority(important)' \
			'?exact-name(systemd-timesyncd)' '?exact-name(libpam-systemd)' '?exact-name(libnss-systemd)' \
			'?exact-name(locales)'
	fi
	say "Collecting the design's packages"
	[ -z "$lean" ] || download --no-install-recommends $lean
	download $packages
}
