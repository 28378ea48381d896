package org.clusterwright.remote.ui.logs;

import org.clusterwright.ui.Controls;

import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;

/** What went wrong or was done, until the user has read it. */
final class MessageLine {
	private static final int NARROW = 120;

	private final Composite bar;
	private final Label icon;
	private final Link text;
	private Runnable work = () -> {
	};

	MessageLine(Composite parent) {
		bar = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).exclude(true).applyTo(bar);
		GridLayoutFactory.fillDefaults().numColumns(3).margins(6, 2).applyTo(bar);
		icon = new Label(bar, SWT.NONE);
		text = new Link(bar, SWT.WRAP);
		text.setData("org.clusterwright.id", "logs.message");
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(NARROW, SWT.DEFAULT).applyTo(text);
		text.addListener(SWT.Selection, e -> {
			setVisible(false);
			work.run();
		});
		Button close = new Button(bar, SWT.PUSH | SWT.FLAT);
		close.setText(Messages.message_close);
		close.addListener(SWT.Selection, e -> setVisible(false));
		bar.setVisible(false);
	}

	/** Plain text, whatever it quotes. */
	void show(String message) {
		icon.setImage(JFaceResources.getImage(Dialog.DLG_IMG_MESSAGE_WARNING));
		text.setText(Controls.literal(message));
		setVisible(true);
	}

	/** Something was done. */
	void tell(String message) {
		show(message);
		icon.setImage(JFaceResources.getImage(Dialog.DLG_IMG_MESSAGE_INFO));
	}

	/** @param link does the work and ends the message */
	void offer(String message, String link, Runnable offered) {
		work = offered;
		icon.setImage(JFaceResources.getImage(Dialog.DLG_IMG_MESSAGE_INFO));
		text.setText(Controls.literal(message) + "  <a>" + Controls.literal(link) + "</a>");
		setVisible(true);
	}

	void hide() {
		setVisible(false);
	}

	private void setVisible(boolean visible) {
		Controls.show(bar, visible);
		bar.requestLayout();
	}
}
