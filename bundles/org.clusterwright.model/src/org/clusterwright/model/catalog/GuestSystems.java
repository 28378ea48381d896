package org.clusterwright.model.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.values.Spelling;

/** The names that libosinfo has for operating systems, from which virt-install takes a guest's. */
public record GuestSystems(List<String> names) {
	private static final String NEW = " new";
	private static final int LONGEST = 64;

	/** @param isOld whether the nodes have the database of Debian 12 */
	public static GuestSystems read(boolean isOld) {
		return new GuestSystems(DataLines.of(GuestSystems.class, "guest-systems.txt").stream()
				.filter(line -> !isOld || !line.endsWith(NEW)).map(line -> line.replace(NEW, "")).toList());
	}

	/** Whether virt-install would refuse it. It also takes a system's URL, and options such as {@code detect=on}. */
	public boolean lacks(String name) {
		return !names.contains(name) && !name.matches("auto|none|.*(=|://).*");
	}

	/** What a name may stand for: the same in libosinfo's spelling, or else the newest systems of its family. */
	public List<String> nearest(String text, int most) {
		if (text.length() > LONGEST) {
			return List.of();
		}
		String name = text.toLowerCase(Locale.ROOT).replaceAll("\\s+", "").replace("windows", "win")
				.replaceFirst("^win(?:server)?20(?=[12][0-9])", "win2k");
		String family = name.replaceFirst("[-0-9].*", "");
		// By their numbers, Windows 98 would be the newest.
		String versions = family.equals("win") ? "2k[0-9]{2}|1[01]" : "[0-9.]+";
		Stream<String> related = names.stream()
				.filter(one -> one.startsWith(family) && one.substring(family.length()).matches(versions))
				.sorted(Comparator.comparing(GuestSystems::version).reversed());
		return Stream.of(names.stream().filter(name::equals), related,
				Spelling.nearest(name, names, most).stream()).flatMap(some -> some).distinct().limit(most)
				.toList();
	}

	/** Sorts as text. */
	private static String version(String name) {
		StringBuilder padded = new StringBuilder();
		for (String number : name.replace("2k", "").replaceFirst("^\\D+", "").split("\\.")) {
			padded.repeat('0', Math.max(0, 8 - number.length())).append(number);
		}
		return padded.toString();
	}
}
