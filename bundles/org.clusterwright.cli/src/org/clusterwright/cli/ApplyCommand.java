package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.clusterwright.apply.CarriedChange;
import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.catalog.StackName;

/** Brings the cluster to a design, or carries out a saved plan. */
final class ApplyCommand extends Verb {
	private static final String BACK = "--back";
	private static final String AGAIN = "--again";

	ApplyCommand() {
		super("apply", "build or change the cluster to match the design");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE|PLAN [--yes] [--allow-outage] [--destroy-data] [--secrets F] [--break-lock ID] "
				+ "[--json]")
				.operand(Choices.FILE)
				.text("Shows the plan, asks you, carries it out, and checks the result. A saved plan is refused if "
						+ "the cluster has changed since it was made. After a failure or a crash, run apply again to "
						+ "do the remaining steps. See docs/run/change.md.")
				.with(ChangeSession::addUpgradeOption)
				.with(ApplyDialog::addOptions)
				.with(ChangeSession::addCarryingOptions)
				.flag(BACK, "with --since: roll back to OLD, if this change is the last one")
				.flag(AGAIN, "with --since: make the change although it was rolled back");
	}

	@Override
	int run(Invocation call) throws IOException {
		String name = ChangeSession.operand(call);
		if (SshSource.isRemote(name)) {
			throw new IOException(DesignInput.importFirst(name));
		}
		Optional<SavedPlan> read = SavedPlan.read(Path.of(name));
		if ((call.has(BACK) || call.has(AGAIN))
				&& (call.has(BACK) == call.has(AGAIN) || !EarlierDesign.isGiven(call.arguments())
						|| read.isPresent())) {
			throw call.usageError("give only one of " + BACK + " and " + AGAIN + ", with a design and --since");
		}
		if (read.isEmpty()) {
			return ChangeSession.run(call, session -> session.earlier().isPresent()
					? applyChange(session, session.earlier().get())
					: new ApplyDialog(session).run(session.design(), 0, read));
		}
		SavedPlan saved = read.get();
		ClusterLanguage language = call.language().on(StackName.of(saved.stack()).orElseThrow());
		return ChangeSession.run(call, language, Optional.of(design(saved, language)), saved.designFile(), session -> {
			if (saved.place() != session.place()) {
				throw new Refusal(RefusalCode.WRONG_MACHINE,
						"this plan was made for " + saved.place() + ", and is never applied to "
						+ session.place() + (call.has("--practice") ? ""
						: "; add --practice, or plan again for the site"));
			}
			return new ApplyDialog(session).run(session.design(), saved.rollback(), read);
		});
	}

	/** Makes a change that an export carries, or undoes it. */
	private static int applyChange(ChangeSession session, Design earlier) throws IOException {
		Invocation call = session.call();
		Design later = session.design();
		boolean canBeUndone = !earlier.isStoredAs(later.parsed().text()) || call.value("--packages").isPresent();
		if (call.has(BACK) && !canBeUndone) {
			throw new Refusal(RefusalCode.UNSUPPORTED, "this change has at most new passwords, and going back keeps "
					+ "those. Export it again with the old ones. Nothing was changed");
		}
		OptionalInt back = OptionalInt.empty();
		if (!call.has(AGAIN)) {
			CarriedChange change = new CarriedChange(session.changes(), earlier, later);
			if (call.has(BACK)) {
				back = OptionalInt.of(change.rollback());
			} else if (canBeUndone) {
				back = change.resumedRollback();
			}
			if (change.findsOtherDesign()) {
				call.warn("the cluster does not have the design that this change was exported from. The plan has all "
						+ "that it differs in from the export's design");
			}
		}
		if (back.isEmpty()) {
			int exit = new ApplyDialog(session).run(later, 0, Optional.empty());
			if (exit == OK) {
				session.say("The change is complete." + (canBeUndone ? " To undo it, add " + BACK + "." : ""));
			}
			return exit;
		}
		session.json().addProperty("rollback", back.getAsInt());
		session.say("Going back to entry " + back.getAsInt() + " of the history. Passwords stay as they are.");
		session.keepSecretsOf(later);
		int exit = new ApplyDialog(session).run(earlier, back.getAsInt(), Optional.empty());
		if (exit == OK) {
			session.say("The change is undone. To make it again, add " + AGAIN + ".");
		}
		return exit;
	}

	/** The plan lacks the recognized passwords of the design, so they come from its file, if that is unchanged. */
	private static Design design(SavedPlan saved, ClusterLanguage language) throws IOException {
		Path file = Path.of(saved.designFile());
		if (Design.standsInForPasswords(saved.design()) && Files.isRegularFile(file)
				&& TextLimits.decode(Files.readAllBytes(file)) instanceof TextLimits.Decoded.Text text) {
			Optional<Design> whole = Design.of(language.validate(text.text()))
					.filter(design -> design.isStoredAs(saved.design()));
			if (whole.isPresent()) {
				return whole.get();
			}
		}
		return Design.of(language.validate(saved.design()))
				.orElseThrow(() -> new IOException("the design in this plan has errors; plan again"));
	}
}
