# shellcheck shell=sh disable=SC2154
# Installs with apt, from a directory of packages or from the node's repositories. $scratch is a private directory,
# and $required names the design's packages.
apt_conf=
apt_get() { apt-get ${apt_conf:+-c "$apt_conf"} "$@"; }
is_installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2> /dev/null)" = installed ]; }

# The collector's index as far as its files are there, and entries for the files that were added by hand.
index_packages() (
	cd "$1" || exit
	printf '%s\n' ./*.deb > "$scratch/debs"
	: > "$scratch/indexed"
	[ ! -f Packages ] || indexed=$scratch/indexed awk '
		pass == 1 { there[$0]; next }
		match($0, /\nFilename: [^\n]*/) && (file = substr($0, RSTART + 11, RLENGTH - 11)) in there {
			print $0 "\n"
			print file > ENVIRON["indexed"]
		}' pass=1 "$scratch/debs" pass=2 RS= Packages || exit
	grep -vxFf "$scratch/indexed" "$scratch/debs" | while IFS= read -r file; do
		[ -f "$file" ] || continue
		dpkg-deb --field "$file" | grep . || exit
		printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "$file" "$(wc -c < "$file")" \
			"$(sha256sum < "$file" | cut -c 1-64)"
	done
)

# From here on, apt sees only the packages in this directory. The node's own lists stay as they are.
use_packages() { # absolute directory
	mkdir "$scratch/repository" "$scratch/sources" "$scratch/lists" "$scratch/lists/partial" || return
	ln -s "$1" "$scratch/repository/pool" || return
	index_packages "$1" > "$scratch/index" || return
	sed 's,^Filename: \./,Filename: pool/,' "$scratch/index" > "$scratch/repository/Packages" || return
	# The vendors' signatures were checked when the files were collected, and checksums have covered them since.
	echo "deb [trusted=yes] file:$scratch/repository ./" > "$scratch/sources/00-bundle.list"
	apt_conf=$scratch/apt.conf
	cat > "$apt_conf" <<- END || return
		Dir::Etc::SourceList "/dev/null"; Dir::Etc::SourceParts "$scratch/sources"; Dir::State::Lists "$scratch/lists";
		Dir::Cache::pkgcache "$scratch/cache"; Dir::Cache::srcpkgcache ""; Dir::Log::Planner "/dev/null";
		APT::Sandbox::User "root"; APT::Default-Release ""; Acquire::Languages "none"; Acquire::Retries "0";
		#clear APT::Update::Pre-Invoke;
		#clear APT::Update::Post-Invoke;
		#clear APT::Update::Post-Invoke-Success;
	END
	apt_get -qq update
}

# After use_packages.
use_repositories_too() {
	for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
		[ ! -f "$file" ] || cp "$file" "$scratch/sources/" || return
	done
	apt_get -qq update
}

package_contents() { # directory
	for file in "$1"/*.deb; do dpkg-deb --fsys-tarfile "$file" | tar -t; done | sed 's/^\.//'
}

# apt's dry run. Prints a line "missing: ..." for each obstacle, and fails if there is one.
try_packages() ( # names
	LC_ALL=C apt-cache -c "$apt_conf" policy "$@" 2> /dev/null |
		awk '/^[^ ]/ { name = $1 } $1 == "Candidate:" && $2 != "(none)" { sub(/:$/, "", name); print name }' \
		> "$scratch/asked"
	printf '%s\n' "$@" | grep -vxFf "$scratch/asked" | sed 's/^/missing: the package /' > "$scratch/verdict"
	if simulate; then judge_simulation; else explain_failure; fi >> "$scratch/verdict"
	cat "$scratch/verdict"
	! grep -q '^missing: ' "$scratch/verdict"
)
simulate() { LC_ALL=C xargs apt-get -c "$apt_conf" --simulate install < "$scratch/asked" > "$scratch/tried" 2>&1; }

# apt only names the first level of what it cannot install. Asked for those packages too, it names the next.
explain_failure() {
	: > "$scratch/reasons"
	while :; do
		awk '/^ [^ ]+ : / { name = $1; sub(/^ [^ ]+ :/, "") } !/^ / { name = "" }
			name != "" { $1 = $1; line = line " " $0; if ($NF != "or") { print name line; line = "" } }' \
			"$scratch/tried" >> "$scratch/reasons"
		awk '/not going to be installed/ { print $3 }' "$scratch/reasons" | grep -vxFf "$scratch/asked" \
			> "$scratch/deeper" || break
		cat "$scratch/deeper" >> "$scratch/asked"
		! simulate || break
	done
	{ grep -vE 'not going to be installed|Recommends: ' "$scratch/reasons" || grep . "$scratch/reasons" ||
		grep '^E: ' "$scratch/tried" || echo "Error"; } | sort -u | sed 's/^/missing: apt says: /'
	name_newer_packages
}

# Packages of one source need each other's exact version, and apt blames the one that it cannot install.
name_newer_packages() {
	# shellcheck disable=SC2016 # The fields are for dpkg-query.
	dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n' > "$scratch/installed"
	awk 'pass == 1 { if ($1 == "installed") own[$2] = $3; next }
		$1 == "Package:" { name = $2 }
		$1 == "Version:" && name in own && own[name] != $2 { print name, own[name], $2 }
		' pass=1 "$scratch/installed" pass=2 "$scratch/index" | while read -r name own collected; do
		! dpkg --compare-versions "$own" gt "$collected" || echo "$name $own (collected: $collected)"
	done | head -n 3 | sed 's/^/note: this node is newer than the packages, so collect them again. It has /'
}

# Debian would start a package's services at once, beside Pacemaker. An upgrade must not stop one either. But the
# server of a package that apt removes has to stop, or it would keep its port.
# shellcheck disable=SC2016 # The policy expands these.
policy_for() { # names
	printf '#!/bin/sh\n# Only until the packages of the cluster are installed.\n[ "$1" != --quiet ] || shift\n'
	LC_ALL=C apt_get --simulate install "$@" 2> /dev/null | awk '$1 == "Remv" { print $2 }' | xargs -r dpkg-query -L |
		sed -nE 's,^(/etc/init\.d|.*/systemd/system)/([A-Za-z0-9@._-]+)$,[ "$1 $2" != "\2 stop" ] || exit 0,p'
	echo 'exit 101'
}

judge_simulation() {
	# Packages of one source often need each other's exact version. Without the newer sibling, apt removes the old one.
	awk '$1 == "Inst" && $3 ~ /^\[/ { print $2 }' "$scratch/tried" > "$scratch/upgraded"
	# shellcheck disable=SC2016 # The field is for dpkg-query.
	xargs -r dpkg-query -W -f '${source:Package}\n' < "$scratch/upgraded" > "$scratch/families"
	awk '$1 == "Remv" { print $2 }' "$scratch/tried" | while read -r name; do
		if grep -qxF "$(dpkg-query -W -f '${source:Package}' "$name")" "$scratch/families" &&
			! apt-cache -c "$apt_conf" madison "$name" | grep -q .; then
			echo "missing: a newer $name, without which apt would remove it; collect again with --also $name"
		elif echo " $required " | grep -qF " $name "; then
			echo "missing: a way to keep $name, which the design needs and apt would remove"
		else
			echo "note: apt will remove $name"
		fi
	done
	[ ! -s "$scratch/upgraded" ] || echo "note: apt will also upgrade $(xargs < "$scratch/upgraded")"
	awk -v free="$(df -Pk /usr 2> /dev/null | awk 'NR == 2 { print $4 }')" '
		pass == 1 { if ($1 == "Inst" && $3 !~ /^\[/) new[$2]; next }
		$1 == "Package:" { name = $2 }
		$1 == "Installed-Size:" && name in new { size += $2 }
		END { if (free != "" && size > free) printf "missing: %d MiB of room in /usr\n", (size - free) / 1024 + 1 }
		' pass=1 "$scratch/tried" pass=2 "$scratch/index"
}
