package org.clusterwright.apply.review;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.review.ConfigurationOutline.Form;

/** Compares two outlines, and words what differs with the old and the new value. */
final class OutlineDifference {
	static final String ARROW = " \u2192 ";
	static final String DEFAULT = " (default)";
	private static final int MOST_PARTS = 4;

	private final List<String> oldPath;
	private final List<String> newPath;
	private final List<Change> changes;

	private OutlineDifference(List<String> oldPath, List<String> newPath, List<Change> changes) {
		this.oldPath = oldPath;
		this.newPath = newPath;
		this.changes = changes;
	}

	static List<Change> between(List<ConfigurationOutline> old, List<ConfigurationOutline> next) {
		List<Change> changes = new ArrayList<>();
		new OutlineDifference(List.of(), List.of(), changes).compare(old, next);
		return changes;
	}

	private void compare(List<ConfigurationOutline> old, List<ConfigurationOutline> next) {
		List<ConfigurationOutline> gone = new ArrayList<>(old);
		Map<ConfigurationOutline, ConfigurationOutline> earlier = new IdentityHashMap<>();
		match(gone, next, earlier, ConfigurationOutline::equals);
		match(gone, next, earlier, (one, other) -> one.label().equals(other.label()));
		match(gone, next, earlier, (one, other) -> isSameKind(one, other) && one.parts().equals(other.parts())
				&& !one.parts().isEmpty());
		// At the top, one service that goes and another that comes have nothing to do with each other.
		match(gone, next, earlier, (one, other) -> !newPath.isEmpty() && isSameKind(one, other)
				&& gone.stream().filter(part -> isSameKind(part, one)).count() == 1
				&& next.stream().filter(part -> !earlier.containsKey(part) && isSameKind(part, one)).count() == 1);
		next.stream().filter(part -> part.isElement() && !earlier.containsKey(part))
				.forEach(part -> addWhole("add ", part, contents(part)));
		gone.stream().filter(ConfigurationOutline::isElement).forEach(part -> addWhole("remove ", part, ""));
		next.stream().filter(part -> !part.isElement() || earlier.containsKey(part))
				.forEach(part -> compare(earlier.getOrDefault(part, part.emptied()), part));
		gone.stream().filter(part -> !part.isElement()).forEach(part -> compare(part, part.emptied()));
		List<String> order = next.stream().filter(part -> part.form() == Form.MEMBER).map(earlier::get)
				.filter(part -> part != null).map(ConfigurationOutline::label).toList();
		compare(ConfigurationOutline.value("order", old.stream().map(ConfigurationOutline::label)
				.filter(order::contains).distinct()
				.collect(Collectors.joining(", "))),
				ConfigurationOutline.value("order", order.stream().distinct().collect(Collectors.joining(", "))));
	}

	/** Moves the old parts that have a counterpart from {@code gone} to {@code earlier}. */
	private static void match(List<ConfigurationOutline> gone, List<ConfigurationOutline> next,
			Map<ConfigurationOutline, ConfigurationOutline> earlier,
			BiPredicate<ConfigurationOutline, ConfigurationOutline> fits) {
		for (ConfigurationOutline part : next) {
			Optional<ConfigurationOutline> found = earlier.containsKey(part) ? Optional.empty() : gone.stream()
					.filter(old -> old.isElement() == part.isElement() && fits.test(old, part)).findFirst();
			found.ifPresent(old -> {
				earlier.put(part, old);
				gone.remove(old);
			});
		}
	}

	private static boolean isSameKind(ConfigurationOutline one, ConfigurationOutline other) {
		return one.isElement() && one.form() == other.form() && one.kind().equals(other.kind());
	}

	private void compare(ConfigurationOutline old, ConfigurationOutline next) {
		if (old.equals(next)) {
			return;
		}
		if (!old.label().equals(next.label())) {
			add(old, next, place(renaming(old, next)));
		} else if (!old.value().equals(next.value())) {
			add(old, next, place(next.label() + " " + values(old, next)));
		}
		if (!old.parts().equals(next.parts())) {
			new OutlineDifference(with(oldPath, old), with(newPath, next), changes).compare(old.parts(), next.parts());
		}
	}

	private static String values(ConfigurationOutline old, ConfigurationOutline next) {
		String before = old.value();
		String after = next.value();
		if (old.form() == Form.TEXT || next.form() == Form.TEXT || after.contains(CibDifference.CHANGED)) {
			return before.isEmpty() ? "is added" : after.isEmpty() ? "is removed" : "changes";
		}
		// A value that becomes a secret, or was one, is a password whatever its parameter is called.
		return shown(old, isSecret(after)) + ARROW + shown(next, isSecret(before));
	}

	private static boolean isSecret(String value) {
		return value.startsWith("secret ") || value.equals(CibSecrets.HIDDEN);
	}

	private static String shown(ConfigurationOutline part, boolean isHidden) {
		String value = part.value();
		if (value.isEmpty() && !part.defaultValue().isEmpty()) {
			return part.defaultValue() + DEFAULT;
		}
		return value.isEmpty() ? "(not set)" : isHidden && !isSecret(value) ? CibSecrets.HIDDEN : value;
	}

	/** The words that both begin with are said once, and a prefix length that stays not at all. */
	private static String renaming(ConfigurationOutline old, ConfigurationOutline next) {
		String before = old.label();
		String after = next.label();
		for (String word : before.split(" ")) {
			if (!after.startsWith(word + " ")) {
				break;
			}
			after = after.substring(word.length() + 1);
		}
		String length = before.replaceFirst("^.*?(/\\d+)?$", "$1");
		int cut = after.endsWith(length) ? length.length() : 0;
		return before.substring(0, before.length() - cut) + ARROW + after.substring(0, after.length() - cut);
	}

	private static String contents(ConfigurationOutline element) {
		List<String> parts = element.parts().stream().filter(part -> part.form() != Form.SECTION)
				.map(part -> part.label() + (part.form() == Form.VALUE ? " " + part.value() : "")).toList();
		return parts.isEmpty() ? "" : parts.stream().limit(MOST_PARTS)
				.collect(Collectors.joining(", ", " (", parts.size() > MOST_PARTS ? ", ...)" : ")"));
	}

	private void addWhole(String verb, ConfigurationOutline element, String contents) {
		add(element, element, subject() + verb + element.label() + (newPath.size() > 1 ? " in " + within() : "")
				+ contents);
	}

	private String place(String words) {
		return subject() + (newPath.size() > 1 ? within() + " " : "") + words;
	}

	/** A service goes by its name alone, as in the rest of a plan. */
	private String subject() {
		return newPath.isEmpty() ? "" : newPath.getFirst().replaceFirst("^service ", "") + ": ";
	}

	private String within() {
		return String.join(" ", newPath.subList(1, newPath.size()));
	}

	private void add(ConfigurationOutline old, ConfigurationOutline next, String text) {
		changes.add(new Change(with(oldPath, old), with(newPath, next), text));
	}

	private static List<String> with(List<String> path, ConfigurationOutline part) {
		return Stream.concat(path.stream(), Stream.of(part.label())).toList();
	}
}
