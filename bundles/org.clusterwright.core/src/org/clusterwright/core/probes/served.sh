# shellcheck shell=sh
# Keeps the evidence of client checks: for each service, when it was last tried on this node.
served=/var/lib/clusterwright-apply/served
# The marks of the answers with which a service has failed. An HTTP 403, for one, is not wrong in itself.
# A port that took no connection is closed/ADDRESS/PORT, or shut/ADDRESS/PORT if its own node could connect.
# was/ADDRESS/PORT/GRADE/RANK tells how well a port answered before, so that another bad answer is no cure.
# site/ADDRESS/PORT/NAME is the host name by which it did so.
bad_answers=/var/lib/clusterwright-apply/bad-answers
# An empty file ID.design or ID.local for a check-command or a --check that has failed, and has not succeeded since.
failed_checks=/var/lib/clusterwright-apply/failed-checks

# How all services answered when the last command began, for the one that follows if it was cut off.
first_answers=/var/lib/clusterwright-apply/first-answers

# Of the cluster's resources and the applied design. To disable a resource, or to move it, changes neither.
configuration_digest() {
	{
		sed -n '/<resources/,/<\/resources>/p' /var/lib/pacemaker/cib/cib.xml |
			grep -Ev '</?meta_attributes|name="(target-role|is-managed|maintenance)"'
		cat "$served/../applied.cluster"
	} 2> /dev/null | cksum | cut -d ' ' -f 1
}

# note_own_check ID design|local passes|fails
note_own_check() {
	if [ "$3" = fails ]; then mkdir -p "$failed_checks" && touch "$failed_checks/$1.$2"; else rm -f "$failed_checks/$1.$2"; fi
}

# Prints the kinds of a service's own checks that still fail, each after a blank.
failed_checks_of() {
	for kind in design local; do
		[ ! -f "$failed_checks/$1.$kind" ] || printf ' %s' "$kind"
	done
}

# note_served ID answers|fails|unchecked [MARKS]
# A port that answers does not end the failure of an own check.
note_served() {
	if [ "$2" = fails ] || [ -z "$(failed_checks_of "$1")" ]; then
		mkdir -p "$served" && echo "$(date +%s) $2 $(configuration_digest)" > "$served/$1"
	fi
	if [ -n "${3-}" ]; then mkdir -p "$bad_answers" && echo "$3" > "$bad_answers/$1"; else rm -f "$bad_answers/$1"; fi
}

# accept_answers [ID...]   of all services if none is named
accept_answers() (
	set +f
	[ ! -f "$first_answers" ] || : > "$first_answers"
	[ $# -gt 0 ] || set -- "$served"/*
	for id; do
		rm -f "$bad_answers/${id##*/}" "$failed_checks/${id##*/}.design" "$failed_checks/${id##*/}.local"
		[ ! -f "$served/${id##*/}" ] || sed -i 's/ fails / unchecked /' "$served/${id##*/}"
	done
)

keep_first_answers() (umask 077 && mkdir -p "${first_answers%/*}" && printf '%s\n' "$1" > "$first_answers")
show_first_answers() { [ ! -f "$first_answers" ] || cat "$first_answers"; }

# Prints "served ID SECONDS OUTCOME same|changed [design] [local]" for each.
show_served() (
	[ -d "$served" ] || exit 0
	set +f
	now=$(configuration_digest)
	for file in "$served"/*; do
		IFS=' ' read -r time outcome digest 2> /dev/null < "$file" || continue
		[ "$digest" = "$now" ] && state=same || state=changed
		echo "served ${file##*/} $time $outcome $state$(failed_checks_of "${file##*/}")"
	done
)
