package org.clusterwright.tests.failure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A valid CIB with 2 to 5 nodes. Constraints only point to earlier resources, so they form no loop. */
final class RandomCib {
	private final Random random;
	private final int nodes;
	private final boolean symmetric;
	private final boolean utilization;
	private final List<String> tops = new ArrayList<>();
	private final StringBuilder constraints = new StringBuilder();
	private final StringBuilder tags = new StringBuilder();
	private int ids;
	private boolean loops;

	private RandomCib(long seed) {
		random = new Random(new Random(seed).nextLong());
		nodes = 2 + random.nextInt(4);
		symmetric = !chance(12);
		utilization = chance(12);
	}

	static String of(long seed) {
		return new RandomCib(seed).text();
	}

	/** The same with more orders, which can form loops and name the members of groups. */
	static String withLoops(long seed) {
		RandomCib cib = new RandomCib(seed);
		cib.loops = true;
		return cib.text();
	}

	private String text() {
		List<String> resources = new ArrayList<>();
		resources.add("<primitive id=\"fence\" class=\"stonith\" type=\"fence_xvm\">" + set("instance_attributes",
				pair("pcmk_host_list", IntStream.rangeClosed(1, nodes).mapToObj(n -> "n" + n)
						.collect(Collectors.joining(" ")))) + "</primitive>\n");
		for (int node = 1; !symmetric && node <= nodes; node++) {
			constraint("rsc_location", "rsc=\"fence\" node=\"n" + node + "\" score=\"0\"", "");
		}
		for (int count = 2 + random.nextInt(6); count > 0; count--) {
			resources.add(resource());
			// Pacemaker 2.1.5 puts two instances of a cloned group on one node if they prefer it.
			without(resources.getLast().matches("(?s)<clone[^>]*><group.*") && symmetric, () -> locate(tops.getLast()));
			Set<String> primaries = new HashSet<>();
			for (int ties = random.nextInt(3); ties > 0 && tops.size() > 1; ties--) {
				String primary = tops.get(random.nextInt(tops.size() - 1));
				// Pacemaker drops the second of two orders between the same resources, whatever their kinds.
				without(!primaries.add(primary), () -> tie(tops.getLast(), primary));
			}
		}
		sets();
		if (loops && chance(50)) {
			orderAtRandom(resources);
		}
		Collections.shuffle(resources, random);
		String properties = (symmetric ? "" : pair("symmetric-cluster", "false"))
				+ (utilization ? pair("placement-strategy", pick("utilization", "balanced", "minimal")) : "")
				+ maybe(10, "no-quorum-policy", "ignore") + maybe(2, "maintenance-mode", "true");
		String defaults = set("meta_attributes", maybe(50, "resource-stickiness", "1", "100", "1000", "INFINITY"));
		return Cibs.of(properties, IntStream.rangeClosed(1, nodes).mapToObj(this::node).collect(Collectors.joining()),
				String.join("", resources), constraints.toString(),
				(defaults.isEmpty() ? "" : "<rsc_defaults>" + defaults + "</rsc_defaults>")
						+ (tags.isEmpty() ? "" : "<tags>" + tags + "</tags>"));
	}

	private void orderAtRandom(List<String> resources) {
		List<String> names = new ArrayList<>(tops);
		for (String resource : resources) {
			if (resource.startsWith("<group") && chance(40)) {
				Cibs.tree(resource).children("primitive").forEach(member -> names.add(member.id()));
				names.remove(Cibs.tree(resource).id());
			}
		}
		Collections.shuffle(names, random);
		List<String> chain = new ArrayList<>(names.subList(0, Math.min(names.size(), 2 + random.nextInt(2))));
		if (chance(60)) {
			chain.add(chain.getFirst());
		}
		for (int i = 1; i < chain.size(); i++) {
			String pair = "first=\"%s\" then=\"%s\"".formatted(chain.get(i - 1), chain.get(i));
			if (constraints.indexOf(pair) >= 0) {
				continue;
			}
			if (chance(25)) {
				constraint("rsc_order", "", members("", "<resource_ref id=\"%s\"/><resource_ref id=\"%s\"/>"
						.formatted(chain.get(i - 1), chain.get(i))));
			} else {
				constraint("rsc_order", pair + " kind=\"" + pick("Mandatory", "Mandatory", "Optional") + "\"", "");
			}
		}
	}

	private void without(boolean dropped, Runnable writer) {
		int length = constraints.length();
		writer.run();
		constraints.setLength(dropped ? length : constraints.length());
	}

	private String node(int number) {
		return "<node id=\"%d\" uname=\"n%d\">%s%s</node>\n".formatted(number, number,
				set("instance_attributes", pair("site", number == 1 ? "a" : pick("a", "b"))
				+ maybe(5, "standby", "on")),
				utilization ? set("utilization", pair("cpu", pick("2", "4", "8"))) : "");
	}

	/** The first letter of an ID tells a primitive, a group, a clone and a promotable clone ("m") apart. */
	private String resource() {
		String id = pick("p", "p", "p", "g", "g", "c", "m") + ++ids;
		tops.add(id);
		String meta = maybe(15, "resource-stickiness", "0", "50", "200") + maybe(12, "priority", "1", "10")
				+ maybe(4, "target-role", "Stopped") + maybe(3, "is-managed", "false");
		if (id.startsWith("p")) {
			return primitive(id, "Dummy", meta);
		}
		if (id.startsWith("g")) {
			return group(id, meta);
		}
		meta += maybe(60, "interleave", "true") + maybe(20, "clone-max", "2");
		String inner = id.startsWith("m") ? primitive("i" + ++ids, "Stateful", "")
				: chance(25) ? group("i" + ++ids, "") : primitive("i" + ++ids, "Dummy", "");
		return "<clone id=\"" + id + "\">" + inner + set("meta_attributes", meta
				+ (id.startsWith("m") ? pair("promotable", "true") + maybe(12, "promoted-max", "2") : ""))
				+ "</clone>\n";
	}

	private String group(String id, String meta) {
		return "<group id=\"" + id + "\">" + set("meta_attributes", meta) + IntStream.range(0, 1 + random.nextInt(3))
				.mapToObj(_ -> primitive("i" + ++ids, "Dummy", "")).collect(Collectors.joining()) + "</group>\n";
	}

	private String primitive(String id, String type, String meta) {
		return "<primitive id=\"%s\" class=\"ocf\" provider=\"pacemaker\" type=\"%s\">%s%s</primitive>\n".formatted(id,
				type, set("meta_attributes", meta), utilization ? set("utilization", maybe(70, "cpu", "1", "2")) : "");
	}

	private void locate(String id) {
		String role = id.startsWith("m") && symmetric && chance(50) ? " role=\"Promoted\"" : "";
		for (int node = 1; node <= nodes; node++) {
			if (chance(symmetric ? 20 : 80)) {
				constraint("rsc_location", "rsc=\"%s\" node=\"n%d\" score=\"%s\"%s".formatted(id, node, symmetric
						? pick("50", "100", "200", "INFINITY", "-INFINITY", "-50") : pick("0", "50", "100"), role), "");
			}
		}
		if (chance(15)) {
			constraint("rsc_location", "rsc=\"" + id + "\"", "<rule id=\"x%d\" score=\"%s\"%s>".formatted(++ids,
					pick("75", "-INFINITY"), role) + "<expression id=\"x%d\" %s operation=\"%s\"/></rule>".formatted(
							++ids, pick("attribute=\"site\" value=\"a\"", "attribute=\"#uname\" value=\"n2\""),
							pick("eq", "ne")));
		}
	}

	private void tie(String dependent, String primary) {
		boolean promoted = primary.startsWith("m") && chance(80);
		boolean cloned = dependent.matches("[cm].*");
		boolean ofRole = dependent.startsWith("m") && chance(70);
		if (chance(75) && (!cloned || ofRole || primary.matches("[cm].*"))) {
			constraint("rsc_colocation", "rsc=\"%s\" with-rsc=\"%s\" score=\"%s\"%s%s".formatted(dependent, primary,
					pick("INFINITY", "INFINITY", "INFINITY", "-INFINITY", "500", "-500"),
					promoted ? " with-rsc-role=\"Promoted\"" : "", ofRole ? " rsc-role=\"Promoted\"" : ""), "");
		}
		if (chance(50)) {
			constraint("rsc_order", "first=\"%s\" then=\"%s\" first-action=\"%s\" then-action=\"start\" kind=\"%s\""
					.formatted(primary, dependent, promoted ? "promote" : "start",
							pick("Mandatory", "Mandatory", "Optional")), "");
		}
	}

	/** Over the first three resources that are not cloned. */
	private void sets() {
		List<String> refs = tops.stream().filter(id -> id.matches("[pg].*")).limit(3)
				.map(id -> "<resource_ref id=\"" + id + "\"/>").toList();
		if (refs.size() < 3 || !chance(40)) {
			return;
		}
		String early = refs.get(0) + refs.get(1);
		if (chance(30)) {
			tags.append("<tag id=\"early\">" + early.replace("resource_ref", "obj_ref") + "</tag>");
			early = "<resource_ref id=\"early\"/>";
		}
		String sequential = " sequential=\"" + pick("true", "false") + "\"";
		String score = "score=\"" + pick("INFINITY", "-INFINITY", "300") + "\"";
		switch (random.nextInt(3)) {
			case 0 -> constraint("rsc_colocation", score, members("", early + refs.get(2)));
			case 1 -> constraint("rsc_colocation", score, members("", refs.get(2)) + members(sequential, early));
			default -> constraint("rsc_order", "", members(sequential, early) + members("", refs.get(2)));
		}
	}

	private String members(String attributes, String refs) {
		return "<resource_set id=\"x" + ++ids + "\"" + attributes + ">" + refs + "</resource_set>";
	}

	private void constraint(String tag, String attributes, String content) {
		constraints.append("<%s id=\"x%d\" %s>%s</%1$s>\n".formatted(tag, ++ids, attributes, content));
	}

	private String set(String tag, String pairs) {
		return pairs.isEmpty() ? "" : "<%s id=\"x%d\">%s</%1$s>".formatted(tag, ++ids, pairs);
	}

	private String maybe(int percent, String name, String... values) {
		return chance(percent) ? pair(name, pick(values)) : "";
	}

	private String pair(String name, String value) {
		return "<nvpair id=\"x%d\" name=\"%s\" value=\"%s\"/>".formatted(++ids, name, value);
	}

	private String pick(String... choices) {
		return choices[random.nextInt(choices.length)];
	}

	private boolean chance(int percent) {
		return random.nextInt(100) < percent;
	}
}
