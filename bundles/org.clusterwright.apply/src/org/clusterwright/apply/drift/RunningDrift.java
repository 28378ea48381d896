package org.clusterwright.apply.drift;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.plan.NeededPackages;
import org.clusterwright.apply.plan.SbdComparison;
import org.clusterwright.apply.plan.TimeZoneChange;
import org.clusterwright.apply.state.PendingRestart;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.storage.StorageSteps;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.SbdSetup;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.text.WordList;

/** Compares corosync, cman, DRBD, the packages and what starts at boot with the design. */
final class RunningDrift {
	static final String COROSYNC = "corosync";

	private final Draft draft;
	private final List<SurveyedNode> nodes;
	private final DriftFindings findings;

	RunningDrift(Draft draft, List<SurveyedNode> nodes, DriftFindings findings) {
		this.draft = draft;
		this.nodes = nodes;
		this.findings = findings;
	}

	void find() {
		if (!draft.design().software().hasCib()) {
			new CmanDrift(draft, nodes, findings).compareVersion();
		} else if (draft.design().manages(ManagedPart.COROSYNC)) {
			compareCorosync();
		}
		TimeZoneChange.wanted(draft.cluster()).ifPresent(this::compareTimeZone);
		for (PendingRestart pending : PendingRestart.all(draft.design(), draft.state())) {
			findings.add(new Item(Kind.RUNNING, Item.RESTART + pending.resource(), pending.title(), "", false,
					Cause.UNKNOWN, pending.advice(), List.of("restart", pending.service())));
		}
		if (draft.isSimulated() || nodes.isEmpty()) {
			return;
		}
		if (draft.design().manages(ManagedPart.STORAGE)) {
			compareDrbd();
		}
		if (draft.design().software().hasCib()) {
			compareSbd(new SbdComparison(draft));
		}
		draft.design().packages().forEach(this::findPackage);
		if (draft.design().software().hasUnits()) {
			compareBoot(draft, nodes, "units", RunningDrift::unitStartsAtBoot, findings);
		}
	}

	private void compareSbd(SbdComparison sbd) {
		sbd.unread().forEach(findings::unchecked);
		for (SbdHeader wanted : sbd.otherHeaders()) {
			SbdHeader found = sbd.header(wanted.disk()).orElseThrow();
			Cause cause = draft.previous().flatMap(old -> old.cluster().stack().sbd(old.cluster()))
					.map(SbdSetup::watchdogSeconds)
					.map(old -> Cause.of(old != found.watchdog(), old != wanted.watchdog()))
					.orElse(Cause.UNKNOWN);
			findings.add(new Item(Kind.RUNNING, "sbd:" + wanted.disk(), "The SBD disk " + wanted.disk()
					+ " has other timeouts", "-" + found.timeouts() + "\n+" + wanted.timeouts() + "\n", false, cause,
					"To keep the disk's, set them in the section 'sbd'."), List.of("sbd:" + wanted.disk()));
		}
		sbd.faults().forEach((fault, names) -> findings.add(new Item(Kind.RUNNING,
				"sbd-fault:" + fault.text().replaceAll(",.*", "").replace(' ', '-'),
				"On " + WordList.of(names) + ", " + fault.text(), "", true, Cause.UNKNOWN, fault.advice())));
	}

	private void compareTimeZone(String wanted) {
		Optional<String> applied = draft.previous().flatMap(old -> TimeZoneChange.wanted(old.cluster()));
		Map<String, List<String>> diffs = new LinkedHashMap<>();
		Set<Cause> causes = new HashSet<>();
		for (SurveyedNode node : nodes) {
			String found = TimeZoneChange.found(node);
			if (!found.equals(wanted)) {
				diffs.computeIfAbsent("-" + (found.isEmpty() ? "(unknown)" : found) + "\n+" + wanted + "\n",
						_ -> new ArrayList<>()).add(node.name());
				causes.add(applied.map(old -> Cause.of(!old.equals(found), !old.equals(wanted)))
						.orElse(draft.previous().isPresent() ? Cause.DESIGN : Cause.UNKNOWN));
			}
		}
		if (!diffs.isEmpty()) {
			findings.add(new Item(Kind.RUNNING, "timezone", "The time zone is not " + wanted + " on "
					+ WordList.of(diffs.values().stream().flatMap(List::stream).sorted().toList()), hunks(diffs), false,
					Cause.ofAll(causes), ""));
		}
	}

	private void compareDrbd() {
		List<String> silent = nodes.stream().filter(node -> node.answer("storage").ifKnown().isEmpty())
				.map(SurveyedNode::name).toList();
		if (!silent.isEmpty() && !draft.cluster().replication().resources().isEmpty()) {
			findings.unchecked("The running DRBD of " + WordList.of(silent) + " was not compared with its files.");
		}
		StorageSteps steps = new StorageSteps(draft);
		nodes.stream().map(SurveyedNode::name).filter(name -> !silent.contains(name))
				.forEach(name -> steps.whyUnknown(name).ifPresent(findings::unchecked));
		List<String> storage = steps.runningDifferences();
		if (!storage.isEmpty()) {
			findings.add(new Item(Kind.RUNNING, "storage", "DRBD does not run as its files say",
					storage.stream().map(sentence -> " " + sentence + "\n").collect(Collectors.joining()), false,
					Cause.UNKNOWN, ""));
		}
	}

	/** The shared key may be written into the file. */
	static String shown(CmapSettings settings, String key) {
		return settings.get(key).isEmpty() ? "(not set)" : key.endsWith(".key") ? CibSecrets.HIDDEN : settings.get(key);
	}

	private void compareCorosync() {
		List<String> differing = new ArrayList<>();
		List<String> facts = new ArrayList<>();
		Set<Cause> causes = new HashSet<>();
		Map<String, List<String>> diffs = new LinkedHashMap<>();
		for (SurveyedNode node : nodes) {
			if (node.cmap().isEmpty()) {
				findings.unchecked("corosync does not answer on " + node.name() + ", so its settings are unknown.");
				continue;
			}
			CmapSettings wanted = CmapSettings.of(draft.design(), node.name());
			Optional<CmapSettings> applied = draft.previous().map(old -> CmapSettings.of(old, node.name()));
			CmapSettings running = CmapSettings.running(node, wanted);
			StringBuilder diff = new StringBuilder();
			for (String key : running.keysThatDiffer(wanted)) {
				diff.append("-" + key + ": " + shown(running, key) + "\n+" + key + ": " + shown(wanted, key) + "\n");
				facts.add("corosync " + node.name() + " " + key);
				causes.add(applied.map(old -> Cause.of(!old.get(key).equals(running.get(key)),
						!old.get(key).equals(wanted.get(key)))).orElse(Cause.UNKNOWN));
			}
			if (!diff.isEmpty()) {
				differing.add(node.name());
				diffs.computeIfAbsent(diff.toString(), _ -> new ArrayList<>()).add(node.name());
			}
		}
		if (!differing.isEmpty()) {
			findings.add(new Item(Kind.RUNNING, COROSYNC, "corosync runs with other settings on "
					+ WordList.of(differing), hunks(diffs), false, Cause.ofAll(causes), ""), facts);
		}
	}

	/** @param diffs the nodes by the diff that they have */
	static String hunks(Map<String, List<String>> diffs) {
		return diffs.entrySet().stream().map(diff -> "@@ " + WordList.of(diff.getValue()) + "\n" + diff.getKey())
				.collect(Collectors.joining());
	}

	private void findPackage(String name) {
		List<String> lacking = nodes.stream()
				.filter(node -> node.packages().ifKnown().filter(installed -> !installed.containsKey(name)).isPresent())
				.filter(node -> NeededPackages.lacking(draft.design(), node, draft.state().skips(Skip.SYSTEM))
						.contains(name))
				.map(SurveyedNode::name).toList();
		if (!lacking.isEmpty()) {
			boolean isNew = draft.previous()
					.filter(old -> old.cluster().packages().stream().noneMatch(p -> p.name().equals(name))).isPresent();
			findings.add(new Item(Kind.RUNNING, "package:" + name, "The package " + name + " is missing on "
					+ WordList.of(lacking), "", false, isNew ? Cause.DESIGN : Cause.UNKNOWN, ""));
		}
	}

	/** A unit that is masked or missing does not start. One that only other units start cannot be switched. */
	private static Optional<Boolean> unitStartsAtBoot(SurveyedNode node, String unit) {
		return node.unitState(unit).filter(state -> state.matches("enabled|disabled|masked|")).map("enabled"::equals);
	}

	@FunctionalInterface
	interface BootState {
		/** Empty if it cannot be switched. */
		Optional<Boolean> isOn(SurveyedNode node, String service);
	}

	/** @param section where the nodes have answered */
	static void compareBoot(Draft draft, List<SurveyedNode> nodes, String section, BootState state,
			DriftFindings findings) {
		Map<List<String>, List<String>> wrong = new LinkedHashMap<>();
		for (SurveyedNode node : nodes) {
			List<BootServices.Service> services = bootServices(draft, node.name());
			if (!services.isEmpty() && node.answer(section).ifKnown().orElse("").isBlank()) {
				findings.unchecked(node.name() + " does not say what it starts at boot.");
			}
			services.stream().filter(s -> state.isOn(node, s.name()).equals(Optional.of(!s.on().value())))
					.forEach(s -> wrong.computeIfAbsent(List.of(s.name(), s.on().value() ? "off" : "on"),
							_ -> new ArrayList<>()).add(node.name()));
		}
		wrong.forEach((found, names) -> findings.add(new Item(Kind.RUNNING, "boot:" + String.join(":", found),
				found.getFirst() + " is " + found.getLast() + " at boot on " + WordList.of(names)
						+ ", unlike in the design", "", false, Cause.UNKNOWN, "")));
	}

	static List<BootServices.Service> bootServices(Draft draft, String node) {
		return draft.design().bootServices(node);
	}
}
