package org.clusterwright.remote.ui.terminal.layout;

import java.util.List;
import org.clusterwright.remote.ui.terminal.layout.Layout.Tab;

/** The windows that the tutorial works with. */
public final class TutorialLayouts {
	/** EL6 has the first file, Debian the second, and newer systems may have neither. */
	private static final String SYSLOG = "f=/var/log/messages; [ -e $f ] || f=/var/log/syslog; if [ -e $f ]; then exec tail -n 50 -F $f; else exec journalctl -n 50 -f; fi"
			// The pane names the node, so only the time and the program stay in front of the message.
			+ " | sed -ru 's/^([0-9-]{10}T|[A-Z][a-z]{2} +[0-9]+ )([0-9:]{8})[^ ]* [^ ]+ (pacemaker-)?([^ :[]+)(\\[[0-9]+\\])?: +/\\2 \\4: /'";

	/** What the tutorial looks at when a link fails. All of the file is too high for two rows of terminals, and would hide the links' state. */
	private static final String BOND = "watch -t grep -E \"'^(Currently|MII Status|Slave Interface|Speed|Link Failure)'\" /proc/net/bonding/";

	private TutorialLayouts() {
	}

	/** The system's log of a node, as it is written. */
	public static Tile.Pane syslog(String node, String title) {
		return new Tile.Pane(node, title, SYSLOG);
	}

	/** A row for each node: a shell to type in, and its log beside it. */
	public static Layout commandsAndLogs(String name, String title, List<String> nodes) {
		List<Tile> rows = nodes.stream().map(n -> Tile.Split.even(true, List.of(Tile.Pane.shell(n), syslog(n, title)))).toList();
		return new Layout(List.of(new Tab(name, Tile.Split.even(false, rows))));
	}

	/** A column for each node, a row for each bond. */
	public static Layout bonds(String name, List<String> nodes, List<String> bonds) {
		List<Tile> columns = nodes.stream().map(n -> Tile.Split.even(false, bonds.stream().map(b -> new Tile.Pane(n, b, BOND + b)).toList())).toList();
		return new Layout(List.of(new Tab(name, Tile.Split.even(true, columns))));
	}

	/** A shell on each node, side by side. */
	public static Layout shells(String name, List<String> nodes) {
		return new Layout(List.of(new Tab(name, Tile.Split.even(true, nodes.stream().map(Tile.Pane::shell).toList()))));
	}
}
