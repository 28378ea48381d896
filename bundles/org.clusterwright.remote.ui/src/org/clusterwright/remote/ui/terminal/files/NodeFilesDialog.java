package org.clusterwright.remote.ui.terminal.files;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import org.clusterwright.remote.SshFiles;
import org.clusterwright.remote.ui.cluster.Places;
import org.clusterwright.status.live.LiveNode;
import org.eclipse.core.runtime.jobs.IJobChangeEvent;
import org.eclipse.core.runtime.jobs.JobChangeAdapter;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.DirectoryDialog;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;

/** The files of a node. They are copied by buttons; files of this machine can also be dropped in. It stays open beside the workbench. */
public final class NodeFilesDialog extends Dialog {
	private static final int SEND = IDialogConstants.CLIENT_ID;
	private static final int FETCH = IDialogConstants.CLIENT_ID + 1;
	private static final int MOST = 5000;
	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

	private final LiveNode node;
	private Text location;
	private Table table;
	private Label note;
	private String folder = "";
	/** Counts what was asked for, so that a late answer is not shown. */
	private int asked;

	public NodeFilesDialog(Shell parent, LiveNode node) {
		super(parent);
		this.node = node;
		setShellStyle(SWT.SHELL_TRIM | SWT.MODELESS);
		setBlockOnOpen(false);
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(NLS.bind(Messages.files_title, node.name(), Places.name(node.cluster().place())));
	}

	@Override
	protected Point getInitialSize() {
		return new Point(convertWidthInCharsToPixels(95), convertHeightInCharsToPixels(30));
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		Composite area = (Composite) super.createDialogArea(parent);
		Composite line = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(line);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(line);
		location = new Text(line, SWT.BORDER);
		location.setData("org.clusterwright.id", "files.location");
		location.addListener(SWT.Traverse, e -> {
			if (e.detail == SWT.TRAVERSE_RETURN) {
				e.doit = false;
				show(location.getText().strip());
			}
		});
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).applyTo(location);
		Button up = new Button(line, SWT.PUSH);
		up.setText(Messages.files_up);
		up.addListener(SWT.Selection, e -> show(folder.lastIndexOf('/') <= 0 ? "/" : folder.substring(0, folder.lastIndexOf('/'))));
		table = new Table(area, SWT.BORDER | SWT.MULTI | SWT.FULL_SELECTION);
		table.setData("org.clusterwright.id", "files.table");
		table.setHeaderVisible(true);
		column(Messages.files_name, SWT.LEFT, 48);
		column(Messages.files_size, SWT.RIGHT, 14);
		column(Messages.files_changed, SWT.LEFT, 20);
		table.addListener(SWT.DefaultSelection, e -> open((SshFiles.Entry) e.item.getData()));
		table.addListener(SWT.Selection, e -> enable());
		GridDataFactory.fillDefaults().grab(true, true).hint(SWT.DEFAULT, 100).applyTo(table);
		DroppedFiles.on(table, this::send);
		note = new Label(area, SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(note);
		return area;
	}

	private void column(String name, int align, int characters) {
		TableColumn column = new TableColumn(table, align);
		column.setText(name);
		column.setWidth(convertWidthInCharsToPixels(characters));
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, SEND, Messages.files_send, false);
		createButton(parent, FETCH, Messages.files_fetch, false);
		createButton(parent, IDialogConstants.CLOSE_ID, IDialogConstants.CLOSE_LABEL, false);
		enable();
		show("");
	}

	private void enable() {
		getButton(FETCH).setEnabled(table.getSelectionCount() > 0);
		getButton(SEND).setEnabled(!folder.isEmpty());
	}

	private void open(SshFiles.Entry entry) {
		if (entry.folder()) {
			show(path(entry));
		} else {
			fetch();
		}
	}

	private String path(SshFiles.Entry entry) {
		return (folder.endsWith("/") ? folder : folder + "/") + entry.name();
	}

	/** Reads a folder in the background; empty for the user's home. */
	private void show(String next) {
		int mine = ++asked;
		note.setText(NLS.bind(Messages.files_reading, next.isEmpty() ? node.name() : next.replace("&", "&&")));
		Display display = getShell().getDisplay();
		Thread.ofPlatform().daemon().name("reads a folder of " + node.name()).start(() -> {
			String read = next;
			List<SshFiles.Entry> entries = List.of();
			String problem = "";
			try (SshFiles files = node.shells().connection().files()) {
				read = next.isEmpty() ? files.home() : next;
				entries = files.list(read);
			} catch (IOException e) {
				problem = e.getMessage();
			}
			String now = read;
			List<SshFiles.Entry> found = entries;
			String why = problem;
			display.asyncExec(() -> {
				if (asked == mine && !table.isDisposed()) {
					take(now, found, why);
				}
			});
		});
	}

	private void take(String now, List<SshFiles.Entry> found, String problem) {
		note.setText((problem.isEmpty() && found.size() > MOST ? NLS.bind(Messages.files_many, MOST, found.size()) : problem).replace("&", "&&"));
		if (problem.isEmpty()) {
			folder = now;
			location.setText(now);
			table.setRedraw(false);
			table.removeAll();
			for (SshFiles.Entry entry : found.subList(0, Math.min(MOST, found.size()))) {
				TableItem item = new TableItem(table, SWT.NONE);
				item.setText(new String[] { entry.folder() ? entry.name() + "/" : entry.name(), entry.folder() ? "" : String.format("%,d", entry.size()), TIME.format(entry.changed()) });
				item.setData(entry);
			}
			table.setRedraw(true);
		}
		enable();
	}

	@Override
	protected void buttonPressed(int id) {
		if (id == SEND) {
			FileDialog dialog = new FileDialog(getShell(), SWT.OPEN | SWT.MULTI);
			if (dialog.open() != null) {
				send(Arrays.stream(dialog.getFileNames()).map(n -> Path.of(dialog.getFilterPath(), n)).toList());
			}
		} else if (id == FETCH) {
			fetch();
		} else {
			close();
		}
	}

	private void send(List<Path> files) {
		if (folder.isEmpty()) {
			return;
		}
		FileCopy copy = FileCopy.to(node, files, folder);
		String into = folder;
		copy.addJobChangeListener(new JobChangeAdapter() {
			@Override
			public void done(IJobChangeEvent event) {
				Display display = table.isDisposed() ? null : table.getDisplay();
				if (display != null) {
					display.asyncExec(() -> {
						if (!table.isDisposed() && folder.equals(into)) {
							show(into);
						}
					});
				}
			}
		});
		copy.schedule();
	}

	private void fetch() {
		String into = new DirectoryDialog(getShell(), SWT.NONE).open();
		if (into != null) {
			FileCopy.from(node, Arrays.stream(table.getSelection()).map(i -> path((SshFiles.Entry) i.getData())).toList(), Path.of(into)).schedule();
		}
	}
}
