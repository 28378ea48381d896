# shellcheck shell=sh disable=SC2016,SC2154 # awk programs are in single quotes; the variables are set above
usage="usage: $0 [fencing] [< SECRETS]
   or: $0 --replace [--dry-run] [--yes] [--leave-files PATHS] [--new-secret NAMES [--skip-device IDS]] [< SECRETS]
   or: $0 --check [--ended HOLDS]
The last two also take --since VERSION or --undo VERSION, and --cluster-owned NAMES."
mode='' dry='' yes='' leave='' renewed='' unasked='' since='' undo='' owned='' ended='' option=''
for word in "$@"; do
	case $option in
	'') ;;
	--new-secret) renewed=$renewed,$word ;;
	--skip-device) unasked=$unasked,$word ;;
	--since) since=$word ;;
	--undo) since=$word undo=1 ;;
	--cluster-owned) owned="^($(say "$word" | sed 's/[.+]/[&]/g; s/[*]/.*/g; s/,/|/g'))\$" ;;
	--ended) ended=$ended,$word ;;
	esac
	if [ -n "$option" ]; then
		case $word in '' | -*) die "$usage" ;; esac
		option=
		continue
	fi
	case $word in
	'') ;;
	fencing | --replace | --check) [ -z "$mode" ] || die "$usage"; mode=$word ;;
	--dry-run) dry=1 ;;
	--yes) yes=1 ;;
	--new-secret | --skip-device | --since | --undo | --cluster-owned | --ended) option=$word ;;
	--leave-files) leave=$leave, ;;
	/*) case $leave in *,) leave=$leave$word ;; *) die "$usage" ;; esac ;;
	*) die "$usage" ;;
	esac
done
# Only the first loads of a build take every secret as it is given.
case $mode in --*) keep=1 ;; *) keep= ;; esac
case $option$since in *[!0-9]*) die "$usage" ;; esac
[ -z "$dry$yes$renewed$unasked" ] || [ "$mode" = --replace ] || die "$usage"
[ -z "$ended" ] || [ "$mode" = --check ] || die "$usage"
[ -z "$since$owned" ] || [ -n "$keep" ] || die "$usage"
design_version() {
	sed -n 's/.* epoch="\([0-9]*\)".*/\1/p' "$1" | head -n 1
}
[ -r "$cib" ] || die "$cib is missing; install the bundle first"
# If install.sh was skipped on this node, the installed file would take the cluster back to an older design.
bundled=$(dirname "$0")/../files/${cib#/}
if [ -r "$bundled" ] && ! cmp -s "$bundled" "$cib"; then
	expected=$(design_version "$bundled")
	if [ -n "$expected" ]; then
		note="Note: $cib differs from the one in this bundle. The installed file is the one that is loaded."
	else
		# The bundle's copy is sealed.
		expected=$(sed -n 's/^config_version.//p' "$(dirname "$0")/../MANIFEST") note=
	fi
	[ "$(design_version "$cib")" = "$expected" ] ||
		die "$cib is not of version $expected, as this bundle is; run install.sh on this node first"
	[ -z "$note" ] || say "$note"
fi
cibadmin --query > /dev/null || die "Pacemaker is not running on this node"

early="@class='stonith' or contains(' $locking ', concat(' ', @id, ' '))"
late="/cib/configuration/resources/*[not($early)] | //group[$early]/primitive[not($early)]"
if [ -z "$keep" ]; then
	status=0
	said=$(cibadmin --query --xpath "$late" 2>&1 > /dev/null) || status=$?
	# Pacemaker says "no such object" with 105, and before 2.0 with 6.
	case $status in
	0) die "the cluster has resources already. To change them, run this with --replace" ;;
	6 | 105) ;;
	*) die "Pacemaker does not say whether the cluster has resources, so nothing was loaded: $said" ;;
	esac
fi

work=$(mktemp -d)
trap 'rm -rf "$work"; [ ! -t 0 ] || stty echo' EXIT
trap 'exit 130' INT TERM HUP
# Unlike die, this leaves the trap in place.
refuse() {
	printf '%s: %s\n' "$0" "$*" >&2
	exit 1
}
cp "$cib" "$work/cib.xml"
if [ "$mode" = fencing ]; then
	named='(@rsc | @with-rsc | @first | @then)'
	unused="//constraints/*[not($named) or ${named}[not(. = //resources//*[$early]/@id)]]"
	for path in "$unused" //tags //acls "$late"; do
		CIB_file=$work/cib.xml cibadmin --delete-all --force --xpath "$path"
	done
fi

# The CIB of the design that the cluster comes from. The bundle has it unless it is sealed, or was exported without
# --since. The node's own copy has just been replaced, but install.sh has kept it. The latest backup comes first.
earlier_cib() {
	{
		if [ -n "$undo" ]; then say "$(dirname "$0")/../../files$cib_path"
		else say "$(dirname "$0")/../back/files$cib_path"; fi
		for journal in "$backups"/*/journal; do
			[ ! -r "$journal" ] || awk -F '\t' -v path="$cib_path" -v old="${journal%/*}/old/" \
				'$1 == "file" && $6 == path { print old $2 }' "$journal"
		done | sort -r
	} | while IFS= read -r file; do
		if [ -r "$file" ] && [ "$(design_version "$file")" = "$since" ]; then
			say "$file"
			break
		fi
	done
}
base=
[ -z "$since" ] || base=$(earlier_cib)
[ -z "$since" ] || [ -n "$base" ] ||
	say "Note: The CIB of version $since is neither in this bundle nor in this node's backups. So a hold or an" \
		"attribute that only that version has set is kept."

# Secrets pass through pipes only: never through a file, an argument or the environment.
unset value design live before after patch given options
secrets() { # names
	if [ -t 0 ]; then
		for name in $1; do
			stty -echo
			printf 'Secret %s: ' "$name" >&2
			IFS= read -r value || value=
			stty echo
			echo >&2
			printf '%s=%s\n' "$name" "$value"
		done
	else
		LC_ALL=C awk -v file="standard input" "$read_secrets"
	fi
}
secrets_as_xml() {
	tr -d '\r' | sed 's/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g; s/"/\&quot;/g; s/\t/\&#9;/g' | awk '
		{
			name = substr($0, 1, index($0, "=") - 1)
			gsub(/ /, "", name)
			value[name] = substr($0, index($0, "=") + 1)
		}
		END {
			print "<secrets>"
			for (name in value) print "<secret name=\"" name "\" value=\"" value[name] "\"/>"
			print "</secrets>"
		}'
}
design=$(cat "$work/cib.xml") given='' device=''

outcome="Nothing was loaded"
read_cluster() {
	live=$(cibadmin --query) || refuse "Pacemaker does not answer. $outcome"
	case $live in *'<rsc_location'*' id="drbd-fence-by-handler'*)
		refuse "DRBD has fenced a peer, and loading would let its outdated data be promoted." \
			"Wait for the resync to finish. $outcome" ;;
	esac
}
merged() { # task
	printf '%s\n' "$live" "$design" "$given" | awk -v task="$1" -v template="$work/cib.xml" -v work="$work" \
		-v base="$base" -v undo="$undo" -v owned="$owned" -v keep="$keep" -v renewed="$renewed" -v ended="$ended" \
		-v device="$device" "$merge" || refuse "the CIB cannot be read. $outcome"
}
show() { # file, heading
	[ -s "$work/$1" ] || return 0
	say "$2"
	sed 's/^/  /' "$work/$1"
}
replace_with() { # CIB
	printf '%s\n' "$1" | cibadmin --replace --scope configuration --xml-pipe > /dev/null ||
		refuse "Pacemaker refused the configuration. $outcome"
}

read_cluster
if [ "$mode" = --check ]; then
	merged differences > "$work/differences"
	show differences "The cluster's configuration is not as the design has it:"
	[ ! -s "$work/differences" ] || refuse "end what is left from the change. To load the rest, run this with --replace"
	say "The cluster has the design's configuration."
	exit 0
fi

[ -z "$guessed" ] || [ -n "$dry" ] ||
	refuse "import has only guessed this: $guessed. Check that in the design, and delete it after 'guessed'. $outcome"
for element in ${unlisted:+utilization acl_target acl_group}; do
	case $live in *"<$element "*)
		grep -q "<$element " "$work/cib.xml" ||
			refuse "this would remove the cluster's $element, which import has not seen. Import its CIB. $outcome" ;;
	esac
done
for name in $(say "$renewed" | tr , ' '); do
	grep -Fq "@SECRET($name)@" "$work/cib.xml" || refuse "the CIB has no secret $name. $outcome"
done
missing=$(merged missing)
if [ -n "$missing" ]; then
	given=$(secrets "$(say "$missing" | sort)" | secrets_as_xml)
elif [ -p /dev/stdin ] && grep -Fq '@SECRET(' "$work/cib.xml"; then
	# gpg may still be asking for its passphrase, on the terminal that the question below needs.
	cat > /dev/null
fi
read_cluster
missing=$(merged missing)
[ -z "$missing" ] || refuse "no value for the secret $(say "$missing" | sort | head -n 1); nothing was loaded"
[ -z "$keep" ] || [ -n "$renewed" ] || ! grep -Fq '@SECRET(' "$work/cib.xml" ||
	say "The cluster keeps the passwords that it has. To load a new one, add --new-secret NAME."

touch "$work/removed" "$work/disguised" "$work/fence-devices" "$work/to-ask"
merged plan
if [ "$mode" != --replace ]; then
	grep -vE '^cluster: (dc-version|cluster-infrastructure|have-watchdog)=' "$work/kept" > "$work/own" 2> /dev/null || :
	show own "Kept from the running cluster:"
	after=$(merged merged)
	! schema_is_before "$schema" || raise_schema "$schema" || refuse "Pacemaker refused the schema $schema. $outcome"
	# In one step: loaded section by section, resources would start before their constraints exist.
	replace_with "$after"
	say "Loaded. Watch it start with crm_mon."
	exit 0
fi

# ---------------------------------------------------------------- predict
# Before 2.0.3, crm_mon has only --as-xml.
as_xml=--output-as=xml
! crm_mon --version 2>&1 | grep -Eq '^Pacemaker (1[.]|2[.]0[.][0-2])' || as_xml=--as-xml
assemble() { # configuration, status; writes input.xml
	{ cat "$work/head" "$work/$1" "$work/$2"; say '</cib>'; } > "$work/input.xml"
}
# crm_simulate copies its input to a file, so it gets the CIB with its secrets hidden. The digests of the parameters
# that resources were started with must match the hidden values, or each of them would seem to need a restart.
renew_digests() {
	assemble current status
	while read -r resource node; do
		CIB_file=$work/input.xml crm_resource --digests --resource "$resource" --node "$node" --output-as=xml \
			> "$work/digests" < /dev/null || continue
		awk -v resource="$resource" -v node="$node" '
			function renew(name, type) { if (type in hash) sub(" " name "=\"[^\"]*\"", " " name "=\"" hash[type] "\"") }
			pass == 1 { if ($1 == "<digest" && split($0, part, "\"") > 4) hash[part[2]] = part[4]; next }
			$1 == "<node_state" { onNode = index($0, " uname=\"" node "\"") }
			$1 == "<lrm_resource" { ofResource = index($0, " id=\"" resource "\"") }
			onNode && ofResource && / interval="0"/ {
				renew("op-digest", "all")
				renew("op-restart-digest", "nonreloadable")
			}
			{ print }' pass=1 "$work/digests" pass=2 "$work/status" > "$work/renewed"
		mv "$work/renewed" "$work/status"
	done < "$work/disguised"
}
# With --xml-file, crm_simulate would ignore a changed password.
simulate() { # configuration, status; writes CONFIGURATION.actions and CONFIGURATION.status
	assemble "$1" "$2"
	CIB_file=$work/input.xml CIB_shadow_dir=$work crm_simulate --live-check --simulate \
		--save-output "$work/output.xml" > "$work/simulation" 2>&1 < /dev/null || {
		tail -n 20 "$work/simulation" >&2
		refuse "crm_simulate fails on this configuration, so its effects are unknown. $outcome"
	}
	awk '/^Transition Summary:/ { found = 1; next } /^[^ ]/ { found = 0 }
		found && sub(/^ *\* /, "") { $1 = $1; print }' "$work/simulation" > "$work/$1.actions"
	sed -n '/^ *<status/,$p' "$work/output.xml" | sed '$d' > "$work/$1.status"
}
still_active() { # reads the XML of crm_mon; prints the removed resources that run
	awk 'pass == 1 { removed[$0] = 1; next }
		$1 == "<resource" && / active="true"/ {
			split($0, part, "\"")
			sub(/:[0-9]+$/, "", part[2])
			if (part[2] in removed && !seen[part[2]]++) printf " %s", part[2]
		}' pass=1 "$work/removed" pass=2 -
}
interrupts() { # files of actions
	awk 'pass == 1 { device[$0] = 1; next }
		$1 !~ /^(Start|Promote|Reload)$/ && !($2 in device) { found = 1 }
		END { exit !found }' pass=1 "$work/fence-devices" pass=2 "$@"
}

# Sets $patch to what turns $before into $after, or to nothing if they are the same.
make_patch() {
	differs=0
	patch=$(crm_diff_of "$before" --new "$after" --no-version) || differs=$?
	case $differs$patch in 0* | 1'<diff'*) ;; *) refuse "crm_diff failed. $outcome" ;; esac
	[ "$differs" = 1 ] || patch=
}
crm_diff_of() { # original, option, its XML, further option
	printf '%s\n' "$1" | {
		printf '%s\n' "$3" | crm_diff --original /dev/fd/3 "$2" /dev/fd/0 ${4:+"$4"}
	} 3<&0
}

before=$(merged current)
after=$(merged merged)
make_patch
show kept "Kept from the running cluster:"
if [ -z "$patch" ]; then
	[ -z "$renewed" ] || refuse "the cluster has this password already. If the devices have another, give that one"
	say "Nothing to change: the cluster has this configuration."
	exit 0
fi
show dropped "Removed, because the design does not have them:"
show lost "Lost, because their group or clone has a new name or is gone. Its members are no longer held by them:"

raises=
if schema_is_before "$schema"; then
	raises=1
	say "The CIB's schema is raised from $own_schema to $schema first, which every node's Pacemaker must have."
	sed "s/ validate-with=\"[^\"]*\"/ validate-with=\"$schema\"/" "$work/head" > "$work/raised"
	mv "$work/raised" "$work/head"
fi

ask_devices
renew_digests
simulate current status
show current.actions "The cluster has not settled. Even without this change, it is about to:"
: > "$work/stopping.actions"
state=status
if [ -s "$work/removed" ]; then
	simulate stopping status
	state=stopping.status
	monitor=$(CIB_file=$work/output.xml crm_mon "$as_xml") || refuse "crm_mon failed. $outcome"
	active=$(say "$monitor" | still_active)
	[ -z "$active" ] || refuse "Pacemaker would not stop these before they are removed:$active." \
		"End maintenance mode, manage them again or clear their failures first. $outcome"
	show stopping.actions "First, to stop what is removed, the cluster will:"
fi
simulate merged "$state"
show merged.actions "With the new configuration, the cluster will:"
: > "$work/released.actions"
if [ "$(cat "$work/merged")" != "$(cat "$work/released")" ]; then
	simulate released merged.status
	show released.actions "Later, when nothing is in maintenance mode or unmanaged any more, it will:"
fi
set -- "$work/stopping.actions" "$work/merged.actions" "$work/released.actions"
[ -n "$(cat "$@")" ] || say "Nothing will start, stop or move."
unfollowed=$(unfollowed_paths)
[ -z "$unfollowed" ] || say "Another device would hold $unfollowed, and this node has no current copy of those files."
if [ -n "$dry" ]; then
	say "Nothing was loaded (--dry-run)."
	exit 0
fi
[ -z "$unfollowed" ] || refuse "a service could start on empty or stale files. Follow \"runbook --since\" on the node" \
	"that runs it. To go on without those files, use --leave-files $unfollowed. $outcome"
if [ -z "$yes" ] && { [ -s "$work/lost" ] || interrupts "$@"; }; then
	# Standard input may have held the secrets.
	[ -t 0 ] || (: < /dev/tty) 2> /dev/null ||
		refuse "this may interrupt services, and there is no terminal to ask on. Use --yes to confirm. $outcome"
	printf 'This may interrupt services.\nType yes to continue: '
	if [ -t 0 ]; then read -r answer || answer=; else read -r answer < /dev/tty || answer=; fi
	case $answer in [Yy][Ee][Ss]) ;; *) refuse "stopped. $outcome" ;; esac
fi

# ---------------------------------------------------------------- load
version() { # attribute of the CIB
	printf '%s\n' "$live" | sed -n "s/^<cib\\( .*\\)* $1=\"\\([0-9]*\\)\".*/\\2/p"
}
require_unchanged() {
	read_cluster
	[ "$(version admin_epoch) $(version epoch)" = "$admin_epoch $epoch" ] ||
		refuse "the cluster's configuration has changed since it was read. $outcome. Run this again"
}
push() { # task
	require_unchanged
	before=$(merged current)
	after=$(merged "$1")
	make_patch
	[ -n "$patch" ] || return 0
	# A patch may leave elements in another order, and in a group that is the order of starting.
	if crm_diff_of "$(crm_diff_of "$before" --patch "$patch")" --new "$after" --no-version > /dev/null; then
		require_unchanged
		# Pacemaker refuses a patch whose target is not newer than the CIB. Since 3.0.2, a source would need
		# num_updates, which each change of the status outdates.
		target="<target admin_epoch=\"$admin_epoch\" epoch=\"$((epoch + 1))\" num_updates=\"0\"/>"
		printf '%s\n' "$patch" | sed "1s|\$|<version>$target</version>|" |
			cibadmin --patch --xml-pipe > /dev/null || {
			require_unchanged
			refuse "Pacemaker refused the configuration. $outcome"
		}
	else
		require_unchanged
		replace_with "$after"
	fi
	epoch=$((epoch + 1))
}

admin_epoch=$(version admin_epoch)
epoch=$(version epoch)
if [ -n "$raises" ]; then
	require_unchanged
	configured=$(say "$live" | sed -n '/<configuration/,/<\/configuration>/p')
	raise_schema "$schema" || refuse "Pacemaker refused the schema $schema. $outcome"
	# Whether that counts as a new epoch is up to Pacemaker, so the configuration itself is compared.
	read_cluster
	[ "$(say "$live" | sed -n '/<configuration/,/<\/configuration>/p')" != "$configured" ] || epoch=$(version epoch)
fi
if [ -s "$work/stopping.actions" ]; then
	push stopping
	outcome="The resources to be removed are disabled, and nothing else was loaded"
	say "Waiting for the removed resources to stop."
	crm_resource --wait < /dev/null || refuse "the cluster did not settle. $outcome"
fi
if [ -s "$work/removed" ]; then
	monitor=$(crm_mon "$as_xml") || refuse "crm_mon failed. $outcome"
	active=$(say "$monitor" | still_active)
	[ -z "$active" ] || refuse "these did not stop:$active. $outcome"
fi
push merged
say "Loaded. Watch it with crm_mon."
