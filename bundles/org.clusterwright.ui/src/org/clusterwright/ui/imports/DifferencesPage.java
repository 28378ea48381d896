package org.clusterwright.ui.imports;

import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.merge.DesignMerge;
import org.clusterwright.core.imports.merge.DesignMerge.Merged;
import org.clusterwright.core.imports.merge.Difference;
import org.clusterwright.core.imports.merge.DifferingPart;
import org.clusterwright.core.imports.merge.Mismatch;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.AffectedStorage;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.EditedDesign;
import org.clusterwright.ui.preview.DiffText;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.IPath;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.text.IDocument;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;

/** The differences between the open design and the sources, each taken or left, with a preview of the edit. */
final class DifferencesPage extends ImportPage {
	private static final int VALUES_SHOWN = 3;

	private static final int MOST_MISMATCHES = 100;

	private Table table;
	private StyledText details;
	private StyledText preview;
	private Composite passwordsArea;
	private PasswordsRow passwords;
	private Composite content;
	private Label empty;
	private final StackLayout stack = new StackLayout();
	private Reading compared;
	private DesignMerge merge;
	/** Empty while the edit for the ticked differences is being worked out. */
	private Optional<Merged> merged = Optional.empty();

	DifferencesPage(ImportModel model) {
		super("differences", Messages.differences_title, Messages.differences_description, model);
	}

	@Override
	void fill(Composite area) {
		Composite pages = stretched(new Composite(area, SWT.NONE));
		pages.setLayout(stack);
		empty = identified(new Label(pages, SWT.WRAP | SWT.CENTER), "noDifferences");
		content = new Composite(pages, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(content);
		SashForm rows = stretched(new SashForm(content, SWT.VERTICAL));
		list(rows);
		SashForm below = new SashForm(rows, SWT.HORIZONTAL);
		details = CodePane.readOnly(below, SWT.WRAP, "details");
		preview = CodePane.readOnly(below, SWT.H_SCROLL, "preview");
		preview.setFont(JFaceResources.getTextFont());
		below.setWeights(2, 3);
		passwordsArea = NewFile.grid(content);
		passwords = new PasswordsRow(passwordsArea, this::validate);
	}

	private void list(Composite parent) {
		Composite grid = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(grid);
		table = table(grid, SWT.SINGLE | SWT.CHECK, "differences");
		((GridData) table.getParent().getLayoutData()).verticalSpan = 3;
		column(table, Messages.column_difference, 5);
		column(table, Messages.column_design, 2);
		column(table, Messages.column_sources, 2);
		table.addListener(SWT.Selection, e -> {
			TableItem item = (TableItem) e.item;
			select(item);
			if (e.detail == SWT.CHECK) {
				tick(item.getChecked(), item);
			}
		});
		button(grid, SWT.PUSH, Messages.differences_all, "takeAll", () -> tick(true, table.getItems()));
		button(grid, SWT.PUSH, Messages.differences_none, "leaveAll", () -> tick(false, table.getItems()));
	}

	@Override
	void enter() {
		if (compared != model.reading) {
			setPageComplete(false);
			later(this::compare);
		} else {
			later(table::setFocus);
		}
	}

	private void compare() {
		String text = model.open.orElseThrow().document().get();
		ImportedDesign found = model.design();
		showInstead("");
		setMessage(null);
		setErrorMessage(null);
		setPageComplete(false);
		inBackground(Messages.differences_comparing, () -> new DesignMerge(DesignServices.language(), text, found))
				.ifPresentOrElse(this::show, () -> showInstead(Messages.differences_notCompared));
	}

	private void showInstead(String text) {
		stack.topControl = empty;
		say(empty, "\n\n" + text);
	}

	private void show(DesignMerge result) {
		merge = result;
		compared = model.reading;
		table.removeAll();
		merge.differences().forEach(this::show);
		if (table.getItemCount() == 0) {
			showInstead(ImportTexts.format(Messages.differences_equal, model.design().files().size() - merge.unassigned().size()));
		} else {
			stack.topControl = content;
			content.getParent().layout();
			select(table.getItem(0));
			later(table::setFocus);
		}
		tick(false);
	}

	private void show(Difference difference) {
		TableItem item = row(table, difference, difference.title(), values(difference, m -> differing(m.design(), m.found())), values(difference, m -> differing(m.found(), m.design())));
		if (!difference.takeable()) {
			item.setImage(Icons.of(Severity.WARNING));
		}
	}

	private static Optional<String> differing(Optional<String> value, Optional<String> other) {
		return value.map(v -> other.map(o -> DifferingPart.of(v, o)).orElse(v));
	}

	private static String values(Difference difference, Function<Mismatch, Optional<String>> side) {
		Set<String> seen = new HashSet<>();
		List<String> values = difference.mismatches().stream().map(side).filter(Optional::isPresent).map(v -> value(v))
				.filter(v -> seen.add(v.toLowerCase(Locale.ROOT))).toList();
		String first = values.isEmpty() ? Messages.differences_unset : values.stream().limit(VALUES_SHOWN).collect(Collectors.joining(", "));
		return values.size() > VALUES_SHOWN ? NLS.bind(Messages.differences_values, first, values.size() - VALUES_SHOWN) : first;
	}

	private static String value(Optional<String> value) {
		return value.map(v -> v.isEmpty() ? Messages.differences_set : v).orElse(Messages.differences_unset);
	}

	private void select(TableItem item) {
		table.setSelection(item);
		Difference difference = (Difference) item.getData();
		details.setText(difference.takeable() ? "" : Messages.differences_byHand + "\n");
		if (!difference.alsoChanges().isEmpty()) {
			section(Messages.differences_also, difference.alsoChanges().stream());
		}
		difference.mismatches().stream().limit(MOST_MISMATCHES).collect(Collectors.groupingBy(Mismatch::file, LinkedHashMap::new, Collectors.toList())).forEach(
				(file, own) -> section(ImportTexts.name(file), own.stream().map(m -> m.key() + ": " + value(m.design()) + " \u2192 " + value(m.found()))));
		if (difference.mismatches().size() > MOST_MISMATCHES) {
			details.append(NLS.bind(Messages.more, difference.mismatches().size() - MOST_MISMATCHES));
		}
	}

	private void section(String heading, Stream<String> lines) {
		int start = details.getCharCount();
		details.append(lines.collect(Collectors.joining("\n", heading + "\n", "\n")));
		details.setStyleRange(new StyleRange(start, heading.length(), null, null, SWT.BOLD));
	}

	private void tick(boolean take, TableItem... items) {
		Stream.of(items).forEach(item -> item.setChecked(take && ((Difference) item.getData()).takeable()));
		List<Difference> taken = taken();
		DesignMerge asked = merge;
		merged = Optional.empty();
		setPageComplete(false);
		Job.createSystem(Messages.differences_comparing, (ICoreRunnable) monitor -> {
			Merged result = asked.take(taken);
			later(() -> {
				if (asked == merge && taken.equals(taken())) {
					show(result);
				}
			});
		}).schedule();
	}

	private List<Difference> taken() {
		return Stream.of(table.getItems()).filter(TableItem::getChecked).map(item -> (Difference) item.getData()).toList();
	}

	private void show(Merged result) {
		merged = Optional.of(result);
		if (result.text().equals(merge.text())) {
			preview.setText(Messages.differences_nothingTaken);
		} else {
			DiffText.show(preview, merge.text(), result.text());
		}
		File design = model.open.flatMap(EditedDesign::file).map(IFile::getLocation).map(IPath::toFile).orElseGet(() -> NewFile.expanded("~/imported"));
		passwords.offer(result.passwords(), design);
		Controls.show(passwordsArea, !result.passwords().isEmpty());
		content.layout();
		validate();
	}

	private void validate() {
		merged.ifPresent(result -> {
			Optional<String> problem = result.edit() instanceof EditResult.Rejected rejected ? Optional.of(rejected.reason()) : passwords.problem();
			setMessage(warning(result).orElse(null), WARNING);
			setErrorMessage(problem.orElse(null));
			setPageComplete(problem.isEmpty());
		});
	}

	private Optional<String> warning(Merged result) {
		if (merge.isForeign() && result.errors().isEmpty()) {
			return Optional.of(Messages.differences_foreign);
		}
		return result.errors().stream().findFirst().map(f -> ImportTexts.format(Messages.differences_errors, result.errors().size(), f.message()))
				.or(() -> merge.unassigned().stream().findFirst()
						.map(f -> ImportTexts.format(Messages.differences_unassigned, merge.unassigned().size(), ImportTexts.name(f))));
	}

	/** Applies the edit as one undo step. */
	boolean finish() throws IOException {
		IDocument document = model.open.orElseThrow().document();
		if (!document.get().equals(merge.text())) {
			// The editor has reloaded a file that changed on disk.
			MessageDialog.openInformation(getShell(), Messages.window, Messages.differences_stale);
			compare();
			return false;
		}
		if (!(merged.orElseThrow().edit() instanceof EditResult.Edited edit) || !AffectedStorage.isAllowed(getShell(), edit.affected())) {
			return false;
		}
		passwords.save();
		DocumentEdit.apply(document, edit.replacements());
		model.open.map(EditedDesign::part).ifPresent(editor -> editor.getSite().getPage().activate(editor));
		return true;
	}
}
