# Merges the CIB of the cluster with that of the design. Standard input has both, in that order, and then
# perhaps an element with the secrets that the user has given.
# The variable "template" names the second as a file, and "task" is one of:
#   current, stopping, merged   print the configuration as it is, with removed resources stopped, or as it will be
#   plan                        write those, with the secrets hidden, and the lists for the user into "work"
#   missing                     print the names of the secrets that have no value
#   differences                 print what a load would change, and the holds that a change has left
#   options, plugs              print how to ask the fence device "device"
# LoadStep adds earlier-design.awk, cib-secrets.awk and compare-cib.awk, and sets IS_IMPORTED.
# It puts PASSWORD_NAMES and HARMLESS_NAMES in front, from Secrets.java, and CLUSTERS_NAMES, PRESUMED_NAMES
# and OPTIONS from CibOwnership.java.
# This text ends up between single quotes, so it must not contain one.

# Elements are numbered. A comment is an element without a tag.
function add(owner, kind, attributes) {
	tag[++elements] = kind
	text[elements] = attributes
	parent[elements] = owner
	children[elements] = 0
	if (owner) child[owner, ++children[owner]] = elements
	return elements
}
function parse(piece,    kind, isEmpty, element) {
	if (comment != "" || piece ~ /^!--/) {
		comment = comment "<" piece
		if (!sub(/-->[ \t\r\n]*$/, "-->", comment)) return
		if (open) add(open, "", comment)
		comment = ""
	} else if (piece ~ /^\//) {
		open = parent[open]
	} else if (match(piece, /^[A-Za-z_][A-Za-z0-9_.:-]*/)) {
		kind = substr(piece, 1, RLENGTH)
		piece = substr(piece, RLENGTH + 1)
		isEmpty = piece ~ /\/>[ \t\r\n]*$/
		sub(/\/?>[ \t\r\n]*$/, "", piece)
		element = add(open, kind, piece)
		if (!open) root[++roots] = element
		if (!isEmpty) open = element
		if (get(element, "id") != "" && !inside(element, "status") && kind !~ /^(resource_ref|obj_ref|role)$/)
			byId[roots, get(element, "id")] = element
	}
}
function get(element, name) {
	if (tag[element] == "" || !match(text[element], " " name "=\"[^\"]*\"")) return ""
	return substr(text[element], RSTART + length(name) + 3, RLENGTH - length(name) - 4)
}
function with(attributes, name, value) {
	if (!match(attributes, " " name "=\"[^\"]*\"")) return attributes " " name "=\"" value "\""
	return substr(attributes, 1, RSTART) name "=\"" value "\"" substr(attributes, RSTART + RLENGTH)
}
function find(owner, kind, name, value,    i, element) {
	for (i = 1; i <= children[owner]; i++) {
		element = child[owner, i]
		if (tag[element] == kind && !(element in deleted) && (name == "" || get(element, name) == value)) return element
	}
	return 0
}
# The nearest element of that kind above this one, or 0.
function inside(element, kind) {
	do element = parent[element]; while (element && tag[element] != kind)
	return element
}
function copy(element, owner,    made, i) {
	made = add(owner, tag[element], text[element])
	for (i = 1; i <= children[element]; i++) if (tag[child[element, i]] != "") copy(child[element, i], made)
	return made
}
function isResource(element) { return tag[element] ~ /^(primitive|group|clone|master|bundle)$/ }
function isFenceDevice(element) { return tag[element] == "primitive" && get(element, "class") == "stonith" }
function inDesign(id) { return (DESIGN, id) in byId ? byId[DESIGN, id] : 0 }
function findPair(owner, kind, name,    i, pair) {
	for (i = 1; i <= children[owner]; i++)
		if (tag[child[owner, i]] == kind && (pair = find(child[owner, i], "nvpair", "name", name))) return pair
	return 0
}
function list(file, line) { if (task == "plan") print line > (work "/" file) }

# ---------------------------------------------------------------- what is kept
# The element of the design that stands for this one of the cluster, or 0.
function counterpart(element,    found) {
	if (tag[element] == "node") return find(find(design, "nodes"), "node", "uname", get(element, "uname"))
	if (!isResource(element)) return find(design, tag[element])
	found = inDesign(get(element, "id"))
	return isResource(found) ? found : 0
}
function label(element) {
	if (tag[element] == "crm_config") return "cluster"
	return tag[element] == "node" ? get(element, "uname") : isResource(element) ? get(element, "id") : tag[element]
}
function isOperators(owner, kind, name) {
	if (tag[owner] == "crm_config") return name ~ /^(maintenance-mode|stop-all-resources)$/
	if (tag[owner] == "node") return name ~ /^(standby|maintenance)$/
	return kind == "meta_attributes" && name ~ /^(target-role|is-managed|maintenance)$/
}
# Written by Pacemaker or by an agent, whatever the design states.
function isClusters(owner, kind, name) {
	if (isOperators(owner, kind, name)) return 0
	if (tag[owner] ~ /^(crm_config|node)$/) return name ~ CLUSTERS_NAMES
	return isResource(owner) && (get(owner, "id") ":" name) ~ CLUSTERS_NAMES && name !~ CLUSTERS_NAMES
}
# The same, unless the design states it.
function mayBeClusters(owner, kind, name) {
	if (tag[owner] == "crm_config") return name !~ OPTIONS
	if (tag[owner] == "node") return 1
	return kind == "utilization" && get(owner, "type") ~ /^(VirtualDomain|Xen)$/ && name ~ /^(cpu|hv_memory|host_memory)$/
}
# A design that an earlier release has imported has the state of that day.
function dropState(element,    owner, i) {
	owner = parent[parent[element]]
	if (tag[element] == "rsc_location" && get(element, "id") ~ /^(cli-(ban|prefer)-|drbd-fence-by-handler)/) {
		deleted[element] = 1
		delete byId[DESIGN, get(element, "id")]
	} else if (tag[element] == "nvpair" && isClusters(owner, tag[parent[element]], get(element, "name"))) {
		if (!isResource(owner) || (CLUSTER, get(owner, "id")) in byId) dropUnlessLive(element)
	}
	for (i = 1; i <= children[element]; i++) dropState(child[element, i])
}
function dropUnlessLive(pair,    owner, live) {
	owner = parent[parent[pair]]
	if (tag[owner] == "node") live = find(find(current, "nodes"), "node", "uname", get(owner, "uname"))
	else live = isResource(owner) ? byId[CLUSTER, get(owner, "id")] : find(current, tag[owner])
	if (!findPair(live, tag[parent[pair]], get(pair, "name"))) deleted[pair] = 1
}
function hasSurvivor(element,    i) {
	for (i = 1; i <= children[element]; i++)
		if (isResource(child[element, i]) && (counterpart(child[element, i]) || hasSurvivor(child[element, i])))
			return 1
	return 0
}
function keepPair(pair,    set, owner, name, target, own, setting, into, i) {
	set = parent[pair]
	owner = parent[set]
	name = get(pair, "name")
	if (get(pair, "id") == get(owner, "id") STOP) return
	if (!isResource(owner) && tag[owner] !~ /^(crm_config|node|rsc_defaults|op_defaults)$/) return
	target = counterpart(owner)
	own = target ? findPair(target, tag[set], name) : 0
	setting = label(owner) ": " name (isHidden(pair, "value") ? "" : "=" get(pair, "value"))
	if (pair in verdict) {
		if (verdict[pair] == "none" && target) list("dropped", setting)
		if (verdict[pair] != "live") return
		own = 0
	} else if (!isOperators(owner, tag[set], name) && !isClusters(owner, tag[set], name)) {
		if (own && (tag[owner] !~ /^(crm_config|node)$/ || name !~ PRESUMED_NAMES)) return
		if (!mayBeClusters(owner, tag[set], name)) {
			if (target || tag[owner] ~ /_defaults$/) list("dropped", setting)
			return
		}
	}
	if (!target && tag[owner] ~ /_defaults$/) target = add(design, tag[owner], "")
	if (!target && hasSurvivor(owner)) list("lost", setting)
	if (!target || own && get(own, "value") == get(pair, "value")) return
	list("kept", setting (own && !isHidden(own, "value") ? " (the design has " get(own, "value") ")" : ""))
	noteIfLeft(owner, pair)
	if (own) deleted[own] = 1
	if (!(into = find(target, tag[set], "id", get(set, "id")))) {
		into = add(target, tag[set], text[set])
		for (i = 1; i <= children[set]; i++) if (tag[child[set, i]] == "rule") copy(child[set, i], into)
	}
	copy(pair, into)
}
# "pcs resource unmanage --monitor" disables operations.
function keepDisabled(op,    own) {
	own = inDesign(get(op, "id"))
	if (tag[own] != "op") return
	if (IS_IMPORTED && get(op, "enabled") == "" && isEnabledAsEarlier(own)) sub(/ enabled="[^"]*"/, "", text[own])
	if (get(op, "enabled") == "" || get(own, "enabled") != "" || isEnabledAsEarlier(op)) return
	text[own] = with(text[own], "enabled", get(op, "enabled"))
	list("kept", get(op, "id") ": enabled=" get(op, "enabled"))
}
function keepConstraint(constraint,    id, resource) {
	id = get(constraint, "id")
	resource = get(constraint, "rsc")
	if (inDesign(id)) return
	if (id ~ /^cli-(ban|prefer)-/ && isResource(inDesign(resource))) {
		copy(constraint, find(design, "constraints"))
		list("kept", "constraint " id)
	} else {
		list(id ~ /^cli-/ && (CLUSTER, resource) in byId && hasSurvivor(byId[CLUSTER, resource]) ? "lost" : "dropped",
			"constraint " id)
	}
}
# A node that the design lacks stays while it is a member, and so does the entry of a remote node.
function keepNode(node,    nodes, state) {
	if (counterpart(node)) return
	nodes = find(design, "nodes")
	state = get(find(status, "node_state", "uname", get(node, "uname")), "in_ccm")
	if (find(nodes, "node", "id", get(node, "id")) || get(node, "type") != "remote" && state ~ /^(0|false)?$/) {
		list("dropped", "node " get(node, "uname"))
	} else {
		copy(node, nodes)
		list("kept", "node " get(node, "uname"))
	}
}
function merge(element,    kind, i) {
	kind = tag[element]
	if (kind == "") return
	if (kind == "nvpair") keepPair(element)
	else if (kind == "op") keepDisabled(element)
	else if (kind == "node") keepNode(element)
	else if (tag[parent[element]] == "constraints") keepConstraint(element)
	else if (isResource(element) && !counterpart(element)) list("dropped", "resource " get(element, "id"))
	else if (tag[parent[element]] ~ /^(fencing-topology|alerts|tags|acls)$/ && !inDesign(get(element, "id")))
		list("dropped", kind " " get(element, "id"))
	for (i = 1; i <= children[element]; i++) merge(child[element, i])
}
# A comment stays above the next element that both have, and goes only with the element that it is in.
function keepComments(from, to,    i, element, own, waiting) {
	for (i = 1; i <= children[from]; i++) {
		element = child[from, i]
		if (tag[element] == "") { waiting = waiting text[element]; continue }
		own = to ? find(to, tag[element], "id", get(element, "id")) : 0
		if (own) { above[own] = waiting; waiting = "" }
		keepComments(element, own ? own : inDesign(get(element, "id")))
	}
	if (to && waiting != "") add(to, "", waiting)
}

# ---------------------------------------------------------------- what is stopped first
# Fence devices need no order, and must work until the last stop has succeeded.
function stopRemoved(element,    id, pair, set, i) {
	if (tag[element] ~ /^(primitive|bundle)$/ && !isFenceDevice(element) && !counterpart(element)) {
		id = get(element, "id")
		list("removed", id)
		pair = findPair(element, "meta_attributes", "target-role")
		if (pair && get(pair, "value") == "Stopped") return
		if (pair) deleted[pair] = 1
		set = add(element, "meta_attributes", " id=\"" id STOP "-set\" score=\"INFINITY\"")
		add(set, "nvpair", " id=\"" id STOP "\" name=\"target-role\" value=\"Stopped\"")
	}
	for (i = 1; i <= children[element]; i++) stopRemoved(child[element, i])
}

# ---------------------------------------------------------------- secrets
function noteSecrets(element,    rest, name) {
	rest = text[element]
	while (match(rest, /[A-Za-z_-]+="[^"]*@SECRET[(]/)) {
		name = substr(rest, RSTART)
		rest = substr(rest, RSTART + RLENGTH)
		sub(/=.*/, "", name)
		secretAttribute[name] = 1
		secretAt[get(element, "id"), name] = 1
		if (tag[element] == "nvpair") secretName[get(element, "name")] = 1
	}
}
function isPassword(name) { return tolower(name) ~ PASSWORD_NAMES && tolower(name) !~ HARMLESS_NAMES }
# In mount options, a URL or a command line. Hiding too much does no harm here.
function hasPassword(value) {
	if (value ~ /:\/\/[^\/ ]*:[^\/ ]*@|user(name)?=[^ ,]*%|(^| )-([apPAXcu]|-user)|(echo|printf|Bearer|Basic) /) return 1
	if (value ~ /[A-Za-z0-9_.%+-]:[^\/ @][^ ]*@/) return 1
	while (match(value, /[A-Za-z0-9_.-]+[= ]/)) {
		if (isPassword(substr(value, RSTART, RLENGTH - 1))) return 1
		value = substr(value, RSTART + RLENGTH)
	}
	return 0
}
# The design cannot say which values of a removed resource are secret, so the usual names count too.
function isHidden(element, attribute,    name) {
	if ((get(element, "id"), attribute) in secretAt) return 1
	if (attribute != "value" || tag[element] != "nvpair") return 0
	name = get(element, "name")
	return name in secretName || isPassword(name) || hasPassword(get(element, "value"))
}
function plain(value) {
	gsub(/&apos;/, "\047", value)
	gsub(/&gt;/, ">", value)
	return value
}
# What stands for a secret: one word if the cluster has the same value now, another if not.
function disguise(element, attribute,    owner, old) {
	owner = get(parent[parent[element]], "id")
	old = (CLUSTER, get(element, "id")) in byId ? byId[CLUSTER, get(element, "id")] : 0
	if (!old && (CLUSTER, owner) in byId)
		old = findPair(byId[CLUSTER, owner], tag[parent[element]], get(element, "name"))
	return old && plain(get(old, attribute)) == plain(get(element, attribute)) ? "hidden" : "changed"
}

# ---------------------------------------------------------------- output
function isHold(element,    name) {
	name = tag[element] == "nvpair" ? get(element, "name") : ""
	return name ~ /^maintenance(-mode)?$/ || name == "is-managed"
}
# To a file, secrets are hidden. "released" leaves out maintenance mode and the like.
function write(element, file, released,    line, name, i) {
	if (element in deleted || released && isHold(element) || file != "" && tag[element] ~ /^(alerts)?$/) return
	line = text[element]
	if (file != "") for (name in secretAttribute) if (get(element, name) != "" && isHidden(element, name)) {
		line = with(line, name, disguise(element, name))
		if (inside(element, "primitive")) hasSecret[get(inside(element, "primitive"), "id")] = 1
	}
	if (file == "" && above[element] != "") print above[element]
	emit(tag[element] == "" ? line : "<" tag[element] line (children[element] ? ">" : "/>"), file)
	for (i = 1; i <= children[element]; i++) write(child[element, i], file, released)
	if (children[element]) emit("</" tag[element] ">", file)
}
function emit(line, file) { if (file == "") print line; else print line > (work "/" file) }
function writeWhole(configuration) {
	print "<cib" text[root[CLUSTER]] ">"
	write(configuration, "")
	print "<status/></cib>"
}
function writePlan(    element, resource) {
	write(design, "merged")
	write(design, "released", 1)
	write(current, "stopping")
	emit("<cib" text[root[CLUSTER]] ">", "head")
	emit(status ? "" : "<status/>", "status")
	if (status) write(status, "status")
	for (element = 1; element <= elements; element++) {
		if (isFenceDevice(element)) list("fence-devices", get(element, "id"))
		if (tag[element] != "lrm_rsc_op" || !(get(parent[element], "id") in wasSecret)) continue
		if (get(element, "operation") == "stop" || get(element, "rc-code") == 7) continue
		resource = get(parent[element], "id") " " get(inside(element, "node_state"), "uname")
		if (!listed[resource]++) list("disguised", resource)
	}
}

BEGIN {
	RS = "<"
	BASE = 1; TEMPLATE = 2; CLUSTER = 3; DESIGN = 4; GIVEN = 5
	PLACEHOLDER = "@SECRET[(][A-Za-z0-9_.-]+[)]@"
	STOP = "-stopped-for-removal"
	secretAttribute["value"] = 1
	if (base == "") parse("none/>")
	else while ((getline piece < base) > 0) parse(piece)
	close(base)
	while ((getline piece < template) > 0) parse(piece)
	for (element = 1; element <= elements; element++) noteSecrets(element)
}
{ parse($0) }
END {
	current = find(root[CLUSTER], "configuration")
	status = find(root[CLUSTER], "status")
	design = find(root[DESIGN], "configuration")
	earlier = find(root[BASE], "configuration")
	if (roots != DESIGN + (tag[root[GIVEN]] == "secrets") || open || !current || !design) exit 1
	if (base != "" && !earlier) exit 1
	if (task == "current") { writeWhole(current); exit }
	fillSecrets()
	if (task == "options") printOptions(inDesign(device))
	if (task == "plugs") printPlugs(inDesign(device))
	if (task ~ /^(missing|options|plugs)$/) exit
	listDevicesToAsk()
	if (task == "plan") write(current, "current")
	for (id in hasSecret) wasSecret[id] = 1
	dropState(design)
	if (earlier) judgePairs()
	merge(current)
	dropEmptiedSets()
	if (task == "differences") { printDifferences(); exit }
	keepComments(current, design)
	stopRemoved(current)
	if (task == "plan") writePlan()
	else if (task == "stopping") writeWhole(current)
	else writeWhole(design)
}
