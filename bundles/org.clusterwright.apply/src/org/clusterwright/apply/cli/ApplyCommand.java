package org.clusterwright.apply.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.clusterwright.apply.SavedPlan;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.core.extension.Command;
import org.clusterwright.core.extension.Invocation;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.catalog.StackName;

/** Brings the cluster to a design, or carries out a saved plan. */
final class ApplyCommand implements Command {
	@Override
	public String name() {
		return "apply";
	}

	@Override
	public String synopsis() {
		return "FILE|PLAN [--yes] [--allow-outage] [--destroy-data] [--secrets F] [--break-lock ID] [--json]";
	}

	@Override
	public String purpose() {
		return "build or change the cluster to match the design";
	}

	@Override
	public String details() {
		return """
				Shows the plan, asks you, carries it out, and checks the result. A saved plan is refused if the cluster
				has changed since it was made. After a failure or a crash, run apply again to do the remaining steps.
				See docs/run/change.md.
				""" + Session.UPGRADE_HELP + Application.HELP;
	}

	@Override
	public int run(Invocation call) throws IOException {
		Optional<SavedPlan> read = SavedPlan.read(Path.of(Session.operand(call)));
		if (read.isEmpty()) {
			return Session.run(call, session -> new Application(session).run(session.design(), 0, read));
		}
		SavedPlan saved = read.get();
		ClusterLanguage language = call.language().on(StackName.of(saved.stack()).orElseThrow());
		return Session.run(call, language, Optional.of(design(saved, language)), saved.designFile(), session -> {
			if (saved.place() != session.place()) {
				throw new Refusal(RefusalCode.WRONG_MACHINE,
						"this plan was made for " + saved.place() + ", and is never applied to "
						+ session.place() + (call.has("--practice") ? ""
						: "; add --practice, or plan again for the site"));
			}
			return new Application(session).run(session.design(), saved.rollback(), read);
		});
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
