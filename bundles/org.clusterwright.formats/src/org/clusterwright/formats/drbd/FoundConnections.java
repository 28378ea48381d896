package org.clusterwright.formats.drbd;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.drbd.DrbdFileTree.Section;

/** The connections of an imported DRBD 9 resource. Those that say more than who talks to whom at which address stay raw text. */
final class FoundConnections {
	private static final Pattern END = Pattern.compile("host (\\S+) address ((?:ipv[46] )?\\S+)( via .*)?");

	private final List<Section> all;
	private final List<String> hosts;
	private final Map<String, String> addresses = new HashMap<>();

	FoundConnections(Section resource, List<String> hosts) {
		this.all = resource.sections().stream().filter(FoundConnections::isOne).toList();
		this.hosts = hosts;
		all.stream().flatMap(FoundConnections::contents).map(e -> END.matcher(DrbdFileTree.text(e.words()))).filter(Matcher::matches)
				.forEach(end -> addresses.putIfAbsent(end.group(1), end.group(2)));
	}

	static boolean isOne(Section section) {
		return section.key().equals("connection") || section.key().equals("connection-mesh");
	}

	static String hostsOf(Section connection) {
		return contents(connection).filter(e -> e.key().equals("host") && e.words().size() > 1).limit(2).map(e -> e.words().get(1).unquoted()).sorted()
				.collect(Collectors.joining(" to "));
	}

	private static Stream<DrbdFileTree> contents(Section connection) {
		return connection.body().stream().flatMap(p -> p instanceof Section path && path.name().equals("path") ? path.body().stream() : Stream.of(p));
	}

	/** The first address that a connection gives a host. */
	Optional<String> address(String host) {
		return Optional.ofNullable(addresses.get(host));
	}

	/** The hosts in the order of the mesh, if there is nothing but a plain mesh of all of them. */
	Optional<List<String>> mesh() {
		return all.stream().filter(m -> all.size() == 1 && m.body().size() == 1).findFirst().flatMap(m -> m.value("hosts")).map(h -> List.of(h.split(" ")))
				.filter(listed -> listed.size() == hosts.size() && listed.containsAll(hosts));
	}

	boolean hasPaths() {
		return !all.isEmpty() && all.stream().allMatch(c -> c.sections().stream().anyMatch(s -> s.key().equals("path")));
	}

	/** Whether each pair of hosts has one plain connection, and each host one address. */
	boolean arePairs() {
		return all.size() == hosts.size() * (hosts.size() - 1) / 2 && all.stream().map(FoundConnections::hostsOf).distinct().count() == all.size()
				&& all.stream().allMatch(c -> c.name().equals("connection") && c.body().size() == all.getFirst().body().size() && contents(c).count() == 2
						&& contents(c).allMatch(this::isPlainEnd));
	}

	private boolean isPlainEnd(DrbdFileTree piece) {
		Matcher end = END.matcher(DrbdFileTree.text(piece.words()));
		return end.matches() && end.group(3) == null && end.group(2).equals(addresses.get(end.group(1)));
	}
}
