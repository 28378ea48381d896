package org.clusterwright.remote.ui.cluster;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.remote.ChangedKey;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.window.Window;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Text;

/** Says of the selected node what no table has room for, and offers the step that helps. */
final class NodeDetail extends Composite {
	private static final int NARROW = 100;
	private static final int MARGINS = 12;
	private static final int MOST_LINES = 4;

	private final Text text;
	private final Button step;
	private LiveNode node;
	private int room;
	/** Null before the first time. */
	private String shown;

	NodeDetail(Composite parent) {
		super(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().margins(6, 4).applyTo(this);
		step = new Button(this, SWT.PUSH);
		step.setData("org.clusterwright.id", "cluster.step");
		GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(step);
		text = new Text(this, SWT.READ_ONLY | SWT.MULTI | SWT.WRAP | SWT.V_SCROLL);
		text.setData("org.clusterwright.id", "cluster.detail");
		GridDataFactory.fillDefaults().grab(true, false).hint(NARROW, SWT.DEFAULT).applyTo(text);
		text.getVerticalBar().setVisible(false);
		step.addListener(SWT.Selection, e -> help());
		Controls.show(text, false);
		Controls.show(step, false);
	}

	void show(Optional<LiveNode> next) {
		node = next.orElse(null);
		// Where all is well the nodes get the room; a tool tip says who is logged in.
		String said = next.map(NodeText::detail).filter(d -> !d.equals(NodeText.login(node))).orElse("");
		String offered = next.map(n -> changedKey(n).isPresent() ? Messages.step_compare : switch (n.state()) {
			case LinkState.Lost lost -> Messages.step_now;
			case LinkState.Failed failed -> needsSettings(n) ? Messages.step_settings : Messages.step_again;
			case LinkState.Connecting connecting -> Messages.step_cancel;
			case LinkState.Off off -> "";
			case LinkState.Up up -> "";
		}).orElse("");
		if (!(said + offered).equals(shown)) {
			shown = said + offered;
			text.setText(said);
			step.setText(offered);
			Controls.show(text, !said.isEmpty());
			Controls.show(step, !offered.isEmpty());
			Controls.show(this, !said.isEmpty() || !offered.isEmpty());
			step.requestLayout();
			fit(room);
		}
	}

	/**
	 * Hosts may say a lot when they let somebody in: what does not fit is scrolled to.
	 *
	 * @param height that there is for it; zero for some lines
	 */
	void fit(int height) {
		room = height;
		int wanted = text.computeSize(Math.max(NARROW, getClientArea().width - MARGINS), SWT.DEFAULT).y;
		int most = height == 0 ? MOST_LINES * text.getLineHeight() : Math.max(text.getLineHeight(), height - MARGINS - (step.getVisible() ? step.computeSize(SWT.DEFAULT, SWT.DEFAULT).y + MARGINS : 0));
		text.getVerticalBar().setVisible(wanted > most);
		((GridData) text.getLayoutData()).heightHint = Math.min(wanted, most);
		text.requestLayout();
	}

	private static Optional<ChangedKey> changedKey(LiveNode node) {
		return Stream.of(node.watch(), node.shells()).map(HostLink::state).flatMap(s -> s instanceof LinkState.Failed failed ? failed.changedKey().stream() : Stream.empty()).findFirst();
	}

	/** A practice cluster has no settings besides its own ssh_config. */
	private static boolean needsSettings(LiveNode node) {
		return node.cluster().place() == Place.SITE && node.state() instanceof LinkState.Failed failed && failed.obstacle() == Obstacle.ALGORITHMS;
	}

	private void help() {
		if (changedKey(node).isPresent()) {
			compare(node, changedKey(node).get());
		} else if (needsSettings(node)) {
			HostDialog.open(getShell(), node.cluster(), node);
		} else if (node.state() instanceof LinkState.Connecting) {
			node.disconnect();
		} else {
			node.connect();
		}
	}

	private void compare(LiveNode of, ChangedKey changed) {
		if (new ChangedKeyDialog(getShell(), changed, of.cluster().place()).open() != Window.OK) {
			return;
		}
		try {
			changed.replaceKnown();
			of.connect();
		} catch (IOException e) {
			MessageDialog.openError(getShell(), Messages.changed_window, HostText.plain(e.toString()));
		}
	}
}
