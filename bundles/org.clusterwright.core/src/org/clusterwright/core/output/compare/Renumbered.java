package org.clusterwright.core.output.compare;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.StorageLayout;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Place;

/**
 * A node, DRBD resource or partition that has another number than in the files written last. Numbers that are not written follow the order in the design, so moving a
 * block gives the data of one resource to another, and resizing a partition moves those behind it.
 *
 * @param name of the node or resource, or the partition's device
 */
public record Renumbered(Kind kind, String name, String before, String now) {
	/** What is numbered, in which files it is read, and what to call the number. */
	public enum Kind {
		NODE("/etc/cluster/cluster\\.conf", "<clusternode name=\"([^\"]*)\" nodeid=\"([0-9]+)\"", "node id %s"),
		RESOURCE("/etc/drbd\\.d/.*\\.res", "(?ms)^resource (\\S+) \\{.*?^\\s+device\\s+([^;]+);.*?^\\s+address\\s[^;]*:([0-9]+);", "%s, port %s"),
		PARTITION("/\\.clusterwright/steps/[0-9]+-partition-.*\\.sh", "(?m)^#   (/dev/\\S+) \\S+ ([0-9]+) to ", "at sector %s");

		private static final Pattern LAST_DIGITS = Pattern.compile("[0-9]+$");

		private final Pattern files;
		private final Pattern number;
		private final String words;

		Kind(String files, String number, String words) {
			this.files = Pattern.compile(files);
			this.number = Pattern.compile(number);
			this.words = words;
		}

		private Map<String, Numbering> numbers(String text) {
			Map<String, Numbering> numbers = new LinkedHashMap<>();
			Matcher matcher = number.matcher(text);
			while (matcher.find()) {
				String first = matcher.group(2).strip();
				String port = matcher.groupCount() > 2 ? matcher.group(3) : "";
				// A DRBD device ends in its minor: /dev/drbd0, or minor 0.
				Matcher digits = LAST_DIGITS.matcher(first);
				List<String> values = digits.find() ? Stream.of(digits.group(), port).filter(v -> !v.isEmpty()).toList()
						: List.of();
				numbers.putIfAbsent(matcher.group(1).replace("\"", ""),
						new Numbering(words.formatted(first, port), values));
			}
			return numbers;
		}
	}

	/** {@code values} are a node ID, a DRBD minor and port, or a start sector; {@code words} say them in a message. */
	private record Numbering(String words, List<String> values) {
	}

	/** By name, each told once. */
	public static List<Renumbered> of(Plan plan, WrittenTree written) {
		return List.copyOf(withOldNumbers(plan, written).keySet());
	}

	private static Map<Renumbered, List<String>> withOldNumbers(Plan plan, WrittenTree written) {
		Map<Renumbered, List<String>> found = new LinkedHashMap<>();
		for (NodeTree node : plan.trees()) {
			for (NativeFile file : node.files()) {
				Stream.of(Kind.values()).filter(k -> k.files.matcher(file.path().text()).matches())
						.forEach(k -> before(written, node, file).ifPresent(b -> compare(k, k.numbers(b), k.numbers(file.content().text()), found)));
			}
		}
		return found;
	}

	private static Optional<String> before(WrittenTree tree, NodeTree node, NativeFile file) {
		try {
			return tree.shown(node.name(), file);
		} catch (IOException e) {
			// What cannot be read is told when it is to be replaced.
			return Optional.empty();
		}
	}

	private static void compare(Kind kind, Map<String, Numbering> before, Map<String, Numbering> now,
			Map<Renumbered, List<String>> found) {
		before.forEach((name, number) -> {
			if (now.containsKey(name) && !now.get(name).equals(number)
					&& found.keySet().stream().noneMatch(r -> r.kind == kind && r.name.equals(name))) {
				found.put(new Renumbered(kind, name, number.words(), now.get(name).words()), number.values());
			}
		});
	}

	/** The same at the elements of a design. */
	public static List<Finding> findings(ParsedDesign design, EffectiveCluster cluster, Plan plan, WrittenTree written) {
		return withOldNumbers(plan, written).entrySet().stream().map(found -> {
			Place place = found.getKey().region(cluster).map(p -> Place.in(design.text(), p.offset(), p.length()))
					.orElse(Place.START);
			return found.getKey().finding(place, found.getValue());
		}).toList();
	}

	private Optional<Regions.Region> region(EffectiveCluster cluster) {
		return switch (kind) {
			case NODE -> cluster.nodes().stream().filter(n -> n.hostName().value().equals(name)).flatMap(n -> Regions.of(n.design(), Literals.NAMED__NAME).stream()).findFirst();
			case RESOURCE -> cluster.replication().resources().stream().filter(r -> r.name().value().equals(name)).flatMap(r -> Regions.of(r.design(), Literals.NAMED__NAME).stream()).findFirst();
			case PARTITION -> Stream.concat(Stream.of(cluster.partitions().common()), cluster.nodes().stream().map(cluster.partitions()::of)).flatMap(StorageLayout::partitioned)
					.flatMap(d -> d.partitions().stream()).filter(p -> p.device().equals(name)).flatMap(p -> Regions.of(p.design(), Literals.PARTITION__NUMBER).stream()).findFirst();
		};
	}

	/**
	 * For reports. Only {@link #findings} carry the old numbers that the quick fix restores.
	 *
	 * @param place where the design names it
	 */
	public Finding finding(Place place) {
		return finding(place, List.of());
	}

	private Finding finding(Place place, List<String> oldNumbers) {
		return new Finding(Code.RENUMBERED, Code.RENUMBERED.severity(), place, List.of(name, before, now),
				Map.of("name", name, "numbers", FixArg.of("numbers", oldNumbers).joined()));
	}
}
