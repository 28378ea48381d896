package org.clusterwright.ui.wizards;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.machines.Machine;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.Platform;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceColors;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.ProgressBar;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Text;

/** Asks for the machines' addresses and reads them. It stays open after a failure, and closing it cancels. */
final class MachinesDialog extends Dialog {
	private static final int WIDTH_CHARS = 80;
	private static final int MESSAGE_LINES = 4;

	private final String last;
	private Text addresses;
	private Button legacy;
	private ProgressBar progress;
	private Text message;
	private Thread reading;
	private String typed;
	private List<Machine> machines = List.of();

	private MachinesDialog(Shell parent, String last) {
		super(parent);
		this.last = last;
	}

	/** Adds the button that fills the wizard from machines. */
	static void addButton(Composite parent, NewDesignModel model) {
		Button button = new Button(parent, SWT.PUSH);
		button.setText(Messages.machines);
		button.setToolTipText(Messages.machines_tip);
		button.setData(AnswerField.ID, "newDesign.read");
		button.addListener(SWT.Selection, _ -> {
			MachinesDialog dialog = new MachinesDialog(button.getShell(), Objects.toString(button.getData(), ""));
			if (dialog.open() == OK) {
				button.setData(dialog.typed);
				List<String> hosts = dialog.machines.stream().map(Machine::host).toList();
				button.setText(NLS.bind(Messages.machines_chosen,
						hosts.size() > 2 ? NLS.bind(Messages.machines_many, hosts.size()) : WordList.of(hosts)));
				button.requestLayout();
				model.describe(dialog.machines);
			}
		});
	}

	@Override
	protected void configureShell(Shell shell) {
		super.configureShell(shell);
		shell.setText(Messages.machines_window);
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		Composite area = (Composite) super.createDialogArea(parent);
		GridDataFactory wide = GridDataFactory.fillDefaults()
				.hint(convertWidthInCharsToPixels(WIDTH_CHARS), SWT.DEFAULT);
		Label label = new Label(area, SWT.WRAP);
		label.setText(Messages.machines_ask);
		wide.applyTo(label);
		addresses = new Text(area, SWT.BORDER);
		addresses.setData(AnswerField.ID, "newDesign.addresses");
		addresses.setMessage("node1 admin@192.168.10.12 ssh://node3:2222");
		addresses.setText(last);
		addresses.addListener(SWT.Modify, _ -> getButton(OK).setEnabled(!urls().isEmpty()));
		wide.applyTo(addresses);
		legacy = new Button(area, SWT.CHECK);
		legacy.setText(Messages.machines_legacy);
		progress = new ProgressBar(area, SWT.NONE);
		progress.setVisible(false);
		wide.applyTo(progress);
		message = new Text(area, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL);
		message.setData(AnswerField.ID, "newDesign.reading");
		message.setBackground(area.getBackground());
		wide.hint(convertWidthInCharsToPixels(WIDTH_CHARS), convertHeightInCharsToPixels(MESSAGE_LINES))
				.applyTo(message);
		return area;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, OK, Messages.machines_read, true).setEnabled(!urls().isEmpty());
		createButton(parent, CANCEL, IDialogConstants.CANCEL_LABEL, false);
	}

	private List<String> urls() {
		return Stream.of(addresses.getText().split("[,\\s]+")).filter(word -> !word.isEmpty())
				.map(word -> word.contains("://") ? word : "ssh://" + word).toList();
	}

	@Override
	protected void okPressed() {
		typed = addresses.getText();
		List<String> urls = urls();
		boolean old = legacy.getSelection();
		Shell shell = getShell();
		Display display = shell.getDisplay();
		progress.setMaximum(urls.size());
		progress.setSelection(0);
		show(true, NLS.bind(Messages.machines_progress, 0, urls.size()));
		reading = Thread.ofPlatform().daemon().name(Messages.machines_window).start(() -> {
			try {
				List<Machine> found = login().read(urls, old, shell, _ -> later(display, this::advance));
				later(display, () -> {
					machines = found;
					super.okPressed();
				});
			} catch (IOException e) {
				later(display, () -> show(false, IoMessages.of(e)));
			} catch (CoreException | RuntimeException e) {
				Platform.getLog(MachinesDialog.class).error(Messages.machines_window, e);
				later(display, () -> show(false, e.toString()));
			}
		});
	}

	private static MachineLogin login() throws CoreException {
		return (MachineLogin) Platform.getExtensionRegistry()
				.getConfigurationElementsFor("org.clusterwright.ui.machineLogin")[0].createExecutableExtension("class");
	}

	private void later(Display display, Runnable update) {
		if (!display.isDisposed()) {
			display.asyncExec(() -> {
				if (!message.isDisposed()) {
					update.run();
				}
			});
		}
	}

	private void advance() {
		progress.setSelection(progress.getSelection() + 1);
		show(true, NLS.bind(Messages.machines_progress, progress.getSelection(), progress.getMaximum()));
	}

	private void show(boolean busy, String text) {
		List.of(addresses, legacy, getButton(OK)).forEach(control -> control.setEnabled(!busy));
		progress.setVisible(busy);
		message.setForeground(busy ? null : JFaceColors.getErrorText(message.getDisplay()));
		message.setText(String.join("\n", text.lines().map(VisibleText::of).toList()));
		(busy ? getButton(CANCEL) : addresses).setFocus();
	}

	@Override
	public boolean close() {
		if (reading != null) {
			reading.interrupt();
		}
		return super.close();
	}
}
