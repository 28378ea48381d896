# shellcheck shell=sh disable=SC2154
# Installs with dnf, from a directory of packages or from the node's repositories. $scratch is a private directory.
pool='' repositories=''
is_installed() { rpm --quiet -q --whatprovides "$1"; }

run_dnf() {
	[ -n "$pool" ] || { dnf "$@"; return; }
	dnf --disableplugin=subscription-manager,product-id --setopt=reposdir="$scratch/sources$repositories" \
		--setopt=cachedir="$scratch/cache" "$@"
}

# Files that were added by hand are in no index, so dnf gets each of them that the node lacks.
dnf_install() { # options and names
	[ -n "$pool" ] || { dnf install "$@"; return; }
	while read -r loose_name loose_file; do
		for word; do
			shift
			[ "$word" = "$loose_name" ] || set -- "$@" "$word"
		done
		set -- "$@" "$pool/$loose_file"
	done < "$scratch/loose"
	run_dnf install "$@"
}

# From here on, dnf sees only the packages in this directory.
use_packages() { # absolute directory
	pool=$scratch/pool
	mkdir "$scratch/sources" && ln -s "$1" "$pool" || return
	: > "$scratch/indexed"
	if [ -f "$pool/repodata/repomd.xml" ]; then
		printf '[bundle]\nname=The bundle\nbaseurl=file://%s\ngpgcheck=1\nrepo_gpgcheck=0\ngpgkey=file://%s\n' \
			"$pool" "$pool/repodata/keys.asc" > "$scratch/sources/bundle.repo"
		printf '%s\n' module_hotfixes=1 skip_if_unavailable=0 priority=1 >> "$scratch/sources/bundle.repo"
		cut -f 3 "$pool/COLLECTED" > "$scratch/indexed" || return
	fi
	(cd "$pool" && printf '%s\n' *.rpm) | grep -vxFf "$scratch/indexed" | while IFS= read -r file; do
		[ -f "$pool/$file" ] || continue
		# rpm says this of the same version and of a newer one.
		! LC_ALL=C rpm -U --test --nodeps --nosignature "$pool/$file" 2>&1 | grep -q 'is already installed' || continue
		rpm -qp --nosignature --qf '%{NAME} ' "$pool/$file" && echo "$file" || exit
	done > "$scratch/loose"
}

# After use_packages.
use_repositories_too() { repositories=,/etc/yum.repos.d; }

package_contents() { rpm -qlp --nosignature "$1"/*.rpm; } # directory

# dnf's dry run, with RPM's test of room and of conflicts. Prints a line "missing: ..." for each obstacle, and fails if
# there is one.
try_packages() ( # names
	export LC_ALL=C
	: > "$scratch/verdict"
	# With its check of signatures, even a test would import the keys.
	until [ $# = 0 ] || dnf_install -y --nogpgcheck --setopt=tsflags=test --setopt=logdir="$scratch" \
		--setopt=persistdir="$scratch" --setopt=strict=1 "$@" > "$scratch/tried" 2> "$scratch/said"; do
		sed -n 's/^No match for argument: //p' "$scratch/tried" > "$scratch/unknown"
		sed 's/^/missing: the package /' "$scratch/unknown" >> "$scratch/verdict"
		count=$#
		for name; do
			shift
			grep -qxF "$name" "$scratch/unknown" || set -- "$@" "$name"
		done
		[ $# = "$count" ] || continue
		explain_failure >> "$scratch/verdict"
		break
	done
	[ ! -f "$scratch/sources/bundle.repo" ] || [ -s "$pool/repodata/keys.asc" ] ||
		echo "missing: the vendors' keys, packages/repodata/keys.asc" >> "$scratch/verdict"
	# dnf either fails for a package that needs an older version of an installed one, or downgrades that.
	if grep -q '^missing: dnf says' "$scratch/verdict" || grep -qs '^Downgrading:' "$scratch/tried"; then
		name_newer_packages >> "$scratch/verdict"
	fi
	[ ! -f "$scratch/tried" ] || awk '/^[^ ]/ { is_listed = $0 == "Downgrading:" }
		is_listed && /^ [^ ]/ { print "note: dnf will downgrade", $1 }' "$scratch/tried" >> "$scratch/verdict"
	cat "$scratch/verdict"
	! grep -q '^missing: ' "$scratch/verdict"
)

explain_failure() {
	{ grep 'nothing provides' "$scratch/said" || grep -vE 'disable plugin|^-*$' "$scratch/said" || echo "Error"; } |
		sed "s,$pool/,packages/,g; s/^[- ]*/missing: dnf says: /" | awk '!seen[$0]++'
}

name_newer_packages() {
	LC_ALL=C rpm -U --test --nodeps --nosignature --nodigest "$pool"/*.rpm 2>&1 |
		sed -nE 's/.*package (.*)-([^-]+-[^-]+)\.[^.]+ \(which is newer than .*-([^-]+-[^-]+)\.[^.]+\).*/\1 \2 \3/p' |
		sort -u | head -n 3 | while read -r name own collected; do
		echo "note: this node is newer than the packages, so collect them again. It has $name $own" \
			"(collected: $collected)"
	done
}
