# shellcheck shell=sh disable=SC2154 # The script that includes this sets $work, $admin_epoch, $epoch and $conflict.
# Turns the live configuration, which is $work/before, into $work/after.
cd "$work" || exit 1
require_unchanged() {
	head=$(cibadmin --query --xpath /cib --no-children)
	case $head in *" admin_epoch=\"$admin_epoch\""*) ;; *) exit "$conflict" ;; esac
	case $head in *" epoch=\"$epoch\""*) ;; *) exit "$conflict" ;; esac
}
crm_diff --no-version --original before --new after > changes || [ -s changes ]
# A patch may leave elements in another order, and in a group that is the order of starting.
if crm_diff --original before --patch changes > patched 2> /dev/null &&
	crm_diff --no-version --original patched --new after > /dev/null; then
	require_unchanged
	# Pacemaker refuses a patch whose target is not newer than the CIB. Since 3.0.2, a source would need num_updates,
	# which each change of the status outdates.
	target="<target admin_epoch=\"$admin_epoch\" epoch=\"$((epoch + 1))\" num_updates=\"0\"/>"
	sed "1s|\$|<version>$target</version>|" changes | cibadmin --patch --xml-pipe > /dev/null || {
		require_unchanged
		exit 1
	}
else
	require_unchanged
	cibadmin --replace --scope configuration --xml-file after > /dev/null
fi
