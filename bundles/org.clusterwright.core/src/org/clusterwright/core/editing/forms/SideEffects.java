package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.clusterwright.model.connections.ReplicationNetworks;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;

/**
 * What an edit brings in besides its own statements, in sentences. It compares what the two designs lead to, so it
 * holds for any edit.
 */
final class SideEffects {
	private static final int MOST_PACKAGES = 4;

	private final EffectiveCluster before;
	private final EffectiveCluster after;
	private final List<String> sentences = new ArrayList<>();

	private SideEffects(EffectiveCluster before, EffectiveCluster after) {
		this.before = before;
		this.after = after;
	}

	static List<String> between(EffectiveCluster before, EffectiveCluster after) {
		SideEffects effects = new SideEffects(before, after);
		effects.interfaces();
		effects.roles();
		effects.fencing();
		effects.primaries();
		effects.locking();
		effects.properties();
		effects.packages();
		return effects.sentences;
	}

	private void interfaces() {
		for (EffectiveNetwork now : after.networks().all()) {
			for (EffectiveNetwork old : before.networks().all()) {
				if (!old.name().value().equals(now.name().value())) {
					continue;
				}
				if (old.design().getBond() == null && now.design().getBond() != null) {
					sentences.add("Network " + now.name().value() + " moves to " + now.link().value() + ".");
				}
				if (old.design().getBridge() == null && now.design().getBridge() != null) {
					sentences.add("The nodes' addresses on " + now.name().value() + " move to the bridge "
							+ now.design().getBridge().getName() + ".");
				}
			}
		}
	}

	private void roles() {
		String links = corosyncLinks(after);
		if (!links.equals(corosyncLinks(before))) {
			sentences.add("Corosync uses " + links + " instead of " + corosyncLinks(before) + ".");
		}
		String replication = names(new ReplicationNetworks(after).all());
		if (!after.replication().resources().isEmpty() && !replication.isEmpty()
				&& (before.replication().resources().isEmpty()
						|| !replication.equals(names(new ReplicationNetworks(before).all())))) {
			sentences.add("DRBD replicates over " + replication + ".");
		}
		String migration = names(after.networks().migrationNetwork().stream().toList());
		if (!before.guests().all().isEmpty()
				&& !migration.equals(names(before.networks().migrationNetwork().stream().toList()))) {
			sentences.add("Guests migrate over " + migration + ".");
		}
	}

	private static String corosyncLinks(EffectiveCluster cluster) {
		List<EffectiveNetwork> links = Wiring.of(cluster).rings();
		return links.isEmpty() ? "no network" : names(links);
	}

	private static String names(List<EffectiveNetwork> networks) {
		return WordList.of(networks.stream().map(network -> "network " + network.name().value()).toList());
	}

	private void fencing() {
		Map<String, List<String>> nodes = new LinkedHashMap<>();
		for (EffectiveNode node : after.nodes()) {
			String now = methods(node);
			if (before.nodes().stream().anyMatch(old -> old.name().value().equals(node.name().value())
					&& !methods(old).equals(now))) {
				nodes.computeIfAbsent(now, _ -> new ArrayList<>()).add(node.name().value());
			}
		}
		nodes.forEach((methods, names) -> sentences.add(WordList.of(names) + (names.size() == 1 ? " is" : " are")
				+ " fenced by " + methods + "."));
	}

	private static String methods(EffectiveNode node) {
		List<String> methods = new ArrayList<>();
		for (FenceMethod method : Statements.all(node.design(), FenceMethod.class)) {
			List<String> devices = Statements.all(method, FenceCall.class).stream().map(FenceCall::getDevice)
					.filter(Objects::nonNull).map(FenceDevice::getName).distinct().toList();
			methods.add(WordList.of(devices) + (devices.size() > 1 ? " together" : ""));
		}
		return String.join(", and if that fails by ", methods);
	}

	private void primaries() {
		List<String> added = new ArrayList<>(dualPrimary(after));
		added.removeAll(dualPrimary(before));
		if (!added.isEmpty()) {
			sentences.add("Both nodes may write to " + WordList.of(added) + " at once (dual-primary).");
		}
		List<String> winners = new ArrayList<>(raceWinners(after));
		winners.removeAll(raceWinners(before));
		if (!winners.isEmpty()) {
			sentences.add("If only DRBD's link fails, " + WordList.of(winners) + " wins and its peer is fenced.");
		}
	}

	private static List<String> dualPrimary(EffectiveCluster cluster) {
		return cluster.replication().resources().stream().filter(cluster.replication()::isDualPrimary)
				.map(resource -> resource.name().value()).toList();
	}

	private static List<String> raceWinners(EffectiveCluster cluster) {
		return cluster.replication().design().stream().flatMap(drbd -> Settings.list(drbd, RaceWinners.KEY).stream())
				.map(Effective::value).toList();
	}

	private void locking() {
		if (after.stack().startsLockManager(after) && !before.stack().startsLockManager(before)) {
			sentences.add("Every node runs the lock manager (dlm), which blocks shared storage until a lost node is "
					+ "fenced.");
		}
	}

	private void properties() {
		Map<String, Effective<String>> old = properties(before);
		properties(after).forEach((name, value) -> {
			if (!old.containsKey(name) || !old.get(name).value().equals(value.value())) {
				sentences.add("The cluster property " + name + " becomes " + value.value() + ".");
			}
		});
	}

	private static Map<String, Effective<String>> properties(EffectiveCluster cluster) {
		return Stacks.resources(cluster).map(graph -> graph.cib().settings("crm_config")).orElse(Map.of());
	}

	private void packages() {
		List<String> added = new ArrayList<>(after.packages().stream().map(RequiredPackage::name).distinct().toList());
		added.removeAll(before.packages().stream().map(RequiredPackage::name).toList());
		if (added.size() > MOST_PACKAGES + 1) {
			added = new ArrayList<>(Stream.concat(added.stream().limit(MOST_PACKAGES),
					Stream.of(added.size() - MOST_PACKAGES + " more")).toList());
		}
		if (!added.isEmpty()) {
			sentences.add("The nodes need the package" + (added.size() > 1 ? "s " : " ") + WordList.of(added) + ".");
		}
	}
}
