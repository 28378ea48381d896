# Secrets live in this variable, as lines NAME=VALUE, and go to awk through a pipe: never on a command line, never to the disk but in the files that need them.
secrets=
# include secretlines
load_secrets() { # file
	case $1 in
		-) opened=$(cat) || die "standard input cannot be read" ;;
		*.gpg)
			command -v gpg >/dev/null || die "$1 needs gpg, which is not installed; supply the values with --secrets FILE"
			opened=$(gpg -d "$1") || die "gpg could not decrypt $1. Nothing was changed" ;;
		*)
			[ -f "$1" ] || die "$1 is not a regular file; a secrets file has NAME=VALUE lines"
			set -- "$1" "$(stat -L -c '%a %u' "$1")"
			[ "${2%% *}" = 600 ] || die "$1 has mode ${2%% *}; a secrets file must have mode 600 (chmod 0600 $1)"
			[ "${2##* }" = "$user" ] || die "$1 is owned by another user; a secrets file must be owned by the user who runs this script"
			opened=$(cat "$1") || die "$1 cannot be read" ;;
	esac
	secrets=$(printf '%s\n' "$opened" | awk -v file="$1" "$read_secrets") || die "$1 is not a valid secrets file: see above. Nothing was changed"
	opened=
}
ask_secret() { # name
	echo_off=$(stty -g) && stty -echo || die "cannot turn off terminal echo; supply the values with --secrets FILE"
	printf 'Value of the secret %s: ' "$1" >&2
	IFS= read -r first || first=
	printf '\nRepeat it: ' >&2
	IFS= read -r second || second=
	printf '\n' >&2
	stty "$echo_off"
	echo_off=
	[ -n "$first" ] || die "there is no value for the secret $1; nothing was changed"
	[ "$first" = "$second" ] || die "the two values of $1 differ; nothing was changed"
	secrets="${secrets:+$secrets$newline}$1=$first"
	first='' second=''
}
named() { # text with placeholders; their names, sorted
	awk '{ while ((at = index($0, "@SECRET(")) > 0) { $0 = substr($0, at + 8); end = index($0, ")@"); if (end) print substr($0, 1, end - 1) } }' "$1" | sort -u
}
known() { case "$newline$secrets" in *"$newline$1="*) ;; *) return 1 ;; esac; }

# The values in place of the placeholders, written as the file's syntax wants it.
fill_program='
function stop(why) { print "the value of the secret " name " cannot be written there: " why | "cat 1>&2"; close("cat 1>&2"); failed = 1; exit 3 }
function written(value,    out, i, c) {
	out = ""
	for (i = 1; i <= length(value); i++) {
		c = substr(value, i, 1)
		if (index(controls, c)) stop("it has a line break or control character")
		if (escape == "xml") c = c == "&" ? "&amp;" : c == "<" ? "&lt;" : c == ">" ? "&gt;" : c == "\"" ? "&quot;" : c
		else if (escape == "drbd") { if (c == "\"") stop("drbd.conf has no way to write a double quote") }
		else if (escape == "shell" || escape == "ifcfg") { if (index("\\\"$`", c)) c = "\\" c }
		else if (escape == "awk" || escape == "yaml") { if (index("\\\"", c)) c = "\\" c }
		out = out c
	}
	return out
}
BEGIN {
	for (i = 1; i < 32; i++) controls = controls sprintf("%c", i)
	controls = controls sprintf("%c", 127)
}
pass == 1 {
	at = index($0, "=")
	if (at) { name = substr($0, 1, at - 1); value[name] = substr($0, at + 1); have[name] }
	next
}
{
	out = ""
	rest = $0
	while ((at = index(rest, "@SECRET(")) > 0) {
		tail = substr(rest, at + 8)
		end = index(tail, ")@")
		name = end ? substr(tail, 1, end - 1) : ""
		if (name in have) {
			out = out substr(rest, 1, at - 1) written(value[name])
			rest = substr(tail, end + 2)
		} else {
			out = out substr(rest, 1, at + 7)
			rest = tail
		}
	}
	print out rest
}'

# A template with the values that are in the installed file, although other lines have changed: those of lines that fit one another and no others. Values that are given go first.
kept_values='
function replaced(text,    i) {
	for (i in names) if (index(text, "@SECRET(" names[i] ")@")) return 1
	return 0
}
BEGIN { split(given, names, " ") }
pass == 1 { old[++lines] = $0 }
pass == 1 { if (!index($0, "@SECRET(") && !($0 in seen)) { seen[$0]; have[++count] = $0 }; next }
{ line[FNR] = $0 }
END {
	aligned = lines == FNR
	for (i = 1; i <= FNR; i++) if (!fits(line[i], old[i])) aligned = 0
	for (i = 1; i <= FNR; i++) {
		if (!index(line[i], "@SECRET(") || replaced(line[i])) continue
		# Any line would fit, so only the position in an unchanged file counts.
		if (alone(line[i])) {
			if (aligned && !index(old[i], "@SECRET(")) line[i] = old[i]
			continue
		}
		for (k = 1; k <= count; k++) if (fits(line[i], have[k])) {
			fitting[i]++
			from[i] = k
			if (!((line[i], k) in claimed)) { claimed[line[i], k]; claims[k]++ }
		}
	}
	for (i = 1; i <= FNR; i++) print fitting[i] == 1 && claims[from[i]] == 1 ? have[from[i]] : line[i]
}'

# What a file with secrets becomes: $new. Without values given, those that are in the installed file stay. Fails if it is left for later.
stage_secret() { # path, escape
	template=$payload/files$1
	if is_file ".$1"; then
		awk -v escape="$2" "$kept_program$kept_lines" pass=1 ".$1" pass=2 "$template" > "$new" || die "$root$1 cannot be read"
		sum_of "$new" && found=$sum && sum_of ".$1" || die "$root$1 cannot be read"
		if [ -z "$secret_file" ] && [ "$found" = "$sum" ] && ! holds_placeholder "$new"; then return 0; fi
		given=
		[ -z "$secret_file" ] || given=$(printf '%s\n' "$secrets" | sed 's/=.*//' | tr '\n' ' ')
		awk -v escape="$2" -v given="$given" "$kept_program$kept_values" pass=1 ".$1" pass=2 "$template" > "$new.kept" || die "$root$1 cannot be read"
		template=$new.kept
	fi
	if [ -z "$dry" ]; then
		for secret in $(named "$template"); do
			known "$secret" || wanted "$secret"
		done
	fi
	printf '%s\n' "$secrets" | awk -v escape="$2" "$fill_program" pass=1 - pass=2 "$template" > "$new" || die "$root$1 was not written. Nothing was changed"
	if holds_placeholder "$new"; then
		[ -n "$root$dry" ] || die "$1 would still contain the text @SECRET(, which marks a missing value; no value may contain it. Nothing was changed"
		if [ -n "$root" ] && is_file ".$1" && { has_passwords ".$1" || loses_line ".$1"; }; then
			refuse "$root$1 has passwords, and the new one would have placeholders instead. Use --secrets FILE, or move the old file aside first"
		fi
		if [ -z "$dry" ] && awaits_secrets "$1"; then
			later="$later$newline  $1: it needs the values of its secrets; use --secrets FILE"
			return 1
		fi
		waiting="$waiting$newline  $1"
	fi
}
has_passwords() { # file; one that a dry run would not show as it is
	[ "$(awk 1 "$1" | sha256sum)" != "$(awk -v escape=- "$kept_program$mask_program" pass=2 "$1" | sha256sum)" ]
}
loses_line() { # file; whether a placeholder alone on a line of $new would replace what may be its value
	[ -s "$1" ] && ! holds_placeholder "$1" && awk "$kept_program"' alone($0) { found = 1 } END { exit !found }' "$new"
}
sealed=
wanted() { # secret without a value
	if [ -z "$secret_file$root$sealed" ] && [ -f "$here/secrets.gpg" ]; then
		sealed=1
		if command -v gpg >/dev/null; then
			load_secrets "$here/secrets.gpg"
			! known "$1" || return 0
		else
			warn "gpg is not installed, so the values in $here/secrets.gpg cannot be decrypted"
		fi
	fi
	if [ -n "$root" ]; then
		return 0
	elif [ -t 0 ]; then
		ask_secret "$1"
	else
		die "there is no value for the secret $1, and no terminal to prompt on. Use --secrets FILE (lines NAME=VALUE, mode 0600). Nothing was changed"
	fi
}
