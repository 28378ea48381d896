# ---------------------------------------------------------------- what a running cluster cannot take
# The platform's startup_settings prints "NAME<tab>VALUE" for each setting that is read only at startup, and "node ID<tab>ADDRESSES" for each node.
# A third column may say more. A reload is "rejected" over the setting, or has "ignored" it without a word; it counts
# only for an "existing" link or node; it is read by the quorum "device"; or the line stands for a "link".
restart_notice() {
	[ -f ".$name_file" ] && [ -f "$payload/files$name_file" ] && [ "${there_name:-?}" != "?" ] || return 0
	{ startup_settings ".$name_file"; say ---; startup_settings "$payload/files$name_file"; } | awk -F '\t' '
		$0 == "---" { second = 1; next }
		!($1 in seen) { seen[$1]; names[++count] = $1 }
		{ if (second) new[$1] = $2; else old[$1] = $2; kind[$1] = $3 }
		END {
			for (i = 1; i <= count; i++) {
				name = names[i]
				both = name in old && name in new
				if (kind[name] == "link") { links++; kept += both }
				if (name ~ /^node / && !(name in old)) added++
				if (!both && (name ~ /^node / || kind[name] ~ /rejected|existing|link/)) continue
				if (old[name] "" == new[name] "") continue
				change = "\n  " name ": " (old[name] == "" ? "not set" : old[name])
				change = change " -> " (new[name] == "" ? "not set" : new[name])
				if (kind[name] == "rejected") rejected = rejected change
				else if (kind[name] == "device") device = device change
				else if (kind[name] !~ /ignored/) changes = changes change
				else changes = changes change " (a reload ignores this without a message)"
			}
			if (links && !kept) changes = changes "\n  every link is replaced; without an outage, one must remain"
			if (changes != "") print "If the cluster is running, these changes need an outage. They take effect only after it has been stopped on all nodes at once:" changes
			if (rejected != "") {
				print "A running corosync rejects the whole reload over these changes. Stop all nodes at once,"
				print "or remove the link with one reload and add it with another while a second link works:" rejected
			}
			if (device != "") {
				print "A reload does not reach corosync-qdevice. Then start, restart or stop it on each node:" device
			}
			if (added > 1) print "This adds " added " nodes at once. A running cluster may lose quorum before they join; add one at a time (see \"Add a node\" in the runbook)."
		}'
}

# The patch of lvm.conf keeps the rest of the file, but there can be only one filter.
filter_notice() {
	while IFS=$tab read -r number _ _ _ path _ <&3; do
		[ "$path" = /etc/lvm/lvm.conf ] && [ -f ".$path" ] || continue
		was=$(lvm_filter ".$path")
		case $was in '' | '[ "a/.*/" ]' | "$(lvm_filter "$work/$number")") ;; *) say "The filter in $root$path will be replaced. Check that the new one still accepts what this one did: $was" ;; esac
	done 3< "$work/changes"
}
lvm_filter() { sed -n 's/^[[:space:]]*filter[[:space:]]*=[[:space:]]*//p' "$1"; }
