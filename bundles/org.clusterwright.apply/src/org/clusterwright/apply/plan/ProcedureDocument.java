package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.packing.BundledChange;
import org.clusterwright.core.packing.PackingList;
import org.clusterwright.core.packing.PackingText;
import org.clusterwright.core.packing.Shipment;

/** A plan as a document, for a person who makes the change without SSH. */
public final class ProcedureDocument {
	private static final String GOING_BACK = "Going back";

	private final Design earlier;
	private final Design design;
	private final PackingText packing;
	private final String onAll;
	private final DocumentBuilder out = new DocumentBuilder();
	/** By their index, the blocks that take the place of those in {@link #out}. */
	private final Map<Integer, Block> guarded = new HashMap<>();

	public ProcedureDocument(Design earlier, Design design, PackingText packing) {
		this.earlier = earlier;
		this.design = design;
		this.packing = packing;
		onAll = Action.on(design.nodeNames());
	}

	/** Only the way there, with an empty packing list. */
	public static Document of(ChangePlan plan, Design earlier, Design design) {
		Shipment nothing = Shipment.empty(design.cluster(), new PackingList(List.of()));
		return new ProcedureDocument(earlier, design, new PackingText(design.cluster(), nothing, BundleFormat.TAR_GZ))
				.write(plan, Optional.empty());
	}

	/** @param wayBack from the design to the earlier one */
	public Document write(ChangePlan plan, Optional<ChangePlan> wayBack) {
		out.chapter("The change");
		summarize(plan);
		if (plan.obstacles().isEmpty() && !plan.steps().isEmpty()) {
			if (wayBack.filter(back -> !back.obstacles().isEmpty()).isPresent()) {
				out.warn("This procedure cannot undo the change; [[" + GOING_BACK + "]] says why.");
			} else {
				out.text(RichText.plain(plan.undoSentence())
						+ (wayBack.isPresent() ? " [[" + GOING_BACK + "]] has its steps." : ""));
			}
			out.table(List.of("Step", "Effect"), plan.steps().stream()
					.map(step -> List.of(RichText.plain(step.title()), RichText.plain(step.effectText()))).toList());
			before();
			steps(plan.steps());
			out.chapter("Afterwards");
			out.run(onAll, "sh verify.sh");
			out.text("After any change to fencing, power or network, repeat that part of the test plan.");
			out.fields("Changed by", "Date");
			wayBack.ifPresent(back -> goingBack(plan, back));
		}
		List<Block> blocks = new ArrayList<>(blocks());
		guarded.forEach(blocks::set);
		return packing.withSealedSecrets(new Document("Change procedure for " + design.name(), "From version "
				+ earlier.cluster().version().value() + " to version " + design.cluster().version().value(), blocks));
	}

	private List<Block> blocks() {
		return out.build("", "").blocks();
	}

	private void summarize(ChangePlan plan) {
		out.text(RichText.plain(plan.summary()));
		out.items(Stream.concat(plan.obstacles().stream(), plan.notes().stream()).map(RichText::plain).toList());
	}

	private void steps(List<Step> steps) {
		out.chapter("The steps");
		// Images need their engine, and any later step may need what is supplied.
		int first = IntStream.range(0, steps.size()).filter(i -> steps.get(i).kind() == StepKind.PACKAGES
				&& steps.get(i).irreversible().isEmpty()).max().orElse(-1) + 1;
		steps.subList(0, first).forEach(step -> step(step.title(), step));
		if (packing.installPrograms().isPresent() || packing.shipment().hasSupplies()) {
			out.section("Put the rest of the packing list in place");
			packing.installPrograms().ifPresent(command -> out.run(onAll, command));
			packing.supply(out, onAll);
			out.check(List.of(), "done");
		}
		steps.subList(first, steps.size()).forEach(step -> step(step.title(), step));
	}

	private void goingBack(ChangePlan change, ChangePlan plan) {
		out.chapter(GOING_BACK);
		if (!plan.obstacles().isEmpty()) {
			out.text("The earlier design cannot be applied again as it is:");
			out.items(plan.obstacles().stream().map(RichText::plain).toList());
			return;
		}
		out.text("Follow this chapter only to undo the change. It restores the earlier files and the cluster's "
				+ "configuration. Packages, images and your own files stay on the nodes. Do not use `rollback.sh`, "
				+ "which undoes only one run of `install.sh`.");
		Optional<AfterSwitch> afterSwitch = AfterSwitch.of(change, plan, earlier, design);
		afterSwitch.ifPresent(known -> out.text("It works from any step at which the change has stopped. Data is "
				+ "copied back only if the cluster has the new storage, which each of those blocks tests first."));
		summarize(plan);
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
		for (Step step : plan.steps()) {
			int first = blocks().size();
			step("Back: " + step.title(), step);
			if (afterSwitch.isPresent() && onStorage.contains(step)) {
				List<Block> all = blocks();
				IntStream.range(first, all.size()).forEach(i -> guarded.put(i, afterSwitch.get().guard(all.get(i))));
			}
		}
		out.section("After going back");
		List<String> starts = AfterSwitch.missingStarts(change, plan);
		if (!starts.isEmpty()) {
			out.run("On any node:", String.join("\n", starts) + "\n" + CibPush.SETTLE);
		}
		out.run(Action.on(earlier.nodeNames()), "sh verify.sh");
		status();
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
		if (packing.shipment().cargo().isPresent()) {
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

	private void step(String title, Step step) {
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
		step.actions().forEach(action -> action.describe(out));
		out.check(List.of(), "done");
	}
}
