package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.RequiredPackage;

/** The packing list as the files of a bundle have it. */
public record PackingFiles(EffectiveCluster cluster, Shipment shipment) {
	/** For check.sh and supply.sh; docs/reference/formats.md has its columns. */
	public static final String NAME = "PACKING";

	/** The text of {@link #NAME}. */
	public String forScripts(String node) {
		StringBuilder text = new StringBuilder("clusterwright-packing\t1\t-\t-\t-\n");
		for (PackingItem item : shipment.list().items()) {
			if (item.nodes().contains(node)) {
				text.append(line(item.kind().word(), item.name(), detail(item), item.file().orElse(""), item.why()));
			}
		}
		shipment.collected()
				.ifPresent(collected -> collected.lost().forEach(file -> text.append(line("lost", file, "", "", ""))));
		SiteServices site = new SiteServices(cluster);
		site.names().forEach((name, why) -> text.append(line("name", name, site.keepsNameServers() ? "kept" : "", "",
				why)));
		site.timeAdvice().ifPresent(advice -> text.append(line("advice", "time", "", "", advice)));
		return text.toString();
	}

	/** More lines for {@link #NAME}, with the modes of the user's files. */
	public static String modes(List<BundleEntry> collected) {
		return collected.stream().filter(entry -> entry.path().startsWith("supplied/"))
				.map(entry -> line("mode", "", Integer.toOctalString(entry.mode()), entry.path(), ""))
				.sorted().collect(Collectors.joining());
	}

	private String detail(PackingItem item) {
		if (item.kind() == Kind.SECRET && shipment.isSealed()) {
			return shipment.includes(item) ? "sealed" : "missing";
		}
		return item.detail();
	}

	/** Reads those lines back, by the files' paths in the bundle. */
	public static Map<String, Integer> readModes(String text) {
		Map<String, Integer> modes = new HashMap<>();
		text.lines().map(line -> line.split("\t")).filter(fields -> fields.length > 3 && fields[0].equals("mode"))
				.forEach(fields -> modes.put(fields[3], Integer.parseInt(fields[2], 8)));
		return modes;
	}

	private static String line(String... fields) {
		return Stream.of(fields).map(field -> field.isEmpty() ? "-" : field.replaceAll("\\p{Cntrl}", " "))
				.collect(Collectors.joining("\t", "", "\n"));
	}

	/** The text of packages.txt. Scripts read the first word of its lines, so all but packages is in comments. */
	public String packagesText(List<RequiredPackage> needed) {
		Map<String, List<String>> carried =
				new TreeMap<>(shipment.collected().map(CollectedItems::packages).orElse(Map.of()));
		List<List<String>> rows = new ArrayList<>();
		for (RequiredPackage one : needed) {
			List<String> files = carried.remove(one.name());
			rows.add(List.of(one.name(), one.source(), one.why(),
					files == null ? "not included" : "included: " + String.join(" ", files)));
		}
		StringBuilder text = new StringBuilder("# The packages that cluster " + cluster.name().value()
				+ " needs: name, where it comes from, what needs it, and whether this bundle includes it.\n");
		aligned(rows).forEach(line -> text.append(line).append('\n'));
		if (!carried.isEmpty()) {
			text.append("# Also in packages/:\n");
			carried.forEach((name, files) -> files.forEach(file -> text
					.append(String.format(Locale.ROOT, "%-16s  %s", name.replace(CollectedItems.FOREIGN, ""), file)
					+ "\n")));
		}
		text.append("# Packages need their dependencies too. packing.txt lists all that must be carried.\n");
		return text.toString();
	}

	/** The text of packing.txt. */
	public static String listText(Shipment shipment) {
		List<List<String>> rows = new ArrayList<>(List.of(PackingText.HEAD));
		shipment.list().items().forEach(item -> rows.add(shipment.row(item)));
		return rows.size() == 1 ? "Nothing must be carried but the bundles.\n"
				: String.join("\n", aligned(rows)) + "\n";
	}

	private static List<String> aligned(List<List<String>> rows) {
		StringBuilder format = new StringBuilder();
		for (int column : List.of(0, 1, 2)) {
			format.append("%-" + rows.stream().mapToInt(row -> row.get(column).length()).reduce(1, Math::max) + "s  ");
		}
		return rows.stream().map(row -> String.format(Locale.ROOT, format + "%s", row.toArray())).toList();
	}
}
