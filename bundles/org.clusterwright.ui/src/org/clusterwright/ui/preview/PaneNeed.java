package org.clusterwright.ui.preview;

import java.util.Optional;
import java.util.Set;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.swt.widgets.Tree;

/**
 * Tells the editor whether the files are needed beside a form, at a moment when a new layout does not disturb: at once
 * after a click, after a rest while the user steps through a tree, and never while the user types into a field.
 */
final class PaneNeed {
	private static final int REST_MILLIS = 900;
	private static final Set<Integer> STEPS = Set.of(SWT.ARROW_UP, SWT.ARROW_DOWN, SWT.ARROW_LEFT, SWT.ARROW_RIGHT,
			SWT.HOME, SWT.END, SWT.PAGE_UP, SWT.PAGE_DOWN);

	private enum Input {
		STEPPING, TYPING, OTHER
	}

	private final Composite pane;
	private final Optional<PaneWidth> width;
	private final Runnable tell = this::tell;
	private Input last = Input.OTHER;
	private boolean hasLines = true;

	PaneNeed(Composite pane, Optional<PaneWidth> width) {
		this.pane = pane;
		this.width = width;
		Display display = pane.getDisplay();
		Listener input = this::note;
		for (int type : new int[] {SWT.KeyDown, SWT.MouseDown}) {
			display.addFilter(type, input);
			pane.addDisposeListener(_ -> display.removeFilter(type, input));
		}
	}

	private void note(Event event) {
		if (event.type == SWT.MouseDown || (event.keyCode & SWT.MODIFIER_MASK) != 0) {
			last = Input.OTHER;
		} else if (event.widget instanceof Tree) {
			last = STEPS.contains(event.keyCode) ? Input.STEPPING : Input.OTHER;
		} else {
			last = Input.TYPING;
		}
	}

	/** The selection has moved on, so what was found for the last one no longer counts. */
	void forget() {
		pane.getDisplay().timerExec(-1, tell);
	}

	void found(boolean lines) {
		hasLines = lines;
		forget();
		if (last == Input.STEPPING) {
			pane.getDisplay().timerExec(REST_MILLIS, tell);
		} else if (last == Input.OTHER || pane.getDisplay().getFocusControl() instanceof Tree) {
			tell();
		}
	}

	private void tell() {
		if (!pane.isDisposed()) {
			width.ifPresent(place -> place.setNeeded(hasLines));
		}
	}
}
