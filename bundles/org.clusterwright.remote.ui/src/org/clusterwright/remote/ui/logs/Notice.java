package org.clusterwright.remote.ui.logs;

import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;

/** A few words in the corner of the screen that go away by themselves. They never take the focus, so nobody types into them; a click leads to what they are about. */
final class Notice {
	private static final int MILLIS = 15_000;
	private static final int MARGIN = 10;
	private static final int EDGE = 5;
	/** In characters. */
	private static final int WIDTH = 48;

	private final Control on;
	private final Runnable open;
	private Shell shell;
	private final Runnable end = this::close;

	/** @param open is told when somebody clicks */
	Notice(Control on, Runnable open) {
		this.on = on;
		this.open = open;
		on.addListener(SWT.Dispose, e -> close());
	}

	/** Takes the place of the one before. */
	void show(String title, String text) {
		close();
		LogColours colours = LogColours.of(on);
		shell = new Shell(on.getDisplay(), SWT.ON_TOP | SWT.TOOL | SWT.NO_FOCUS | SWT.NO_TRIM);
		shell.setData("org.clusterwright.id", "logs.notice");
		shell.setBackground(colours.error());
		GridLayoutFactory.fillDefaults().extendedMargins(EDGE, 0, 0, 0).applyTo(shell);
		Composite body = new Composite(shell, SWT.NONE);
		body.setBackground(colours.ground());
		GridLayoutFactory.fillDefaults().margins(MARGIN, MARGIN).spacing(0, MARGIN / 2).applyTo(body);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(body);
		label(body, title, colours.error(), JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
		label(body, text, colours.text(), JFaceResources.getDialogFont());
		clickable(shell);
		shell.pack();
		Rectangle screen = on.getMonitor().getClientArea();
		Point size = shell.getSize();
		shell.setLocation(screen.x + screen.width - size.x - 2 * MARGIN, screen.y + screen.height - size.y - 4 * MARGIN);
		shell.setVisible(true);
		on.getDisplay().timerExec(MILLIS, end);
	}

	private static void label(Composite parent, String text, Color colour, Font font) {
		Label label = new Label(parent, SWT.WRAP);
		label.setFont(font);
		label.setText(text.replace("&", "&&"));
		label.setForeground(colour);
		label.setBackground(parent.getBackground());
		GridDataFactory.fillDefaults().grab(true, false).hint(WIDTH * JFaceResources.getDialogFont().getFontData()[0].getHeight() * 3 / 4, SWT.DEFAULT).applyTo(label);
	}

	private void clickable(Control control) {
		control.addListener(SWT.MouseUp, e -> {
			close();
			open.run();
		});
		if (control instanceof Composite composite) {
			for (Control child : composite.getChildren()) {
				clickable(child);
			}
		}
	}

	void close() {
		if (shell != null && !shell.isDisposed()) {
			shell.getDisplay().timerExec(-1, end);
			shell.dispose();
		}
	}
}
