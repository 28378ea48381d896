package org.clusterwright.ui.prove;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.prove.Comparison;
import org.clusterwright.prove.Proof;
import org.clusterwright.prove.SavedProof;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.PathField;
import org.clusterwright.ui.work.SlowWork;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Says what has changed between saved results and a proof. */
final class CompareDialog extends AreaDialog {
	private static final int LINES = 12;

	private final Proof proof;
	private final Path proposed;
	private PathField file;
	private Text changes;
	private Optional<Comparison> comparison = Optional.empty();

	CompareDialog(Shell parent, Proof proof, Path proposed) {
		super(parent, Messages.compareTitle, 3);
		this.proof = proof;
		this.proposed = proposed;
	}

	@Override
	protected void fill(Composite area) {
		setTitle(Messages.compareTitle);
		setMessage(Messages.compareMessage);
		file = PathField.file(area, Messages.compareFile, "prove.compare.file", proposed.toString());
		changes = new Text(area, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL | SWT.BORDER);
		changes.setData("org.clusterwright.id", "prove.compare.changes");
		GridDataFactory.fillDefaults().grab(true, true).span(3, 1).hint(1, changes.getLineHeight() * LINES)
				.applyTo(changes);
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, CANCEL, IDialogConstants.CLOSE_LABEL, false);
		createButton(parent, OK, Messages.compareNow, true).setData("org.clusterwright.id", "prove.compare.now");
	}

	/** The dialog stays, since it shows the answer. */
	@Override
	protected void okPressed() {
		Optional<String> complaint = file.complaintOfFile();
		setErrorMessage(complaint.orElse(null));
		changes.setText("");
		comparison = Optional.empty();
		if (complaint.isPresent() || file.path().isEmpty()) {
			return;
		}
		Path saved = file.path().get();
		try {
			comparison = SlowWork.await(Messages.compareTitle, () -> SavedProof.compare(saved, proof));
			comparison.ifPresent(found -> changes
					.setText(String.join("\n", found.sentences().stream().map(VisibleText::of).toList())));
		} catch (IOException e) {
			setErrorMessage(IoMessages.of(e));
		}
	}

	/** The one that was shown last. */
	Optional<Comparison> comparison() {
		return comparison;
	}
}
