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
import org.clusterwright.apply.state.FirewallRules;
import org.clusterwright.apply.state.PendingRestart;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.text.WordList;

/**
 * Ports open before anything needs them, and close when nothing does any more. In between, the nodes' files have the
 * rules of both designs.
 */
final class FirewallSteps {
	private static final String CLOSE = "Close the old ports";

	private final Draft draft;
	private final ReloadFirewall firewall;
	private final List<FileChange> changed = new ArrayList<>();
	/** The old rules that stay until the end, by the node's name. */
	private final Map<String, List<String>> kept = new LinkedHashMap<>();
	private final Set<String> reloaded = new HashSet<>();
	private final Set<String> released = new HashSet<>();

	FirewallSteps(Draft draft) {
		this.draft = draft;
		firewall = new ReloadFirewall(draft);
	}

	void open() {
		changed.addAll(draft.files(file -> isFirewall(file) && !isRemovedDefinition(file)));
		LostAccess.warn(draft, changed);
		boolean closes = changed.stream().anyMatch(file -> !lacking(file.before(), file.after()).isEmpty());
		if (changed.isEmpty() || closes && changed.stream().noneMatch(ReloadFirewall::opens)) {
			return;
		}
		for (String node : FileChange.nodes(changed)) {
			List<String> rules = present(draft.node(node)).beyond(designed(node));
			if (!rules.isEmpty()) {
				kept.put(node, rules);
			}
		}
		draft.take(changed::contains);
		if (kept.isEmpty()) {
			loadFinally(draft.step(StepKind.FIREWALL, "Reload the firewall"), changed);
		} else {
			firewall.addKeeping(draft.step(StepKind.FIREWALL, "Open the new ports")
					.note("The old ports stay open, also after a reboot, until the step \"" + CLOSE + "\"."), changed,
					kept);
			reloaded.addAll(FileChange.nodes(changed));
		}
	}

	private static boolean isFirewall(FileChange file) {
		return file.kind() == FileKind.FIREWALL;
	}

	/** A kept rule may name the service or the set, and firewalld does not start without it. */
	private static boolean isRemovedDefinition(FileChange file) {
		return file.isRemoved() && file.path().contains("firewalld")
				&& !FirewallRules.isZoneOrPolicy(file.before().orElse(""));
	}

	/** After an interrupted change, a node may need the rules that it has loaded and those in its files. */
	private static FirewallRules present(SurveyedNode node) {
		List<String> texts = new ArrayList<>();
		for (String path : node.paths().stream().filter(one -> FileKind.of(one) == FileKind.FIREWALL).toList()) {
			node.activeFile(path).ifPresent(texts::add);
			node.file(path).ifPresent(texts::add);
		}
		return new FirewallRules(texts);
	}

	private FirewallRules designed(String node) {
		List<String> texts = new ArrayList<>();
		for (NativeFile file : draft.design().files(node)) {
			if (FileKind.of(file.path().text()) == FileKind.FIREWALL) {
				texts.add(file.content().text());
			}
		}
		return new FirewallRules(texts);
	}

	void close() {
		List<FileChange> rest = draft.take(FirewallSteps::isFirewall);
		List<String> withPolicy = draft.members().stream()
				.filter(node -> hasPolicy(node) && !FileChange.nodes(rest).contains(node)).toList();
		if (!rest.isEmpty() || !kept.isEmpty() || !withPolicy.isEmpty()) {
			StepBuilder step = draft.step(StepKind.FIREWALL, CLOSE);
			loadFinally(step, rest);
			List<FileChange> keeping = kept.isEmpty() ? List.of() : changed;
			kept.forEach((node, rules) -> step.show("the firewall of " + node, String.join("\n-", rules), ""));
			firewall.addRelease(step, ReloadFirewall.rulesets(keeping), withPolicy);
			askConsent(step, keeping);
			announceWaiting(step);
		}
		putBack();
	}

	/** A server takes its new port only with its restart, which no apply does unasked. */
	private void announceWaiting(StepBuilder step) {
		Set<String> waiting = new HashSet<>();
		PendingRestart.all(draft.design(), draft.state()).stream().filter(one -> !one.isReloadable())
				.forEach(one -> waiting.add(one.service()));
		draft.steps().forEach(earlier -> waiting.addAll(earlier.consequences().redefined()));
		Set<String> unreached = new LinkedHashSet<>();
		changed.forEach(file -> unreached.addAll(LostAccess.withoutOldPorts(draft.cluster(), file)));
		unreached.retainAll(waiting);
		if (!unreached.isEmpty()) {
			step.outage().interrupts(unreached);
			draft.warn("No client may reach " + WordList.of(unreached) + " until its restart, since it still runs on "
					+ "its old ports. Restart it right afterward. Or list both ports until it has been restarted.");
		}
	}

	/** Whether firewalld may have kept rules there. A written way back may begin at any step of its change. */
	private boolean hasPolicy(String node) {
		SurveyedNode state = draft.node(node);
		if (released.contains(node) || state.file(FirewallRules.KEPT_POLICY).isPresent()) {
			return !released.contains(node);
		}
		return FileChange.nodes(ReloadFirewall.zones(changed)).contains(node) && (kept.containsKey(node)
				|| draft.isOffline() && draft.isRollback() && !designed(node).beyond(present(state)).isEmpty());
	}

	private void putBack() {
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

	/** Leaves the nodes with the design's rules, and no others. */
	private void loadFinally(StepBuilder step, List<FileChange> files) {
		List<String> withPolicy = FileChange.nodes(files).stream().filter(this::hasPolicy).toList();
		firewall.addRemoval(step, withPolicy);
		released.addAll(withPolicy);
		firewall.add(step, files);
		askConsent(step, files);
		reloaded.addAll(FileChange.nodes(files));
	}

	private void askConsent(StepBuilder step, List<FileChange> files) {
		Set<String> cutOff = new LinkedHashSet<>();
		files.forEach(file -> cutOff.addAll(LostAccess.cutOff(draft.cluster(), file.before(), file.after())));
		askConsent(step, cutOff);
	}

	private static void askConsent(StepBuilder step, Set<String> cutOff) {
		if (!cutOff.isEmpty()) {
			step.outage().interrupts(cutOff).note("No port of " + WordList.of(cutOff)
					+ " stays open, so no client gets through afterward. To keep them, state its 'clients' and ports.");
		}
	}
}
