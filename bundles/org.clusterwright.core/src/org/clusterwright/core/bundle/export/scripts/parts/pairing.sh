# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- the short key that a person carries between the nodes
# One node draws 130 random bits, and the person types them on the others.
key_letters=0123456789ABCDEFGHJKMNPQRSTVWXYZ

# Reads decimal numbers, and prints a letter for each.
as_letters() {
	awk -v letters=$key_letters '{ for (i = 1; i <= NF; i++) printf "%s", substr(letters, $i % 32 + 1, 1) }'
}
# Two more characters catch a slip, and the key of another cluster.
with_check() { # key
	say "$1$(say "$cluster login $1" | cksum | awk '{ print $1 % 32, int($1 / 32) % 32 }' | as_letters)"
}
grouped() { sed 's/..../&-/g; s/-$//' "$1"; }

# These set $key.
draw_key() {
	key=$(with_check "$(od -An -N26 -tu1 -v /dev/urandom | as_letters)")
	[ "${#key}" = 28 ] || die "cannot read /dev/urandom"
}
ask_key() { # question, whether "new" draws one
	while printf %s "$1"; do
		read -r key || stop "Stopped."
		[ -z "$2" ] || [ "$key" != new ] || { draw_key; return; }
		key=$(say "$key" | tr '[:lower:]' '[:upper:]' | tr OIL 011 | tr -cd $key_letters)
		[ "${#key}" != 28 ] || [ "$key" != "$(with_check "${key%??}")" ] || break
		say "That is not the key. It has seven groups of four characters."
	done
}

# Prints 32 bytes, which come from the SHA-512 of the key and their use.
# shellcheck disable=SC2059 # The format has the bytes. printf is built in, so no process list shows them.
derive() { # file with the key, use
	printf "$(say "$(cat "$1") $cluster $2 1" | sha512sum | awk '
		function digit(at) { return index("0123456789abcdef", substr($1, at, 1)) - 1 }
		{ for (i = 1; i < 64; i += 2) printf "\\%03o", digit(i) * 16 + digit(i + 1) }')"
}
