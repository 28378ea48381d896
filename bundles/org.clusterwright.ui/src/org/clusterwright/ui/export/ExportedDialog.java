package org.clusterwright.ui.export;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.dialogs.IMessageProvider;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.dnd.Transfer;
import org.eclipse.swt.program.Program;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;

/** What was written, with the sums that tell later whether an archive is still the one that was made here, and what to do with it. */
final class ExportedDialog extends AreaDialog {
	private static final int COPY = IDialogConstants.CLIENT_ID;
	private static final int OPEN = IDialogConstants.CLIENT_ID + 1;
	private static final int KIBI = 1024;
	private static final int WIDTH = 720;
	private static final int ROWS = 5;
	private static final int NOTE_LINES = 9;

	private final BundleExport.Result.Written written;
	private final Function<BundleExport.Archive, String> contents;
	private final List<String> notes;
	private final Optional<String> warning;
	private final String firstSteps;

	/** @param notes what the bundles lack, and the warnings */
	ExportedDialog(Shell parent, BundleExport.Result.Written written, Function<BundleExport.Archive, String> contents,
			List<String> notes, Optional<String> warning, String firstSteps) {
		super(parent, Messages.export_window, 1);
		this.written = written;
		this.contents = contents;
		this.notes = notes;
		this.warning = warning;
		this.firstSteps = firstSteps;
		setBlockOnOpen(false);
	}

	@Override
	protected void fill(Composite area) {
		createTable(area);
		heading(area, ExportMessages.beforeLeaving);
		StyledText lacks = Notes.create(area, "exported.lacks");
		Notes.show(lacks, String.join("\n", notes));
		int height = Math.min(lacks.getLineHeight() * NOTE_LINES, lacks.computeSize(WIDTH, SWT.DEFAULT).y);
		GridDataFactory.fillDefaults().grab(true, true).hint(WIDTH, height).applyTo(lacks);
		heading(area, ExportMessages.atSite);
		Label next = new Label(area, SWT.WRAP);
		next.setText(firstSteps);
		next.setData("org.clusterwright.id", "exported.next");
		GridDataFactory.fillDefaults().grab(true, false).hint(WIDTH, SWT.DEFAULT).applyTo(next);
		setTitle(NLS.bind(Messages.exported_title, written.archives().size(), written.directory()));
		warning.ifPresentOrElse(text -> setMessage(text, IMessageProvider.WARNING),
				() -> setMessage(Messages.exported_message));
	}

	private static void heading(Composite area, String text) {
		Label label = new Label(area, SWT.NONE);
		label.setText(text);
		label.setFont(JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT));
	}

	private void createTable(Composite area) {
		Table table = new Table(area, SWT.BORDER | SWT.FULL_SELECTION | SWT.MULTI);
		table.setHeaderVisible(true);
		// A scroll bar that hides would not show that there is more.
		table.setScrollbarsMode(SWT.NONE);
		table.setData("org.clusterwright.id", "exported.archives");
		for (String title : new String[] {Messages.exported_name, ExportMessages.contents, Messages.exported_size}) {
			new TableColumn(table, title.equals(Messages.exported_size) ? SWT.RIGHT : SWT.NONE).setText(title);
		}
		for (BundleExport.Archive archive : written.archives()) {
			new TableItem(table, SWT.NONE)
					.setText(new String[] {archive.name(), contents.apply(archive), size(archive.size())});
		}
		written.site().ifPresent(site -> new TableItem(table, SWT.NONE)
				.setText(new String[] {site.name(), ExportMessages.ofSite, size(site.size())}));
		for (TableColumn column : table.getColumns()) {
			column.pack();
		}
		// Only a table with rows knows their height.
		int height = table.getHeaderHeight() + table.getItemHeight() * Math.min(ROWS, table.getItemCount());
		GridDataFactory.fillDefaults().grab(true, false).hint(WIDTH, height).applyTo(table);
	}

	private static String size(long bytes) {
		long kib = (bytes + KIBI - 1) / KIBI;
		return kib < 10 * KIBI ? NLS.bind(Messages.exported_kib, kib) : NLS.bind(ExportMessages.mib, kib / KIBI);
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, COPY, Messages.exported_copy, false).setData("org.clusterwright.id", "exported.copy");
		createButton(parent, OPEN, Messages.exported_open, false);
		createButton(parent, IDialogConstants.OK_ID, IDialogConstants.CLOSE_LABEL, true).setData("org.clusterwright.id", "exported.close");
	}

	@Override
	protected void buttonPressed(int id) {
		if (id == COPY) {
			copy();
		} else if (id == OPEN) {
			Program.launch(written.directory().toString());
		} else {
			super.buttonPressed(id);
		}
	}

	/** As sha256sum prints and checks them. */
	private void copy() {
		String text = written.archives().stream().map(a -> a.sha256() + "  " + a.name() + "\n").collect(Collectors.joining())
				+ written.site().map(site -> site.sha256() + "  " + site.name() + "/SHA256SUMS\n").orElse("");
		Clipboard clipboard = new Clipboard(getShell().getDisplay());
		try {
			clipboard.setContents(new Object[] {text}, new Transfer[] {TextTransfer.getInstance()});
		} finally {
			clipboard.dispose();
		}
	}
}
