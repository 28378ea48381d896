package org.clusterwright.model.effective;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.design.Cluster;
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
	private static final Pattern RAW_END = Pattern.compile("\\bhost\\s+\"?([\\w.-]+)\"?\\s+address\\s+(?:ipv[46]\\s+)?\\[?([0-9a-fA-F.:]+)]?:([0-9]+)");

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

	/** The addresses and ports of a resource's hosts, in whose place raw connections have others. */
	public static List<Effective<String>> hiddenAddresses(ReplicatedResource resource) {
		String raw = Statements.all(resource.design(), Raw.class).stream().map(r -> String.valueOf(r.getText())).collect(Collectors.joining("\n"));
		return raw.isEmpty() ? List.of() : resource.hosts().stream().flatMap(host -> {
			List<String> ends = RAW_END.matcher(raw).results().filter(end -> end.group(1).equals(host.name().value()))
					.map(end -> AddressOwners.address(end.group(2)).map(Address::toString).orElse(end.group(2)) + ":" + end.group(3)).toList();
			return host.address().map(a -> a.map(ip -> ip + ":" + host.port().value())).filter(own -> !ends.isEmpty() && !ends.contains(own.value())).stream();
		}).toList();
	}
}
