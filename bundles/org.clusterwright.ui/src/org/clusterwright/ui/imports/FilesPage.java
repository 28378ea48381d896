package org.clusterwright.ui.imports;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.ui.ISharedImages;
import org.eclipse.ui.PlatformUI;

/** What became of each file, with the files that need attention first. */
final class FilesPage extends ImportPage {

	private static final int MOST_NOTES = 200;

	private Table files;
	private StyledText details;
	private Map<String, List<ImportNote>> notes = Map.of();

	FilesPage(ImportModel model) {
		super("files", Messages.files_title, Messages.files_description, model);
	}

	@Override
	void fill(Composite area) {
		SashForm sash = stretched(new SashForm(area, SWT.VERTICAL));
		files = table(sash, SWT.SINGLE, "files");
		column(files, Messages.column_file, 3);
		column(files, Messages.column_node, 2);
		column(files, Messages.column_lines, 7);
		files.addListener(SWT.Selection, e -> select(files.indexOf((TableItem) e.item)));
		files.addListener(SWT.MouseDoubleClick, e -> getContainer().showPage(getNextPage()));
		details = CodePane.readOnly(sash, SWT.WRAP, "notes");
		sash.setWeights(7, 3);
	}

	@Override
	void enter() {
		notes = model.design().notes().stream().collect(Collectors.groupingBy(ImportNote::file, LinkedHashMap::new, Collectors.toList()));
		Set<String> skipped = new LinkedHashSet<>(notes.keySet());
		model.files().forEach(f -> skipped.remove(f.file().name()));
		files.removeAll();
		skipped.forEach(name -> row(files, name, name.substring(name.lastIndexOf('/') + 1), "", Messages.files_skipped).setImage(Icons.of(Severity.WARNING)));
		model.files().stream().sorted(Comparator.comparing(f -> severity(f).map(Severity::ordinal).orElse(Integer.MAX_VALUE))).forEach(this::show);
		long troubled = skipped.size() + model.files().stream().filter(f -> severity(f).equals(Optional.of(Severity.WARNING))).count();
		setMessage(troubled == 0 ? null : ImportTexts.format(Messages.files_attention, troubled), WARNING);
		select(Math.max(0, Stream.of(files.getItems()).map(TableItem::getData).toList().indexOf(model.file)));
		files.setFocus();
	}

	private Optional<Severity> severity(ImportedFile file) {
		return Optional.ofNullable(notes.get(file.file().name())).map(own -> own.stream()
				.anyMatch(ImportModel::needsAttention) ? Severity.WARNING : Severity.INFO);
	}

	private void show(ImportedFile file) {
		String counts = List.of(Outcome.values()).reversed().stream().filter(o -> file.count(o) > 0).map(o -> file.count(o) + " " + o.label())
				.collect(Collectors.joining(", "));
		TableItem item = row(files, file.file().name(), file.file().fileName(), file.file().node().orElse(""), counts.isEmpty() ? Messages.files_empty : counts);
		item.setImage(severity(file).map(Icons::of).orElseGet(() -> PlatformUI.getWorkbench().getSharedImages().getImage(ISharedImages.IMG_OBJ_FILE)));
	}

	private void select(int index) {
		files.setSelection(index);
		model.file = (String) files.getItem(index).getData();
		List<ImportNote> own = notes.getOrDefault(model.file, List.of());
		String text = own.isEmpty() ? Messages.files_clean : own.stream().limit(MOST_NOTES).map(FilesPage::text).collect(Collectors.joining("\n"));
		details.setText(model.file + "\n" + text + (own.size() > MOST_NOTES ? "\n" + NLS.bind(Messages.more, own.size() - MOST_NOTES) : ""));
		details.setStyleRange(new StyleRange(0, model.file.length(), null, null, SWT.BOLD));
	}

	private static String text(ImportNote note) {
		return "\u2022 " + (note.place().length() == 0 ? note.text() : NLS.bind(Messages.files_note, note.place().line(), note.text()));
	}
}
