# shellcheck shell=sh
cd / || exit
mark='# from the design'
listen="listen_addresses = '*'"
newline='
'
usage() {
	die "usage: sh $0 update|reload|remarks --data DIR [--config DIR] [--mount DIR ID] [--was RULE]... [--rule RULE]..."
}
mode=${1:-} data='' config='' point='' resource='' earlier='' wanted=''
case $mode in update | reload | remarks) shift ;; *) usage ;; esac
while [ $# -gt 0 ]; do
	[ $# -ge 2 ] || usage
	case $1 in
	--data) data=$2 ;;
	--config) config=$2 ;;
	--mount) [ $# -ge 3 ] || usage; point=$2 resource=$3; shift ;;
	--was) earlier=$earlier$2$newline ;;
	--rule) wanted=$wanted$2$newline ;;
	*) usage ;;
	esac
	shift 2
done
[ -n "$data" ] || usage
rules=${config:-$data}/pg_hba.conf
settings=${config:-$data}/postgresql.conf

# What lies below an empty mount point is not the database. Only Pacemaker can tell that another node has it.
if [ -n "$point" ] && ! mountpoint -q "$point"; then
	[ "$mode" != remarks ] || exit 0
	holders=$(crm_resource --locate --quiet --resource "$resource") || die "Pacemaker does not say who has $point"
	own_name=$(crm_node --name) || die "Pacemaker does not say what this node is called"
	if [ -z "$holders" ] || say "$holders" | grep -qxF -e "$own_name"; then
		die "$point is not mounted, so $rules cannot be changed. Start its service, and try again"
	fi
	say "$holders has $point. There is nothing to do on this node."
	exit 0
fi

# The owner of the directory could put links where root would write.
owner=$(stat -L -c %U "${config:-$data}")
as_owner() { runuser -u "$owner" -- "$@"; }
# The dot keeps the shell from dropping empty lines at the end.
read_file() { as_owner cat "$1" && echo .; }

replace() { # file, its text with a dot after it
	real=$(readlink -e "$1")
	as_owner cp -p "$real" "$real.design-new"
	[ "$(stat -c '%u %g %a' "$real")" = "$(stat -c '%u %g %a' "$real.design-new")" ] ||
		die "$owner cannot replace $real and keep its owner. Give it to $owner, and try again"
	printf %s "${2%.}" | as_owner tee "$real.design-new" > /dev/null
	as_owner sync "$real.design-new"
	as_owner mv "$real.design-new" "$real"
	as_owner sync "${real%/*}"
	say "Changed $1."
}

# The first rule that matches counts, so no line moves, and new ones follow the last of ours.
new_rules() {
	printf %s "${old_rules%.}" | WANTED=$wanted UNMARKED=$unmarked awk -v mark=" $mark" '
		BEGIN {
			count = split(ENVIRON["WANTED"], wanted, "\n") - 1
			for (i = 1; i <= count; i++) is_wanted[wanted[i]] = 1
			for (i = split(ENVIRON["UNMARKED"], old, "\n") - 1; i > 0; i--) is_old[old[i]] = 1
		}
		{ line[NR] = $0 }
		$0 ~ mark "$" || $0 in is_old { ours[NR] = 1; last = NR; sub(mark "$", "", line[NR]) }
		function put(rule) { if (rule in is_wanted && !done[rule]++) print rule mark }
		function put_rest(i) {
			for (i = 1; i <= count; i++) put(wanted[i])
			# This keeps the place for later clients.
			if (count < 1) print "# No clients." mark
		}
		END {
			for (n = 1; n <= NR; n++) {
				if (n in ours) put(line[n]); else print line[n]
				if (n == last) put_rest()
			}
			if (!last) put_rest()
		}' && echo .
}

remote_rules() { # text
	say "$1" | awk '$1 ~ /^(host|include)/ && $4 !~ /^(127\.|::1(\/|$)|localhost$|samehost$)/'
}

has_own_listen() {
	{ say "$other_settings"; as_owner find "${config:-$data}" -maxdepth 2 \
		\( -path '*/conf.d/*.conf' -o -name postgresql.auto.conf \) -exec cat {} +; } |
		grep -qiE '^[[:space:]]*listen_addresses'
}

# Our line stays as long as any rule needs it. A user's own setting is never overridden.
new_settings() {
	if [ -z "$(remote_rules "$rules_text")" ]; then
		printf '%s.' "${other_settings%.}"
	elif [ "$other_settings" != "$old_settings" ]; then
		printf %s "${old_settings%.}" | awk -v plain="$unmarked_listen" -v marked="$listen $mark" \
			'{ print plain != "" && $0 == plain ? marked : $0 }' && echo .
	elif [ -z "$wanted" ] || has_own_listen; then
		printf %s "$old_settings"
	else
		printf '%s%s\n.' "${old_settings%.}" "$listen $mark"
	fi
}

# The configuration may be root's, but the server's user can write postmaster.pid, and so choose the program to run.
as_server() { runuser -u "$server_user" -- "$@"; }

# After a failover, postmaster.pid may name a process of another node.
find_server() {
	[ -e "$data/postmaster.pid" ] || return 1
	server_user=$(stat -L -c %U "$data")
	[ "$(id -u "$server_user")" != 0 ] || return 1
	record=$(as_server cat "$data/postmaster.pid") || die "$data/postmaster.pid cannot be read"
	pid=$(say "$record" | sed -n '1s/^\([1-9][0-9]*\)$/\1/p')
	port=$(say "$record" | sed -n 4p)
	socket=$(say "$record" | sed -n 5p)
	[ -n "$pid" ] && [ "$(as_server readlink "/proc/$pid/cwd")" = "$(readlink -e "$data")" ] &&
		programs=$(as_server readlink "/proc/$pid/exe")
}

sql() {
	as_server env PGCONNECT_TIMEOUT=10 timeout 20 "${programs%/*}/psql" -XAtw -h "$socket" -p "$port" -d postgres \
		-c "$1" < /dev/null
}

must_be_valid() {
	errors=$(sql "SELECT 'line ' || line_number || ': ' || error FROM pg_hba_file_rules WHERE error IS NOT NULL") ||
		die "PostgreSQL does not say whether $rules is valid"
	[ -z "$errors" ] || die "PostgreSQL cannot read its pg_hba.conf ($errors). Correct that, and try again"
}

# Leaves $loaded empty if no server runs, or if its rules keep its own user out.
ask_server() {
	loaded=
	if find_server && loaded=$(sql 'SELECT pg_conf_load_time()' 2> /dev/null); then must_be_valid; fi
}

update() {
	old_rules=$(read_file "$rules")
	old_settings=$(as_owner awk 1 "$settings" && echo .)
	# A first build writes its lines without the mark. Once the file has a mark, such a line is the user's.
	unmarked='' unmarked_listen=''
	if [ -n "$earlier" ] && ! say "$old_rules" | grep -q " $mark\$"; then
		unmarked=$earlier unmarked_listen=$listen
	fi
	other_settings=$(say "$old_settings" | grep -avxF -e "$listen $mark" -e "${unmarked_listen:-$listen $mark}")
	rules_text=$(new_rules)
	settings_text=$(new_settings)
	ask_server
	# The rules come last, because their mark says that both files have been marked.
	[ "$settings_text" = "$old_settings" ] || replace "$settings" "$settings_text"
	[ "$rules_text" = "$old_rules" ] || replace "$rules" "$rules_text"
	# Also if nothing has changed, since an earlier run may have ended just here.
	reload
}

reload() {
	find_server || { say "PostgreSQL does not run here. It reads its rules when it starts."; return; }
	as_server sh -c "kill -HUP $pid"
	[ -n "$loaded" ] || return 0
	for _ in $(seq 100); do
		if now=$(sql 'SELECT pg_conf_load_time()') && [ "$now" != "$loaded" ]; then
			must_be_valid
			say "PostgreSQL has read its rules."
			return
		fi
		sleep 0.2
	done
	die "PostgreSQL has not read its files again. See its log"
}

server_remarks() {
	if ! file=$(sql 'SHOW hba_file' 2> /dev/null) || ! listens=$(sql 'SHOW listen_addresses') ||
		! waits=$(sql "SELECT pending_restart FROM pg_settings WHERE name = 'listen_addresses'"); then
		say "Not checked: whether PostgreSQL has taken its rules, because $server_user cannot log in to it. See its log."
	elif [ "$(readlink -m "$file")" != "$(readlink -m "$rules")" ]; then
		say "PostgreSQL reads $file, not $rules. Make the same change there, on every node, and reload it."
	elif [ "$waits" = t ]; then
		say "PostgreSQL listens on '$listens' until you restart its service."
	elif [ -n "$wanted" ] && [ "$listens" != '*' ]; then
		say "PostgreSQL listens only on '$listens', by a setting of your own. Check that its clients reach it there."
	fi
}

file_remarks() {
	text=$(as_owner cat "$rules")
	remote_rules "$text" | grep -xE 'host all all [^ ]+ scram-sha-256' | while read -r rule; do
		say "$wanted" | grep -qxF -e "$rule" || say "$rules keeps '$rule', which is not known to be from the design."
	done
	say "$text" | awk -v mark=" $mark\$" -v file="$rules" '
		/^host/ && $0 ~ mark && rejects { print file " has \"" rejects "\" before a rule of the design."; exit }
		/^host[^#]*[ \t]reject/ { rejects = $0 }'
}

case $mode in
update) update; file_remarks ;;
reload) ask_server; reload ;;
# A generated file has no lines but the design's.
remarks) [ -z "$wanted$earlier" ] || file_remarks ;;
esac
if find_server; then server_remarks; fi
