package org.clusterwright.remote.ui.logs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.findings.Place;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.status.live.EventElement;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.DND;
import org.eclipse.swt.dnd.DropTarget;
import org.eclipse.swt.dnd.DropTargetAdapter;
import org.eclipse.swt.dnd.DropTargetEvent;
import org.eclipse.swt.dnd.FileTransfer;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.DirectoryDialog;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.ui.IMemento;
import org.eclipse.ui.IViewSite;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.part.ViewPart;

/** The logs of all nodes as one: followed as they are written, or from files. What was open is so again at the next start, but it connects to no node by itself. */
public final class LogsView extends ViewPart implements LogWays {
	public static final String ID = "org.clusterwright.remote.ui.logs";

	/** What the user has opened. */
	private final List<Path> opened = new ArrayList<>();
	private IMemento before;
	private LogsPanel panel;
	private PracticeCover cover;
	/** That of the window's design. */
	private Optional<LiveCluster> cluster = Optional.empty();
	private Runnable leave = () -> {
	};

	@Override
	public void init(IViewSite site, IMemento memento) throws PartInitException {
		super.init(site, memento);
		before = memento;
	}

	@Override
	public void createPartControl(Composite parent) {
		PlatformUI.getWorkbench().getHelpSystem().setHelp(parent, ID);
		Composite area = new Composite(parent, SWT.NONE);
		cover = new PracticeCover(area, this::closeAll);
		panel = new LogsPanel(area, this);
		new LogsToolBar(panel, this).fill(getViewSite().getActionBars());
		takeDrops();
		leave = LiveClusters.follow(getSite().getPage(), this::turnTo, snapshot -> panel.judge());
		if (before != null) {
			restore(before);
		}
	}

	private void turnTo(Optional<LiveCluster> next) {
		cluster = next;
		if (!panel.isDisposed()) {
			panel.herald().turnTo(next);
			updateCover();
		}
	}

	private void updateCover() {
		cover.hide(panel, panel.tails().source().filter(source -> LiveClusters.isPracticeOfOther(source, cluster)));
	}

	/** New logs would be hidden together with the old ones. */
	private void closeCovered() {
		if (cover.isShown()) {
			closeAll();
		}
	}

	private void restore(IMemento memento) {
		LogsMemory memory = LogsMemory.of(memento);
		panel.bookmarks().restore(memory.bookmarks());
		memory.highlights().forEach(panel::highlight);
		panel.setWraps(memory.wraps());
		if (!memory.files().isEmpty()) {
			open(memory.files());
		}
		if (!memory.followed().isEmpty()) {
			panel.offer(NLS.bind(Messages.tail_before, memory.followed()), Messages.tail_again, this::followNodes);
		}
	}

	@Override
	public void saveState(IMemento memento) {
		if (panel == null) {
			// It was never seen.
			Optional.ofNullable(before).ifPresent(memento::putMemento);
			return;
		}
		new LogsMemory(opened, panel.tails().cluster().map(LiveCluster::name).orElse(""), panel.bookmarks().save(panel.logs().all()), panel.highlights(), panel.list().wraps()).save(memento);
	}

	private void takeDrops() {
		DropTarget target = new DropTarget(panel, DND.DROP_COPY | DND.DROP_MOVE | DND.DROP_DEFAULT | DND.DROP_LINK);
		target.setTransfer(FileTransfer.getInstance(), TextTransfer.getInstance());
		target.addDropListener(new DropTargetAdapter() {
			@Override
			public void dragEnter(DropTargetEvent event) {
				event.detail = DND.DROP_COPY;
			}

			@Override
			public void drop(DropTargetEvent event) {
				if (event.data instanceof String[] files) {
					open(Arrays.stream(files).map(Path::of).toList());
				} else if (event.data instanceof String text) {
					panel.logs().index().add(Messages.open_pasted, text);
				}
			}
		});
	}

	/** Reads files, folders and archives beside what is open. */
	public void open(List<Path> paths) {
		closeCovered();
		opened.addAll(paths);
		panel.logs().open(paths);
	}

	/** Follows the logs of running nodes beside what is open, and connects to them. */
	public void follow(List<LiveNode> nodes) {
		closeCovered();
		// Site and practice have the same host names, so their lines could never be told apart again.
		Optional<LiveCluster> other = panel.tails().source().filter(c -> nodes.stream().anyMatch(n -> n.cluster() != c));
		if (other.isEmpty()) {
			panel.follow(nodes);
			return;
		}
		panel.offer(NLS.bind(Messages.tail_other, name(other.get())), NLS.bind(Messages.tail_switch, name(nodes.get(0).cluster())), () -> {
			closeAll();
			panel.follow(nodes);
		});
	}

	/** Follows the nodes, with the verdict in front. */
	public void showVerdict(List<LiveNode> nodes) {
		follow(nodes);
		if (nodes.stream().allMatch(panel.tails().nodes()::contains)) {
			panel.pages().showVerdict();
		}
	}

	private static String name(LiveCluster of) {
		return of.name() + " (" + Places.name(of.place()) + ")";
	}

	@Override
	public void followNodes() {
		cluster.ifPresentOrElse(this::follow, () -> panel.say(Messages.tail_noDesign));
	}

	/** All nodes, as soon as they are known: a design that was just opened is still being read. */
	private void follow(LiveCluster all) {
		Display display = panel.getDisplay();
		Runnable known = new Runnable() {
			@Override
			public void run() {
				if (!all.nodes().isEmpty()) {
					all.removeListener(this);
					display.asyncExec(() -> {
						if (!panel.isDisposed()) {
							follow(all.nodes());
						}
					});
				}
			}
		};
		all.addListener(known);
		known.run();
	}

	@Override
	public void openFiles() {
		FileDialog dialog = new FileDialog(getSite().getShell(), SWT.OPEN | SWT.MULTI);
		dialog.setText(Messages.open_files);
		if (dialog.open() != null) {
			open(Arrays.stream(dialog.getFileNames()).map(n -> Path.of(dialog.getFilterPath(), n)).toList());
		}
	}

	@Override
	public void openFolder() {
		DirectoryDialog dialog = new DirectoryDialog(getSite().getShell());
		dialog.setText(Messages.open_folder);
		String folder = dialog.open();
		if (folder != null) {
			open(List.of(Path.of(folder)));
		}
	}

	@Override
	public void paste() {
		Clipboard clipboard = new Clipboard(panel.getDisplay());
		Object text = clipboard.getContents(TextTransfer.getInstance());
		clipboard.dispose();
		if (text instanceof String pasted && !pasted.isBlank()) {
			closeCovered();
			panel.logs().index().add(Messages.open_pasted, pasted);
		} else {
			panel.say(Messages.open_nothing);
		}
	}

	@Override
	public void closeAll() {
		opened.clear();
		panel.closeLogs();
		updateCover();
	}

	@Override
	public Optional<Place> inDesign(LogEvent.Subject subject) {
		return ActiveDesign.in(getSite().getPage()).flatMap(OpenDesign::session).flatMap(ClusterSession::lastReadable).flatMap(s -> EventElement.place(s, subject));
	}

	@Override
	public Optional<Findings.Design> design(List<String> hosts) {
		Optional<LiveCluster> own = cluster.filter(c -> panel.tails().source().map(source -> source == c).orElseGet(
				() -> c.nodes().stream().anyMatch(n -> hosts.stream().anyMatch(h -> LogFilter.isNamed(n.name(), h)))));
		return own.flatMap(c -> ActiveDesign.in(getSite().getPage())).flatMap(OpenDesign::session)
				.flatMap(ClusterSession::lastReadable).filter(s -> s.plan().isPresent())
				.flatMap(s -> s.root().map(root -> new Findings.Design(own.get().name(), s.design().text(), root)));
	}

	@Override
	public void reveal(Place place) {
		ActiveDesign.in(getSite().getPage()).ifPresent(d -> d.reveal(place));
	}

	@Override
	public void activate() {
		getSite().getShell().setMinimized(false);
		getSite().getShell().forceActive();
		getSite().getPage().activate(this);
	}

	@Override
	public void setFocus() {
		if (cover.isShown()) {
			cover.setFocus();
		} else {
			panel.focus();
		}
	}

	@Override
	public void dispose() {
		leave.run();
		super.dispose();
	}
}
