package org.clusterwright.remote.ui.cluster;

import java.util.stream.Collectors;
import org.clusterwright.remote.ChangedKey;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.ButtonOrder;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.IMessageProvider;
import org.clusterwright.ui.AreaDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Shows the known and the present key of a host below each other. The known one is removed only by a button that says so, after a tick that says why that is safe. */
final class ChangedKeyDialog extends AreaDialog {
	private final ChangedKey changed;
	private final Place place;
	private Button compared;

	ChangedKeyDialog(Shell shell, ChangedKey changed, Place place) {
		super(shell, Messages.changed_window, 1);
		this.changed = changed;
		this.place = place;
	}

	@Override
	protected void fill(Composite area) {
		setTitle(NLS.bind(Messages.changed_title, Places.name(place), HostText.plain(changed.host().name())));
		setMessage(Messages.changed_message, IMessageProvider.WARNING);
		keys(area, Messages.changed_known, changed.known().stream().map(k -> k.key() + "\n    " + k.file()).distinct().collect(Collectors.joining("\n")), "changed.known");
		keys(area, Messages.changed_now, changed.now().toString(), "changed.now");
		compared = new Button(area, SWT.CHECK | SWT.WRAP);
		compared.setText(Messages.changed_compared);
		compared.setData("org.clusterwright.id", "changed.compared");
		compared.addListener(SWT.Selection, e -> getButton(IDialogConstants.OK_ID).setEnabled(compared.getSelection()));
	}

	private static void keys(Composite area, String title, String keys, String id) {
		Label label = new Label(area, SWT.NONE);
		label.setText(title);
		Text text = new Text(area, SWT.READ_ONLY | SWT.MULTI | SWT.BORDER);
		text.setFont(JFaceResources.getTextFont());
		text.setText(HostText.plain(keys));
		text.setData("org.clusterwright.id", id);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(text);
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CANCEL_LABEL, true);
		createButton(parent, IDialogConstants.OK_ID, Messages.changed_remove, false).setEnabled(false);
	}

	@Override
	protected void initializeBounds() {
		super.initializeBounds();
		ButtonOrder.placeCancel(getButton(IDialogConstants.CANCEL_ID));
	}
}
