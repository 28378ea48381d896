package org.clusterwright.remote.ui.logs;

import java.util.List;
import java.util.function.IntConsumer;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.ui.Controls;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** What can be done with the lines: their menu, and the keys that it names. */
final class ListMenu {
	private static final long AROUND = 60_000;
	private static final int LONGEST = 40;

	private final LogsPanel panel;
	private final LineList list;
	private final LineCommands commands;
	private final Menu menu;

	ListMenu(LogsPanel panel, LineList list, LineCommands commands) {
		this.panel = panel;
		this.commands = commands;
		this.list = list;
		menu = new Menu(list);
		list.setMenu(menu);
		list.addListener(SWT.MenuDetect, e -> {
			Point place = list.toControl(e.x, e.y);
			// The menu key has no place of its own: it is about the selected line.
			boolean mouse = e.detail == SWT.MENU_MOUSE;
			if (mouse) {
				list.selectAt(place.y);
			}
			fill(mouse ? list.word(place.x, place.y) : "");
		});
		list.addListener(SWT.KeyDown, this::key);
	}

	private void key(Event e) {
		int back = (e.stateMask & SWT.SHIFT) != 0 ? -1 : 1;
		if ((e.stateMask & (SWT.CTRL | SWT.ALT)) != 0) {
			return;
		}
		switch (e.keyCode) {
			case 'p' -> commands.nextProblem(back);
			case 'e' -> commands.nextEvent(back);
			case 'n' -> commands.nextBookmark(back);
			case 'b' -> commands.toggleBookmark();
			case 'w' -> panel.setWraps(!list.wraps());
			case 't' -> panel.chooseRange();
			case '/' -> panel.search();
			default -> {
				return;
			}
		}
		e.doit = false;
	}

	private void fill(String word) {
		for (MenuItem item : menu.getItems()) {
			item.dispose();
		}
		LogLines lines = panel.lines();
		Point selection = list.selection();
		if (selection != null) {
			int line = list.caret();
			item(Messages.menu_copy, () -> commands.copy(false));
			item(Messages.menu_copyBare, () -> commands.copy(true));
			item(Messages.menu_export, commands::export);
			item(Messages.menu_collect, commands::collect);
			separator();
			LogFilter filter = panel.logs().filter();
			if (!word.isEmpty()) {
				String shown = word.length() > LONGEST ? word.substring(0, LONGEST) + "…" : word;
				item(NLS.bind(Messages.menu_onlyText, shown), () -> panel.filter(filter.containing(word)));
				item(NLS.bind(Messages.menu_highlight, shown), () -> panel.highlight(word));
			}
			item(NLS.bind(Messages.menu_onlyHost, VisibleText.of(lines.host(line))), () -> panel.filter(filter.ofHosts(List.of(lines.host(line)))));
			item(NLS.bind(Messages.menu_onlyProgram, VisibleText.of(lines.program(line))), () -> panel.filter(filter.ofPrograms(List.of(lines.program(line)))));
			long time = lines.time(line);
			item(Messages.menu_around, () -> panel.filter(filter.between(time - AROUND, time + AROUND)));
			item(Messages.menu_from, () -> panel.filter(filter.between(time, filter.until())));
			item(Messages.menu_until, () -> panel.filter(filter.between(filter.since(), time)));
			separator();
			item(Messages.menu_bookmark, commands::toggleBookmark);
			item(Messages.menu_note, commands::note);
		}
		item(Messages.menu_range, panel::chooseRange);
		item(Messages.menu_all, () -> panel.filter(LogFilter.ALL));
		if (!panel.highlights().isEmpty()) {
			item(Messages.menu_noHighlights, () -> panel.highlight(""));
		}
		separator();
		both(Messages.menu_nextProblem, Messages.menu_previousProblem, commands::nextProblem);
		both(Messages.menu_nextEvent, Messages.menu_previousEvent, commands::nextEvent);
		both(Messages.menu_nextBookmark, Messages.menu_previousBookmark, commands::nextBookmark);
	}

	private void both(String next, String previous, IntConsumer go) {
		item(next, () -> go.accept(1));
		item(previous, () -> go.accept(-1));
	}

	private void separator() {
		new MenuItem(menu, SWT.SEPARATOR);
	}

	private void item(String text, Runnable work) {
		Controls.item(menu, text.replace("&", "&&"), work);
	}
}
