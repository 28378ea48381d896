# shellcheck shell=sh disable=SC2154
# Updates with apt, after use_packages.
# shellcheck disable=SC2016 # The fields are for dpkg-query.
installed_packages() {
	dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n' |
		awk '$1 != "not-installed" && $1 != "config-files" { print $2, $3 }'
}

collected_packages() { awk '$1 == "Package:" { name = $2 } $1 == "Version:" { print name, $2 }' "$scratch/index"; }

# An interrupted update leaves unmet dependencies, which apt may repair only by installing.
apt_upgrade() { apt_get "$@" --fix-broken --no-remove --with-new-pkgs upgrade; }

# apt's dry run. Prints a line "missing: ..." for each obstacle.
try_updates() {
	if ! LC_ALL=C apt_upgrade --simulate > "$scratch/tried" 2>&1; then
		grep -E '^E: |Depends: |Breaks: ' "$scratch/tried" | sed 's/^ */missing: apt says: /' | grep . ||
			echo "missing: apt says: Error"
		return
	fi
	judge_simulation | grep -v '^note: apt will also upgrade'
	awk '$1 == "Inst" { sub(/:.*/, "", $2); print $2 }' "$scratch/tried" > "$scratch/coming"
	echo "note: packages to install: $(wc -l < "$scratch/coming")"
	name_kept_packages
}

# apt leaves out an update that it cannot install, and succeeds.
name_kept_packages() {
	apt-mark -c "$apt_conf" showhold > "$scratch/held"
	awk 'pass == 1 { own[$1] = $2; next } $1 in own { print $1, own[$1], $2 }' pass=1 "$scratch/own" pass=2 \
		"$scratch/collected" | while read -r name own collected; do
		if grep -qxF "$name" "$scratch/coming" || ! dpkg --compare-versions "$own" lt "$collected"; then
			continue
		elif grep -qxF "$name" "$scratch/held"; then
			echo "note: $name is on hold, and stays at $own"
		else
			echo "incomplete: apt keeps $name at $own, although the folder has $collected"
		fi
	done
}

install_updates() (
	export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
	# After an interruption, apt insists on this. It then judges whatever is still left.
	[ -z "$(ls /var/lib/dpkg/updates 2> /dev/null)" ] || dpkg --force-confold --configure -a || :
	apt_upgrade -qy -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold
)
