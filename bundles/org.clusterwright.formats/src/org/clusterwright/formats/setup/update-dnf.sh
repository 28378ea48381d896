# shellcheck shell=sh disable=SC2154
# Updates with dnf, after use_packages.
installed_packages() { rpm -qa --qf '%{NAME} %{VERSION}-%{RELEASE}\n' | sed '/^gpg-pubkey /d'; }

collected_packages() { sed -nE 's/^file\t.*\t(.*)-([^-]+-[^-]+)\.[^.]+\.rpm$/\1 \2/p' "$pool/COLLECTED"; }

# Without --best, dnf may leave out an update that it cannot install, and succeed.
dnf_upgrade() {
	if [ -n "$partial" ]; then set -- --nobest "$@"; else set -- --best "$@"; fi
	run_dnf -y "$@" upgrade
}

# dnf's dry run, with RPM's test of room and of conflicts. Prints a line "missing: ..." for each obstacle.
try_updates() {
	# With its check of signatures, even a test would import the keys.
	if LC_ALL=C dnf_upgrade --nogpgcheck --setopt=tsflags=test --setopt=logdir="$scratch" \
		--setopt=persistdir="$scratch" > "$scratch/tried" 2> "$scratch/said"; then
		awk '/^(Install|Upgrade) +[0-9]+ Package/ { count += $2 }
			END { print "note: packages to install:", count + 0 }' "$scratch/tried"
	else
		explain_failure
	fi
}

install_updates() { dnf_upgrade; }
