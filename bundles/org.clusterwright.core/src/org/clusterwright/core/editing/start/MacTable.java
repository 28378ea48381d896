package org.clusterwright.core.editing.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.values.Mac;

/** MAC addresses out of pasted text: of {@code ip link}, of a spreadsheet, of a label; with colons, hyphens, dots or nothing between. */
public final class MacTable {
	private static final Pattern MAC = Pattern.compile("(?<![0-9A-Fa-f:.-])(?:[0-9A-Fa-f]{2}([:-])(?:[0-9A-Fa-f]{2}\\1){4}[0-9A-Fa-f]{2}|[0-9A-Fa-f]{4}\\.[0-9A-Fa-f]{4}\\.[0-9A-Fa-f]{4}|[0-9A-Fa-f]{12})(?![0-9A-Fa-f:-])");
	private static final Pattern LINK = Pattern.compile("(?:[0-9]+: )?([\\w.-]+)(?:: <| +(?:UP|DOWN|UNKNOWN) )");
	private static final Pattern VIRTUAL = Pattern.compile("bond|team|br|vbr|virbr|vmbr|vnet|docker");
	private static final String BROADCAST = "FF:FF:FF:FF:FF:FF";
	private static final String LOOPBACK = "00:00:00:00:00:00";

	private MacTable() {
	}

	/** All addresses of a text in order, written with colons; the ones that are no card's (broadcast, loopback) are left out. */
	public static List<String> addresses(String text) {
		List<String> found = new ArrayList<>();
		for (Matcher m = MAC.matcher(text); m.find();) {
			String digits = m.group().replaceAll("[:.-]", "").toUpperCase(Locale.ROOT);
			String mac = digits.replaceAll("(..)(?!$)", "$1:");
			if (!mac.equals(BROADCAST) && !mac.equals(LOOPBACK)) {
				found.add(mac);
			}
		}
		return found;
	}

	/** One address in any spelling. */
	static Mac parse(String text) {
		List<String> found = addresses(text);
		return Mac.parse(found.size() == 1 ? found.getFirst() : text);
	}

	/**
	 * The answers that pasting a text into a MAC field gives. Output of {@code ip link} is for that field's node and goes to the NICs of the same names; if no name
	 * matches, the NICs take the names in order. A plain list fills the node's NICs from that field on, and then those of the following nodes;
	 * a spreadsheet has a row for each node.
	 */
	public static Map<String, String> paste(NewDesign draft, String id, String text) {
		List<String> fields = draft.questions().stream().map(Question::id).filter(i -> i.endsWith(".mac")).sorted(Comparator.comparingInt(MacTable::node)).toList();
		Map<String, String> answers = new LinkedHashMap<>();
		Map<String, String> links = links(text);
		List<String> own = fields.stream().filter(f -> node(f) == node(id)).toList();
		if (links.isEmpty()) {
			List<List<String>> lines = text.lines().map(MacTable::addresses).filter(l -> !l.isEmpty()).toList();
			boolean table = lines.size() > 1 && lines.stream().anyMatch(l -> l.size() > 1);
			List<List<String>> rows = table ? lines : List.of(addresses(text));
			int start = fields.indexOf(id);
			for (List<String> row : rows) {
				int width = table ? Math.min(row.size(), own.size() - own.indexOf(id)) : row.size();
				for (int i = 0; i < width && start + i < fields.size(); i++) {
					answers.put(fields.get(start + i), row.get(i));
				}
				start += own.size();
			}
			return answers;
		}
		own.forEach(f -> draft.question(nameField(f)).map(q -> links.get(q.value().strip())).ifPresent(mac -> answers.put(f, mac)));
		if (answers.isEmpty()) {
			Iterator<String> names = links.keySet().iterator();
			for (int i = own.indexOf(id); i < own.size() && names.hasNext(); i++) {
				String name = names.next();
				answers.put(own.get(i), links.get(name));
				answers.put(nameField(own.get(i)), draft.answers().getOrDefault(nameField(own.get(i)), name));
			}
		}
		return answers;
	}

	/** The last address of an entry counts: a NIC in a bond shows the bond's first, and its own after "permaddr". */
	private static Map<String, String> links(String text) {
		Map<String, String> links = new LinkedHashMap<>();
		for (String entry : text.split("\\R(?=\\S)")) {
			Matcher head = LINK.matcher(entry);
			List<String> macs = addresses(entry);
			if (head.lookingAt() && !macs.isEmpty() && !VIRTUAL.matcher(head.group(1)).lookingAt()) {
				links.put(head.group(1), macs.getLast());
			}
		}
		return links;
	}

	private static int node(String field) {
		return Integer.parseInt(field.split("\\.")[2]);
	}

	private static String nameField(String field) {
		return field.replaceFirst("[0-9]+\\.mac$", "name");
	}
}
