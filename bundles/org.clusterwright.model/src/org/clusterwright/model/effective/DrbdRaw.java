package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.values.Address;

/**
 * Verbatim fragments of DRBD's files: in a section or a resource, where the path does not matter, or in the cluster with the file's path. The
 * anchor is a section's name; without it a fragment stands at the end of its block, or of the file.
 */
public final class DrbdRaw {
	public static final String GLOBAL_COMMON = "/etc/drbd.d/global_common.conf";
	private static final Pattern PATH_START = Pattern.compile("\\b(?:connection|path)\\b[^;{}]*+\\{");
	private static final Pattern PATH_END = Pattern.compile(
			"\\bhost\\s+\"?([\\w.-]+)\"?(?:\\s+address\\s+(?:ipv[46]\\s+)?\\[?([0-9a-fA-F.:]+)]?:|\\s+port\\s+)?([0-9]{1,5})?\\s*;");

	private DrbdRaw() {
	}

	public static boolean isForDrbd(Raw raw) {
		return switch (raw.eContainer()) {
			case DrbdResource r -> true;
			case Section s -> s.eContainer() instanceof Drbd || s.eContainer() instanceof DrbdResource;
			case Cluster c -> raw.getPath() != null && raw.getPath().matches("/etc/drbd\\.conf|/etc/drbd\\.d/.*");
			case null, default -> false;
		};
	}

	/** The words that may follow {@code at}. */
	public static List<String> anchors(Replication replication, Raw raw) {
		DrbdDialect dialect = replication.dialect();
		return switch (raw.eContainer()) {
			case DrbdResource r -> Stream.concat(dialect.sections().stream(), replication.resource(r).stream().flatMap(DrbdRaw::places)).toList();
			case Cluster c when Statements.first(c, Drbd.class).map(d -> new DrbdFiles(d).common()).orElse(GLOBAL_COMMON).equals(raw.getPath()) ->
				Stream.concat(Stream.of("global", "common"), dialect.sections().stream()).toList();
			case null, default -> List.of();
		};
	}

	/** {@code on HOST}, {@code volume N} and {@code on HOST volume N}. */
	private static Stream<String> places(ReplicatedResource resource) {
		List<String> volumes = resource.volumes().stream().filter(v -> v.design() != resource.design()).map(v -> "volume " + v.number()).toList();
		return Stream.concat(volumes.stream(), resource.hosts().stream().map(h -> "on " + h.name().value())
				.flatMap(host -> Stream.concat(Stream.of(host), volumes.stream().map(v -> host + " " + v))));
	}

	/** Whether braces, quotes and the last statement are closed, comments aside, so that nothing around the fragment changes its meaning. */
	public static boolean isWhole(String text) {
		int depth = 0;
		boolean open = false;
		for (String line : text.split("\n", -1)) {
			boolean quoted = false;
			for (char c : line.toCharArray()) {
				if (quoted) {
					quoted = c != '"';
				} else if (c == '#') {
					break;
				} else {
					quoted = c == '"';
					depth += c == '{' ? 1 : c == '}' ? -1 : 0;
					open = c == ';' || c == '{' || c == '}' ? false : open || !Character.isWhitespace(c);
				}
				if (depth < 0 || c < ' ' && c != '\t') {
					return false;
				}
			}
			if (quoted) {
				return false;
			}
		}
		return depth == 0 && !open;
	}

	/** The two ends of each connection, or each of its paths, in a resource's raw text. What an end leaves out is its host's. */
	static List<List<ReplicaHost>> paths(ReplicatedResource resource) {
		List<List<ReplicaHost>> paths = new ArrayList<>();
		for (Raw raw : Statements.all(resource.design(), Raw.class)) {
			for (String path : PATH_START.split(String.valueOf(raw.getText()).replaceAll("#.*", ""))) {
				paths.add(PATH_END.matcher(path).results().flatMap(end -> end(resource, raw, end).stream()).toList());
			}
		}
		return paths;
	}

	private static Optional<ReplicaHost> end(ReplicatedResource resource, Raw raw, MatchResult end) {
		Optional<Effective<Address>> address = Optional.ofNullable(end.group(2)).flatMap(AddressOwners::address).map(a -> Effective.set(a, raw, Literals.RAW__TEXT));
		Optional<Effective<Long>> port = Optional.ofNullable(end.group(3)).filter(ValueType.PORTS::accepts).map(p -> Effective.set(Long.valueOf(p), raw, Literals.RAW__TEXT));
		return resource.hosts().stream().filter(host -> host.name().value().equals(end.group(1))).findFirst()
				.map(host -> new ReplicaHost(host.node(), host.peer(), address.or(host::address), port.orElse(host.port())));
	}

	/** The addresses and ports of a resource's hosts, in whose place raw connections have others. */
	public static List<Effective<String>> hiddenAddresses(ReplicatedResource resource) {
		List<ReplicaHost> raw = paths(resource).stream().flatMap(List::stream).toList();
		return resource.hosts().stream().flatMap(host -> {
			List<String> ends = raw.stream().filter(end -> end.node() == host.node())
					.flatMap(end -> end.address().map(a -> a.value() + ":" + end.port().value()).stream()).toList();
			return host.address().map(a -> a.map(ip -> ip + ":" + host.port().value())).filter(own -> !ends.isEmpty() && !ends.contains(own.value())).stream();
		}).toList();
	}
}
