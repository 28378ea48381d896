package org.clusterwright.formats.cibtext;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The constraints of one kind that pcs printed: tersely up to pcs 0.11.5, and as sentences since. */
final class ListedConstraints {
	private static final String RESOURCE = "(?:(\\w++) )?resource '([^']++)'";
	private static final Pattern LOCATION = Pattern.compile("(?:(\\w++) )?resource( pattern)? '(.+?)'"
			+ "(?: (prefers|avoids) node '([^']++)' with score (\\S++))?");
	private static final Pattern COLOCATION = Pattern
			.compile(RESOURCE + " with " + RESOURCE + "|()(\\S++) with ()(\\S++)");
	private static final Pattern ORDER = Pattern
			.compile(RESOURCE + " then " + RESOURCE + "|(?:(\\w++) )?(\\S++) then (?:(\\w++) )?(\\S++)");
	private static final Pattern TICKET = Pattern.compile(RESOURCE + " depends on ticket '([^']++)'");
	private static final String OPTION = "(?:score|kind|symmetrical|sequential|require-all|ordering|action|role"
			+ "|influence"
			+ "|node-attribute|resource-discovery|ticket|loss-policy)=.*+";
	private static final Pattern ID = Pattern.compile("\\(id: ?([^()\\s]++)\\)");

	private final String tag;
	private final Consumer<Element> found;
	private final ListedRules rules = new ListedRules();
	private Optional<Pair> resource = Optional.empty();
	private Element constraint;
	/** What a line of options belongs to: the constraint, or its last set. */
	private Element last;

	ListedConstraints(String tag, Consumer<Element> found) {
		this.tag = tag;
		this.found = found;
	}

	void read(ListedLine line) {
		if (rules.read(line, () -> require(constraint))) {
			return;
		}
		String value = ListedLine.withoutRemarks(line.value());
		switch (line.label()) {
			case "Resource Sets" -> constraint = null;
			case "Resource", "Resource pattern" -> resource = Optional
					.of(new Pair(line.label().equals("Resource") ? "rsc" : "rsc-pattern", value, line.first()));
			case "Enabled on", "Disabled on", "Node" -> {
				if (!value.isEmpty()) {
					if (line.remarks().stream().noneMatch(remark -> remark.name().equals("score"))) {
						throw new NotUnderstood("expected a node and its score");
					}
					add(located(line).set("node", line.words(value).next("a node")).setAll(line.remarks()));
				}
			}
			case "Constraint" -> add(located(line).set("id", value.isEmpty() ? null : value.split(" ")[0])
					.setAll(line.remarks()));
			case "Set Constraint" -> add(new Element(tag, line.first()).set("id", value.isEmpty() ? null : value));
			case "Resource Set" ->
				last = require(constraint).add("resource_set", line.first()).set("id", value.isEmpty() ? null : value);
			case "Resources" -> Stream.of(value.split("[', ]++")).filter(id -> !id.isEmpty())
					.forEach(id -> require(last).add("resource_ref", line.first()).set("id", id));
			default -> unlabeled(line);
		}
	}

	private static Element require(Element element) {
		if (element == null) {
			throw new NotUnderstood("this belongs to no constraint that was read");
		}
		return element;
	}

	private Element located(ListedLine line) {
		Pair named = resource.orElseThrow(() -> new NotUnderstood("the resource of this constraint is not named"
				+ " above"));
		return new Element(tag, line.first()).set(named.name(), named.value());
	}

	private void add(Element read) {
		constraint = read;
		last = read;
		found.accept(read);
	}

	private void unlabeled(ListedLine line) {
		if (line.text().matches(OPTION)) {
			line.pairs(line.text()).forEach(pair -> require(last).set(pair.name(),
					!pair.name().matches("symmetrical|sequential|require-all") || !pair.value().matches("[01]")
							? pair.value() : String.valueOf(pair.value().equals("1"))));
			return;
		}
		constraint = null;
		last = null;
		Element read = new Element(tag, line.first());
		if (line.text().startsWith("set ")) {
			add(sets(read, line));
			return;
		}
		String text = ListedLine.withoutRemarks(line.text().replace(" (non-symmetrical)", ""));
		switch (tag) {
			case "rsc_location" -> location(read, match(LOCATION, text));
			case "rsc_colocation" -> sides(read, match(COLOCATION, text), "rsc", "with-rsc", "-role");
			case "rsc_order" -> sides(read, match(ORDER, text), "first", "then", "-action");
			default -> ticket(read, line, text);
		}
		// This kind is printed for a constraint that has none.
		line.remarks().stream().filter(remark -> !remark.value().equals("Mandatory")
				|| line.text().contains("-Mandatory)")).forEach(read::set);
		add(read.set("symmetrical", line.text().contains("(non-symmetrical)") ? "false" : null));
	}

	private static MatchResult match(Pattern pattern, String text) {
		Matcher matcher = pattern.matcher(text);
		if (!matcher.matches() || text.matches(".* \\([^)]*+")) {
			throw new NotUnderstood("this is not a constraint as pcs prints it");
		}
		return matcher;
	}

	private static void location(Element location, MatchResult read) {
		location.set(read.group(2) == null ? "rsc" : "rsc-pattern", read.group(3)).set("role", read.group(1));
		if (read.group(4) != null) {
			location.set("node", read.group(5)).set("score", (read.group(4).equals("avoids") ? "-" : "")
					+ read.group(6));
		}
	}

	private static void sides(Element constraint, MatchResult read, String one, String other, String qualifier) {
		int group = read.group(2) == null ? 5 : 1;
		for (String side : List.of(one, other)) {
			String qualified = read.group(group++);
			constraint.set(side, read.group(group++)).set(side + qualifier, "".equals(qualified) ? null : qualified);
		}
	}

	private static void ticket(Element ticket, ListedLine line, String text) {
		Matcher sentence = TICKET.matcher(text);
		if (sentence.matches()) {
			ticket.set("rsc", sentence.group(2)).set("rsc-role", sentence.group(1)).set("ticket", sentence.group(3));
			return;
		}
		CommandWords words = line.words(text);
		ticket.set("rsc-role", words.peek(1).contains("=") ? null : words.next("a resource"));
		if (!ticket.set("rsc", words.id("a resource")).setAll(words.lastPairs()).has("ticket")) {
			throw new NotUnderstood("this is not a constraint as pcs prints it");
		}
	}

	/** Without options, the constraint's ID follows that of its last set. */
	private static Element sets(Element constraint, ListedLine line) {
		String text = line.text().replaceFirst("\\) (?=\\(id:[^()]++\\)$)", ") setoptions ");
		return PcsConstraints.sets(constraint, line.words(ID.matcher(text).replaceAll("id=$1")), false);
	}
}
