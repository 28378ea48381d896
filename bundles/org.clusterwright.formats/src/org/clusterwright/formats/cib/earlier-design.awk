# The part of the merge that knows the design which the cluster had before. It decides as MergeRules.java does.
# "base" names the CIB of that design, "undo" is set for a way back, and "owned" matches the names that only the earlier
# design left to the cluster. This text ends up between single quotes, so it must not contain one.

function ownerOf(holder, kind, name) {
	if (!isResource(holder) && tag[holder] !~ /^(crm_config|node|rsc_defaults|op_defaults)$/) return "design"
	if (isOperators(holder, kind, name)) return "operator"
	if (isClusters(holder, kind, name)) return "cluster"
	if (tag[holder] ~ /^(crm_config|node)$/ && name ~ PRESUMED_NAMES) return "presumed"
	return mayBeClusters(holder, kind, name) ? "stated" : "design"
}
function wasClusters(holder, name) {
	if (owned == "") return 0
	return tag[holder] ~ /^(crm_config|node)$/ ? name ~ owned : (get(holder, "id") ":" name) ~ owned && name !~ owned
}
# Tools name and split the sets as they like, so only a set with a rule is told apart by its ID.
function keyOf(pair,    set) {
	set = parent[pair]
	return tag[parent[set]] " " label(parent[set]) " " tag[set] " " (find(set, "rule") ? get(set, "id") : "") " " \
		get(pair, "name")
}
function notePairs(element, side,    holder, key, i) {
	if (element in deleted) return
	if (tag[element] == "nvpair") {
		holder = parent[parent[element]]
		if (ownerOf(holder, tag[parent[element]], get(element, "name")) == "design" &&
			!wasClusters(holder, get(element, "name"))) return
		key = keyOf(element)
		valuesAt[side, key] = valuesAt[side, key] "=" plain(get(element, "value")) get(element, "id-ref") "\n"
		pairsAt[side, key] = pairsAt[side, key] " " element
		if (side != BASE && !(key in sample)) sample[key] = element
		if (side == CLUSTER && get(element, "id") == get(holder, "id") STOP) isBeingRemoved[key] = 1
	}
	for (i = 1; i <= children[element]; i++) notePairs(child[element, i], side)
}
function isWholeCopy(configuration) {
	return findPair(find(configuration, "crm_config"), "cluster_property_set", "dc-version") > 0
}
function takesDesign(key,    pair, holder, name, owner, live, isStated, isUntouched, isEdited) {
	pair = sample[key]
	holder = parent[parent[pair]]
	name = get(pair, "name")
	owner = ownerOf(holder, tag[parent[pair]], name)
	live = valuesAt[CLUSTER, key]
	isStated = valuesAt[DESIGN, key] != ""
	isUntouched = live == valuesAt[BASE, key]
	isEdited = valuesAt[DESIGN, key] != valuesAt[BASE, key]
	# Up to release 1.2.0, an import took the holds. Between such a design and a newer one, they differ unedited.
	if (owner == "operator" && name != "target-role" && !find(parent[pair], "rule") &&
		isWholeCopy(find(root[TEMPLATE], "configuration")) == isStated && isWholeCopy(earlier) != isStated) return 0
	if (owner == "cluster" || (!isStated || undo) && wasClusters(holder, name)) return 0
	if (owner == "design") return 1
	if (!isStated) return isUntouched && owner != "presumed" && name != "cluster-name"
	if (owner == "presumed") return !undo && isUntouched
	return isEdited
}
function isInCluster(holder) {
	if (tag[holder] == "node") return find(find(current, "nodes"), "node", "uname", get(holder, "uname"))
	return !isResource(holder) || (CLUSTER, get(holder, "id")) in byId
}
# Gives each live pair that is not simply designed its verdict for keepPair, and withdraws the designed ones that lose.
function judgePairs(    key, choice, count, pairs, i) {
	notePairs(current, CLUSTER)
	notePairs(design, DESIGN)
	notePairs(earlier, BASE)
	for (key in sample) {
		if (key in isBeingRemoved || !isInCluster(parent[parent[sample[key]]])) continue
		if (valuesAt[CLUSTER, key] == valuesAt[DESIGN, key]) choice = "design"
		else if (takesDesign(key)) choice = valuesAt[DESIGN, key] == "" ? "none" : "design"
		else choice = "live"
		count = split(pairsAt[CLUSTER, key], pairs, " ")
		for (i = 1; i <= count; i++) verdict[pairs[i]] = choice
		if (choice != "live") continue
		if (!count) list("kept", label(parent[parent[sample[key]]]) ": no " get(sample[key], "name"))
		count = split(pairsAt[DESIGN, key], pairs, " ")
		for (i = 1; i <= count; i++) deleted[pairs[i]] = withdrawnFrom[parent[pairs[i]]] = 1
	}
}
function dropEmptiedSets(    set) {
	for (set in withdrawnFrom) if (!find(set, "nvpair")) deleted[set] = 1
}
# Whether the earlier design has this operation, and enables or disables it in the same way.
function isEnabledAsEarlier(op) {
	return (BASE, get(op, "id")) in byId && get(byId[BASE, get(op, "id")], "enabled") == get(op, "enabled")
}
