package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.CellText;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;

/** What is wrong with the whole design, worst first. Enter or a double click goes to the place. */
final class FindingsTable {
	private static final int LINES = 6;
	/** The summary counts them all. */
	private static final int MOST = 100;
	private static final int ICON = 36;

	private final FormSection section;
	private final Label summary;
	private final Table table;
	private List<Finding> shown = List.of();

	FindingsTable(FormSection section) {
		this.section = section;
		summary = section.note("");
		summary.setData("org.clusterwright.id", section.page().key() + ".findingsSummary");
		table = section.toolkit().createTable(section.grid(), SWT.SINGLE | SWT.FULL_SELECTION | SWT.V_SCROLL | SWT.BORDER);
		table.setData("org.clusterwright.id", section.page().key() + ".findings");
		table.setToolTipText(OverviewMessages.overview_findingsTip);
		FormSection.wide(table);
		GridData data = (GridData) table.getLayoutData();
		data.heightHint = LINES * table.getItemHeight();
		data.widthHint = FormSection.characters(table, 40);
		TableColumn column = new TableColumn(table, SWT.NONE);
		table.addListener(SWT.Resize, e -> {
			column.setWidth(table.getClientArea().width);
			fill();
		});
		table.addListener(SWT.DefaultSelection, e -> section.page().editor().showProblem(shown.get(table.getSelectionIndex())));
	}

	private void fill() {
		GC gc = new GC(table);
		for (int i = 0; i < table.getItemCount(); i++) {
			Finding finding = shown.get(i);
			String line = NLS.bind(OverviewMessages.overview_findingLine, finding.place().line(), finding.message());
			table.getItem(i).setImage(Icons.of(finding.severity()));
			table.getItem(i).setText(CellText.wrapped(gc, line, table.getClientArea().width - ICON));
		}
		gc.dispose();
	}

	void show(FormState state) {
		List<Finding> next = state.findings().all().stream().sorted((a, b) -> a.severity().compareTo(b.severity())).toList();
		if (next.equals(shown) && !summary.getText().isEmpty()) {
			return;
		}
		shown = next;
		summary.setText(next.isEmpty() ? OverviewMessages.overview_noFindings : NLS.bind(OverviewMessages.overview_someFindings, next.size()));
		// The first text comes before the page has its width.
		summary.getDisplay().asyncExec(() -> {
			if (!summary.isDisposed() && summary.computeSize(summary.getSize().x, SWT.DEFAULT).y != summary.getSize().y) {
				section.page().getManagedForm().reflow(true);
			}
		});
		int selected = table.getSelectionIndex();
		int top = table.getTopIndex();
		table.setItemCount(Math.min(MOST, next.size()));
		fill();
		if (selected >= 0 && selected < next.size()) {
			table.select(selected);
		}
		table.setTopIndex(top);
	}
}
