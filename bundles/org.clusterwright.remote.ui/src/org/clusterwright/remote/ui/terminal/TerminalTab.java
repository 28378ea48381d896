package org.clusterwright.remote.ui.terminal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.clusterwright.remote.ui.terminal.layout.Layout;
import org.clusterwright.remote.ui.terminal.layout.Tile;
import org.clusterwright.remote.ui.terminal.session.SessionState;
import org.clusterwright.remote.ui.terminal.session.TerminalSession;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Sash;

/** The terminals of one tab: one, or several with sashes between them. Those that are typed to together are always in one tab, so that nobody types where he does not look. */
final class TerminalTab extends Composite implements PaneOwner {
	private static final int SASH = 3;

	private final LiveCluster cluster;
	private final WorkbenchKeys keys;
	private final Consumer<TerminalPane> made;
	private final Runnable changed;
	private String name;
	private TerminalPane focused;
	private boolean comparing;

	/**
	 * @param made    told of each new terminal
	 * @param changed told when there are other terminals than before, or another one has the keyboard
	 */
	TerminalTab(Composite parent, LiveCluster cluster, String name, WorkbenchKeys keys, Consumer<TerminalPane> made, Runnable changed) {
		super(parent, SWT.NONE);
		this.cluster = cluster;
		this.name = name;
		this.keys = keys;
		this.made = made;
		this.changed = changed;
		setLayout(new FillLayout());
	}

	LiveCluster cluster() {
		return cluster;
	}

	String name() {
		return name;
	}

	/**
	 * Fills the tab. Nodes that are no more are left out; false when nothing is left.
	 *
	 * @param running sessions for its terminals, in their order; new ones are made where there are none
	 */
	boolean fill(Tile tile, List<TerminalSession> running) {
		Control made = build(this, tile, n -> cluster.node(n).orElse(null), new ArrayDeque<>(running));
		focused = panes().stream().findFirst().orElse(null);
		return made != null;
	}

	/** Null where none of its nodes is there. */
	private Control build(Composite parent, Tile tile, Function<String, LiveNode> nodes, Deque<TerminalSession> running) {
		switch (tile) {
			case Tile.Pane pane -> {
				LiveNode node = nodes.apply(pane.node());
				Optional<TerminalSession> session = Optional.ofNullable(running.poll());
				if (node == null) {
					session.ifPresent(OpenSessions::end);
					return null;
				}
				return pane(parent, node, pane, session);
			}
			case Tile.Split split -> {
				SashForm form = sash(parent, split.beside());
				List<Integer> weights = new ArrayList<>();
				for (int i = 0; i < split.parts().size(); i++) {
					if (build(form, split.parts().get(i), nodes, running) != null) {
						weights.add(split.weights().get(i));
					}
				}
				if (weights.isEmpty()) {
					form.dispose();
					return null;
				}
				form.setWeights(weights.stream().mapToInt(w -> w).toArray());
				return form;
			}
		}
	}

	private TerminalPane pane(Composite parent, LiveNode node, Tile.Pane what, Optional<TerminalSession> session) {
		TerminalPane pane = new TerminalPane(parent, node, what, this, keys, session);
		made.accept(pane);
		return pane;
	}

	private static SashForm sash(Composite parent, boolean beside) {
		SashForm form = new SashForm(parent, beside ? SWT.HORIZONTAL : SWT.VERTICAL);
		form.setSashWidth(SASH);
		return form;
	}

	List<TerminalPane> panes() {
		return panes(this);
	}

	private static List<TerminalPane> panes(Composite in) {
		List<TerminalPane> found = new ArrayList<>();
		for (Control child : in.getChildren()) {
			if (child instanceof TerminalPane pane) {
				found.add(pane);
			} else if (child instanceof SashForm form) {
				found.addAll(panes(form));
			}
		}
		return found;
	}

	/** The one that has the keyboard, or had it last. */
	Optional<TerminalPane> focusedPane() {
		return Optional.ofNullable(focused).filter(p -> !p.isDisposed());
	}

	/** Shares the place of a terminal with a new one. */
	TerminalPane split(TerminalPane pane, Tile.Pane what, LiveNode node, boolean beside) {
		Composite parent = pane.getParent();
		SashForm form;
		if (parent instanceof SashForm same && (same.getOrientation() == SWT.HORIZONTAL) == beside) {
			form = same;
		} else {
			form = sash(parent, beside);
			replace(pane, form);
			pane.setParent(form);
		}
		int[] weights = form.getWeights();
		List<Control> before = parts(form);
		TerminalPane next = pane(form, node, what, Optional.empty());
		next.moveBelow(pane);
		int at = before.indexOf(pane);
		int[] sizes = new int[before.size() + 1];
		for (int i = 0; i < sizes.length; i++) {
			int weight = before.size() == 1 ? 1 : 2 * weights[i <= at ? i : i - 1];
			sizes[i] = before.size() > 1 && (i == at || i == at + 1) ? weight / 2 : weight;
		}
		form.setWeights(sizes);
		layout(true, true);
		next.start();
		next.canvas().control().forceFocus();
		changed.run();
		return next;
	}

	private static List<Control> parts(SashForm form) {
		return Arrays.stream(form.getChildren()).filter(c -> !(c instanceof Sash)).toList();
	}

	/** Puts a control where another one is, which is to get another parent or to go. */
	private static void replace(Control old, Control by) {
		by.moveAbove(old);
		// Where the parent is a form, that is the part's size in it.
		by.setLayoutData(old.getLayoutData());
		old.setLayoutData(null);
	}

	@Override
	public void close(TerminalPane pane) {
		if (!OpenSessions.mayEnd(getShell(), List.of(pane.session())) || pane.isDisposed()) {
			return;
		}
		Composite parent = pane.getParent();
		boolean had = pane == focused;
		pane.dispose();
		while (parent instanceof SashForm form && parts(form).size() <= 1) {
			Composite above = form.getParent();
			for (Control last : parts(form)) {
				last.setParent(above);
				replace(form, last);
			}
			form.dispose();
			parent = above;
		}
		List<TerminalPane> left = panes();
		if (had) {
			focused = left.isEmpty() ? null : left.get(0);
		}
		if (left.stream().filter(TerminalPane::isTogether).count() == 1) {
			left.forEach(p -> p.setTogether(false));
		}
		layout(true, true);
		if (focused != null) {
			focused.canvas().control().forceFocus();
		}
		changed.run();
	}

	@Override
	public void connect(TerminalPane pane) {
		boolean all = pane.session().state() instanceof SessionState.Idle;
		pane.start();
		panes().stream().filter(p -> all && p.session().state() instanceof SessionState.Idle).forEach(TerminalPane::start);
	}

	@Override
	public void focused(TerminalPane pane) {
		focused = pane;
		compare();
		changed.run();
	}

	/** Gives the keyboard to the next terminal in a direction. */
	void go(int x, int y) {
		focusedPane().ifPresent(from -> {
			Point middle = middle(from);
			panes().stream().filter(p -> p != from).filter(p -> (middle(p).x - middle.x) * x + (middle(p).y - middle.y) * y > 0).min((a, b) -> Integer.compare(distance(middle, a, x), distance(middle, b, x)))
					.ifPresent(p -> p.canvas().control().forceFocus());
		});
	}

	private static Point middle(TerminalPane pane) {
		Point size = pane.getSize();
		return pane.toDisplay(size.x / 2, size.y / 2);
	}

	/** What lies straight ahead is nearer than what lies aside. */
	private static int distance(Point from, TerminalPane to, int x) {
		int across = Math.abs(middle(to).x - from.x);
		int along = Math.abs(middle(to).y - from.y);
		return x != 0 ? across + 4 * along : along + 4 * across;
	}

	// Typing to many

	@Override
	public List<TerminalPane> typedTo(TerminalPane pane) {
		return pane.isTogether() ? panes().stream().filter(TerminalPane::isTogether).toList() : List.of(pane);
	}

	boolean isTogether() {
		return panes().stream().anyMatch(TerminalPane::isTogether);
	}

	/** Begins to type to all shells of the tab, or to all terminals where there are no two shells; or ends it. */
	void toggleTogether() {
		boolean begin = !isTogether();
		List<TerminalPane> shells = panes().stream().filter(p -> p.what().command().isEmpty()).toList();
		List<TerminalPane> members = shells.size() > 1 ? shells : panes();
		panes().forEach(p -> p.setTogether(begin && members.size() > 1 && members.contains(p)));
		compare();
		changed.run();
	}

	/** Takes a terminal among those that are typed to together, or out. */
	void toggleTogether(TerminalPane pane) {
		boolean begins = !isTogether();
		pane.setTogether(!pane.isTogether());
		List<TerminalPane> members = panes().stream().filter(TerminalPane::isTogether).toList();
		if (members.size() == 1 && !begins) {
			members.get(0).setTogether(false);
		}
		compare();
		changed.run();
	}

	boolean isComparing() {
		return comparing;
	}

	/** Marks what differs between the terminals that are typed to together. */
	void setComparing(boolean now) {
		comparing = now;
		compare();
	}

	private void compare() {
		TerminalPane first = focusedPane().filter(TerminalPane::isTogether).or(() -> panes().stream().filter(TerminalPane::isTogether).findFirst()).orElse(null);
		List<TerminalPane> group = panes().stream().filter(p -> comparing && p.isTogether()).toList();
		for (TerminalPane pane : panes()) {
			// The focused terminal is compared with all the others, so that a line they lack shows up too.
			List<TerminalPane> related = group.stream().filter(p -> group.contains(pane) && (pane == first || p == first || p == pane)).toList();
			pane.canvas().compareWith(related.stream().filter(p -> p != pane).map(TerminalPane::canvas).toList());
			pane.canvas().whenPainted(() -> related.stream().filter(p -> !p.isDisposed()).forEach(p -> p.canvas().control().redraw()));
		}
	}

	// Layouts

	/** How it is divided now. */
	Layout.Tab layoutNow() {
		return new Layout.Tab(name, tile(getChildren()[0]));
	}

	private static Tile tile(Control control) {
		if (control instanceof TerminalPane pane) {
			return new Tile.Pane(pane.node().name(), pane.what().title(), pane.what().command());
		}
		SashForm form = (SashForm) control;
		int[] weights = form.getWeights();
		return new Tile.Split(form.getOrientation() == SWT.HORIZONTAL, parts(form).stream().map(TerminalTab::tile).toList(), Arrays.stream(weights).boxed().toList());
	}

	void rename(String next) {
		name = next;
		changed.run();
	}
}
