package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.core.bundle.BundleSigner;
import org.clusterwright.core.bundle.export.SecretSeal;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.ui.DecisionDialog;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.PathField;
import org.clusterwright.ui.design.ExportChoices;
import org.clusterwright.ui.design.LastWritten;
import org.clusterwright.ui.generate.ReadyDesign;
import org.clusterwright.ui.generate.TypedSecrets;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.wizard.WizardPage;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** Whether values of secrets travel, sealed, or are asked for on the node; and who signs. */
final class SecretsPage extends WizardPage {
	private static final int WIDTH = 440;
	private static final int INDENT = 20;

	private final Set<String> names = new TreeSet<>();
	private final Optional<Path> remembered;
	private final Plan plan;
	private final ExportChoices last;
	private Optional<SecretSeal> acceptedSeal = Optional.empty();
	private Optional<BundleSigner> acceptedSigner = Optional.empty();
	private TypedSecrets typed;
	private Button seal;
	private Composite fields;
	private PathField file;
	private Text passphrase;
	private Text again;
	private SignatureFields signature;

	SecretsPage(ReadyDesign.Ready design, ExportChoices last) {
		super("secrets");
		this.last = last;
		design.plan().trees().forEach(t -> t.files().forEach(f -> names.addAll(Secrets.namesIn(f.content().text()))));
		plan = design.plan();
		remembered = LastWritten.secrets(design.file());
		setTitle(Messages.export_secretsTitle);
		setDescription(names.isEmpty() ? Messages.export_secretsNone : NLS.bind(Messages.export_secretsDescription, String.join(", ", names)));
	}

	@Override
	public void createControl(Composite parent) {
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.swtDefaults().margins(10, 10).applyTo(page);
		boolean isSealed = last.isSealed();
		choice(page, Messages.export_secretsOut, "export.secrets.out", Messages.export_secretsOutNote).setSelection(!isSealed);
		seal = choice(page, Messages.export_secretsSeal, "export.secrets.seal", Messages.export_secretsSealNote);
		seal.setSelection(isSealed);
		fields = new Composite(page, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).indent(INDENT, 0).applyTo(fields);
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(fields);
		file = PathField.file(fields, Messages.generate_secrets, "export.secrets.file", remembered.map(Path::toString).orElse(""));
		file.text().setMessage(Messages.export_secretsFileHint);
		typed = new TypedSecrets(fields, plan);
		passphrase = word(Messages.export_passphrase, "export.passphrase");
		again = word(Messages.export_passphraseAgain, "export.passphraseAgain");
		for (Text text : new Text[] {file.text(), passphrase, again}) {
			text.addListener(SWT.Modify, e -> check());
		}
		seal.addListener(SWT.Selection, e -> check());
		GridDataFactory.fillDefaults().grab(true, false).applyTo(new Label(page, SWT.SEPARATOR | SWT.HORIZONTAL));
		signature = new SignatureFields(page, last.signingKey(), this::check);
		setControl(page);
		check();
	}

	/** Otherwise the focus moves from the disabled Next to Back, and Enter goes back. */
	@Override
	public void setVisible(boolean visible) {
		super.setVisible(visible);
		if (visible) {
			(seal.getSelection() ? passphrase : getControl()).setFocus();
		}
	}

	private static Button choice(Composite page, String title, String id, String note) {
		Button button = new Button(page, SWT.RADIO);
		button.setText(title);
		button.setData("org.clusterwright.id", id);
		Label label = new Label(page, SWT.WRAP);
		label.setText(note);
		GridDataFactory.fillDefaults().grab(true, false).indent(INDENT, 0).hint(WIDTH, SWT.DEFAULT).applyTo(label);
		return button;
	}

	private Text word(String label, String id) {
		new Label(fields, SWT.NONE).setText(label);
		Text text = new Text(fields, SWT.BORDER | SWT.PASSWORD);
		text.setData("org.clusterwright.id", id);
		GridDataFactory.fillDefaults().grab(true, false).span(2, 1).applyTo(text);
		return text;
	}

	private void check() {
		for (var control : fields.getChildren()) {
			control.setEnabled(seal.getSelection());
		}
		String problem = seal.getSelection() ? problem() : null;
		problem = problem == null ? signature.complaint().orElse(null) : problem;
		setErrorMessage(problem);
		setPageComplete(problem == null);
	}

	private String problem() {
		Optional<String> complaint = file.complaintOfFile();
		if (complaint.isPresent()) {
			return complaint.get();
		}
		if (passphrase.getText().isEmpty()) {
			return Messages.export_passphraseEmpty;
		}
		return passphrase.getText().equals(again.getText()) ? null : Messages.export_passphrasesDiffer;
	}

	SignatureFields signature() {
		return signature;
	}

	/** The file of secrets that is used; absent where none is. */
	Optional<Path> file() {
		return seal.getSelection() ? file.path() : Optional.empty();
	}

	boolean isSealing() {
		return seal.getSelection();
	}

	/** Reads the values and the key. If one cannot be used, the page says why, and the result is false. */
	boolean accept() {
		try {
			List<String> doubts = file().isEmpty() ? List.of() : SecretFile.read(file().get()).warnings();
			if (!doubts.isEmpty() && !DecisionDialog.confirms(getShell(), Messages.export_window,
					String.join("\n\n", doubts), Messages.export_secretsAsWritten)) {
				return false;
			}
			acceptedSeal = readSeal();
			acceptedSigner = signature.signer();
			setErrorMessage(null);
			return acceptedSigner.isPresent() == signature.key().isPresent();
		} catch (IOException | IllegalArgumentException e) {
			setErrorMessage(e.getMessage());
			return false;
		}
	}

	/** As it was accepted. */
	Optional<SecretSeal> seal() {
		return acceptedSeal;
	}

	/** As it was accepted. */
	Optional<BundleSigner> signer() {
		return acceptedSigner;
	}

	/**
	 * What seals the values; absent where they stay out.
	 *
	 * @throws IOException with a message for the user when the file of secrets is not as it must be, or lacks a value
	 */
	private Optional<SecretSeal> readSeal() throws IOException {
		if (!seal.getSelection()) {
			return Optional.empty();
		}
		SecretSource environment = SecretSource.environment(System.getenv());
		Optional<Path> values = file.path();
		SecretSource source = typed.source().or(values.isEmpty() ? environment : SecretFile.read(values.get()).or(environment));
		Set<String> missing = new TreeSet<>(names);
		missing.removeIf(n -> source.value(n).isPresent());
		if (!missing.isEmpty()) {
			throw new IOException(NLS.bind(Messages.export_secretsMissing, String.join(", ", missing)));
		}
		return Optional.of(SecretSeal.of(source, passphrase.getText()));
	}
}
