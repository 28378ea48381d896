package org.clusterwright.remote.ui.terminal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.clusterwright.remote.ui.terminal.layout.Layout;
import org.clusterwright.remote.ui.terminal.session.TerminalSession;
import org.clusterwright.status.live.LiveCluster;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchListener;
import org.eclipse.ui.PlatformUI;

/** The sessions of all terminals. They go on while their view is closed, and nothing ends a program without a question. For the UI thread. */
final class OpenSessions {
	/** A tab whose view was closed, or that waits for its design, with its sessions in the order of its terminals. */
	record Kept(LiveCluster cluster, Layout.Tab tab, List<TerminalSession> sessions) {
	}

	private static final int MOST_LINES = 12;
	private static final int MOST_CHARACTERS = 60;
	/** With the names of their nodes. */
	private static final Map<TerminalSession, String> OPEN = new LinkedHashMap<>();
	private static final List<Kept> KEPT = new ArrayList<>();
	private static boolean listens;

	private OpenSessions() {
	}

	static void add(TerminalSession session, String node) {
		OPEN.put(session, node);
		if (!listens) {
			listens = true;
			PlatformUI.getWorkbench().addWorkbenchListener(new IWorkbenchListener() {
				@Override
				public boolean preShutdown(IWorkbench workbench, boolean forced) {
					return forced || mayEnd(workbench.getModalDialogShellProvider().getShell(), OPEN.keySet());
				}

				@Override
				public void postShutdown(IWorkbench workbench) {
					List.copyOf(OPEN.keySet()).forEach(OpenSessions::end);
				}
			});
		}
	}

	static void end(TerminalSession session) {
		OPEN.remove(session);
		session.close();
	}

	/** For the next view, so that closing one is no loss. */
	static void keep(Kept tab) {
		KEPT.add(tab);
	}

	static List<Kept> takeKept(Predicate<LiveCluster> isWanted) {
		List<Kept> taken = KEPT.stream().filter(tab -> isWanted.test(tab.cluster())).toList();
		KEPT.removeAll(taken);
		return taken;
	}

	/** Asks once for all in which something may run; says yes where nothing does. */
	static boolean mayEnd(Shell shell, Collection<TerminalSession> sessions) {
		List<TerminalSession> busy = sessions.stream().filter(TerminalSession::isBusy).toList();
		if (busy.isEmpty()) {
			return true;
		}
		String lines = busy.stream().limit(MOST_LINES).map(s -> NLS.bind(Messages.close_line, OPEN.get(s), runs(s))).collect(Collectors.joining("\n"));
		String more = busy.size() > MOST_LINES ? "\n" + NLS.bind(Messages.close_more, busy.size() - MOST_LINES) : "";
		String ask = busy.size() == 1 ? Messages.close_askOne : NLS.bind(Messages.close_ask, busy.size());
		// Enter, typed a moment too late for the terminal, must not end anything.
		return new MessageDialog(shell, Messages.close_title, null, ask + "\n\n" + (lines + more).replace("&", "&&"), MessageDialog.WARNING, 1, Messages.close_do, IDialogConstants.CANCEL_LABEL).open() == 0;
	}

	/** The program as it calls itself, in one line. */
	private static String runs(TerminalSession session) {
		String name = !session.title().isBlank() ? session.title() : !session.command().isEmpty() ? session.command() : Messages.close_shell;
		String line = name.replaceAll("\\p{Cntrl}+", " ").strip();
		return line.length() > MOST_CHARACTERS ? line.substring(0, MOST_CHARACTERS) + "..." : line;
	}
}
