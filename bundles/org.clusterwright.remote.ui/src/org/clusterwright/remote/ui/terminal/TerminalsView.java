package org.clusterwright.remote.ui.terminal;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.remote.ui.terminal.layout.Layout;
import org.clusterwright.remote.ui.terminal.layout.Tile;
import org.clusterwright.remote.ui.terminal.session.SessionState;
import org.clusterwright.remote.ui.terminal.session.TerminalSession;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.util.IPropertyChangeListener;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.CTabFolder2Adapter;
import org.eclipse.swt.custom.CTabFolderEvent;
import org.eclipse.swt.custom.CTabItem;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.menus.IMenuService;
import org.eclipse.ui.part.ViewPart;

/** Terminals on running nodes, in tabs that can be divided. They live without an editor, and are there again at the next start. */
public final class TerminalsView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.terminals";
	/** Says by itself whether it is on. */
	static final String TOGETHER = "org.clusterwright.remote.ui.terminal.together";
	static final String COMPARE = "org.clusterwright.remote.ui.terminal.compare";


	private final IPropertyChangeListener fonts = e -> {
		if (e.getProperty().equals(JFaceResources.TEXT_FONT)) {
			panes().forEach(p -> p.canvas().setFont(JFaceResources.getTextFont().getFontData()));
		}
	};
	private Composite parent;
	private CTabFolder folder;
	private EmptyPage empty;
	private WorkbenchKeys keys;
	private WholeWindow wholeWindow;
	/** Of all terminals. */
	private Menu menu;
	private int zoom;
	private boolean restored;
	private boolean closing;
	/** The one of the window's design. */
	private Optional<LiveCluster> cluster = Optional.empty();
	private Runnable leave = () -> {
	};
	private final Runnable nodes = () -> parent.getDisplay().asyncExec(this::showEmpty);

	/** The view of a window, which is opened where it is not. */
	public static TerminalsView shown(IWorkbenchPage page) {
		try {
			return (TerminalsView) page.showView(ID);
		} catch (PartInitException e) {
			throw new IllegalStateException(e);
		}
	}

	@Override
	public void createPartControl(Composite area) {
		parent = area;
		PlatformUI.getWorkbench().getHelpSystem().setHelp(area, ID);
		area.addListener(SWT.Dispose, e -> keepRunning());
		keys = new WorkbenchKeys(getSite());
		wholeWindow = new WholeWindow(this, area);
		parent.setLayout(new StackLayout());
		folder = new CTabFolder(parent, SWT.CLOSE | SWT.FLAT);
		folder.setData("org.clusterwright.id", "terminals.tabs");
		folder.addListener(SWT.Selection, e -> setFocus());
		folder.addListener(SWT.MouseDoubleClick, e -> selected().ifPresent(this::rename));
		folder.addCTabFolder2Listener(new CTabFolder2Adapter() {
			@Override
			public void close(CTabFolderEvent event) {
				event.doit = false;
				TerminalsView.this.close((CTabItem) event.item);
			}
		});
		MenuManager entries = new MenuManager();
		getSite().getService(IMenuService.class).populateContributionManager(entries, "popup:" + ID + ".pane");
		menu = entries.createContextMenu(folder);
		folder.addListener(SWT.Dispose, e -> getSite().getService(IMenuService.class).releaseContributions(entries));
		empty = new EmptyPage(parent, this);
		JFaceResources.getFontRegistry().addListener(fonts);
		leave = LiveClusters.follow(getSite().getPage(), this::follow);
		showEmpty();
	}

	private void follow(Optional<LiveCluster> next) {
		cluster.ifPresent(c -> c.removeListener(nodes));
		cluster = next;
		cluster.ifPresent(c -> c.addListener(nodes));
		if (!closing && !parent.isDisposed()) {
			Arrays.stream(folder.getItems()).forEach(this::putAsideIfForeign);
		}
		showEmpty();
	}

	/** The terminals of a practice cluster go on out of sight while the window shows another design. */
	private void putAsideIfForeign(CTabItem item) {
		TerminalTab tab = (TerminalTab) item.getControl();
		if (LiveClusters.isPracticeOfOther(tab.cluster(), cluster)) {
			handOver(tab);
			item.dispose();
			tab.dispose();
		}
	}

	private static void handOver(TerminalTab tab) {
		OpenSessions.keep(new OpenSessions.Kept(tab.cluster(), tab.layoutNow(), tab.panes().stream().map(TerminalPane::handOver).toList()));
	}

	/** Brings back the views that a layout has pushed aside. */
	void leaveWholeWindow() {
		wholeWindow.set(false);
	}

	Optional<LiveCluster> cluster() {
		return cluster;
	}

	/** Shows the tabs, or what can be opened. */
	private void showEmpty() {
		if (closing || parent.isDisposed()) {
			return;
		}
		restore();
		boolean none = folder.getItemCount() == 0;
		if (none) {
			empty.show(cluster);
		}
		// The line over a terminal says all that a single tab would.
		folder.setTabHeight(folder.getItemCount() == 1 && tabs().get(0).panes().size() == 1 ? 0 : SWT.DEFAULT);
		StackLayout stack = (StackLayout) parent.getLayout();
		if (stack.topControl != (none ? empty : folder)) {
			stack.topControl = none ? empty : folder;
			parent.layout();
		}
	}

	/** What was open last is there again: it still runs where only the view was closed, else it connects when the user says so. */
	private void restore() {
		OpenSessions.takeKept(of -> !LiveClusters.isPracticeOfOther(of, cluster)).forEach(k -> add(k.cluster(), k.tab(), k.sessions()));
		if (!restored && cluster.isPresent() && !cluster.get().nodes().isEmpty()) {
			restored = true;
			if (tabs().stream().noneMatch(t -> t.cluster() == cluster.get())) {
				SavedLayouts.wasOpen(key(cluster.get())).ifPresent(l -> add(cluster.get(), l));
			}
		}
	}

	private static String key(LiveCluster cluster) {
		return cluster.name() + " " + cluster.place();
	}

	private List<TerminalTab> tabs() {
		return Arrays.stream(folder.getItems()).map(i -> (TerminalTab) i.getControl()).toList();
	}

	private List<TerminalPane> panes() {
		return tabs().stream().flatMap(t -> t.panes().stream()).toList();
	}

	Optional<TerminalTab> selected() {
		return Optional.ofNullable(folder.getSelection()).map(i -> (TerminalTab) i.getControl());
	}

	Optional<TerminalPane> focused() {
		return selected().flatMap(TerminalTab::focusedPane);
	}

	// Opening

	/** Opens a shell on each node, in tabs of their own. */
	public void open(List<LiveNode> on) {
		on.forEach(n -> open(n.cluster(), new Layout(List.of(new Layout.Tab(n.name(), Tile.Pane.shell(n.name()))))));
	}

	/** Shows the view, and runs a command on a node in a tab of its own. */
	public static void open(IWorkbenchPage page, LiveNode node, String title, String command) {
		Layout.Tab tab = new Layout.Tab(title, new Tile.Pane(node.name(), title, command));
		shown(page).open(node.cluster(), new Layout(List.of(tab)));
	}

	/** Opens the tabs of a layout and connects. */
	void open(LiveCluster on, Layout layout) {
		restored = true;
		List<TerminalTab> made = add(on, new Layout(layout.tabs().stream().filter(t -> !resumes(on, t)).toList()));
		made.stream().flatMap(t -> t.panes().stream()).forEach(TerminalPane::start);
		if (layout.tabs().stream().anyMatch(t -> t.tile().panes().count() > 1)) {
			// Beside other views, several terminals have too few columns for a log line.
			wholeWindow.set(true);
		}
		// After the click that opened it has been dealt with.
		parent.getDisplay().asyncExec(() -> {
			if (!parent.isDisposed()) {
				setFocus();
			}
		});
	}

	/** Selects the tab of this name in the node's cluster. If there is none, it is opened with a shell on the node. */
	TerminalTab reveal(String name, LiveNode node) {
		TerminalTab tab = tabs().stream().filter(t -> t.cluster() == node.cluster() && t.name().equals(name)).findFirst()
				.or(() -> add(node.cluster(), new Layout.Tab(name, Tile.Pane.shell(node.name())), List.of())).orElseThrow();
		folder.setSelection(tabs().indexOf(tab));
		return tab;
	}

	/** Connects the same tab from before the last start, where it still waits; false when there is none. */
	private boolean resumes(LiveCluster on, Layout.Tab what) {
		Optional<TerminalTab> waiting = tabs().stream().filter(t -> t.cluster() == on && t.name().equals(what.name()) && t.panes().stream().allMatch(p -> p.session().state() instanceof SessionState.Idle)
				&& t.panes().stream().map(TerminalPane::what).toList().equals(what.tile().panes().toList())).findFirst();
		waiting.ifPresent(t -> {
			folder.setSelection(tabs().indexOf(t));
			t.panes().forEach(TerminalPane::start);
		});
		return waiting.isPresent();
	}

	private List<TerminalTab> add(LiveCluster on, Layout layout) {
		List<TerminalTab> made = layout.tabs().stream().map(t -> add(on, t, List.of())).flatMap(Optional::stream).toList();
		showEmpty();
		return made;
	}

	private Optional<TerminalTab> add(LiveCluster on, Layout.Tab what, List<TerminalSession> running) {
		CTabItem item = new CTabItem(folder, SWT.NONE);
		TerminalTab tab = new TerminalTab(folder, on, what.name(), keys, this::prepare, () -> changed(item));
		if (!tab.fill(what.tile(), running)) {
			tab.dispose();
			item.dispose();
			return Optional.empty();
		}
		item.setControl(tab);
		folder.setSelection(item);
		changed(item);
		return Optional.of(tab);
	}

	/** Divides the place of the terminal that has the keyboard; the new one is on the same node unless another is given. */
	void split(boolean beside, Optional<LiveNode> node) {
		selected().ifPresent(tab -> tab.focusedPane().ifPresent(pane -> {
			LiveNode on = node.orElse(pane.node());
			tab.split(pane, Tile.Pane.shell(on.name()), on, beside);
		}));
	}

	private void prepare(TerminalPane pane) {
		pane.canvas().zoom(zoom);
		Control control = pane.canvas().control();
		control.setMenu(menu);
		// A control takes its menu with it, and this one is shared.
		control.addListener(SWT.Dispose, e -> control.setMenu(null));
	}

	private void changed(CTabItem item) {
		if (item.isDisposed() || closing) {
			return;
		}
		TerminalTab tab = (TerminalTab) item.getControl();
		if (tab != null && tab.panes().isEmpty()) {
			item.dispose();
			tab.dispose();
			if (folder.getItemCount() == 0) {
				leaveWholeWindow();
			}
			setFocus();
		} else if (tab != null) {
			item.setText((tab.name() + " " + Places.name(tab.cluster().place())).replace("&", "&&"));
		}
		showEmpty();
		ICommandService commands = getSite().getService(ICommandService.class);
		commands.refreshElements(TOGETHER, null);
		commands.refreshElements(COMPARE, null);
		tabs().stream().map(TerminalTab::cluster).distinct().forEach(this::keep);
		cluster.ifPresent(this::keep);
	}

	private void keep(LiveCluster of) {
		SavedLayouts.keepOpen(key(of), layout(of));
	}

	/** What is open of a cluster. */
	Layout layout(LiveCluster of) {
		return new Layout(tabs().stream().filter(t -> t.cluster() == of && !t.panes().isEmpty()).map(TerminalTab::layoutNow).toList());
	}

	void rename(TerminalTab tab) {
		LayoutQuestions.name(getSite().getShell(), Messages.tab_rename, tab.name()).ifPresent(tab::rename);
	}

	void close(CTabItem item) {
		if (item != null && OpenSessions.mayEnd(getSite().getShell(), ((TerminalTab) item.getControl()).panes().stream().map(TerminalPane::session).toList())) {
			TerminalTab tab = (TerminalTab) item.getControl();
			tab.panes().forEach(TerminalPane::dispose);
			changed(item);
		}
	}

	void go(int tabs) {
		if (folder.getItemCount() > 0) {
			folder.setSelection(Math.floorMod(folder.getSelectionIndex() + tabs, folder.getItemCount()));
			setFocus();
		}
	}

	/** Makes the characters of all terminals larger or smaller; 0 gives them the workbench's size. */
	void zoom(int points) {
		zoom = points == 0 ? 0 : zoom + points;
		panes().forEach(p -> p.canvas().zoom(zoom));
	}

	void onFocused(Consumer<TerminalPane> action) {
		focused().ifPresent(action);
	}

	@Override
	public void setFocus() {
		if (folder.getItemCount() == 0) {
			empty.setFocus();
		} else {
			focused().ifPresentOrElse(p -> p.canvas().control().forceFocus(), folder::setFocus);
		}
	}

	/** Who closes the view has not ended what runs in it. Its terminals are still there at this moment. */
	private void keepRunning() {
		closing = true;
		boolean idle = panes().stream().allMatch(p -> p.session().state() instanceof SessionState.Idle);
		if (!idle && !getSite().getWorkbenchWindow().getWorkbench().isClosing()) {
			tabs().stream().filter(t -> !t.panes().isEmpty()).forEach(TerminalsView::handOver);
		}
	}

	@Override
	public void dispose() {
		closing = true;
		leave.run();
		cluster.ifPresent(c -> c.removeListener(nodes));
		JFaceResources.getFontRegistry().removeListener(fonts);
		keys.focused(false);
		super.dispose();
	}
}
