package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Tool;

/** Who gets through the first node's firewall, as the real nft or firewalld has loaded it in a network namespace. */
record Reach(Set<String> arrivals) {

	/** By their paths. */
	static Map<String, String> firewallFiles(EffectiveCluster cluster) {
		Map<String, String> files = new TreeMap<>();
		for (NativeFile file : ((Plan) new Planner().plan(cluster, List.of())).trees().getFirst().files()) {
			if (file.path().text().matches("/etc/(nftables.conf|firewalld/.*)")) {
				files.put(file.path().text(), file.content().text());
			}
		}
		return files;
	}

	/** @param ports such as tcp/80 */
	static Reach of(Path directory, Map<String, String> files, Collection<String> addresses, Collection<String> callers,
			Collection<String> ports) throws IOException {
		Path unpacked = Designs.root().resolve(".build/oracles");
		Tool.file(unpacked.resolve("usr/sbin/nft"));
		Tool.file(unpacked.resolve("usr/sbin/firewalld"));
		assumeTrue(Tool.run(directory, "unshare", "--net", "true").exit() == 0, "needs a network namespace");
		Path tree = Files.createTempDirectory(directory, "node");
		for (Map.Entry<String, String> file : files.entrySet()) {
			Path path = tree.resolve(file.getKey().substring(1));
			Files.createDirectories(path.getParent());
			Files.writeString(path, file.getValue());
		}
		Files.write(tree.resolve("probes"),
				List.of(String.join(" ", addresses), String.join(" ", callers), String.join(" ", ports)));
		return new Reach(Tool.run(directory, "unshare", "--net", "/usr/bin/python3", "-B",
				Tool.ownOracle("try_reach.py").toString(), unpacked.toString(), tree.toString()).assertOk().output()
				.lines().collect(Collectors.toSet()));
	}

	boolean passes(String caller, String address, String port) {
		return arrivals.contains(caller + " " + address + " " + port);
	}

	/** On any address. */
	Set<String> portsFor(String caller) {
		return arrivals.stream().map(line -> line.split(" ")).filter(words -> words[0].equals(caller))
				.map(words -> words[2]).collect(Collectors.toCollection(TreeSet::new));
	}
}
