package org.clusterwright.remote.ui.changes;

import java.util.Optional;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.layout.RowData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** A page of the Changes view: its buttons in the view's header, some sentences, and a body below them. */
abstract class ChangesPage {
	/** The most of the page's height that the sentences take from the body, in percent. */
	private static final int SUMMARY_SHARE = 35;

	final ChangesView view;
	final Composite buttons;
	final SashForm body;
	private final Composite control;
	private final StyledText summary;

	ChangesPage(ChangesView view, Composite tabs, Composite buttonArea, String id) {
		this.view = view;
		buttons = new Composite(buttonArea, SWT.NONE);
		buttons.setLayoutData(new RowData());
		RowLayoutFactory.fillDefaults().spacing(ChangesView.SPACING).applyTo(buttons);
		control = new Composite(tabs, SWT.NONE);
		summary = StyledLines.createText(control, id + ".summary", Messages.nameSummary);
		body = new SashForm(control, SWT.VERTICAL);
		control.addListener(SWT.Resize, _ -> arrange());
	}

	Control control() {
		return control;
	}

	/** Shows the present state. It is called often, and keeps the selection of what has not changed. */
	abstract void update(Changes changes, String designText);

	/** Called when the page is in front, the nodes are connected and nothing else runs. */
	void load(Changes changes, String designText) {
		// Most pages wait for a button.
	}

	void setFocus() {
		if (!body.getVisible() || !body.setFocus()) {
			summary.setFocus();
		}
	}

	void show(StyledLines lines, boolean hasBody) {
		boolean isBodyChanged = body.getVisible() != hasBody;
		boolean hadFocus = control.getDisplay().getFocusControl() == summary;
		body.setVisible(hasBody);
		if (lines.showIn(summary) || isBodyChanged) {
			arrange();
		}
		if (isBodyChanged && hadFocus) {
			setFocus();
		}
	}

	private void arrange() {
		Rectangle area = control.getClientArea();
		int height = area.height;
		if (body.getVisible()) {
			int textWidth = area.width - summary.computeTrim(0, 0, 0, 0).width - summary.getLeftMargin()
					- summary.getRightMargin();
			height = Math.min(summary.computeSize(Math.max(1, textWidth), SWT.DEFAULT).y, height * SUMMARY_SHARE / 100);
		}
		// By the page's shape and not the body's, so that a further sentence does not turn it.
		body.setOrientation(area.width > 2 * area.height ? SWT.HORIZONTAL : SWT.VERTICAL);
		summary.setBounds(0, 0, area.width, height);
		body.setBounds(0, height, area.width, area.height - height);
	}

	/** What a page says while it has no answer from the nodes. */
	static StyledLines withoutAnswer(Reading<?> reading, String failed, String invitation) {
		StyledLines lines = new StyledLines();
		if (reading.failure().equals(Optional.of(Messages.canceled))) {
			return lines.heading(Messages.canceled).plain(invitation);
		}
		return reading.failure().map(why -> lines.error(failed).sentence(why)).orElseGet(() -> lines.plain(invitation));
	}
}
