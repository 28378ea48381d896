package org.clusterwright.remote.ui.terminal;

import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.ui.terminal.session.SessionState;
import org.clusterwright.remote.ui.terminal.session.TerminalSession;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;

/** The line under a terminal that says why nothing runs or moves there, and what to do. */
final class StateBar extends Composite {
	private static final int NARROW = 80;

	private final Link text;

	StateBar(Composite parent, Runnable start) {
		super(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().margins(6, 2).applyTo(this);
		text = new Link(this, SWT.WRAP);
		text.setData("org.clusterwright.id", "terminal.state");
		text.addListener(SWT.Selection, e -> start.run());
		GridDataFactory.fillDefaults().grab(true, false).hint(NARROW, SWT.DEFAULT).applyTo(text);
	}

	/** Shows itself unless the program runs and its host answers. */
	void show(TerminalSession session, String node) {
		String says = switch (session.state()) {
			case SessionState.Running r -> session.link().state() instanceof LinkState.Up up && up.isSilent() ? NLS.bind(Messages.state_silent, node, up.latency().toSeconds()) : "";
			case SessionState.Idle i -> NLS.bind(Messages.state_idle, node);
			case SessionState.Connecting c -> session.link().state() instanceof LinkState.Lost lost ? NLS.bind(Messages.state_lost, node, lost.why()) : NLS.bind(Messages.state_connecting, node);
			case SessionState.Ended e -> e.status().isEmpty() ? Messages.state_killed : e.status().getAsInt() == 0 ? Messages.state_ended : NLS.bind(Messages.state_endedBadly, e.status().getAsInt());
			case SessionState.Failed f -> NLS.bind(Messages.state_failed, node, f.why());
		};
		String act = switch (session.state()) {
			case SessionState.Ended e -> Messages.state_again;
			case SessionState.Connecting c -> session.link().state() instanceof LinkState.Lost ? Messages.state_now : "";
			case SessionState.Failed f -> Messages.state_retry;
			case SessionState.Running r -> Messages.state_renew;
			default -> Messages.state_connect;
		};
		boolean needed = !says.isEmpty();
		if (needed) {
			// What a host says must not be a link.
			text.setText(Controls.literal(says) + (act.isEmpty() ? "" : "   <a>" + act + "</a>"));
		}
		if (needed || getVisible()) {
			Controls.show(this, needed);
			text.requestLayout();
		}
	}
}
