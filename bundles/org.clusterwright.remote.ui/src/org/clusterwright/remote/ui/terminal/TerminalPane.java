package org.clusterwright.remote.ui.terminal;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.terminal.Key;
import org.clusterwright.remote.terminal.Terminal;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.remote.ui.terminal.canvas.TerminalCanvas;
import org.clusterwright.remote.ui.terminal.canvas.TerminalHost;
import org.clusterwright.remote.ui.terminal.files.DroppedFiles;
import org.clusterwright.remote.ui.terminal.files.FileCopy;
import org.clusterwright.remote.ui.terminal.files.NodeFilesDialog;
import org.clusterwright.remote.ui.terminal.layout.Tile;
import org.clusterwright.remote.ui.terminal.session.PasswordPrompt;
import org.clusterwright.remote.ui.terminal.session.SessionState;
import org.clusterwright.remote.ui.terminal.session.TerminalSession;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.jface.dialogs.InputDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.DND;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;

/** A terminal on a node with its name, and with what there is to say when nothing runs in it. */
final class TerminalPane extends Composite {
	private static final int FRAME = 2;

	private final LiveNode node;
	private final Tile.Pane what;
	private final PaneOwner owner;
	private final WorkbenchKeys keys;
	private final TerminalSession session;
	private final TerminalCanvas canvas;
	private final PaneHeader header;
	private final FindBar find;
	private final StateBar state;
	private final HostLink.Listener link = l -> later(this::showState);
	private String title = "";
	/** Where files were dropped last. */
	private String folder = "";
	private boolean together;
	private boolean hasKeyboard;
	private boolean handedOver;

	/** @param running a session from a view that was closed; absent for a new one */
	TerminalPane(Composite parent, LiveNode node, Tile.Pane what, PaneOwner owner, WorkbenchKeys keys, Optional<TerminalSession> running) {
		super(parent, SWT.NONE);
		this.node = node;
		this.what = what;
		this.owner = owner;
		this.keys = keys;
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(this);
		header = new PaneHeader(this, node.name(), node.cluster().place(), () -> owner.close(this));
		GridDataFactory.fillDefaults().grab(true, false).applyTo(header);
		session = running.orElseGet(() -> new TerminalSession(node.shells(), node.name(), what.command(), Messages.pane_lost));
		OpenSessions.add(session, name());
		title = session.title();
		canvas = new TerminalCanvas(this, session.terminal(), new Host(), JFaceResources.getTextFont().getFontData());
		GridDataFactory.fillDefaults().grab(true, true).hint(40, 40).applyTo(canvas.control());
		header.whenClicked(canvas.control()::forceFocus);
		find = new FindBar(this, canvas);
		GridDataFactory.fillDefaults().grab(true, false).exclude(true).applyTo(find);
		find.setVisible(false);
		state = new StateBar(this, () -> {
			if (session.state() instanceof SessionState.Running) {
				node.shells().reconnect();
			} else {
				owner.connect(this);
			}
			canvas.control().forceFocus();
		});
		GridDataFactory.fillDefaults().grab(true, false).exclude(true).applyTo(state);
		state.setVisible(false);
		DroppedFiles.on(canvas.control(), this::send);
		session.setListener(new Told());
		node.shells().addListener(link);
		addListener(SWT.Dispose, e -> {
			node.shells().removeListener(link);
			if (hasKeyboard) {
				// Nobody tells a widget that goes away that it has lost the keyboard.
				keys.focused(false);
			}
			if (!handedOver) {
				OpenSessions.end(session);
			}
		});
		showState();
		showAbout();
	}

	TerminalCanvas canvas() {
		return canvas;
	}

	TerminalSession session() {
		return session;
	}

	/** Gives the session away, which goes on when this terminal is disposed. */
	TerminalSession handOver() {
		handedOver = true;
		session.setListener(null);
		return session;
	}

	LiveNode node() {
		return node;
	}

	Tile.Pane what() {
		return what;
	}

	/** For tabs and titles of dialogs. */
	String name() {
		return node.name() + " " + Places.name(node.cluster().place());
	}

	/** Connects and runs what belongs here, unless it runs. */
	void start() {
		session.start();
	}

	FindBar find() {
		return find;
	}

	// Typing

	boolean isTogether() {
		return together;
	}

	/** Whether it gets what is typed into others. */
	void setTogether(boolean now) {
		together = now;
		header.together(now);
		showAbout();
		setBackground(now ? PaneHeader.TOGETHER : null);
		GridLayout layout = (GridLayout) getLayout();
		layout.marginWidth = now ? FRAME : 0;
		layout.marginBottom = now ? FRAME : 0;
		layout(true);
	}

	/** Sends text from the clipboard; asks first where a shell would run its lines, or where there are several terminals. */
	void paste(String text) {
		List<TerminalPane> targets = owner.typedTo(this);
		boolean lines = text.strip().indexOf('\n') >= 0;
		// An editor takes lines as text; a shell is one Enter away from running them, if it waits for that at all.
		boolean risky = targets.size() > 1 || !canvas.isFullScreen() || !session.terminal().knowsPaste();
		if (!text.isEmpty() && (!lines || !risky || new PasteDialog(getShell(), text, targets).open() == PasteDialog.OK)) {
			canvas.type(terminal -> terminal.paste(text));
		}
	}

	void paste(int clipboard) {
		Clipboard from = new Clipboard(getDisplay());
		Object text = from.getContents(TextTransfer.getInstance(), clipboard);
		from.dispose();
		if (text instanceof String given) {
			paste(given);
		}
	}

	void copy() {
		canvas.selectedText().ifPresent(text -> {
			Clipboard to = new Clipboard(getDisplay());
			to.setContents(new Object[] { text }, new Transfer[] { TextTransfer.getInstance() }, DND.CLIPBOARD);
			to.dispose();
		});
	}

	/** Copies files to the node, after a question for the folder. */
	private void send(List<Path> files) {
		InputDialog dialog = new InputDialog(getShell(), Messages.drop_title, NLS.bind(Messages.drop_ask, files.size(), name()), folder, null);
		if (dialog.open() == InputDialog.OK) {
			folder = dialog.getValue().strip();
			FileCopy.to(node, files, folder).schedule();
		}
	}

	void openFiles() {
		new NodeFilesDialog(getShell(), node).open();
	}

	/** Forgets what scrolled away, and lets the program draw its screen anew. */
	void clear() {
		session.terminal().forgetPast();
		canvas.forgetSelection();
		canvas.type(terminal -> Terminal.typed("l", Key.CONTROL));
	}

	/** Says what runs here, whether a log is written, and whether others are typed to as well. */
	void showAbout() {
		Stream<String> parts = Stream.of(together ? Messages.pane_together : "", session.log().map(f -> NLS.bind(Messages.pane_logged, f.getFileName())).orElse(""), what.title().isEmpty() ? title : what.title());
		header.about(parts.filter(p -> !p.isEmpty()).collect(Collectors.joining("   ")));
	}

	/** For any thread. */
	void logFailed(String file, String why) {
		later(() -> {
			session.endLog();
			showAbout();
			LogQuestions.complain(this, file, why);
		});
	}

	private void later(Runnable task) {
		Display display = isDisposed() ? null : getDisplay();
		if (display != null && !display.isDisposed()) {
			display.asyncExec(() -> {
				if (!isDisposed()) {
					task.run();
				}
			});
		}
	}

	private void showState() {
		header.node(node.name());
		state.show(session, node.name());
	}

	/** From the thread that reads from the host. */
	private final class Told implements TerminalSession.Listener {
		@Override
		public void changed() {
			canvas.changed();
		}

		@Override
		public void bell() {
			later(canvas::ring);
		}

		@Override
		public void title(String text) {
			later(() -> {
				title = text;
				showAbout();
			});
		}

		@Override
		public void state(SessionState next) {
			later(TerminalPane.this::showState);
		}
	}

	private final class Host implements TerminalHost {
		@Override
		public void type(Function<Terminal, byte[]> typed) {
			for (TerminalPane pane : owner.typedTo(TerminalPane.this)) {
				pane.session.type(typed.apply(pane.session.terminal()));
			}
		}

		@Override
		public void send(byte[] bytes) {
			session.send(bytes);
		}

		@Override
		public void resized(int columns, int rows) {
			session.resize(columns, rows);
		}

		@Override
		public boolean takes(Event key) {
			if (keys.takes(key)) {
				return true;
			}
			boolean idle = !(session.state() instanceof SessionState.Running);
			if (idle && (key.keyCode == SWT.CR || key.keyCode == SWT.KEYPAD_CR)) {
				owner.connect(TerminalPane.this);
			}
			return idle;
		}

		@Override
		public void pasteSelected() {
			// Only X and Wayland keep what was selected apart from what was copied.
			paste("gtk".equals(SWT.getPlatform()) ? DND.SELECTION_CLIPBOARD : DND.CLIPBOARD);
		}

		@Override
		public void follow(String target) {
			LinkDialog.ask(getShell(), target);
		}

		@Override
		public void focused(boolean now) {
			hasKeyboard = now;
			header.focused(now);
			keys.focused(now);
			if (now) {
				owner.focused(TerminalPane.this);
			}
		}
	}

	/** The password prompt that is shown here. */
	Optional<String> passwordPrompt() {
		return PasswordPrompt.of(session.terminal());
	}
}
