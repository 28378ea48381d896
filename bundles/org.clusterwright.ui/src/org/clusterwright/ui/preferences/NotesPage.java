package org.clusterwright.ui.preferences;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Explanations;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Preferences;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.core.resources.IncrementalProjectBuilder;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.preference.PreferencePage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.IEditorReference;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.IWorkbenchPreferencePage;
import org.eclipse.ui.IWorkbenchWindow;

/** Preferences &gt; Clusterwright &gt; Notes: which notes the desktop shows. */
public final class NotesPage extends PreferencePage implements IWorkbenchPreferencePage {
	private IWorkbench workbench;
	private Button show;
	private Table table;

	@Override
	public void init(IWorkbench theWorkbench) {
		workbench = theWorkbench;
	}

	@Override
	protected Control createContents(Composite parent) {
		initializeDialogUnits(parent);
		Composite page = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(page);
		show = new Button(page, SWT.CHECK);
		show.setText(Messages.notes_show);
		show.setData("org.clusterwright.id", "notes.show");
		show.addListener(SWT.Selection, e -> table.setEnabled(show.getSelection()));
		table = new Table(page, SWT.CHECK | SWT.BORDER | SWT.V_SCROLL);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, convertHeightInCharsToPixels(6)).applyTo(table);
		Stream.of(Code.values()).filter(code -> code.severity() == Severity.INFO).map(Code::id).sorted().forEach(id -> new TableItem(table, SWT.NONE).setText(id));
		Text meaning = new Text(page, SWT.READ_ONLY | SWT.WRAP | SWT.V_SCROLL);
		meaning.setText(Messages.notes_hint);
		GridDataFactory.fillDefaults().hint(1, convertHeightInCharsToPixels(4)).applyTo(meaning);
		table.addListener(SWT.Selection, e -> Code.of(((TableItem) e.item).getText()).ifPresent(code -> meaning.setText(Explanations.of(code).meaning())));
		load(Preferences.hiddenNotes());
		return page;
	}

	private void load(List<String> hidden) {
		show.setSelection(!hidden.contains(Preferences.ALL));
		table.setEnabled(show.getSelection());
		Stream.of(table.getItems()).forEach(item -> item.setChecked(!hidden.contains(item.getText())));
	}

	@Override
	protected void performDefaults() {
		load(List.of());
	}

	@Override
	public boolean performOk() {
		Stream<String> unchecked = Stream.of(table.getItems()).filter(item -> !item.getChecked()).map(TableItem::getText);
		List<String> hidden = Stream.concat(unchecked, show.getSelection() ? Stream.empty() : Stream.of(Preferences.ALL)).toList();
		if (!hidden.equals(Preferences.hiddenNotes())) {
			Preferences.node().put(Preferences.HIDDEN_NOTES, String.join(" ", hidden));
			Preferences.save();
			recheck();
		}
		return true;
	}

	private void recheck() {
		for (IWorkbenchWindow window : workbench.getWorkbenchWindows()) {
			for (IEditorReference editor : window.getActivePage().getEditorReferences()) {
				EditedDesign.of(editor.getEditor(false)).flatMap(EditedDesign::session).ifPresent(ClusterSession::refresh);
			}
		}
		Job.createSystem(getTitle(), (ICoreRunnable) monitor -> ResourcesPlugin.getWorkspace().build(IncrementalProjectBuilder.FULL_BUILD, monitor)).schedule();
	}
}
