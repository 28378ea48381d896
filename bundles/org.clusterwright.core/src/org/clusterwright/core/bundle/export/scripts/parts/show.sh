# What a dry run prints of a file. A line that differs from the new file's only in a secret's value looks like its placeholder; whatever else may be a password, in this file or in the
# one that is there now, is blanked: after each name that speaks of one, with any quotes or none, on the same line or the next.
# include passwordnames
mask_program=$password_names'
# The names without what must stand around them, to find the next word that is worth a look.
BEGIN { NAME_PARTS = PASSWORD_NAMES "|" DOUBTFUL_NAMES; gsub(/[(]\^[|][^)]*[)]|[(][^()]*[$][|][^)]*[)]|[$]/, "", NAME_PARTS) }
function secretive(word, text) {
	# In corosync.conf and cluster.conf, a token is a time.
	if (word ~ /token$/ && text ~ /^[=: \t"]*[0-9]+([^A-Za-z0-9_-]|$)/ && text !~ /^[=: \t"]*[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]/) return 0
	# Where nginx passes requests to.
	if (word ~ /^(proxy|fastcgi|uwsgi|scgi|grpc)_pass$/ && text ~ /^[ \t]+((https?|grpcs?|unix):\/[A-Za-z0-9_.:\/$-]*|[A-Za-z0-9_.-]+:[0-9]+);/) return 0
	# The path of the file that has it. A key in Base64 may begin with a slash too.
	if (word ~ /(key|secret|token|file|path|dir)$/ && text ~ /^[=: \t"]*\/(etc|mnt|opt|run|srv|usr|var)\/[A-Za-z0-9_.\/-]+[";\n]/) return 0
	return word ~ PASSWORD_NAMES || word ~ DOUBTFUL_NAMES
}
function blanked(value,    quote) {
	if (index(value, "@SECRET(")) return value
	match(value, /^[ \t\n]*[=:]?[ \t\n]*/)
	quote = substr(value, RLENGTH + 1, 1)
	if (quote != "\"" && quote != "\047") quote = ""
	return substr(value, 1, RLENGTH) quote "***" quote (value ~ /;$/ ? ";" : "")
}
# Passwords as options of the programs that take them: -p VALUE, -pVALUE.
function unoptioned(text,    out, command, option, end, at, letters) {
	while (match(text, /fence_[a-z0-9_]+|ipmitool|sshpass|snmp[a-z]+|-v ?3|mysql|curl|redis-cli/)) {
		letters = substr(text, RSTART, RLENGTH) == "redis-cli" ? "a" : "pPkycuAX"
		out = out substr(text, 1, RSTART + RLENGTH - 1)
		text = substr(text, RSTART + RLENGTH)
		# To the end of the line, and of those that continue it.
		end = 0
		do { at = index(substr(text, end + 1), "\n"); end = at ? end + at : length(text) } while (at && substr(text, end - 1, 1) == "\\")
		command = substr(text, 1, end)
		text = substr(text, end + 1)
		while (match(command, "[ \t\n]-[" letters "][ \t]*(\"[^\"]*\"|\047[^\047]*\047)?[^ \t\n]*")) {
			out = out substr(command, 1, RSTART + 2)
			option = substr(command, RSTART + 3, RLENGTH - 3)
			command = substr(command, RSTART + RLENGTH)
			out = out blanked(option)
		}
		out = out command
	}
	return out text
}
# NAME:PASSWORD@HOST, which needs no scheme before it.
function without_logins(text,    out, login) {
	while (match(text, /[A-Za-z0-9_.%+-]+:[^ \t\n"\047<>\/@][^ \t\n"\047<>]*@[^ \t\n"\047<>]*/)) {
		out = out substr(text, 1, RSTART - 1)
		login = substr(text, RSTART, RLENGTH)
		text = substr(text, RSTART + RLENGTH)
		if (tolower(login) !~ HARMLESS_LOGINS) sub(/:.*@/, ":***@", login)
		out = out login
	}
	return out text
}
# Some lines more, so that what belongs to a name is in sight: a program with its options as far as its lines continue. No more than that, since the time grows with what is looked through.
function more(text, least,    line, login) {
	while (shown < lines && length(text) < least) {
		line = all[++shown] "\n"
		while (shown < lines && substr(line, length(line) - 1, 1) == "\\") line = line all[++shown] "\n"
		line = unoptioned(line)
		gsub(/:\/\/[^\/@ \t\n"]*:[^\/@ \t\n"]*@/, "://***@", line)
		if (match(line, /user(name)?=[^ \t\n,%"]+%[^ \t\n,"]+/)) {
			login = substr(line, RSTART, RLENGTH)
			if (!index(login, "@SECRET(")) line = substr(line, 1, RSTART + index(login, "%") - 1) "***" substr(line, RSTART + RLENGTH)
		}
		if (index(line, "@")) line = without_logins(line)
		text = text line
	}
	return text
}
# Whether the last word of a line is a value, as after SetEnv DB_PASSWORD, and not the end of a sentence.
function ends_setting(word, gap, rest, size) {
	if (gap ~ /\n/ || substr(rest, size + 1) !~ /^[ \t]*\n/ || word !~ PASSWORD_NAMES || word ~ HARMLESS_NAMES) return 0
	return word ~ /_|pw$|.pass$/ || substr(rest, 1, size) ~ /[0-9]/
}
# Prints the value behind a name as stars, and returns what comes after it; the whole text if there is no value.
function hidden(text, word,    end, close_mark, apart, assigned, gap, rest, quote, value) {
	# In a CIB the name and the value are separate attributes.
	if (text ~ /^" name=/) return text
	if (sub(/^" value/, "", text)) printf "%s", "\" value"
	# Quotes and brackets may close around the name, and any punctuation may lead to a value in quotes.
	if (match(text, /^["\047`]?[])} \t]*(=>|[:?]=)[ \t]/) || match(text, /^["\047`]?[][ \t(){}<>=:,?|+-]+["\047]/) || match(text, /^[]"\047`)}][])} \t]*[=:]/)) {
		apart = RLENGTH - (substr(text, RLENGTH, 1) != " " && substr(text, RLENGTH, 1) != "\t")
		# Punctuation right after the sign is the start of a value without quotes.
		if (text ~ /^[ \t]*[=:][ \t]*[^ \t"\047>=]/) apart = 0
		printf "%s", substr(text, 1, apart)
		text = substr(text, apart + 1)
		assigned = apart
	}
	# A comment may precede the value.
	while (match(text, /^[ \t\n]*(\/\*|#)/)) {
		apart = RLENGTH
		close_mark = substr(text, apart, 1) == "#" ? "\n" : "*/"
		while (!(end = index(substr(text, apart + 1), close_mark)) && shown < lines) text = more(text, 2 * length(text) + 2000)
		if (!end) return text
		end += apart + length(close_mark) - 1
		printf "%s", substr(text, 1, end)
		text = more(substr(text, end + 1), 2000)
	}
	gap = match(text, /^[ \t\n]+/) ? substr(text, 1, RLENGTH) : ""
	rest = substr(text, length(gap) + 1)
	if (rest ~ /^[=:]/) {
		gap = gap substr(rest, 1, 1)
		rest = substr(rest, 2)
		if (match(rest, /^[ \t\n]+/)) { gap = gap substr(rest, 1, RLENGTH); rest = substr(rest, RLENGTH + 1) }
	}
	quote = substr(rest, 1, 1)
	if (quote == "\"" || quote == "\047") {
		if (!index(substr(rest, 2), quote)) rest = more(rest, 65536)
		end = index(substr(rest, 2), quote)
		if (substr(rest, 2, 2) == quote quote) end = 0
		# One that never closes hides the rest of its line.
		if (end || apart || gap != "") value = substr(rest, 1, end ? end + 1 : index(rest, "\n") - 1)
	} else {
		quote = ""
		# The arguments of a call get a look of their own, since the first may be a name and the second its default.
		if (assigned && rest ~ /^(get)?env[(]["\047][A-Z_]*PASS[A-Z_]*["\047]/) return text
		if (match(rest, /^([^ \t\n;]|\\\n)+/) && (gap ~ /^[ \t]*[=:][ \t]*$/ || gap !~ /[=:]/ && (apart || gap != "") && (assigned || word ~ /^-|^shared-secret$/ || substr(rest, RLENGTH + 1) ~ /^[ \t]*;/ || ends_setting(word, gap, rest, RLENGTH))))
			value = substr(rest, 1, RLENGTH)
	}
	if (value == "") return text
	printf "%s", gap (index(value, "@SECRET(") ? value : quote "***" quote)
	return substr(rest, length(value) + 1)
}
function mask(    text, word, from, to) {
	while ((text = more(text, 2000)) != "") {
		if (!match(tolower(text), NAME_PARTS)) {
			printf "%s", text
			text = ""
			continue
		}
		from = RSTART
		to = RSTART + RLENGTH
		while (from > 1 && substr(text, from - 1, 1) ~ /[A-Za-z0-9_.-]/) from--
		while (substr(text, to, 1) ~ /[A-Za-z0-9_.-]/) to++
		word = tolower(substr(text, from, to - from))
		printf "%s", substr(text, 1, to - 1)
		text = more(substr(text, to), 2000)
		if (secretive(word, text)) text = hidden(text, word)
	}
}
pass == 1 { designed[$0] }
pass == 1 { if (index($0, "@SECRET(")) template[++templates] = $0; next }
{
	for (i = 1; i <= templates; i++) if (fits(template[i], $0) && !(alone(template[i]) && $0 in designed)) { $0 = template[i]; break }
	all[++lines] = $0
}
END { mask() }'
# A unified diff of one hunk, where there is no diff.
plain_diff='
pass == 1 { old[++n] = $0; next }
{ new[++m] = $0 }
END {
	while (a < n && a < m && old[a + 1] == new[a + 1]) a++
	while (b < n - a && b < m - a && old[n - b] == new[m - b]) b++
	first = a > 3 ? a - 3 : 0
	tail = b > 3 ? 3 : b
	print "--- " ENVIRON["shown"]
	print "+++ " ENVIRON["shown"] " (new)"
	print "@@ -" (n ? first + 1 : 0) "," (n - b + tail - first) " +" (m ? first + 1 : 0) "," (m - b + tail - first) " @@"
	for (i = first + 1; i <= a; i++) print " " old[i]
	for (i = a + 1; i <= n - b; i++) print "-" old[i]
	for (i = a + 1; i <= m - b; i++) print "+" new[i]
	for (i = n - b + 1; i <= n - b + tail; i++) print " " old[i]
}'
# Whether a line that only the node's file has may be a secret, whatever it looks like. The user's own file may have any
# syntax, so it is shown only while it is as a bundle has installed it that knew it to hold none.
hides_old_lines() {
	! private "$path" || return 0
	awk '/-----BEGIN [A-Z0-9 ]*PRIVATE KEY/ { exit 1 }' ".$path" || return 0
	is_marked own "$path" || return 1
	cat "$state"/[0-9]*Z*/installed 2>/dev/null | awk -v line="public $old $path" '$0 == line { exit 1 }'
}
hide_program='
function tell() { if (hidden) print "(" hidden (hidden == 1 ? " line" : " lines") " of the current file hidden, because " ENVIRON["because"] ")"; hidden = 0 }
NR > 2 && (/^-/ || patched && /^ /) { hidden++; next }
{ tell(); print }
END { tell() }'
show_change() {
	if [ "$old" = - ]; then
		what="new, mode $mode"
	elif [ "$old" = "$sum" ]; then
		what="mode and owner change: $old_mode $old_owner becomes $mode $owner"
	elif [ "$old_mode" != "$mode" ]; then
		what="changes, and the mode $old_mode becomes $mode"
	else
		what="changes"
	fi
	say "$root$path: $what ($source)"
	[ "$old" != "$sum" ] || return 0
	if is_marked sealed "$path" || is_marked secret "$path"; then
		say "  it holds a key or a password, and is not shown"
		return 0
	fi
	template=$new
	[ "$escape" = - ] || template=$payload/files$path
	printf '' > "$work/old"
	[ "$old" = - ] || awk -v escape="$escape" "$kept_program$mask_program" pass=1 "$template" pass=2 ".$path" > "$work/old"
	awk -v escape="$escape" "$kept_program$mask_program" pass=1 "$template" pass=2 "$template" > "$work/new"
	sum_of "$work/old"
	masked=$sum
	sum_of "$work/new"
	if [ "$masked" = "$sum" ]; then
		say "  the value of a secret changes (not shown)"
	elif [ "$old" != - ] && hides_old_lines; then
		because="it may hold a secret"
		! private "$path" || because="it is not world-readable"
		print_diff | because=$because awk -v patched="$([ "$origin" != patched ] || say 1)" "$hide_program"
	else
		print_diff
	fi
}
print_diff() {
	if command -v diff >/dev/null; then
		diff -u -L "$root$path" -L "$root$path (new)" "$work/old" "$work/new"
	else
		shown=$root$path awk "$plain_diff" pass=1 "$work/old" pass=2 "$work/new"
	fi
}
