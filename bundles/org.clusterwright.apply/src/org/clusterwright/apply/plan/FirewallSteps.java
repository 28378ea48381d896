package org.clusterwright.apply.plan;

import static org.clusterwright.apply.act.ReloadFirewall.NFTABLES;
import static org.clusterwright.apply.act.ReloadFirewall.lacking;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.ReloadFirewall;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.text.WordList;

/** Ports open before anything needs them, and close when nothing does any more. */
final class FirewallSteps {
	/** Corosync and DRBD have their own steps for a new address, and no service rests on the others. */
	private static final Set<String> OWN_STEPS = Set.of("corosync", Firewall.DRBD, "pcsd", "ssh");

	private final Draft draft;
	private final ReloadFirewall firewall;
	private final Set<String> reloaded = new HashSet<>();

	FirewallSteps(Draft draft) {
		this.draft = draft;
		firewall = new ReloadFirewall(draft);
	}

	/** The rules name each node's address, and a node that keeps running would shut out one that has changed it. */
	void check() {
		Optional<EffectiveCluster> earlier = draft.previous().map(Design::cluster);
		if (earlier.isEmpty() || !draft.cluster().firewall().isInForce()) {
			return;
		}
		for (String name : draft.members()) {
			Optional<EffectiveNode> before = draft.previous().orElseThrow().node(name);
			Optional<EffectiveNode> after = draft.design().node(name);
			if (before.isEmpty() || after.isEmpty()) {
				continue;
			}
			Set<String> gone = addresses(earlier.get(), before.get());
			gone.removeAll(addresses(draft.cluster(), after.get()));
			Optional<Opening> used = gone.isEmpty() ? Optional.empty()
					: earlier.get().firewall().openings(before.get()).stream()
							.filter(opening -> !OWN_STEPS.contains(opening.purpose())
									&& opening.source().map(Effective::value).filter(gone::contains).isPresent())
							.findFirst();
			if (used.isPresent()) {
				draft.requireFullStop("the firewall admits " + used.get().purpose() + " only from the nodes' "
						+ "addresses, and those change");
				return;
			}
		}
	}

	private static Set<String> addresses(EffectiveCluster cluster, EffectiveNode node) {
		Set<String> all = new HashSet<>();
		cluster.networks().all().forEach(network -> cluster.networks().address(node, network)
				.ifPresent(address -> all.add(address.value().toString())));
		return all;
	}

	void open() {
		List<FileChange> files = draft.files(file -> file.kind() == FileKind.FIREWALL);
		LostAccess.warn(draft, files);
		boolean closes = files.stream().anyMatch(file -> !lacking(file.before(), file.after()).isEmpty());
		Map<String, List<String>> rules = new LinkedHashMap<>();
		files.stream().filter(ReloadFirewall::opens).forEach(file -> rules
				.computeIfAbsent(file.node(), _ -> new ArrayList<>()).addAll(lacking(file.after(), file.before())));
		boolean areRules = files.stream().allMatch(file -> file.path().equals(NFTABLES) && file.before().isPresent())
				&& rules.values().stream().flatMap(List::stream)
				.allMatch(rule -> rule.matches(".* accept comment \".*\""));
		// The nodes need their old addresses until the cluster has stopped.
		boolean waitsForStop = !draft.fullStopReasons().isEmpty() && draft.newNodes().isEmpty();
		if (!closes || !rules.isEmpty() && !areRules && !waitsForStop) {
			reload("Reload the firewall");
		} else if (!rules.isEmpty() && areRules) {
			StepBuilder step = draft.step(StepKind.FIREWALL, "Open the new ports");
			rules.forEach((node, added) -> firewall
					.addRules(step.show("the running firewall of " + node, "", String.join("\n+", added)), node,
					added));
		}
	}

	/** A node may come back with another address, and a reboot drops the rules that were added to the running ones. */
	void addWhileStopped(StepBuilder step) {
		List<FileChange> files = draft.take(file -> file.kind() == FileKind.FIREWALL);
		if (!files.isEmpty()) {
			load(step, files);
		}
	}

	void close() {
		reload("Close the old ports");
		List<String> edited = draft.members().stream().filter(name -> !reloaded.contains(name)
				&& draft.design().file(name, NFTABLES).isPresent()
				&& !firewall.ownRules(name, "firewall").equals(firewall.ownRules(name, "firewall-file"))).toList();
		if (!edited.isEmpty()) {
			StepBuilder step = draft.step(StepKind.FIREWALL, "Put the running firewall back to its file");
			firewall.addLoad(step, edited);
			Set<String> cutOff = new LinkedHashSet<>();
			for (String node : edited) {
				Optional<String> running = firewall.ownRules(node, "firewall");
				Optional<String> written = firewall.ownRules(node, "firewall-file");
				step.show("the running firewall of " + node, String.join("\n-", lacking(running, written)),
						String.join("\n+", lacking(written, running)));
				cutOff.addAll(LostAccess.cutOff(draft.cluster(), running, written));
			}
			askConsent(step, cutOff);
		}
	}

	private void reload(String title) {
		List<FileChange> files = draft.take(file -> file.kind() == FileKind.FIREWALL);
		if (!files.isEmpty()) {
			load(draft.step(StepKind.FIREWALL, title), files);
		}
	}

	private void load(StepBuilder step, List<FileChange> files) {
		firewall.add(step, files);
		Set<String> cutOff = new LinkedHashSet<>();
		files.forEach(file -> cutOff.addAll(LostAccess.cutOff(draft.cluster(), file.before(), file.after())));
		askConsent(step, cutOff);
		reloaded.addAll(FileChange.nodes(files));
	}

	private static void askConsent(StepBuilder step, Set<String> cutOff) {
		if (!cutOff.isEmpty()) {
			step.outage().interrupts(cutOff).note("No port of " + WordList.of(cutOff)
					+ " stays open, so no client gets through afterward. To keep them, state its 'clients' and ports.");
		}
	}
}
