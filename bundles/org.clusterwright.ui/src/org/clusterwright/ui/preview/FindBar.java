package org.clusterwright.ui.preview;

import java.util.List;
import java.util.regex.Pattern;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.text.Region;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.ToolBar;
import org.eclipse.swt.widgets.ToolItem;
import org.eclipse.ui.IWorkbenchPartSite;

/** Finds text in the shown file as it is typed, literally and ignoring case. It stays open from file to file. */
final class FindBar {
	private static final int NARROW = 60;

	private final Composite bar;
	private final Text field;
	private final Label count;
	private final NativeText text;
	private List<Region> matches = List.of();

	FindBar(Composite parent, IWorkbenchPartSite site, NativeText text) {
		this.text = text;
		bar = new Composite(parent, SWT.NONE);
		bar.moveAbove(text.widget().getParent());
		bar.setVisible(false);
		GridDataFactory.fillDefaults().grab(true, false).exclude(true).applyTo(bar);
		GridLayoutFactory.fillDefaults().numColumns(3).margins(3, 2).applyTo(bar);
		field = new Text(bar, SWT.SEARCH | SWT.ICON_SEARCH);
		field.setMessage(Messages.generated_findHint);
		field.setData("org.clusterwright.id", "generated.find");
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(NARROW, SWT.DEFAULT)
				.applyTo(field);
		count = new Label(bar, SWT.NONE);
		count.setData("org.clusterwright.id", "generated.found");
		ToolBar tools = new ToolBar(bar, SWT.FLAT);
		tool(tools, "\u2191", Messages.generated_findPrevious, () -> next(-1));
		tool(tools, "\u2193", Messages.generated_findNext, () -> next(1));
		tool(tools, "\u00d7", Messages.generated_findClose, this::close);
		PaneKeys.track(field, PaneKeys.FILTER, site);
		field.addListener(SWT.Modify, _ -> {
			refresh();
			next(0);
		});
		field.addListener(SWT.KeyDown, this::key);
		text.widget().addListener(SWT.KeyDown, e -> {
			if (e.keyCode == SWT.ESC && isOpen()) {
				close();
			}
		});
		// Later, because the text cannot be styled while it is being changed.
		text.onChange(() -> bar.getDisplay().asyncExec(this::refresh));
	}

	private static void tool(ToolBar tools, String sign, String tip, Runnable work) {
		ToolItem item = new ToolItem(tools, SWT.PUSH);
		item.setText(sign);
		item.setToolTipText(tip);
		item.addListener(SWT.Selection, _ -> work.run());
	}

	private void key(Event event) {
		switch (event.keyCode) {
			case SWT.CR, SWT.KEYPAD_CR -> next((event.stateMask & SWT.SHIFT) == 0 ? 1 : -1);
			case SWT.ARROW_DOWN -> next(1);
			case SWT.ARROW_UP -> next(-1);
			case SWT.ESC -> close();
			default -> {
				return;
			}
		}
		event.doit = false;
	}

	private boolean isOpen() {
		return !bar.isDisposed() && bar.getVisible();
	}

	/** Starts with what is selected in the file, if that is within one line. */
	void open() {
		String selected = text.widget().getSelectionText();
		setOpen(true);
		if (!selected.isEmpty() && !selected.contains("\n") && !selected.equalsIgnoreCase(field.getText())) {
			field.setText(selected);
		}
		refresh();
		field.setFocus();
		field.selectAll();
	}

	private void close() {
		text.widget().setFocus();
		setOpen(false);
		matches = List.of();
		text.showMatches(matches);
	}

	private void setOpen(boolean open) {
		Controls.show(bar, open);
		bar.getParent().layout();
	}

	/** Searches again, because the words or the file have changed. */
	void refresh() {
		if (!isOpen()) {
			return;
		}
		Pattern words = Pattern.compile(field.getText(),
				Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
		matches = field.getCharCount() == 0 ? List.of() : words.matcher(text.content()).results()
				.map(m -> new Region(m.start(), m.end() - m.start())).toList();
		text.showMatches(matches);
		showCount();
	}

	/** Selects the match after the selection (1), before it (-1), or at or after it (0), going round at the ends. */
	void next(int step) {
		if (!isOpen()) {
			open();
		}
		if (matches.isEmpty()) {
			return;
		}
		Point selection = text.viewer().getSelectedRange();
		int from = step > 0 ? selection.x + selection.y : selection.x;
		int before = (int) matches.stream().filter(m -> m.getOffset() < from).count();
		Region match = matches.get(Math.floorMod(step < 0 ? before - 1 : before, matches.size()));
		text.viewer().setSelectedRange(match.getOffset(), match.getLength());
		text.viewer().revealRange(match.getOffset(), match.getLength());
		showCount();
	}

	private void showCount() {
		Point selection = text.viewer().getSelectedRange();
		int at = matches.indexOf(new Region(selection.x, selection.y));
		if (matches.isEmpty()) {
			count.setText(field.getCharCount() == 0 ? "" : Messages.generated_foundNone);
		} else {
			count.setText(NLS.bind(at < 0 ? Messages.generated_found : Messages.generated_foundAt, matches.size(),
					at + 1));
		}
		bar.layout();
	}
}
