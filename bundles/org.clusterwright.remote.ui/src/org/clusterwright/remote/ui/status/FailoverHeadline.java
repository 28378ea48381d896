package org.clusterwright.remote.ui.status;

import java.util.List;

import org.clusterwright.core.diagram.Palette;
import org.clusterwright.status.FailoverOutlook;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.diagram.Miniature;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** Says whether services would come back if a node died now, and the limits of a yes. */
public final class FailoverHeadline {
	private static final int NARROW = 120;

	private final StyledText text;

	public FailoverHeadline(Composite parent) {
		text = new StyledText(parent, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY);
		text.setMargins(8, 4, 8, 2);
		text.setCaret(null);
		text.setData("org.clusterwright.id", "status.failover");
		GridDataFactory.fillDefaults().grab(true, false).hint(NARROW, SWT.DEFAULT).applyTo(text);
	}

	/** @param outage a line that comes first, or nothing */
	public void show(String outage, FailoverOutlook outlook) {
		String bold = (outlook.headline() + " " + String.join(" ", outlook.gaps())).strip();
		List<String> notes = outlook.notes().subList(outlook.gaps().size(), outlook.notes().size());
		String next = (outage + bold + (outlook.gaps().isEmpty() ? " " : "\n") + String.join(" ", notes)).strip();
		if (next.equals(text.getText())) {
			return;
		}
		Color color = color(outlook.gaps().isEmpty() ? outlook.reply() : FailoverOutlook.Reply.UNKNOWN, text);
		text.setText(next);
		text.setStyleRange(new StyleRange(0, outage.length(), color(FailoverOutlook.Reply.NO, text), null, SWT.BOLD));
		text.setStyleRange(new StyleRange(outage.length(), bold.length(), color, null, SWT.BOLD));
		text.requestLayout();
	}

	static Color color(FailoverOutlook.Reply reply, Control on) {
		Palette palette = Miniature.palette(on);
		return Controls.color(switch (reply) {
			case YES -> palette.good();
			case NO -> palette.alarm();
			case UNKNOWN -> palette.caution();
		});
	}
}
