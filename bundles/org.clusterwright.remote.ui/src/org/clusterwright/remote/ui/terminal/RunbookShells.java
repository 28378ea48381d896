package org.clusterwright.remote.ui.terminal;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.terminal.Frame;
import org.clusterwright.remote.ui.terminal.layout.Tile;
import org.clusterwright.remote.ui.terminal.session.SessionState;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchPage;

/**
 * Types runbook commands into the shells of the Runbook tab. The user's other terminals are left alone, since they may be logged in anywhere by now,
 * and broadcasting does not apply.
 */
public final class RunbookShells {
	private static final Pattern SHELL_PROMPT = Pattern.compile(".*([$#%\u276f\u00bb]|(?<! )>)");
	/** Of fdisk and parted. The fdisk of EL6 asks for the type of a partition on an empty line. */
	private static final Pattern PROGRAM_PROMPT = Pattern.compile(".*[:)?]|");
	private static final int POLL_MILLIS = 50;
	/** A command is never queued for longer: it would run when nobody expects it. */
	private static final int LOGIN_MILLIS = 15_000;

	private final List<String> nodes;
	private final Map<String, TerminalPane> shells = new HashMap<>();

	/** Shows the tab, with a shell on each of the nodes. */
	public RunbookShells(IWorkbenchPage page, LiveCluster cluster, List<String> nodes) {
		this.nodes = nodes;
		TerminalsView view = TerminalsView.shown(page);
		// Next to maximized terminals the runbook is only a pop-up, which would close after every command.
		if (page.isPageZoomed()) {
			page.setPartState(page.getReference(view), IWorkbenchPage.STATE_RESTORED);
		}
		for (String name : nodes) {
			cluster.node(name).ifPresent(node -> shells.put(name, shell(view.reveal(Messages.tab_runbook, node), node)));
		}
	}

	/** Of several shells on a node, the one that was used last. */
	private static TerminalPane shell(TerminalTab tab, LiveNode node) {
		return Stream.concat(tab.focusedPane().stream(), tab.panes().stream()).filter(p -> p.node() == node && p.what().command().isEmpty()).findFirst()
				.orElseGet(() -> tab.split(tab.panes().getLast(), Tile.Pane.shell(node.name()), node, false));
	}

	/**
	 * Sends a line to all the nodes, or to none of them.
	 *
	 * @param done gets the nodes that were not at a prompt; none if the line was sent
	 */
	public void send(String line, boolean forProgram, Consumer<List<String>> done) {
		enter(line + "\r", forProgram, done);
	}

	/** As {@link #send} for a shell, but the user has to press Enter. */
	public void type(String line, Consumer<List<String>> done) {
		enter(line, false, done);
	}

	private void enter(String line, boolean forProgram, Consumer<List<String>> done) {
		boolean loggingIn = shells.values().stream().anyMatch(p -> !p.session().isBusy());
		shells.values().stream().filter(p -> !(p.session().state() instanceof SessionState.Running)).forEach(TerminalPane::start);
		attempt(line, forProgram ? PROGRAM_PROMPT : SHELL_PROMPT, loggingIn && !forProgram ? LOGIN_MILLIS : 0, done);
	}

	private void attempt(String line, Pattern prompt, int millisLeft, Consumer<List<String>> done) {
		List<String> notReady = nodes.stream().filter(n -> !shells.containsKey(n) || !isAt(prompt, shells.get(n))).toList();
		if (!notReady.isEmpty() && millisLeft > 0) {
			Display.getCurrent().timerExec(POLL_MILLIS, () -> attempt(line, prompt, millisLeft - POLL_MILLIS, done));
			return;
		}
		if (notReady.isEmpty()) {
			for (TerminalPane pane : shells.values()) {
				pane.canvas().scrollTo(0);
				pane.session().type(line.getBytes(StandardCharsets.UTF_8));
			}
			// The command may ask a question.
			shells.get(nodes.get(0)).canvas().control().forceFocus();
		}
		done.accept(notReady);
	}

	private static boolean isAt(Pattern prompt, TerminalPane pane) {
		if (pane.isDisposed() || !(pane.session().state() instanceof SessionState.Running) || pane.passwordPrompt().isPresent()
				|| !(pane.node().state() instanceof LinkState.Up up) || up.isSilent()) {
			return false;
		}
		Frame frame = new Frame(pane.session().terminal());
		frame.update();
		int y = frame.cursorY();
		return !frame.isAlternate() && y >= 0 && prompt.matcher(frame.row(y).text(0, frame.row(y).used()).strip()).matches();
	}
}
