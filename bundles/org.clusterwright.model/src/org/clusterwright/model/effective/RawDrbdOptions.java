package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;

/** The options that raw text gives a DRBD resource or the common section, such as those of a connection. */
final class RawDrbdOptions {
	private static final Pattern TOKEN = Pattern.compile("#.*|\"([^\"]*+)\"|[{};]|[^\\s{};#\"]++");
	private static final Set<String> SECTIONS = Set.of("net", "disk", "options", "handlers", "startup", "syncer");
	/** These hold nothing that counts for the block. */
	private static final Set<String> FOREIGN = Set.of("skip", "resource");

	private final Map<String, List<Effective<String>>> values = new HashMap<>();
	private final Set<String> ofConnections = new HashSet<>();

	RawDrbdOptions(Stream<Raw> fragments) {
		fragments.filter(raw -> raw.getText() != null && DrbdRaw.isForDrbd(raw) && DrbdRaw.isWhole(raw.getText()))
				.forEach(this::read);
	}

	/** Those in the block and its sections. */
	static Stream<Raw> in(Block block) {
		return Stream.concat(Stream.of(block), Statements.all(block, Section.class).stream())
				.flatMap(part -> Statements.all(part, Raw.class).stream());
	}

	private void read(Raw raw) {
		List<String> open = new ArrayList<>(List.of(String.valueOf(
				raw.eContainer() instanceof Section section ? section.getName() : raw.getAnchor())));
		List<String> words = new ArrayList<>();
		for (Matcher token = TOKEN.matcher(raw.getText()); token.find();) {
			String text = token.group();
			if (text.equals("{")) {
				open.add(words.isEmpty() ? "" : words.getFirst());
			} else if (text.equals("}")) {
				open.removeLast();
			} else if (!text.equals(";")) {
				if (!text.startsWith("#")) {
					words.add(Objects.requireNonNullElse(token.group(1), text));
				}
				continue;
			} else if (!words.isEmpty() && SECTIONS.contains(open.getLast()) && Collections.disjoint(open, FOREIGN)) {
				String name = words.removeFirst();
				values.computeIfAbsent(name, _ -> new ArrayList<>())
						.add(Effective.set(words.isEmpty() ? "yes" : String.join(" ", words), raw, Literals.RAW__TEXT));
				if (open.contains("connection")) {
					ofConnections.add(name);
				}
			}
			words.clear();
		}
	}

	Optional<Effective<String>> find(String name) {
		return Optional.ofNullable(values.get(name)).map(List::getFirst);
	}

	/** Whether only some hosts or connections have the value that {@link #find} gives. */
	boolean isUneven(String name, int hosts) {
		List<Effective<String>> all = values.getOrDefault(name, List.of());
		return all.stream().map(Effective::value).distinct().count() > 1
				|| ofConnections.contains(name) && all.size() < hosts * (hosts - 1) / 2;
	}
}
