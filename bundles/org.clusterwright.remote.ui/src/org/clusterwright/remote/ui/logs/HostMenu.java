package org.clusterwright.remote.ui.logs;

import java.util.List;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.dialogs.InputDialog;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** What can be done with a host of the timeline. */
final class HostMenu {
	private final LogsPanel panel;
	private final Timeline timeline;
	private final Menu menu;

	HostMenu(LogsPanel panel, Timeline timeline) {
		this.panel = panel;
		this.timeline = timeline;
		menu = new Menu(timeline);
		timeline.setMenu(menu);
		timeline.addListener(SWT.MenuDetect, e -> {
			int lane = timeline.laneAt(timeline.toControl(e.x, e.y).y);
			e.doit = lane >= 0;
			if (e.doit) {
				fill(panel.host(lane));
			}
		});
	}

	private void fill(String host) {
		for (MenuItem item : menu.getItems()) {
			item.dispose();
		}
		LogFilter filter = panel.logs().filter();
		item(NLS.bind(Messages.menu_onlyHost, VisibleText.of(host)), () -> panel.filter(filter.ofHosts(List.of(host))));
		item(Messages.host_all, () -> panel.filter(filter.ofHosts(List.of())));
		item(NLS.bind(Messages.host_clock, VisibleText.of(host)), () -> setClock(host));
	}

	private void item(String text, Runnable work) {
		Controls.item(menu, text.replace("&", "&&"), work);
	}

	private void setClock(String host) {
		LogIndex index = panel.logs().index();
		String now = String.valueOf(index.clocks().getOrDefault(host, 0L) / 1000.0);
		InputDialog dialog = new InputDialog(timeline.getShell(), Messages.host_clockTitle, NLS.bind(Messages.host_clockMessage, VisibleText.of(host)), now,
				t -> t.matches("[+-]?\\d{1,9}([.]\\d{1,3})?") ? null : Messages.host_clockSeconds);
		if (dialog.open() == Window.OK) {
			panel.logs().clocks().set(host, Math.round(Double.parseDouble(dialog.getValue()) * 1000));
			panel.showLanes();
		}
	}

	/** Of a clock that is corrected, by how much it is ahead or behind. */
	static String clock(long ahead) {
		return NLS.bind(ahead > 0 ? Messages.host_ahead : Messages.host_behind, Math.abs(ahead) < 10_000 ? String.valueOf(Math.abs(ahead) / 100 / 10.0) : String.valueOf(Math.abs(ahead) / 1000));
	}
}
