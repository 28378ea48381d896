package org.clusterwright.remote.ui.connect;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.cluster.AddressLogins;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.imports.ImportWizard;
import org.eclipse.core.runtime.Status;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.IDialogSettings;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.ProgressBar;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;
import org.osgi.framework.FrameworkUtil;

/** Asks for an address, and shows the cluster there for as long as it is open. The workbench stays usable. */
final class ConnectDialog extends Dialog implements ClusterVisit.Listener {
	private static final int KEEP_ID = IDialogConstants.CLIENT_ID;
	private static final int ASKING_CHARACTERS = 95;
	private static final int WIDE_CHARACTERS = 160;
	private static final int HIGH_LINES = 36;
	private static final String SCHEME = "ssh://";
	private static final String LAST_ADDRESS = "lastAddress";

	private final IWorkbenchWindow window;
	private final IDialogSettings settings = PlatformUI
			.getDialogSettingsProvider(FrameworkUtil.getBundle(ConnectDialog.class)).getDialogSettings();
	private Composite area;
	private Text address;
	private Button connect;
	private Button legacy;
	private Label message;
	private ProgressBar progress;
	private Label keepHint;
	/** These three are null while no cluster is shown; the visit is there from the start of the login. */
	private ClusterVisit visit;
	private ClusterPanel panel;
	private ClusterVisit.Found cluster;

	ConnectDialog(IWorkbenchWindow window) {
		super(window.getShell());
		this.window = window;
		setShellStyle(SWT.SHELL_TRIM | SWT.MODELESS);
		setBlockOnOpen(false);
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(Messages.title);
		shell.addDisposeListener(_ -> endVisit());
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		area = (Composite) super.createDialogArea(parent);
		Composite row = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(4).applyTo(row);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		new Label(row, SWT.NONE).setText(Messages.address);
		address = new Text(row, SWT.BORDER);
		address.setMessage(Messages.addressHint);
		address.setText(Objects.requireNonNullElse(settings.get(LAST_ADDRESS), ""));
		address.selectAll();
		address.setData("org.clusterwright.id", "connect.address");
		address.addListener(SWT.Modify, _ -> showButtons());
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).applyTo(address);
		legacy = new Button(row, SWT.CHECK);
		legacy.setText(Messages.legacy);
		connect = Widgets.button(row, "connect.connect", Messages.connect, this::connectOrCancel);
		setButtonLayoutData(connect);
		message = new Label(area, SWT.WRAP);
		message.setText(Messages.intro);
		message.setData("org.clusterwright.id", "connect.message");
		GridDataFactory.fillDefaults().grab(true, false)
				.hint(convertWidthInCharsToPixels(ASKING_CHARACTERS), SWT.DEFAULT).applyTo(message);
		progress = new ProgressBar(area, SWT.INDETERMINATE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(progress);
		return area;
	}

	@Override
	protected Control createButtonBar(Composite parent) {
		Composite bar = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(bar);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(bar);
		keepHint = new Label(bar, SWT.WRAP | SWT.RIGHT);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(1, SWT.DEFAULT)
				.applyTo(keepHint);
		super.createButtonBar(bar);
		showButtons();
		return bar;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, KEEP_ID, Messages.keep, false).setData("org.clusterwright.id", "connect.keep");
		createButton(parent, IDialogConstants.CANCEL_ID, IDialogConstants.CLOSE_LABEL, false);
		getShell().setDefaultButton(connect);
	}

	private boolean isConnecting() {
		return visit != null && cluster == null;
	}

	private void showButtons() {
		connect.setText(isConnecting() ? Messages.cancel : Messages.connect);
		connect.setEnabled(isConnecting() || !address.getText().isBlank());
		address.setEditable(!isConnecting());
		getButton(KEEP_ID).setEnabled(cluster != null);
		keepHint.setText(cluster == null ? "" : Messages.keepHint);
		keepHint.requestLayout();
		Widgets.setShown(progress, isConnecting());
	}

	private void connectOrCancel() {
		if (isConnecting()) {
			failed(Messages.canceled);
			return;
		}
		forget();
		String typed = address.getText().strip();
		visit = new ClusterVisit(AddressLogins.at(typed.startsWith(SCHEME) ? typed : SCHEME + typed,
				legacy.getSelection(), this::parentOfQuestions), legacy.getSelection(), this);
		showButtons();
	}

	private Shell parentOfQuestions() {
		return area.isDisposed() ? window.getShell() : area.getShell();
	}

	private void endVisit() {
		if (visit != null) {
			visit.close();
			visit = null;
		}
	}

	private void forget() {
		endVisit();
		cluster = null;
		if (panel != null) {
			panel.control().dispose();
			panel = null;
		}
		getShell().setText(Messages.title);
	}

	/** What a host has said, for a label. */
	static String literal(String text) {
		return VisibleText.of(text).replace("&", "&&");
	}

	@Override
	public void step(String text) {
		if (!message.getText().equals(literal(text))) {
			message.setText(literal(text));
			message.requestLayout();
			Point size = getShell().getSize();
			grow(size.x, panel == null ? getShell().computeSize(SWT.DEFAULT, SWT.DEFAULT).y : size.y);
		}
	}

	private void grow(int width, int height) {
		Rectangle now = getShell().getBounds();
		Point size = new Point(Math.max(now.width, width), Math.max(now.height, height));
		if (size.x > now.width || size.y > now.height) {
			getShell().setBounds(getConstrainedShellBounds(new Rectangle(now.x - (size.x - now.width) / 2,
					now.y - (size.y - now.height) / 2, size.x, size.y)));
		}
	}

	@Override
	public void failed(String why) {
		forget();
		showButtons();
		step(why);
		address.setFocus();
	}

	@Override
	public void found(ClusterVisit.Found found) {
		cluster = found;
		// Only now is it certain that no password was typed into it.
		settings.put(LAST_ADDRESS, address.getText().strip());
		getShell().setText(NLS.bind(Messages.titleOf, VisibleText.of(found.name())));
		panel = new ClusterPanel(area);
		panel.show(found);
		showButtons();
		grow(convertWidthInCharsToPixels(WIDE_CHARACTERS), convertHeightInCharsToPixels(HIGH_LINES));
		area.layout(true, true);
	}

	@Override
	public void status(ClusterStatus status) {
		step(NLS.bind(Messages.connected, cluster.name(), status.summary()));
		panel.show(status);
	}

	@Override
	public void resources(List<PlacedRow> rows, Optional<String> failure) {
		panel.show(rows, failure);
	}

	@Override
	protected void buttonPressed(int id) {
		if (id == KEEP_ID) {
			keep(cluster);
		} else {
			super.buttonPressed(id);
		}
	}

	private void keep(ClusterVisit.Found kept) {
		Display display = area.getDisplay();
		getButton(KEEP_ID).setEnabled(false);
		Job job = Job.create(Messages.keeping, monitor -> {
			try {
				Runnable wizard = ImportWizard.prepare(window, kept.address(), kept.files(), () -> saved(kept));
				if (!monitor.isCanceled()) {
					display.asyncExec(wizard);
				}
				return Status.OK_STATUS;
			} catch (IOException e) {
				return Status.error(IoMessages.of(e));
			} finally {
				display.asyncExec(() -> {
					if (!area.isDisposed()) {
						showButtons();
					}
				});
			}
		});
		job.setUser(true);
		job.schedule();
	}

	private void saved(ClusterVisit.Found kept) {
		ActiveDesign.meant(window.getActivePage()).flatMap(OpenDesign::file)
				.ifPresent(file -> AddressLogins.keep(file, kept.choices()));
		close();
	}
}
