# The part of the merge that gives the placeholders of the design their values, as CibSecrets.java does.
# With "keep", a secret has the value that the cluster has, unless "renewed" names it between commas.
# This text ends up between single quotes, so it must not contain one.

# The ID of an nvpair differs between tools, so it is known by its owner, its name and the rule of its set.
function placeOf(element,    set) {
	if (tag[element] != "nvpair") return get(element, "id")
	set = parent[element]
	return get(parent[set], "id") " " get(element, "name") conditionOf(find(set, "rule"))
}
function conditionOf(element,    words, i) {
	if (!element) return ""
	words = " " get(element, "attribute") " " get(element, "operation") " " get(element, "value")
	for (i = 1; i <= children[element]; i++) words = words conditionOf(child[element, i])
	return words
}
function notePlaces(element, side,    rest, name, i) {
	if (tag[element] == "") return
	if (!((side, placeOf(element)) in placed)) placed[side, placeOf(element)] = element
	for (rest = text[element]; side != CLUSTER && match(rest, /[A-Za-z_-]+="[^"]*@SECRET[(][^"]*"/); ) {
		name = substr(rest, RSTART, RLENGTH)
		rest = substr(rest, RSTART + RLENGTH)
		slot[side, ++slots[side]] = element
		slotName[side, slots[side]] = substr(name, 1, index(name, "=") - 1)
	}
	for (i = 1; i <= children[element]; i++) notePlaces(child[element, i], side)
}
function valueAt(side, place, attribute) { return (side, place) in placed ? get(placed[side, place], attribute) : "" }
# Notes what the cluster has where the pattern has placeholders, if all the text around them is the same.
function learn(place, attribute, pattern,    value, found, name, before, size) {
	value = valueAt(CLUSTER, place, attribute)
	if (value == "" || index(value, "@SECRET(")) return
	if (pattern !~ "^" PLACEHOLDER "$") { pattern = plain(pattern); value = plain(value) }
	while (match(pattern, PLACEHOLDER)) {
		name = substr(pattern, RSTART + 8, RLENGTH - 10)
		before = substr(pattern, 1, RSTART - 1)
		pattern = substr(pattern, RSTART + RLENGTH)
		if (substr(value, 1, length(before)) != before) return
		value = substr(value, length(before) + 1)
		if (!match(pattern, PLACEHOLDER)) size = length(value) - length(pattern)
		else size = RSTART == 1 ? 0 : index(value, substr(pattern, 1, RSTART - 1)) - 1
		if (size < 1) return
		found[name] = substr(value, 1, size)
		value = substr(value, size + 1)
	}
	if (value != pattern) return
	for (name in found) {
		secretHere[place, attribute, name] = found[name]
		if (name in secretElsewhere && secretElsewhere[name] != found[name]) isAmbiguous[name] = 1
		secretElsewhere[name] = found[name]
	}
}
# Where the earlier design names another secret, the cluster has the value of that one. A check comes after the load.
function learnSecrets(    i, place, attribute) {
	notePlaces(current, CLUSTER)
	if (earlier && task != "differences") notePlaces(earlier, BASE)
	for (i = 1; i <= slots[BASE]; i++)
		learn(placeOf(slot[BASE, i]), slotName[BASE, i], get(slot[BASE, i], slotName[BASE, i]))
	for (i = 1; i <= slots[DESIGN]; i++) {
		place = placeOf(slot[DESIGN, i])
		attribute = slotName[DESIGN, i]
		if (namesIn(valueAt(BASE, place, attribute)) == "" ||
			namesIn(valueAt(BASE, place, attribute)) == namesIn(get(slot[DESIGN, i], attribute)))
			learn(place, attribute, get(slot[DESIGN, i], attribute))
	}
}
function namesIn(pattern,    names) {
	for (; match(pattern, PLACEHOLDER); pattern = substr(pattern, RSTART + RLENGTH))
		names = names substr(pattern, RSTART, RLENGTH)
	return names
}
function secretFor(element, attribute, name,    isRenewed, value, holder) {
	isRenewed = index("," renewed ",", "," name ",")
	if (!isRenewed && (placeOf(element), attribute, name) in secretHere)
		return secretHere[placeOf(element), attribute, name]
	if (!isRenewed && name in secretElsewhere && !(name in isAmbiguous)) return secretElsewhere[name]
	holder = parent[parent[element]]
	if (isRenewed || (CLUSTER, get(holder, "id")) in byId) getsNewSecret[holder] = 1
	value = get(find(root[GIVEN], "secret", "name", name), "value")
	if (value != "") return value
	if (task == "missing" && !isMissing[name]++) print name
	return "@SECRET(" name ")@"
}
function fillSecrets(    i, element, attribute, rest, value, name) {
	notePlaces(design, DESIGN)
	if (keep) learnSecrets()
	for (i = 1; i <= slots[DESIGN]; i++) {
		element = slot[DESIGN, i]
		attribute = slotName[DESIGN, i]
		value = ""
		for (rest = get(element, attribute); match(rest, PLACEHOLDER); ) {
			value = value substr(rest, 1, RSTART - 1)
			name = substr(rest, RSTART + 8, RLENGTH - 10)
			rest = substr(rest, RSTART + RLENGTH)
			value = value secretFor(element, attribute, name)
		}
		text[element] = with(text[element], attribute, value rest)
	}
}

# ---------------------------------------------------------------- asking a fence device, as FenceDevice.java has it
function unescaped(value) {
	value = plain(value)
	gsub(/&lt;/, "<", value)
	gsub(/&quot;/, "\"", value)
	gsub(/&#9;/, "\t", value)
	gsub(/&amp;/, "\\&", value)
	return value
}
function parameter(device, name) { return unescaped(get(findPair(device, "instance_attributes", name), "value")) }
# Whether its agent can be run without Pacemaker, and with options that are the same on every node.
function canBeAsked(device,    i, set) {
	if (tag[device] != "primitive" || get(device, "type") !~ /^fence_[A-Za-z0-9_.-]+$/) return 0
	for (i = 1; i <= children[device]; i++)
		if (tag[child[device, i]] == "instance_attributes" && set++) return 0
	set = find(device, "instance_attributes")
	for (i = 1; i <= children[set]; i++)
		if (tag[child[set, i]] == "rule" || text[child[set, i]] ~ / id-ref=| value="lrm:\/\/"/) return 0
	return 1
}
function listDevicesToAsk(    element, class) {
	for (element = design; element <= elements; element++) {
		if (!(element in getsNewSecret)) continue
		class = get(get(element, "template") == "" ? element : inDesign(get(element, "template")), "class")
		if (class == "stonith")
			list("to-ask", get(element, "id") " " (canBeAsked(element) ? get(element, "type") : "-"))
	}
}
# Nothing that chooses an action is passed on.
function printOptions(device,    set, i, name) {
	set = find(device, "instance_attributes")
	for (i = 1; i <= children[set]; i++) {
		name = get(child[set, i], "name")
		if (name ~ /^[A-Za-z0-9_-]+$/ && name !~ /^(pcmk_|(action|option|provides)$)/)
			print name "=" unescaped(get(child[set, i], "value"))
	}
}
# Prints "NODE OPTION=PLUG" for each plug of the members that the device names. Without an option, it prints the node.
function printPlugs(device,    plugs, count, entries, option, fixed, i, node, j) {
	count = split(parameter(device, "pcmk_host_list"), entries, /[ \t,;]+/)
	for (i = 1; i <= count; i++) plugs[entries[i]] = entries[i]
	count = split(parameter(device, "pcmk_host_map"), entries, /[ \t;]+/)
	for (i = 1; i <= count; i++)
		if (match(entries[i], /[:=]/)) plugs[substr(entries[i], 1, RSTART - 1)] = substr(entries[i], RSTART + 1)
	option = parameter(device, "pcmk_host_argument")
	if (option == "") option = parameter(device, "plug") == "" ? "port" : "plug"
	fixed = parameter(device, option)
	for (i = 1; i <= children[status]; i++) {
		node = get(child[status, i], "uname")
		if (!(node in plugs) || get(child[status, i], "in_ccm") ~ /^(0|false)?$/) continue
		if (tolower(option) ~ /^(none|action|option)$/) { print node; continue }
		count = split(fixed != "" && fixed != "dynamic" ? fixed : plugs[node], entries, ",")
		for (j = 1; j <= count; j++) print node, option "=" entries[j]
	}
}
