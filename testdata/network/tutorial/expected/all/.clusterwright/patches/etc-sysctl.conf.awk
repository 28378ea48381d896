# Patches /etc/sysctl.conf. With net.bridge.bridge-nf-call-* at 0, guests' packets bypass the host's firewall.
# Existing settings are replaced, others are appended. Running it again changes nothing: awk -f THIS < FILE > NEW

BEGIN {
	count = 0
	heading = "# Bridged guest traffic bypasses the host firewall."
	set("net.bridge.bridge-nf-call-ip6tables = 0")
	set("net.bridge.bridge-nf-call-iptables = 0")
	set("net.bridge.bridge-nf-call-arptables = 0")
}

function name(text) {
	if (text !~ /^[^=]+=/ || text ~ /^[ \t]*[#;]/) return text
	sub(/=.*$/, "", text)
	gsub(/[ \t]/, "", text)
	gsub(/\//, ".", text)
	return text
}

function set(text) {
	if (!(name(text) in wanted)) order[++count] = name(text)
	wanted[name(text)] = text
}

{
	sub(/\r$/, "")
	key = name($0)
	# A commented-out variable marks the place for its setting.
	if (!(key in wanted) && $0 ~ /^[ \t]*#[ \t]*[A-Z_]+=/) key = name(substr($0, index($0, "#") + 1))
	if (!(key in wanted) || key == $0) print
	else if (!(key in done)) print wanted[key]
	if (key in wanted) done[key] = 1
}

END {
	if (heading != "" && !(order[1] in done)) print heading
	for (i = 1; i <= count; i++) if (!(order[i] in done)) print wanted[order[i]]
}
