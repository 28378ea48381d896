package org.clusterwright.remote.ui.status;

import java.time.Instant;

import org.clusterwright.apply.desk.GridRow;
import org.clusterwright.apply.desk.Headline;
import org.clusterwright.apply.operate.ResourceRow.Tone;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.diagram.Miniature;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;

/** The cluster's state in one large line. It never wraps, so that the button below it stays in its place. */
final class HeadlineBanner {
	private static final int TICK_MILLIS = 15_000;

	private final StyledText text;
	private final Runnable tick = this::refresh;
	private Headline headline = new Headline();
	private ClusterWatch watch;

	HeadlineBanner(Composite parent) {
		text = new StyledText(parent, SWT.SINGLE | SWT.READ_ONLY);
		text.setFont(new LocalResourceManager(JFaceResources.getResources(), text)
				.create(JFaceResources.getHeaderFontDescriptor().increaseHeight(2)));
		text.setMargins(8, 8, 8, 4);
		text.setCaret(null);
		text.setData("org.clusterwright.id", "status.headline");
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(text);
	}

	/** Null while no cluster is watched. What happened while another was shown is not known. */
	void show(ClusterWatch next) {
		if (next != watch) {
			headline = new Headline();
		}
		watch = next;
		refresh();
	}

	private void refresh() {
		if (text.isDisposed() || watch == null) {
			return;
		}
		Headline.Line line = headline.of(watch.status(), Instant.now());
		String words = GridRow.Cell.of(line.text(), line.tone()).text();
		if (!words.equals(text.getText())) {
			Palette palette = Miniature.palette(text);
			int color = line.tone() == Tone.BAD ? palette.alarm()
					: line.tone() == Tone.GOOD ? palette.good() : palette.caution();
			text.setText(words);
			text.setStyleRange(new StyleRange(0, words.length(), Controls.color(color), null));
		}
		text.getDisplay().timerExec(line.tone() == Tone.BAD ? TICK_MILLIS : -1, tick);
	}
}
