# shellcheck shell=sh disable=SC2016,SC2154 # awk programs are in single quotes; the including script sets the rest
# ---------------------------------------------------------------- DRBD's minors, ports and backing disks
# Reads DRBD's files. For the resources of the host that has one of "names", prints: resource, volume, what, value.
drbd_program='
function found(what, value,    level, volume, scope) {
	volume = 0
	scope = "common"
	for (level = 2; level <= depth; level++) {
		if (section[level] == "volume") volume = title[level]
		else if (section[level] == "on" && ours[level]) scope = "own"
		else if (section[level] != "floating") return
	}
	if (what == "port") return port(value)
	if (!((volume, what) in values)) order[++count] = volume SUBSEP what
	if (scope == "own" || !((volume, what) in values)) values[volume, what] = value
}
function port(address) {
	sub(/.*:/, "", address)
	if (address ~ /^[0-9]+$/ && !index(ports " ", " " address " ")) ports = ports " " address
}
function statement() {
	if (section[1] != "resource" || !depth) return
	if (word[1] == "disk" && words == 2) found("disk", word[2])
	else if (word[1] == "address") found("port", word[words])
	else if (word[1] == "host" && word[2] in ourName && words > 3) port(word[words])
	else if (word[1] == "device" && (word[words - 1] == "minor" || sub(/^\/dev\/drbd/, "", word[words])))
		found("minor", word[words] + 0)
}
function enter(    i) {
	section[++depth] = word[1]
	title[depth] = word[2]
	ours[depth] = 0
	if (word[1] != "on") return
	hasHosts = 1
	for (i = 2; i <= words; i++) if (word[i] in ourName) ours[depth] = isHere = 1
}
function leave(    i, key) {
	if (!depth || --depth) return
	if (section[1] == "resource" && (isHere || !hasHosts)) {
		for (i = 1; i <= count; i++) { split(order[i], key, SUBSEP); print title[1], key[1], key[2], values[order[i]] }
		if (ports != "") print title[1], "-", "port", substr(ports, 2)
	}
	split("", values)
	count = isHere = hasHosts = 0
	ports = ""
}
BEGIN { OFS = "\t"; split(names, word, " "); for (i in word) ourName[word[i]] = 1 }
FNR == 1 { depth = words = 0 }
{
	rest = $0
	while (match(rest, /"([^"\\]|\\.)*"|#.*|[{};]|[^ \t\r{};"#]+/)) {
		token = substr(rest, RSTART, RLENGTH)
		rest = substr(rest, RSTART + RLENGTH)
		if (token ~ /^#/) break
		if (token !~ /^[{};]$/) { gsub(/"/, "", token); word[++words] = token; continue }
		if (token == "{") enter(); else if (token == "}") leave(); else statement()
		words = 0
	}
}'

# The same for a whole tree, with a fifth column that is equal for all names of one disk.
drbd_numbers() { # directory
	tree=$1
	set --
	[ ! -f "$tree/etc/drbd.conf" ] || set -- "$tree/etc/drbd.conf"
	patterns=$(sed -n 's/^[[:space:]]*include[[:space:]]*"\{0,1\}\([^";]*\).*/\1/p' "$@" < /dev/null)
	set -f
	for pattern in $patterns 'drbd.d/*.res'; do
		set +f
		case $pattern in /*) ;; *) pattern=/etc/$pattern ;; esac
		for name in "$tree"$pattern; do
			case " $* " in *" $name "*) ;; *) [ ! -f "$name" ] || set -- "$@" "$name" ;; esac
		done
	done
	[ $# -gt 0 ] || return 0
	numbers=$(awk -v names="$host ${host%%.*} $node $([ -n "$root" ] || uname -n)" "$drbd_program" "$@") || return 1
	say "$numbers" | while IFS=$tab read -r resource volume what value; do
		identity=$value
		if [ "$what" = disk ] && [ -b ".$value" ]; then identity=$(stat -L -c 'device %t:%T' ".$value"); fi
		[ -z "$resource" ] || printf '%s\t%s\t%s\t%s\t%s\n' "$resource" "$volume" "$what" "$value" "$identity"
	done
}

# Sets $reassigned to one line for each number or disk that the bundle moves. The files count, not the kernel: a
# resource that is down has data too.
compare_drbd() {
	on_node=$(drbd_numbers .) && in_bundle=$(drbd_numbers "$payload/files") || return 1
	reassigned=$(printf '%s\n' "$on_node" --- "$in_bundle" | awk -F '\t' '
		function lacks(list, others,    item, i) {
			split(others, item, " ")
			for (i in item) if (!index(" " list " ", " " item[i] " ")) return 1
			return 0
		}
		function items() { if ($3 == "port") return split($5, item, " "); item[1] = $5; return 1 }
		$0 == "---" { second = 1; next }
		NF < 5 { next }
		{ user = $1 ($2 == "-" || $2 == 0 ? "" : " volume " $2); what = $3 == "disk" ? "backing disk" : $3 }
		!second {
			name[user, $3] = $4
			had[user, $3] = $5
			for (i = items(); i > 0; i--) { owner[$3, item[i]] = user; owns[user, $3, item[i]] = 1 }
			next
		}
		# A resource gains or loses a port with each peer; only one that is replaced has moved.
		(user, $3) in had && ($3 == "port" ? lacks(had[user, $3], $5) && lacks($5, had[user, $3]) \
			: had[user, $3] != $5) {
			print "    " user ": " what " " name[user, $3] " -> " $4
		}
		{
			for (i = items(); i > 0; i--)
				if (($3, item[i]) in owner && !((user, $3, item[i]) in owns) && item[i] != "none")
					print "    " user " would get the " what " " ($3 == "port" ? item[i] : $4) " of " owner[$3, item[i]]
		}')
}

check_drbd() {
	reassigned=
	[ "$count" -gt 0 ] || return 0
	compare_drbd || die "DRBD's files in $root/etc cannot be read; are you root? Nothing was changed"
	[ -n "$reassigned" ] && [ -z "$reassigning" ] || return 0
	refuse "this bundle changes what identifies DRBD's data on this node:
$reassigned
  Put the node's minors, ports and disks into the design and export again. If the change is meant, use --reassign-drbd"
}
drbd_notice() {
	[ -n "$reassigned" ] && [ -n "$reassigning" ] || return 0
	say "DRBD changes on this node (--reassign-drbd). Delete the files of resources that are gone:$newline$reassigned"
}
