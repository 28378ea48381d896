package org.clusterwright.ui.generate;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.output.compare.Renumbered;
import org.clusterwright.core.output.compare.StaleVersion;
import org.clusterwright.core.output.compare.WrittenPlace;
import org.clusterwright.core.output.compare.WrittenTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.core.output.write.TreeExport;
import org.clusterwright.core.output.write.TreeRequest.Edited;
import org.clusterwright.core.output.write.TreeUpdate;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.PathField;
import org.clusterwright.ui.Waiting;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.IMessageProvider;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;

/** Asks where to write the files and where the values of secrets are, and says what would become of the files that are there. */
final class GenerateDialog extends AreaDialog {
	/** Where and how to write; {@code edited} is what becomes of files that were edited by hand. */
	record Answer(Path directory, Optional<Path> secrets, SecretSource typed, Edited edited) {
		SecretSource source() throws IOException {
			SecretSource environment = SecretSource.environment(System.getenv());
			return typed.or(secrets.isEmpty() ? environment : SecretFile.read(secrets.get()).or(environment));
		}
	}

	private static final int WIDTH = 420;

	private final String design;
	private final Plan plan;
	private final Path proposed;
	private final Optional<Path> lastSecrets;
	private PathField directory;
	private PathField secrets;
	private TypedSecrets typed;
	private Answer answer;

	GenerateDialog(Shell parent, String design, Plan plan, Path proposed, Optional<Path> lastSecrets) {
		super(parent, Messages.generate_window, 3);
		this.design = design;
		this.plan = plan;
		this.proposed = proposed;
		this.lastSecrets = lastSecrets;
	}

	@Override
	protected void fill(Composite area) {
		directory = PathField.directory(area, Messages.generate_directory, "generate.directory", proposed.toString());
		secrets = PathField.file(area, Messages.generate_secrets, "generate.secrets", lastSecrets.map(Path::toString).orElse(""));
		typed = new TypedSecrets(area, plan);
		directory.text().addListener(SWT.Modify, e -> check());
		secrets.text().addListener(SWT.Modify, e -> check());
		Label note = new Label(area, SWT.WRAP);
		note.setText(Messages.generate_secretsNote);
		GridDataFactory.fillDefaults().span(3, 1).hint(WIDTH, SWT.DEFAULT).applyTo(note);
		setTitle(NLS.bind(Messages.generate_title, design));
		setMessage(Messages.generate_message);
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.OK_ID, Messages.generate_ok, true).setData("org.clusterwright.id", "generate.ok");
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, false);
		check();
	}

	private void check() {
		String problem = directory.complaintOfTarget().or(secrets::complaintOfFile).orElse(null);
		say(problem);
		if (getButton(IDialogConstants.OK_ID) != null) {
			getButton(IDialogConstants.OK_ID).setEnabled(problem == null);
		}
	}

	private void say(String problem) {
		if (problem == null) {
			setMessage(Messages.generate_message);
		} else {
			setMessage(problem, IMessageProvider.ERROR);
		}
	}

	/** What writing would do, and what a running cluster would trip over. */
	private record Foreseen(TreeUpdate update, List<String> warnings) {
	}

	@Override
	protected void okPressed() {
		Answer wanted = new Answer(directory.path().orElseThrow(), secrets.path(), typed.source(), Edited.KEEP);
		Waiting.on(Messages.generate_comparing, cancelled -> foresee(wanted)).ifPresent(foreseen -> {
			switch (foreseen.update()) {
				case TreeUpdate.Refused refused -> say(refused.reason());
				case TreeUpdate.Changes changes -> new TreeQuestion(changes, foreseen.warnings()).ask(getShell()).ifPresent(edited -> {
					answer = new Answer(wanted.directory(), wanted.secrets(), wanted.typed(), edited);
					super.okPressed();
				});
			}
		});
	}

	private Foreseen foresee(Answer wanted) {
		try {
			TreeUpdate update = TreeExport.compare(plan, wanted.directory(), wanted.edited(), wanted.source());
			WrittenPlace last = new WrittenPlace(wanted.directory(), WrittenPlace.Shape.TREES);
			List<String> warnings = new ArrayList<>();
			if (wanted.secrets().isPresent()) {
				warnings.addAll(SecretFile.read(wanted.secrets().get()).warnings());
			}
			StaleVersion.of(plan, last).ifPresent(s -> warnings.add(s.finding(Place.START).message()));
			Renumbered.of(plan, new WrittenTree(last)).forEach(r -> warnings.add(r.finding(Place.START).message()));
			return new Foreseen(update, warnings);
		} catch (IOException e) {
			return new Foreseen(new TreeUpdate.Refused(TreeUpdate.Cause.PLACE, e.getMessage()), List.of());
		}
	}

	Answer answer() {
		return answer;
	}
}
