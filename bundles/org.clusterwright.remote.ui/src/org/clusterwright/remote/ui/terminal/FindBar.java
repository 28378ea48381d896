package org.clusterwright.remote.ui.terminal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.clusterwright.remote.terminal.Place;
import org.clusterwright.remote.terminal.Selection;
import org.clusterwright.remote.ui.terminal.canvas.TerminalCanvas;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** Finds text in all that a terminal has shown. It begins at the newest line and goes up, as one looks for what has just scrolled away. */
final class FindBar extends Composite {
	/** More hits say that one has to look for something else. */
	private static final int MOST = 5000;
	private static final int PAUSE_MILLIS = 120;

	private final TerminalCanvas canvas;
	private final Text text;
	private final Label count;
	private final Runnable search = this::search;
	/** The newest first. */
	private List<Selection> hits = List.of();
	private int at = -1;
	private Thread searching;

	FindBar(Composite parent, TerminalCanvas canvas) {
		super(parent, SWT.NONE);
		this.canvas = canvas;
		GridLayoutFactory.fillDefaults().numColumns(5).margins(4, 2).applyTo(this);
		text = new Text(this, SWT.SEARCH | SWT.ICON_CANCEL);
		text.setMessage(Messages.find_message);
		text.setData("org.clusterwright.id", "terminal.find");
		GridDataFactory.fillDefaults().grab(true, false).hint(60, SWT.DEFAULT).applyTo(text);
		count = new Label(this, SWT.NONE);
		count.setData("org.clusterwright.id", "terminal.found");
		GridDataFactory.fillDefaults().align(SWT.FILL, SWT.CENTER).applyTo(count);
		button(Messages.find_up, Messages.find_upTip, () -> go(1));
		button(Messages.find_down, Messages.find_downTip, () -> go(-1));
		button(Messages.find_close, Messages.find_closeTip, this::close);
		text.addListener(SWT.Modify, e -> getDisplay().timerExec(PAUSE_MILLIS, search));
		text.addListener(SWT.Traverse, this::traverse);
		text.addListener(SWT.KeyDown, this::key);
		addListener(SWT.Dispose, e -> stop());
	}

	private void button(String label, String tip, Runnable action) {
		Button button = new Button(this, SWT.PUSH | SWT.FLAT);
		button.setText(label);
		button.setToolTipText(tip);
		button.addListener(SWT.Selection, e -> action.run());
	}

	private void traverse(Event e) {
		if (e.detail == SWT.TRAVERSE_ESCAPE) {
			e.doit = false;
			close();
		} else if (e.detail == SWT.TRAVERSE_RETURN) {
			e.doit = false;
			go((e.stateMask & SWT.SHIFT) != 0 ? -1 : 1);
		}
	}

	private void key(Event e) {
		if (e.keyCode == SWT.ARROW_UP || e.keyCode == SWT.ARROW_DOWN) {
			e.doit = false;
			go(e.keyCode == SWT.ARROW_UP ? 1 : -1);
		}
	}

	void open() {
		canvas.selectedText().filter(t -> t.indexOf('\n') < 0).ifPresent(text::setText);
		show(true);
		text.selectAll();
		text.setFocus();
		search();
	}

	private void close() {
		stop();
		show(false);
		hits = List.of();
		canvas.mark(Map.of());
		canvas.control().forceFocus();
	}

	private void show(boolean now) {
		Controls.show(this, now);
		requestLayout();
	}

	private void stop() {
		if (searching != null) {
			searching.interrupt();
			searching = null;
		}
	}

	private void search() {
		if (isDisposed() || !getVisible()) {
			return;
		}
		stop();
		if (text.getText().isEmpty()) {
			take(List.of());
			return;
		}
		Pattern pattern = Pattern.compile(text.getText(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
		Display display = getDisplay();
		searching = Thread.ofPlatform().daemon().name("find in a terminal").start(() -> {
			List<Selection> found = new ArrayList<>();
			canvas.terminal().find(pattern, hit -> found.add(hit) && found.size() < MOST);
			Thread mine = Thread.currentThread();
			if (!mine.isInterrupted() && !display.isDisposed()) {
				display.asyncExec(() -> {
					if (!isDisposed() && searching == mine) {
						take(found);
					}
				});
			}
		});
	}

	private void take(List<Selection> found) {
		Place before = at >= 0 && at < hits.size() ? hits.get(at).from() : null;
		hits = found;
		Map<Long, List<Selection>> lines = new HashMap<>();
		found.forEach(h -> lines.computeIfAbsent(h.from().line(), l -> new ArrayList<>()).add(h));
		canvas.mark(lines);
		at = -1;
		for (int i = 0; i < hits.size() && before != null && at < 0; i++) {
			at = hits.get(i).from().equals(before) ? i : at;
		}
		if (at < 0 && !hits.isEmpty()) {
			at = 0;
		}
		reveal();
	}

	/** Up by one, or down. */
	private void go(int step) {
		if (!hits.isEmpty()) {
			at = Math.floorMod(at + step, hits.size());
			reveal();
		}
	}

	private void reveal() {
		boolean none = hits.isEmpty();
		count.setText(none ? text.getText().isEmpty() ? "" : Messages.find_none : NLS.bind(hits.size() == MOST ? Messages.find_many : Messages.find_count, at + 1, hits.size()));
		count.requestLayout();
		if (!none) {
			canvas.reveal(hits.get(at));
		}
	}
}
