package org.clusterwright.formats.drbd;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.drbd.DrbdFileTree.Entry;
import org.clusterwright.formats.drbd.DrbdFileTree.Section;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.values.Size;

/** The facts of a DRBD file. As in drbdadm dump, what a resource sets for all its hosts is a fact about each of them. */
final class DrbdMeaning {
	static final Pattern DEVICE = Pattern.compile("(/dev/drbd([0-9]{1,7}))|(?:(/\\S+) )?minor ([0-9]{1,7})");
	private static final Set<String> INHERITED = Set.of("device", "disk", "meta-disk", "flexible-meta-disk");
	private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,9})([kmgKMG])");
	/** Bounds on what a hostile file can multiply: the hosts that inherit a statement, and the length of a key. */
	private static final int MOST_HOSTS = 32;
	private static final int LONGEST_PATH = 500;

	private final Map<String, NativeFact> facts = new LinkedHashMap<>();

	private DrbdMeaning() {
	}

	static List<NativeFact> of(String text) {
		DrbdMeaning meaning = new DrbdMeaning();
		new DrbdParser().read(text).tree().forEach(piece -> meaning.add("", piece));
		return List.copyOf(meaning.facts.values());
	}

	/** The minor number in a match of {@link #DEVICE}. */
	static long minor(MatchResult device) {
		return Long.parseLong(device.group(2) == null ? device.group(4) : device.group(2));
	}

	private void add(String path, DrbdFileTree piece) {
		if (piece instanceof Entry entry) {
			boolean repeats = entry.key().equals(DrbdFiles.INCLUDE) || entry.key().equals("host") || entry.key().equals("hosts");
			String key = path + (repeats ? DrbdFileTree.text(entry.words()) : entry.key());
			facts.putIfAbsent(key, new NativeFact(key, repeats ? "" : value(entry), entry.offset(), entry.bare().length()));
		} else if (piece instanceof Section section && path.length() + section.name().length() < LONGEST_PATH) {
			section(path + section.name() + " > ", section);
		}
	}

	private void section(String path, Section section) {
		List<String> hosts = section.sections().stream().filter(s -> s.key().equals("on")).map(Section::name).filter(n -> n.length() < LONGEST_PATH).limit(MOST_HOSTS).toList();
		// Connections rarely have names, so their hosts tell them apart.
		section.sections().forEach(inner -> add(inner.name().equals("connection") ? path + FoundConnections.hostsOf(inner) + " " : path, inner));
		for (Entry entry : section.entries()) {
			if (INHERITED.contains(entry.key()) && !hosts.isEmpty()) {
				hosts.forEach(host -> add(path + host + " > ", entry));
			} else {
				add(path, entry);
			}
		}
	}

	private static String value(Entry entry) {
		String value = entry.value();
		Matcher device = DEVICE.matcher(value);
		Matcher amount = AMOUNT.matcher(value);
		if (entry.key().equals("device") && device.matches()) {
			String usual = "/dev/drbd" + minor(device);
			return device.group(3) == null || device.group(3).equals(usual) ? usual : value;
		}
		if (amount.matches()) {
			long bytes = Long.parseLong(amount.group(1)) << 10 * " KMG".indexOf(amount.group(2).toUpperCase(Locale.ROOT));
			return Size.ofBytes(bytes).text().replaceFirst("i?B", "");
		}
		return switch (entry.key()) {
			case "address" -> value.replace("ipv4 ", "");
			case "meta-disk" -> value.replace(" ", "");
			// Text copied from a web page has these, and two values would differ for no visible reason.
			default -> value.replace("\u00a0", "<no-break space>");
		};
	}

	/** Every statement in its own words and section, sorted; passwords aside, since a design has only their names. */
	static List<String> statements(DrbdFileTree piece) {
		return switch (piece) {
			case Section s -> s.body().stream().flatMap(inner -> statements(inner).stream()).map(inner -> s.name() + " > " + inner).sorted().toList();
			case Entry e -> List.of(Secrets.isPassword(e.key()) ? e.key() : DrbdFileTree.text(e.words()));
			case DrbdFileTree.Stray s -> List.of();
		};
	}
}
