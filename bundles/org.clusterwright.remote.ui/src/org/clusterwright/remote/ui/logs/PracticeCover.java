package org.clusterwright.remote.ui.logs;

import java.util.Optional;

import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Link;

/** Lies over the logs of a practice cluster while the window shows another design. They are followed meanwhile. */
final class PracticeCover {
	private static final int MARGIN = 20;

	private final StackLayout stack = new StackLayout();
	private final Composite area;
	private final Composite cover;
	private final Link text;

	/** @param area gets a layout that shows either this or its other child */
	PracticeCover(Composite area, Runnable closeLogs) {
		this.area = area;
		area.setLayout(stack);
		cover = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().margins(MARGIN, MARGIN).applyTo(cover);
		text = new Link(cover, SWT.WRAP);
		text.setData("org.clusterwright.id", "logs.cover");
		text.addListener(SWT.Selection, _ -> closeLogs.run());
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(text);
	}

	/** @param hidden the practice cluster whose logs they are; empty to show them */
	void hide(Control logs, Optional<LiveCluster> hidden) {
		hidden.ifPresent(cluster -> text.setText(NLS.bind(Messages.tail_covered,
				Controls.literal(cluster.name()))));
		stack.topControl = hidden.isPresent() ? cover : logs;
		area.layout();
		cover.layout();
	}

	boolean isShown() {
		return stack.topControl == cover;
	}

	void setFocus() {
		text.setFocus();
	}
}
