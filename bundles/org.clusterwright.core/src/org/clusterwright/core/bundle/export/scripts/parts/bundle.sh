sums_program='
length($0) < 67 || substr($0, 65, 2) != "  " || substr($0, 1, 64) ~ /[^0-9a-f]/ { print "SHA256SUMS line " NR " is damaged"; bad = 1; next }
{
	path = substr($0, 67)
	if (path ~ /^\// || ("/" path "/") ~ /\/(\.|\.\.|)\// || path ~ /[\\\001-\037\177]/) { print "SHA256SUMS lists a path outside the bundle: " path; bad = 1 }
	if (path in seen) { print "SHA256SUMS names " path " twice"; bad = 1 }
	seen[path] = 1
}
END {
	if (!NR) { print "SHA256SUMS is empty"; bad = 1 }
	exit bad
}'
# SHA256SUMS; what sha256sum -c says of it; a line; what is there.
compare_program='
pass == 1 { want[substr($0, 67)]; next }
pass == 2 && $0 == "---" { pass = 3; next }
pass == 2 { if (sub(/: OK$/, "")) fine[$0]; next }
{ path = substr($0, 3); there[path] = substr($0, 1, 1) }
/^L/ { print path " is a symbolic link; a bundle has none"; bad = 1 }
# What somebody keeps beside the scripts, such as the output of a dry run, harms nothing: nobody looks for it.
!/^L/ && !(path in want) && (path ~ /\// || path == "secrets.gpg") { print path " is not part of the bundle: SHA256SUMS does not list it"; bad = 1 }
END {
	for (path in want) {
		if (path in fine && path in there) continue
		bad = 1
		if (!(path in there)) print path " is missing from the bundle"
		else if (there[path] == "U") print path " cannot be read (are you root?)"
		else if (there[path] == "F") print path " has changed since the export: its SHA-256 differs"
	}
	exit bad
}'
manifest_program='
function say(text) { print text; bad = 1 }
function complain(text) { say("MANIFEST line " FNR ": " text) }
function clean(path,    part, count, i) {
	count = split(path, part, "/")
	if (count < 2 || part[1] != "") return 0
	for (i = 2; i <= count; i++)
		if (part[i] == "" || part[i] == "." || part[i] == ".." || part[i] ~ /[^A-Za-z0-9_.+:@%=,-]/) return 0
	return path !~ /^\/var\/lib\/clusterwright\//
}
function listed(path) {
	told[path] = 1
	if (!(path in sum)) complain(path " is not in SHA256SUMS")
	else if (sum[path] != $2) complain("the checksum of " path " differs from the one in SHA256SUMS")
}
BEGIN {
	FS = "\t"
	once["cluster"]; once["config_version"]; once["node"]; once["host"]
	many["mac"]; many["secret"]; many["package"]
	split("- xml drbd shell ifcfg awk hosts plain yaml", word, " ")
	for (i in word) escapes[word[i]]
}
pass == 1 { sum[substr($0, 67)] = substr($0, 1, 64); next }
FNR == 1 {
	begun = 1
	if ($0 != "clusterwright-manifest\t1") { say("this script does not support this MANIFEST version; use the scripts from the same bundle"); exit }
	next
}
$1 in once {
	if (NF != 2 || $2 == "" || seen[$1]++) complain($1 " is damaged")
	else if ($1 == "config_version" ? $2 !~ /^[0-9]+$/ : $2 !~ /^[A-Za-z0-9][A-Za-z0-9_.-]*$/) complain("not a " $1 ": " $2)
	next
}
$1 in many {
	if (NF != 2 || $2 !~ /^[A-Za-z0-9][A-Za-z0-9_.:+-]*$/) complain($1 " is damaged")
	next
}
$1 == "mark" || $1 == "reader" {
	if (NF != 3 || !clean($3) || $2 !~ ($1 == "mark" ? "^(mode|owner|secret|sealed)$" : "^([?]|[A-Za-z_][A-Za-z0-9_.-]*)$")) complain($1 " is damaged")
	next
}
$1 == "own" {
	if (NF != 2 || !clean($2)) complain($1 " is damaged")
	next
}
$1 == "file" || $1 == "supplied" || $1 == "patch" || $1 == "step" {
	if (NF != 8) { complain("it has " NF " fields instead of 8"); next }
	if ($1 == "step" ? !clean("/" $5) || $5 ~ /\// : !clean($5)) { complain("not a path that may be written: " $5); next }
	if (($1, $5) in paths) complain($5 " appears twice")
	paths[$1, $5]
	if ($1 == "patch") {
		name = substr($5, 2)
		gsub("/", "-", name)
		listed("patches/" name ".awk")
	} else listed($1 == "file" ? "files" $5 : $1 == "step" ? "steps/" $5 : "supplied" $5)
	if ($1 == "patch" ? $3 != "-" : $3 !~ /^0[0-7][0-7][0-7]$/) complain("not a mode: " $3)
	if ($1 == "patch" ? $4 != "-" : $4 !~ /^[A-Za-z0-9_][A-Za-z0-9_.-]*:[A-Za-z0-9_][A-Za-z0-9_.-]*$/) complain("not an owner: " $4)
	if ($6 !~ /^(-|cluster|lvm|drbd|drbd:[A-Za-z0-9_.-]+)$/ && !($6 ~ /^mount:/ && clean(substr($6, 7)))) complain("unknown gate: " $6)
	if (!($7 in escapes) || $1 == "patch" && $7 != "-") complain("unknown escape: " $7)
	next
}
{ complain("unknown keyword: " $1) }
END {
	if (!begun) say("MANIFEST is empty")
	else if (!bad || FNR > 1) {
		for (name in once) if (!(name in seen)) say("MANIFEST does not name the " name)
		for (path in sum) if (path ~ /^(files|patches|steps)\// && !(path in told)) say(path " is not in MANIFEST")
		split("MANIFEST packages.txt install.sh verify.sh rollback.sh", word, " ")
		for (i in word) if (!(word[i] in sum)) say("SHA256SUMS does not name " word[i])
	}
	exit bad
}'

list_tree() {
	for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
		if [ -h "$entry" ]; then
			printf 'L %s\n' "${entry#./}"
		elif [ -d "$entry" ]; then
			(list_tree "$entry")
		elif [ -f "$entry" ]; then
			if [ -r "$entry" ]; then printf 'F %s\n' "${entry#./}"; else printf 'U %s\n' "${entry#./}"; fi
		fi
	done
}

# Says "whole", or what is wrong with the bundle, one line each. The sums come first and cover this script too: one that is damaged judges nothing. Only a check that
# came to its end is a pass; without a word from it the bundle counts as damaged.
examine_bundle() (
	cd "$here" || exit 1
	for name in SHA256SUMS MANIFEST; do
		if [ -h "$name" ] || [ ! -f "$name" ] || [ ! -r "$name" ]; then
			say "$name is missing from the bundle or cannot be read"
			exit 1
		fi
	done
	sums=$(sha256sum -c SHA256SUMS 2>/dev/null)
	case "$newline$sums$newline" in
		*"$newline$program: OK$newline"*) ;;
		*) say "$program has changed since the export, or SHA256SUMS has"; exit 1 ;;
	esac
	awk "$sums_program" SHA256SUMS \
		&& { say "$sums"; say "---"; list_tree .; } | awk "$compare_program" pass=1 SHA256SUMS pass=2 - \
		&& awk "$manifest_program" pass=1 SHA256SUMS pass=2 MANIFEST \
		&& say whole
)
# include leftovers
require_bundle() {
	problems=$(examine_bundle | sort)
	if set_leftovers_aside "$problems" && [ "$problems" != whole ]; then problems=$(examine_bundle | sort); fi
	[ "$problems" != whole ] || return 0
	say "${problems:-the check itself failed}" >&2
	case $problems in *"is not part of the bundle"*) warn "if such files are from an earlier bundle, unpack this one into an empty directory" ;; esac
	die "the bundle is damaged or incomplete; copy it again. Nothing was changed"
}

patch_program() { # target; sets $patch
	patch=$(say "${1#/}" | sed 's,/,-,g')
	patch=$payload/patches/$patch.awk
}

# What a template with placeholders becomes with the values that stand in the file beside it: equal to that file when only the values differ.
kept_program='
function alone(line) { return line ~ /^[ \t]*@SECRET\([^)]*\)@[ \t\r]*$/ }
function fits(line, text,    at, end, name, rest, i, value, plain) {
	while ((at = index(line, "@SECRET(")) > 0) {
		rest = substr(line, at + 8)
		end = index(rest, ")@")
		if (!end) break
		if (substr(text, 1, at - 1) != substr(line, 1, at - 1)) return 0
		text = substr(text, at)
		line = substr(rest, end + 2)
		i = index(line, "@SECRET(")
		name = i ? substr(line, 1, i - 1) : line
		if (i) value = name == "" ? "" : index(text, name) ? substr(text, 1, index(text, name) - 1) : "\""
		else value = length(text) >= length(name) && substr(text, length(text) - length(name) + 1) == name ? substr(text, 1, length(text) - length(name)) : "\""
		plain = value
		if (escape ~ /^(shell|ifcfg|awk|yaml)$/) gsub(/\\./, "", plain)
		if (escape !~ /^(plain|hosts)$/ && index(plain, "\"")) return 0
		if (value == "\"") return 0
		text = substr(text, length(value) + 1)
	}
	return text == line
}'
kept_lines='
pass == 1 { have[FNR] = $0; next }
{ print index($0, "@SECRET(") && fits($0, have[FNR]) ? have[FNR] : $0 }'

holds_placeholder() { awk 'index($0, "@SECRET(") { found = 1 } END { exit !found }' "$1"; }

wrong_system() { set -- "$(os_release PRETTY_NAME)"; say "this bundle is for $system, but this machine runs ${1:-an unknown system}"; }
