# The part of the merge that says where the cluster differs from what a load would make of it, as CibDifference.java
# does. It prints no value. This text ends up between single quotes, so it must not contain one.

# Order counts only in groups and in the sets of constraints. A set without a rule only holds its pairs.
function noteFacts(owner, path, side,    i, element, key, rest, attribute, members) {
	for (i = 1; i <= children[owner]; i++) {
		element = child[owner, i]
		if (tag[element] == "" || element in deleted) continue
		if (tag[owner] == "configuration" || !find(element, "rule") && get(element, "id-ref") == "" &&
			tag[element] ~ /^((instance|meta)_attributes|utilization|cluster_property_set|operations)$/) {
			noteFacts(element, path (path == "" ? "" : ", ") tag[element], side)
			continue
		}
		key = tag[element] == "nvpair" ? get(element, "name") : tag[element] " " get(element, "id")
		if (!isResource(element)) key = path ", " key
		if (!(key in isFact)) factKey[++facts] = key
		isFact[key] = ++occurrences[side, key]
		for (rest = text[element]; match(rest, /[A-Za-z0-9_:-]+="[^"]*"/); ) {
			attribute = substr(rest, RSTART, RLENGTH)
			rest = substr(rest, RSTART + RLENGTH)
			if (tag[element] != "nvpair" || attribute !~ /^id=/)
				balance[key, plain(attribute)] += side == CLUSTER ? 1 : -1
		}
		if (tag[owner] != "resources" && (isResource(element) || tag[element] ~ /^resource_(ref|set)$/))
			members = members " " get(element, "id")
		noteFacts(element, key, side)
	}
	if (members != "") balance[path, members] += side == CLUSTER ? 1 : -1
}
function printDifferences(    entry, part, differs, i, key) {
	noteFacts(current, "", CLUSTER)
	noteFacts(design, "", DESIGN)
	for (entry in balance) if (balance[entry] && split(entry, part, SUBSEP)) differs[part[1]] = 1
	for (i = 1; i <= facts; i++) {
		key = factKey[i]
		if (!occurrences[CLUSTER, key]) print key ": missing"
		else if (!occurrences[DESIGN, key]) print key ": not in the design"
		else if (key in differs) print key ": differs"
	}
}
# "ended" names the holds that a change sets for a while, as HOLDER:NAME between commas.
function noteIfLeft(holder, pair) {
	if (task == "differences" && index("," ended ",", "," label(holder) ":" get(pair, "name") ",") &&
		tolower(get(pair, "value")) !~ /^(false|off|no|n|0|started)$/)
		print label(holder) ": " get(pair, "name") "=" get(pair, "value") " is left from the change"
}
