package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Step;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;

/** A plan as a document, for a person who makes the change without SSH. */
public final class ProcedureDocument {
	private ProcedureDocument() {
	}

	public static Document of(ChangePlan plan, Design earlier, Design design) {
		DocumentBuilder out = new DocumentBuilder().chapter("The change").text(RichText.plain(plan.summary()));
		out.items(Stream.concat(plan.obstacles().stream(), plan.notes().stream()).map(RichText::plain).toList());
		if (plan.obstacles().isEmpty() && !plan.steps().isEmpty()) {
			out.text(RichText.plain(plan.undoSentence()));
			out.table(List.of("Step", "Effect"), plan.steps().stream()
					.map(step -> List.of(RichText.plain(step.title()), RichText.plain(step.effectText()))).toList());
			before(out, design);
			out.chapter("The steps");
			plan.steps().forEach(step -> step(out, step));
			out.chapter("Afterwards");
			out.run(Action.on(design.nodeNames()), "sh verify.sh");
			out.text("After any change to fencing, power or network, repeat that part of the test plan.");
			out.fields("Changed by", "Date");
		}
		return out.build("Change procedure for " + design.name(), "From version " + earlier.cluster().version().value()
				+ " to version " + design.cluster().version().value());
	}

	private static void before(DocumentBuilder out, Design design) {
		out.chapter("Before you begin");
		out.text("This procedure assumes that the cluster is as the earlier design has it. In the earlier bundle's "
				+ "directory, `sh verify.sh` shows whether its files are.");
		out.text("Unpack the new bundle on each node, and run every command in its directory. Stop at the first that "
				+ "fails.");
		List<String> status = new ArrayList<>(List.of(design.software().status()));
		if (!design.cluster().replication().resources().isEmpty()) {
			status.add(design.software().drbdStatus());
		}
		out.run("On any node:", String.join("\n", status));
		out.check(List.of(), status.size() == 1 ? "every node is online, and nothing has failed"
				: "every node is online, nothing has failed, and all replicated disks are `UpToDate`");
	}

	private static void step(DocumentBuilder out, Step step) {
		out.section(step.title());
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
