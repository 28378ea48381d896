package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.ReleasesByHand;
import org.clusterwright.apply.act.TemporaryStates;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Install;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.text.WordList;

/** A plan as a document, for a person who makes the change without SSH. */
public final class ProcedureDocument {
	private static final String GOING_BACK = BundledChange.GOING_BACK;

	private final Design earlier;
	private final Design design;
	private final PackingText packing;
	private final String onAll;
	private final DocumentBuilder out = new DocumentBuilder();
	private final SuppliedText supplied;
	/** By their index, the blocks that take the place of those in {@link #out}. */
	private final Map<Integer, Block> guarded = new HashMap<>();

	public ProcedureDocument(Design earlier, Design design, PackingText packing) {
		this.earlier = earlier;
		this.design = design;
		this.packing = packing;
		onAll = Action.on(design.nodeNames());
		supplied = new SuppliedText(earlier, packing.shipment(), out);
	}

	public Document of(ChangePlan plan, Optional<ChangePlan> wayBack) {
		out.chapter("The change");
		summarize(plan);
		if (plan.obstacles().isEmpty() && (!plan.steps().isEmpty() || supplied.renews())) {
			if (supplied.renews()) {
				out.text(supplied.summary());
			}
			if (hasScript()) {
				out.text("**To make it,** run `sh next.sh` from the export on a node, or on a laptop that can log in "
						+ "to the nodes. It plans the change for the cluster as it is, and guards each step. This "
						+ "document is for review, and for a site that allows no such login. By hand, nothing guards "
						+ "the steps but your own checks.");
			}
			if (wayBack.filter(back -> !back.obstacles().isEmpty()).isPresent()) {
				out.warn("This procedure cannot undo the change; [[" + GOING_BACK + "]] says why.");
			} else {
				out.text(RichText.plain(plan.undoSentence().replace("A rollback", GOING_BACK))
						+ (wayBack.isPresent() ? " [[" + GOING_BACK + "]] has its steps." : ""));
			}
			out.table(List.of("Step", "Effect"), plan.steps().stream()
					.map(step -> List.of(RichText.plain(step.title()), RichText.plain(step.effectText()))).toList());
			before();
			steps(plan.steps());
			out.chapter("Afterwards");
			installVersion(plan, "");
			verify(design.nodeNames());
			compare(new LoadCommand(earlier, design, false), plan.steps());
			status();
			out.text("After any change to fencing, power or network, repeat that part of the test plan.");
			passwords();
			out.fields("Changed by", "Date");
			wayBack.ifPresent(back -> goingBack(plan, back));
		}
		if (plan.obstacles().isEmpty() && plan.steps().isEmpty() && !supplied.renews()) {
			passwords();
		}
		List<Block> blocks = new ArrayList<>(blocks());
		guarded.forEach(blocks::set);
		Document document = new Document("Change procedure for " + design.name(), "From version "
				+ earlier.cluster().version().value() + " to version " + design.cluster().version().value(), blocks);
		return packing.withSealedSecrets(document);
	}

	private boolean hasScript() {
		return design.software().hasCib() && design.cluster().stack().name().hasSystem();
	}

	private List<String> stayingNodes() {
		return design.nodeNames().stream().filter(earlier.nodeNames()::contains).toList();
	}

	/** A plan without steps leaves the nodes' copies of the CIB alone, but verify.sh reads the version there. */
	private void installVersion(ChangePlan plan, String option) {
		if (plan.steps().isEmpty() && design.software().hasCib() && !stayingNodes().isEmpty()
				&& !design.text(leader(), LiveCib.PATH).equals(earlier.text(leader(), LiveCib.PATH))) {
			out.run(Action.on(stayingNodes()), "sh install.sh --live" + option + " --only " + LiveCib.PATH);
		}
	}

	private void verify(List<String> nodes) {
		out.run(Action.on(nodes), "sh verify.sh");
	}

	/** @param steps those whose temporary states must have ended */
	private void compare(LoadCommand load, List<Step> steps) {
		if (load.to().software().hasCib() && load.to().manages(ManagedPart.RESOURCES)) {
			out.run("This compares the cluster's configuration with the design, and must succeed. "
					+ Action.on(List.of(leader())), load.check(new TemporaryStates(steps).holds(load.to())));
		}
	}

	/** A new password is no difference between two designs, so no step loads one. */
	private void passwords() {
		Set<String> names = design.software().hasCib() && design.manages(ManagedPart.RESOURCES)
				? Secrets.namesIn(design.text(leader(), LiveCib.PATH)) : Set.of();
		if (!names.isEmpty()) {
			out.text((hasScript() ? "`sh next.sh` loads each sealed password that differs from the cluster's, and asks "
					+ "the fence devices first. " : "") + "By hand, the cluster keeps the passwords that it has. "
					+ "To load a new one for the secret "
					+ WordList.of(names.stream().map(RichText::value).toList()) + ", follow \""
					+ Headings.PASSWORD + "\" in the runbook: " + RichText.value(LoadCommand.SCRIPT
							+ " --replace --new-secret NAME") + " asks the fence devices first.");
		}
	}

	/** Changes the blocks that the writer adds, in the document. */
	private void guarding(UnaryOperator<Block> guard, Runnable writer) {
		int first = blocks().size();
		writer.run();
		List<Block> all = blocks();
		IntStream.range(first, all.size()).forEach(i ->
				guarded.put(i, guard.apply(guarded.getOrDefault(i, all.get(i)))));
	}

	private List<Block> blocks() {
		return out.build("", "").blocks();
	}

	private void summarize(ChangePlan plan) {
		if (!plan.steps().isEmpty() || !plan.obstacles().isEmpty() || !supplied.renews()) {
			out.text(RichText.plain(plan.summary()));
		}
		out.items(Stream.concat(plan.obstacles().stream(), plan.notes().stream()).map(RichText::plain).toList());
	}

	private void steps(List<Step> steps) {
		out.chapter("The steps");
		// Images need their engine, and any later step may need what is supplied.
		int first = IntStream.range(0, steps.size()).filter(i -> steps.get(i).kind() == StepKind.PACKAGES
				&& steps.get(i).irreversible().isEmpty()).max().orElse(-1) + 1;
		steps.subList(0, first).forEach(this::step);
		if (packing.installPrograms().isPresent() || packing.shipment().hasSupplies()) {
			out.section("Put the rest of the packing list in place");
			packing.installPrograms().ifPresent(command -> out.run(onAll, command));
			supplied.install();
			packing.supply(out, onAll);
			out.check(List.of(), "done");
		}
		steps.subList(first, steps.size()).forEach(this::step);
		supplied.activate("Have the servers read your files", "", stayingNodes());
	}

	private void goingBack(ChangePlan change, ChangePlan plan) {
		out.chapter(GOING_BACK);
		if (!plan.obstacles().isEmpty()) {
			out.text("The earlier design cannot be applied again as it is:");
			out.items(plan.obstacles().stream().map(RichText::plain).toList());
			return;
		}
		out.text("Follow this chapter only to undo the change. It restores the earlier files and the cluster's "
				+ "configuration. Packages, images and files that it has added stay on the nodes. Do not use "
				+ "`rollback.sh`, which undoes only one run of `install.sh`.");
		Optional<AfterSwitch> afterSwitch = AfterSwitch.of(change, plan, earlier, design);
		out.text("It works from any step at which the change has stopped, and ends what that has set for a while."
				+ (afterSwitch.isEmpty() ? "" : " Data is copied back only if the cluster has the new storage, which "
						+ "each of those blocks tests first."));
		summarize(plan);
		if (supplied.renews()) {
			out.text("It puts back the nodes' earlier versions of your own files.");
		}
		if (hasScript()) {
			out.text("If `next.sh` has begun the change, run `sh next.sh --back`. The rest of this chapter is for a "
					+ "change that was made by hand.");
		}
		out.text("A bundle that was exported with `--since` has the earlier files and scripts in its directory `"
				+ BundledChange.BACK + "`. Run every command there.");
		for (String node : earlier.nodeNames()) {
			if (design.node(node).isPresent()) {
				out.run(Action.on(List.of(node)), "cd " + packing.directory(node) + "/" + BundledChange.BACK);
			} else {
				out.text(RichText.value(node) + " has no new bundle. Work in the directory of its earlier one.");
			}
		}
		restartNodes(change, plan);
		supplied.restore();
		stepsBack(change, plan, afterSwitch);
		supplied.activate("Back: Have the servers read your files", "../", stayingNodes());
		out.section("After going back");
		installVersion(plan, " --older");
		verify(earlier.nodeNames());
		compare(new LoadCommand(design, earlier, true),
				Stream.concat(change.steps().stream(), plan.steps().stream()).toList());
		status();
	}

	private ReleasesByHand releases() {
		return new ReleasesByHand(out, leader());
	}

	/** The way back takes out one node after another, so none may be out already. */
	private void restartNodes(ChangePlan change, ChangePlan back) {
		TemporaryStates left = new TemporaryStates(change.steps());
		if (left.stopsCluster() && !new TemporaryStates(back.steps()).stopsCluster()) {
			out.section("Back: Start the cluster if it is stopped");
			releases().startCluster(stayingNodes(), stayingNodes().size(), hasQuorumDevice());
		}
		List<String> nodes = left.stoppedNodes().stream().filter(stayingNodes()::contains).toList();
		for (String node : nodes) {
			out.section("Back: Start the cluster on " + node + " if it is stopped");
			// The new files may be the reason why it has not come back.
			back.steps().stream().filter(step -> step.kind() == StepKind.RESTART_NODE)
					.flatMap(step -> step.actions().stream())
					.filter(action -> action instanceof Install && action.nodes().equals(List.of(node)))
					.forEach(install -> guarding(ReleasesByHand::ifStopped, () -> install.describe(out)));
			releases().startCluster(List.of(node), stayingNodes().size(), hasQuorumDevice());
		}
		List<String> inStandby = left.standbyNodes().stream().filter(stayingNodes()::contains).toList();
		if (!inStandby.isEmpty()) {
			out.section("Back: End the standby");
			inStandby.forEach(node -> releases().endStandby(uname(earlier, node)));
			status();
		}
	}

	private boolean hasQuorumDevice() {
		return earlier.cluster().daemons().section("qdevice").isPresent()
				&& design.cluster().daemons().section("qdevice").isPresent();
	}

	private static String uname(Design owner, String node) {
		return owner.node(node).orElseThrow().uname().value();
	}

	private void stepsBack(ChangePlan change, ChangePlan back, Optional<AfterSwitch> afterSwitch) {
		List<Step> steps = back.steps();
		List<Step> onStorage = afterSwitch.isPresent() ? AfterSwitch.storageSteps(back) : List.of();
		TemporaryStates left = new TemporaryStates(change.steps());
		// Without maintenance mode, Pacemaker would fence a node that it knows of and has never seen. With it, a
		// full stop would leave the services running.
		int forgotten = new TemporaryStates(steps).stopsCluster() ? 0 : lastOf(StepKind.REMOVE_NODE, steps);
		int loaded = lastOf(StepKind.RESOURCES, steps);
		for (int i = 0; i < steps.size(); i++) {
			Step step = steps.get(i);
			guarding(onStorage.contains(step) ? afterSwitch.get()::guard : UnaryOperator.identity(),
					() -> step("Back: " + step.title(), step, () -> actionsBack(step, left)));
			if (i == forgotten && left.hasMaintenance()) {
				out.section("Back: Turn off maintenance mode");
				releases().endProperty(LiveCib.MAINTENANCE_MODE);
			}
			if (i == loaded) {
				releaseServices(change, back);
			}
		}
	}

	/** The index of the last step of that kind, or else of any kind. */
	private static int lastOf(StepKind kind, List<Step> steps) {
		return IntStream.range(0, steps.size()).filter(i -> steps.get(i).kind() == kind).max().orElse(steps.size() - 1);
	}

	/** The plan of the way back assumes a finished change. These are the actions for which that makes a difference. */
	private void actionsBack(Step step, TemporaryStates left) {
		List<String> stopped = new TemporaryStates(List.of(step)).stoppedNodes();
		if (step.kind() == StepKind.REMOVE_NODE && !stopped.isEmpty()) {
			stopped.forEach(node -> releases().removeNewNode(node, uname(design, node), left.stopsCluster()));
			return;
		}
		for (Action action : step.actions()) {
			// A change that has stopped Pacemaker has stopped the services first.
			if (left.stopsCluster() && action.effect() == Effect.FULL_STOP && action.risk().equals(Risk.SERVICES)) {
				guarding(ReleasesByHand::ifRunning, () -> action.describe(out));
			} else {
				action.describe(out);
			}
		}
	}

	/** Only now does the CIB fit the nodes' addresses and storage again, and a node that was to leave is back. */
	private void releaseServices(ChangePlan change, ChangePlan back) {
		TemporaryStates left = new TemporaryStates(change.steps());
		boolean isHeld = left.holdsResources() && !new TemporaryStates(back.steps()).holdsResources();
		List<String> inStandby = left.standbyNodes().stream().filter(node -> design.node(node).isEmpty()).toList();
		List<String> starts = AfterSwitch.missingStarts(change, back);
		if (!isHeld && inStandby.isEmpty() && starts.isEmpty()) {
			return;
		}
		out.section("Back: Let the services run");
		inStandby.forEach(node -> releases().endStandby(uname(earlier, node)));
		if (isHeld) {
			releases().endProperty(LiveCib.STOP_ALL);
		}
		if (!starts.isEmpty()) {
			out.run("On any node:", String.join("\n", starts) + "\n" + CibPush.SETTLE);
		}
	}

	private String leader() {
		return stayingNodes().isEmpty() ? design.nodeNames().getFirst() : stayingNodes().getFirst();
	}

	private void before() {
		out.chapter("Before you begin");
		out.section("What to bring");
		packing.list(out);
		out.section("Unpack and check");
		out.text("This procedure assumes that the cluster is as the earlier design has it. In the earlier bundle's "
				+ "directory, `sh verify.sh` shows whether its files are.");
		out.text("Copy the new bundle to `/root` on each node. It may take the place of the earlier one. Run every "
				+ "later command in its directory, and stop at the first that fails. If the bundle is a directory "
				+ "already, leave out the part that unpacks it.");
		design.nodeNames().forEach(node -> out.run(Action.on(List.of(node)), "cd /root && " + packing.unpack(node)));
		if (packing.shipment().collected().isPresent()) {
			packing.check(out, onAll);
		}
		status();
	}

	private void status() {
		List<String> status = new ArrayList<>(List.of(design.software().status()));
		if (!design.cluster().replication().resources().isEmpty()) {
			status.add(design.software().drbdStatus());
		}
		out.run("On any node:", String.join("\n", status));
		out.check(List.of(), status.size() == 1 ? "every node is online, and nothing has failed"
				: "every node is online, nothing has failed, and all replicated disks are `UpToDate`");
	}

	private void step(Step step) {
		step(step.title(), step, () -> step.actions().forEach(action -> action.describe(out)));
	}

	private void step(String title, Step step, Runnable actions) {
		out.section(title);
		String effect = "Effect: " + RichText.plain(step.effectText()) + ".";
		if (step.effect().compareTo(Effect.RESTARTS) >= 0) {
			out.warn(effect);
		} else {
			out.text(effect);
		}
		step.notes().forEach(note -> out.note(RichText.plain(note)));
		out.items(step.lines().stream().map(line -> "Line " + line.number() + ": " + RichText.value(line.text()))
				.toList());
		if (!step.diff().isEmpty()) {
			out.file("What changes:", step.diff());
		}
		actions.run();
		out.check(List.of(), "done");
	}
}
