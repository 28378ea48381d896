# ---------------------------------------------------------------- what a running cluster cannot take
# The platform's startup_settings prints "NAME<tab>VALUE" for each setting that is read only at startup, and "node ID<tab>ADDRESSES" for each node.
restart_notice() {
	[ -f ".$name_file" ] && [ -f "$here/files$name_file" ] && [ "${there_name-}" = "$cluster" ] || return 0
	{ startup_settings ".$name_file"; say ---; startup_settings "$here/files$name_file"; } | awk -F '\t' '
		$0 == "---" { second = 1; next }
		!($1 in seen) { seen[$1]; names[++count] = $1 }
		{ if (second) new[$1] = $2; else old[$1] = $2 }
		END {
			for (i = 1; i <= count; i++) {
				name = names[i]
				if (name ~ /^node / && !(name in old)) added++
				else if (name ~ /^node / && !(name in new)) continue
				else if (old[name] != new[name]) changes = changes "\n  " name ": " (old[name] == "" ? "not set" : old[name]) " -> " (new[name] == "" ? "not set" : new[name])
			}
			if (changes != "") print "If the cluster is running, these changes need an outage. They take effect only after it has been stopped on all nodes at once:" changes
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
