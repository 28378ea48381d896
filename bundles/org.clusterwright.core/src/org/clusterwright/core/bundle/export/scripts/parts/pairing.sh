# shellcheck shell=sh disable=SC2015,SC2034,SC2154
# ---------------------------------------------------------------- what the new nodes must share, and nobody else know
# The first node draws 130 random bits, and the person types them on the others. Each derives the key files and the
# password of hacluster from them, and the key for root's logins. The bits are deleted when the node is done.
key_letters=0123456789ABCDEFGHJKMNPQRSTVWXYZ

# Reads decimal numbers, and prints a character of each class in turn.
pick() { # classes, apart by blanks
	awk -v classes="$1" 'BEGIN { count = split(classes, class, " ") }
		{ for (i = 1; i <= NF; i++) { c = class[n++ % count + 1]; printf "%s", substr(c, $i % length(c) + 1, 1) } }'
}
# Two more characters catch a slip, and a key that was drawn for another use or export.
with_check() { # use, key
	say "$2$(say "$cluster $1 $2" | cksum | awk '{ print $1 % 32, int($1 / 32) % 32 }' | pick $key_letters)"
}
grouped() { sed 's/..../&-/g; s/-$//' "$1"; }

# These set $key.
draw_key() { # use
	key=$(with_check "$1" "$(od -An -N26 -tu1 -v /dev/urandom | pick $key_letters)")
	[ "${#key}" = 28 ] || die "cannot read /dev/urandom"
}
ask_key() { # use, question, whether "new" draws one
	while printf %s "$2"; do
		read -r key || stop "Stopped."
		[ -z "$3" ] || [ "$key" != new ] || { draw_key "$1"; return; }
		key=$(say "$key" | tr '[:lower:]' '[:upper:]' | tr OIL 011 | tr -cd $key_letters)
		[ "${#key}" != 28 ] || [ "$key" != "$(with_check "$1" "${key%??}")" ] || break
		say "That is not the key. It has seven groups of four characters. One from an earlier attempt does not count."
	done
}

pair_step() { # number, title, "draw" or "ask"
	is_due "$1" "$2" "" || return 0
	announce "$1" "$2" ""
	if [ "$3" = draw ]; then
		draw_key "$id"
	else
		ask_key "$id" 'Type the key that the node before this one has shown: ' ""
	fi
	record "$progress/key" "$key"
	complete_step
}
show_key() { ! has key || say "It will ask for this key, which is secret: $(grouped "$progress/key")"; }
forget_key() { rm -f "$progress/key"; }

# Prints bytes as decimal numbers. They come from SHA-512 of the key, their use and a counter.
derive() { # file with the key, use, how many
	block=0
	while [ $((block * 64)) -lt "$3" ]; do
		block=$((block + 1))
		say "$(cat "$1") $cluster $2 $block" | sha512sum
	done | awk -v left="$3" '
		function digit(at) { return index("0123456789abcdef", substr($1, at, 1)) - 1 }
		{ for (i = 1; i < 128 && left-- > 0; i += 2) print digit(i) * 16 + digit(i + 1) }'
}
# shellcheck disable=SC2059 # The format has the bytes. printf is built in, so no process list shows them.
as_bytes() { printf "$(awk '{ printf "\\%03o", $1 }')"; }

write_key() { # file, its size
	has key && mkdir -p "${1%/*}" || return
	(umask 077 && derive "$progress/key" "$1" "$2" | as_bytes > "$1.new") && [ "$(wc -c < "$1.new")" -eq "$2" ] || return
	cmp -s "$1.new" "$1" || make_way "$1" || return
	sync "$1.new" && mv -f "$1.new" "$1" && say "$1: written"
}

# The classes take turns, so that pam_pwquality finds enough of each.
pcs_password() {
	derive "$progress/key" hacluster 64 | pick 'ABCDEFGHJKLMNPQRSTUVWXYZ 23456789 abcdefghijkmnpqrstuvwxyz %+,-.=_'
	say ""
}
set_pcs_password() { has key && say "hacluster:$(pcs_password)" | chpasswd; }

# pcs prints its prompt also if it reads from a pipe. A person would then type a password, which the shell would get.
log_in_to_pcsd() { # hosts
	said=$(pcs_password | pcs host auth "$@" -u hacluster 2>&1)
	set -- $?
	say "${said#Password: }"
	return "$1"
}
