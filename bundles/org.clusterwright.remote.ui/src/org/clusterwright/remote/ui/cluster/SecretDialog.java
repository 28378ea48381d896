package org.clusterwright.remote.ui.cluster;

import org.clusterwright.remote.SecretRequest;
import org.clusterwright.status.live.Place;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks for a password, a passphrase or a code. */
final class SecretDialog extends Dialog {
	private static final int WIDTH = 380;

	private final SecretRequest asked;
	private final Place place;
	private Text field;
	private Button keeping;
	private String secret;
	private boolean keep;

	SecretDialog(Shell shell, SecretRequest asked, Place place) {
		super(shell);
		this.asked = asked;
		this.place = place;
	}

	/** Null where none was given. */
	String secret() {
		return secret;
	}

	boolean isToBeKept() {
		return keep;
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(NLS.bind(Messages.secret_title, asked.host().name(), Places.name(place)));
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		Composite area = (Composite) super.createDialogArea(parent);
		new PlaceBadge(area).show(place);
		if (asked.again()) {
			new Label(area, SWT.WRAP).setText(Messages.secret_again);
		}
		Label prompt = new Label(area, SWT.WRAP);
		// The host may have written it.
		prompt.setText(HostText.label(asked.prompt()));
		GridDataFactory.fillDefaults().grab(true, false).hint(convertHorizontalDLUsToPixels(WIDTH / 2), SWT.DEFAULT).applyTo(prompt);
		field = new Text(area, SWT.BORDER | SWT.PASSWORD);
		field.setData("org.clusterwright.id", "secret.text");
		GridDataFactory.fillDefaults().grab(true, false).applyTo(field);
		if (asked.kind() != SecretRequest.Kind.OTHER) {
			keeping = new Button(area, SWT.CHECK);
			keeping.setText(Messages.secret_keep);
			keeping.setData("org.clusterwright.id", "secret.keep");
		}
		return area;
	}

	@Override
	protected void buttonPressed(int id) {
		if (id == IDialogConstants.OK_ID) {
			secret = field.getText();
			keep = keeping != null && keeping.getSelection();
		}
		super.buttonPressed(id);
	}
}
