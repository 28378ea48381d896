package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.RestartAfterCopy;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.document.ScriptedDocument;
import org.clusterwright.core.document.TerminalText;
import org.clusterwright.core.packing.BundledChange;
import org.clusterwright.core.packing.PackingList;
import org.clusterwright.core.packing.PackingText;
import org.clusterwright.core.packing.Shipment;
import org.clusterwright.core.runbook.SiteSteps;
import org.clusterwright.core.site.SiteScript;
import org.clusterwright.core.site.SiteScript.Role;
import org.clusterwright.core.site.SiteStep;
import org.clusterwright.core.site.SiteStep.Kind;
import org.clusterwright.core.site.SiteStep.Order;

/** A plan as a document, for a person who makes the change without SSH. */
public final class ProcedureDocument {
	private static final String GOING_BACK = "Going back";

	private final Design earlier;
	private final Design design;
	private final PackingText packing;
	private final String onAll;
	private final DocumentBuilder out = new DocumentBuilder();
	private final SiteScript script = out.script();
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

	/** Only the way there, with an empty packing list. */
	public static Document of(ChangePlan plan, Design earlier, Design design) {
		Shipment nothing = Shipment.empty(design.cluster(), new PackingList(List.of()));
		return new ProcedureDocument(earlier, design, new PackingText(design.cluster(), nothing, BundleFormat.TAR_GZ))
				.write(plan, Optional.empty());
	}

	/** @param wayBack from the design to the earlier one */
	public Document write(ChangePlan plan, Optional<ChangePlan> wayBack) {
		return scripted(plan, wayBack).document();
	}

	/** The same, with the steps of a bundle's next.sh. */
	public ScriptedDocument scripted(ChangePlan plan, Optional<ChangePlan> wayBack) {
		List<SiteScript.Cue> forward = List.of();
		out.chapter("The change");
		summarize(plan);
		if (plan.obstacles().isEmpty() && (!plan.steps().isEmpty() || supplied.renews())) {
			if (supplied.renews()) {
				out.text(supplied.summary());
			}
			askToBegin("The change", 1, plan);
			if (hasScript()) {
				out.text("**To make it,** unpack the bundle on each node ([[Unpack and check]]), run `sh next.sh` on "
						+ RichText.value(leader()) + ", and do what it says.");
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
			askIfUnwell("Afterwards");
			forward = script.take();
			out.text("After any change to fencing, power or network, repeat that part of the test plan.");
			out.fields("Changed by", "Date");
			wayBack.ifPresent(back -> goingBack(plan, back));
		}
		List<Block> blocks = new ArrayList<>(blocks());
		guarded.forEach(blocks::set);
		Document document = new Document("Change procedure for " + design.name(), "From version "
				+ earlier.cluster().version().value() + " to version " + design.cluster().version().value(), blocks);
		return new ScriptedDocument(packing.withSealedSecrets(document), siteSteps(document, forward),
				siteSteps(document, script.take()));
	}

	private boolean hasScript() {
		return design.software().hasCib() && design.cluster().stack().name().hasSystem();
	}

	private List<SiteStep> siteSteps(Document document, List<SiteScript.Cue> cues) {
		List<String> nodes = Stream.concat(design.nodeNames().stream(), earlier.nodeNames().stream()).distinct()
				.toList();
		return hasScript() ? SiteSteps.of(document, cues, nodes, design.nodeNames()) : List.of();
	}

	private List<String> stayingNodes() {
		return design.nodeNames().stream().filter(earlier.nodeNames()::contains).toList();
	}

	/** @param first the index of the first block of the summary, which ends with the last one */
	private void askToBegin(String title, int first, ChangePlan plan) {
		String effects = plan.steps().stream().map(step -> "\n- " + step.title() + ": " + step.effectText())
				.collect(Collectors.joining());
		script.add(SiteStep.of(Kind.ASK, Order.ONCE, design.nodeNames(), "").withTitle(title)
				.withText(TerminalText.of(blocks().subList(first, blocks().size())) + effects));
	}

	private void askIfUnwell(String title) {
		script.add(SiteStep.of(Kind.ASK, Order.ONCE, stayingNodes(), "cluster_is_well").withTitle(title).withText(
				"Every node should be online and out of standby, every service run, and all replicated disks be "
						+ "UpToDate; see above. If not, a step may stop a service. Repair that first."));
	}

	/** A plan without steps leaves the nodes' copies of the CIB alone, but verify.sh reads the version there. */
	private void installVersion(ChangePlan plan, String option) {
		if (plan.steps().isEmpty() && design.software().hasCib() && !stayingNodes().isEmpty()
				&& !design.text(leader(), LiveCib.PATH).equals(earlier.text(leader(), LiveCib.PATH))) {
			script.as(Role.LOCAL, () -> out.run(Action.on(stayingNodes()),
					"sh install.sh --live" + option + " --only " + LiveCib.PATH));
		}
	}

	private void verify(List<String> nodes) {
		script.instead(() -> out.run(Action.on(nodes), "sh verify.sh"), SiteStep.of(Kind.ASK, Order.LOCAL,
				nodes.stream().filter(design.nodeNames()::contains).toList(), "sh verify.sh")
				.withText("The node is not as the design has it; see above."));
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
		List<Step> byHand = whileCopying(steps);
		steps.subList(0, first).forEach(step -> step(step.title(), step, byHand.contains(step)));
		if (packing.installPrograms().isPresent() || packing.shipment().hasSupplies()) {
			out.section("Put the rest of the packing list in place");
			script.as(Role.LOCAL, () -> {
				packing.installPrograms().ifPresent(command -> out.run(onAll, command));
				supplied.install();
				packing.supply(out, onAll);
			});
			out.check(List.of(), "done");
		}
		steps.subList(first, steps.size()).forEach(step -> step(step.title(), step, byHand.contains(step)));
		supplied.activate("Have the servers read your files", "", stayingNodes());
	}

	/**
	 * The steps from the stop of a service for a copy to its start on the new storage. If one fails, a person starts
	 * the service on its old storage, and the copy is stale. A script that goes on where it was would switch to it.
	 */
	private static List<Step> whileCopying(List<Step> steps) {
		List<Step> found = new ArrayList<>();
		boolean isCopying = false;
		for (Step step : steps) {
			isCopying |= step.actions().stream().anyMatch(RestartAfterCopy.class::isInstance);
			if (isCopying) {
				found.add(step);
			}
			isCopying &= step.kind() != StepKind.RESOURCES;
		}
		return found;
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
		afterSwitch.ifPresent(_ -> out.text("It works from any step at which the change has stopped. Data is "
				+ "copied back only if the cluster has the new storage, which each of those blocks tests first."));
		int summary = blocks().size();
		summarize(plan);
		if (supplied.renews()) {
			out.text("It puts back the nodes' earlier versions of your own files.");
		}
		askToBegin(GOING_BACK, summary, plan);
		askIfUnwell(GOING_BACK);
		if (hasScript()) {
			out.text("To go back, run `sh next.sh --back` on " + RichText.value(leader()) + ", and do what it says. "
					+ "The rest of this chapter has the same steps for doing by hand.");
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
		List<Step> onStorage = AfterSwitch.storageSteps(plan);
		List<Step> byHand = whileCopying(plan.steps());
		supplied.restore();
		for (Step step : plan.steps()) {
			int first = blocks().size();
			step("Back: " + step.title(), step,
					byHand.contains(step) || afterSwitch.isPresent() && onStorage.contains(step));
			if (afterSwitch.isPresent() && onStorage.contains(step)) {
				List<Block> all = blocks();
				IntStream.range(first, all.size()).forEach(i -> guarded.put(i, afterSwitch.get().guard(all.get(i))));
			}
		}
		supplied.activate("Back: Have the servers read your files", "../", stayingNodes());
		out.section("After going back");
		List<String> starts = AfterSwitch.missingStarts(change, plan);
		if (!starts.isEmpty()) {
			script.as(Role.BY_HAND, () -> out.run("On any node:", String.join("\n", starts) + "\n" + CibPush.SETTLE));
		}
		installVersion(plan, " --older");
		verify(earlier.nodeNames());
		status();
		askIfUnwell("After going back");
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
		if (hasScript()) {
			out.text("Then run `sh next.sh` on " + RichText.value(leader()) + ", and **do what it says.** It takes all "
					+ "the steps, and shows the command to type on the next node. After an error or an interruption, "
					+ "run it again. What follows has the same steps for doing by hand.");
		}
		askIfUnwell("Before you begin");
		if (packing.shipment().cargo().isPresent()) {
			script.instead(() -> packing.check(out, onAll), SiteStep.of(Kind.ASK, Order.LOCAL, design.nodeNames(),
					"sh check.sh").withText("Something is missing; see above. Go on only if the node gets it in "
							+ "another way."));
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

	private void step(String title, Step step, boolean isByHand) {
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
		Runnable actions = () -> step.actions().forEach(action -> action.describe(out));
		if (isByHand) {
			script.onlyByHand(actions);
		} else {
			if (step.effect().compareTo(Effect.RESTARTS) >= 0) {
				script.add(SiteStep.of(Kind.ASK, Order.ONCE, design.nodeNames(), "")
						.withText("Effect: " + step.effectText() + ".\n" + String.join("\n", step.notes())));
			}
			boolean isLocal = step.kind() == StepKind.PACKAGES && step.irreversible().isEmpty()
					&& step.effect() == Effect.NONE;
			script.as(isLocal ? Role.LOCAL : Role.AS_WRITTEN, actions);
		}
		out.check(List.of(), "done");
	}
}
