package org.clusterwright.tests.failure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.tests.failure.RandomSite.Service;

/** Finds all that gets worse for a cluster when today's output takes the place of a release's. */
final class ReleaseComparison {

	/** No node: all is well. No copy: the node is lost. Otherwise the node's copy has this score, or none. */
	record Trouble(String node, String copy, String score) {
		static final Trouble NONE = new Trouble("", "", "");

		SettledCluster strike(SettledCluster cluster) throws IOException {
			if (node.isEmpty()) {
				return cluster;
			}
			return copy.isEmpty() ? cluster.without(node) : cluster.withScore(copy, node, score);
		}
	}

	sealed interface Harm {
	}

	/** Loading today's CIB during the trouble has interrupted it, or the trouble leaves it down only today. */
	record Outage(Service service, Trouble trouble, SettledCluster old, SettledCluster today) implements Harm {
		boolean isDown() {
			return !today.running().containsKey(service.name());
		}

		@Override
		public String toString() {
			return service.name() + (isDown() ? " is down" : " is interrupted") + " in " + trouble + ": "
					+ old.running() + " became " + today.running();
		}
	}

	/** @param service the one whose address the rule names */
	record Port(String rule, boolean opens, Optional<Service> service) implements Harm {
		@Override
		public String toString() {
			return (opens ? "opens " : "closes ") + rule;
		}
	}

	private final RandomSite site;
	private final ReleasedOutput current;
	private final Path folder;
	private final Map<List<Object>, SettledCluster> failovers = new HashMap<>();
	private final List<Harm> harms = new ArrayList<>();

	ReleaseComparison(RandomSite site, ReleasedOutput today, Path folder) {
		this.site = site;
		this.current = today;
		this.folder = folder;
	}

	List<Harm> harmsSince(ReleasedOutput old) throws IOException {
		harms.clear();
		addPorts(current, old, true);
		addPorts(old, current, false);
		if (!withoutComments(old).equals(withoutComments(current))) {
			addOutages(SettledCluster.start(folder, old.cib()), current.cib());
		}
		return List.copyOf(harms);
	}

	private static String withoutComments(ReleasedOutput output) {
		return Cibs.text(Cibs.tree(output.cib()));
	}

	/** A rule for the nodes' subnet counts as one for each node, and one for the other hosts there. */
	private Set<String> openPorts(ReleasedOutput output) {
		Set<String> open = new TreeSet<>(output.openPorts());
		for (String rule : output.openPorts()) {
			for (int node = 1; node <= site.nodes.size(); node++) {
				open.add(rule.replace("saddr 192.168.10.0/24 ", "saddr 192.168.10." + node + " "));
			}
		}
		return open;
	}

	private void addPorts(ReleasedOutput with, ReleasedOutput without, boolean opens) {
		Set<String> rules = openPorts(with);
		Set<String> others = openPorts(without);
		// A resource may send from a floating address, which lies in the nodes' subnet.
		rules.removeIf(rule -> others.contains(rule)
				|| others.contains(rule.replaceFirst("saddr 192.168.10.5\\d ", "saddr 192.168.10.0/24 ")));
		for (String rule : rules) {
			harms.add(new Port(rule, opens, site.services.stream()
					.filter(service -> rule.contains("daddr " + service.address())).findFirst()));
		}
	}

	private void addOutages(SettledCluster healthy, String cib) throws IOException {
		SettledCluster upgraded = healthy.withConfiguration(cib);
		for (Trouble trouble : troubles(healthy)) {
			SettledCluster old = trouble.strike(healthy);
			SettledCluster swapped = old == healthy ? upgraded : old.withConfiguration(cib);
			// An upgrade that has moved nothing leaves the same cluster, whichever release it began with.
			List<Object> key = List.of(upgraded.running(), trouble);
			if (!failovers.containsKey(key)) {
				failovers.put(key, trouble.strike(upgraded));
			}
			SettledCluster today = failovers.get(key);
			for (Service service : site.services) {
				if (!old.running().containsKey(service.name())) {
					continue;
				}
				if (swapped.interrupted().contains(service.name())) {
					harms.add(new Outage(service, trouble, old, swapped));
				}
				if (old != healthy && !today.running().containsKey(service.name())) {
					harms.add(new Outage(service, trouble, old, today));
				}
			}
		}
	}

	/** Each node that runs a service is lost, and each copy in turn is behind or gone where it is in use. */
	private List<Trouble> troubles(SettledCluster healthy) {
		List<Trouble> troubles = new ArrayList<>(List.of(Trouble.NONE));
		healthy.running().values().stream().distinct().forEach(node -> troubles.add(new Trouble(node, "", "")));
		for (String copy : site.copies) {
			String node = healthy.running().getOrDefault(copy.replaceFirst("\\d$", ""), "node1");
			troubles.add(new Trouble(node, copy, troubles.size() % 3 == 0 ? "10" : ""));
		}
		return troubles;
	}
}
