package org.clusterwright.model.catalog;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.model.values.PortRange;

/**
 * A daemon that services offer, by the name that starts it. {@code startedBy} are the resource types whose agent starts it, {@code neededBy} those that
 * need it to run already; {@code beside} are others that must run with it. {@code listens} is false for one that offers nothing to clients.
 * {@code data} is the directory to put on shared storage, if that is all it takes to cluster the daemon.
 */
public record ServiceProgram(String script, List<String> packages, List<PortRange> tcp, List<PortRange> udp, boolean listens, List<String> startedBy, List<String> neededBy,
		List<String> beside,
		Optional<String> data) {
	/** One of which only the name is known. */
	public static ServiceProgram unknown(String script) {
		return new ServiceProgram(script, List.of(), List.of(), List.of(), true, List.of(), List.of(), List.of(), Optional.empty());
	}

	/** A line of a list of daemons: {@code nfs package=nfs-utils tcp=111,2049 starts=nfsserver beside=rpcbind}. */
	public static ServiceProgram read(String line) {
		String[] words = line.split(" ");
		Map<String, List<String>> lists = Arrays.stream(words).skip(1).map(w -> w.split("=")).collect(Collectors.toMap(w -> w[0], w -> List.of(w[1].split(","))));
		return new ServiceProgram(words[0], lists.getOrDefault("package", List.of()), ports(lists, "tcp"), ports(lists, "udp"), !lists.containsKey("ports"), lists.getOrDefault("starts", List.of()),
				lists.getOrDefault("needs", List.of()), lists.getOrDefault("beside", List.of()),
				lists.getOrDefault("data", List.of()).stream().findFirst());
	}

	/** The same daemon on just this TCP port. */
	public ServiceProgram onlyOn(PortRange port) {
		return new ServiceProgram(script, packages, List.of(port), List.of(), listens, startedBy, neededBy, beside, data);
	}

	private static List<PortRange> ports(Map<String, List<String>> lists, String key) {
		return lists.getOrDefault(key, List.of()).stream().map(PortRange::parse).toList();
	}
}
