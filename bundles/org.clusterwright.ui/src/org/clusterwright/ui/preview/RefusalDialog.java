package org.clusterwright.ui.preview;

import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.IMessageProvider;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Shell;

/** Says why an edit of a file is not possible in the design, and where. */
final class RefusalDialog extends AreaDialog {
	/** What the author wants then. */
	sealed interface Next {
		record Stay() implements Next {
		}

		record InFile() implements Next {
		}

		record InDesign(Place place) implements Next {
		}
	}

	private static final int WIDTH = 560;

	private final FileRef file;
	private final NativeEdit.Refused refused;
	private Next next = new Next.Stay();

	RefusalDialog(Shell parent, FileRef file, NativeEdit.Refused refused) {
		super(parent, Messages.native_proposalWindow, 1);
		this.file = file;
		this.refused = refused;
	}

	Next next() {
		return next;
	}

	@Override
	protected void fill(Composite area) {
		setTitle(Messages.native_refusedTitle);
		setMessage(file.path() + " \u2014 " + file.node(), IMessageProvider.ERROR);
		Link reason = new Link(area, SWT.WRAP);
		reason.setText(reason());
		reason.setData("org.clusterwright.id", "native.reason");
		GridDataFactory.fillDefaults().grab(true, false).hint(WIDTH, SWT.DEFAULT).applyTo(reason);
		reason.addListener(SWT.Selection, e -> finish("design".equals(e.text) ? new Next.InDesign(refused.design().orElse(Place.START)) : new Next.InFile()));
	}

	private String reason() {
		String inFile = NLS.bind(Messages.native_place, Controls.literal(refused.reason()), refused.place().line());
		return refused.design().map(p -> NLS.bind(Messages.native_placeDesign, inFile, p.line())).orElse(inFile);
	}

	private void finish(Next wanted) {
		next = wanted;
		close();
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CLOSE_LABEL, true).setData("org.clusterwright.id", "native.close");
	}
}
