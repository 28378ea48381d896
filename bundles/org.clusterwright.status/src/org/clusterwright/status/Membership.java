package org.clusterwright.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.status.readers.CrmMon;

/**
 * The cluster as one of its nodes sees it: {@code cman_tool status} and {@code nodes}, or {@code corosync-quorumtool -s}.
 *
 * @param version of the configuration in use; corosync does not say
 */
public record Membership(String cluster, OptionalLong version, boolean quorate, List<Member> members) {
	/** @param present it is a member now; others are only known */
	public record Member(long id, String name, boolean present) {
	}

	private static final Pattern FIELD = Pattern.compile("\\s*([A-Z][A-Za-z ]{1,40}):\\s*(.*)");
	private static final Pattern CMAN_NODE = Pattern.compile("\\s*(\\d{1,9})\\s+(\\S)\\s+\\d+\\s+(?:\\d{4}-\\S+\\s+\\S+\\s+)?(\\S+)\\s*");
	private static final Pattern COROSYNC_NODE = Pattern.compile("\\s*(0x[0-9a-fA-F]{1,8}|\\d{1,10})\\s+\\d+(?:\\s+[A-Z]{1,3}(?:,[A-Z]{1,3})*)?(?:\\s+([^\\s(]\\S*))?(?:\\s+\\(local\\))?\\s*");

	public Membership {
		members = List.copyOf(members);
	}

	/** Nothing where this is no status of a cluster: its programs do not run, or it is cut off. */
	static Optional<Membership> of(String text) {
		Map<String, String> fields = new HashMap<>();
		List<Member> members = new ArrayList<>();
		boolean listed = false;
		boolean corosync = text.contains("Quorum provider:");
		for (String line : text.split("\n")) {
			Matcher node = (corosync ? COROSYNC_NODE : CMAN_NODE).matcher(line);
			Matcher field = FIELD.matcher(line);
			if (listed && node.matches()) {
				member(node, corosync).ifPresent(members::add);
			} else if (line.strip().startsWith("Node ") && line.contains("Sts") || line.strip().startsWith("Nodeid")) {
				listed = true;
			} else if (field.matches()) {
				fields.put(field.group(1).toLowerCase(Locale.ROOT), field.group(2).strip());
			}
		}
		if (!corosync && !fields.containsKey("cluster name") || fields.containsKey("membership state") && !fields.get("membership state").equals("Cluster-Member")) {
			return Optional.empty();
		}
		if (members.size() < number(fields.getOrDefault("nodes", "")).orElse(1)) {
			return Optional.empty();
		}
		boolean quorate = corosync ? fields.getOrDefault("quorate", "").equals("Yes") : !fields.getOrDefault("quorum", "").contains("blocked");
		return Optional.of(new Membership(fields.getOrDefault("cluster name", ""), number(fields.getOrDefault("config version", "")), quorate, members));
	}

	/** Corosync 2 shows an address, or nothing, for a node that it cannot resolve. Pacemaker has its name. */
	Membership namedBy(CrmMon report) {
		return new Membership(cluster, version, quorate, members.stream().map(member -> report.nodes().stream()
				.filter(node -> node.id().equals(String.valueOf(member.id())) && !Character.isLetter(member.name().charAt(0))).findFirst()
				.map(node -> new Member(member.id(), node.name(), member.present())).orElse(member)).toList());
	}

	private static Optional<Member> member(Matcher node, boolean corosync) {
		if (!corosync) {
			return Optional.of(new Member(Long.parseLong(node.group(1)), node.group(3), node.group(2).equals("M")));
		}
		String id = node.group(1);
		long number = id.startsWith("0x") ? Long.parseLong(id.substring(2), 16) : Long.parseLong(id);
		// The quorum device is in the list too.
		return number == 0 ? Optional.empty() : Optional.of(new Member(number, Objects.toString(node.group(2), id), true));
	}

	private static OptionalLong number(String text) {
		return text.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
	}
}
