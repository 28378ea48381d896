package org.clusterwright.ui.imports;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.jface.dialogs.InputDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.dnd.Clipboard;
import org.eclipse.swt.dnd.TextTransfer;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.DirectoryDialog;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;

/** What to import, whose files they are, and where they go. Each source is read as soon as it is added. */
final class SourcesPage extends ImportPage {

	private final List<String> dropped;
	private Text location;
	private Button add;
	private Button assign;
	private Button remove;
	private Button legacy;
	private Combo stack;
	private Table table;
	private Label summary;
	private Label doubts;
	private int pastes;
	/** The last typed source, if it could not be read. It stays in the field, and its correction replaces it. */
	private Optional<Source> mistyped = Optional.empty();

	SourcesPage(ImportModel model, List<String> dropped) {
		super("sources", Messages.sources_title, Messages.sources_description, model);
		this.dropped = dropped;
	}

	@Override
	void fill(Composite area) {
		Composite grid = stretched(new Composite(area, SWT.NONE));
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(grid);
		locationRow(grid);
		legacy = button(grid, SWT.CHECK, Messages.sources_legacy, "legacy", this::retryHosts);
		((GridData) legacy.getLayoutData()).horizontalSpan = 3;
		sourceTable(grid);
		buttons(grid);
		stackRow(area);
		summary = paragraph(area, "summary");
		doubts = paragraph(area, "doubts");
		model.open.ifPresent(design -> targets(area, design));
		acceptPaste(area);
		FileDrop.accept(area, paths -> later(() -> add(paths)));
		show();
		later(() -> add(dropped));
	}

	private void locationRow(Composite grid) {
		new Label(grid, SWT.NONE).setText(Messages.sources_location);
		location = identified(new Text(grid, SWT.BORDER), "location");
		location.setMessage(Messages.sources_hint);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(1, SWT.DEFAULT).applyTo(location);
		location.addListener(SWT.Modify, e -> enable());
		location.addListener(SWT.Verify, e -> {
			String entered = e.text;
			if (ImportSources.isContent(entered)) {
				e.doit = false;
				later(() -> addText(entered));
			}
		});
		location.addListener(SWT.Traverse, e -> {
			if (e.detail == SWT.TRAVERSE_RETURN && add.isEnabled()) {
				e.doit = false;
				later(this::addTyped);
			}
		});
		add = button(grid, SWT.PUSH, Messages.sources_add, "add", this::addTyped);
	}

	private void stackRow(Composite area) {
		Composite row = new Composite(area, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(row);
		new Label(row, SWT.NONE).setText(Messages.sources_stack);
		stack = identified(new Combo(row, SWT.READ_ONLY), "stack");
		stack.setItems(StackName.all());
		stack.add(Messages.sources_detect, 0);
		stack.select(0);
		stack.addListener(SWT.Selection, e -> later(() -> read(Messages.sources_importing, model.reading::sources)));
	}

	private void sourceTable(Composite grid) {
		table = table(grid, SWT.MULTI, "sources");
		((GridData) table.getParent().getLayoutData()).horizontalSpan = 2;
		column(table, Messages.column_source, 5);
		column(table, Messages.column_node, 3);
		column(table, Messages.column_found, 2);
		table.addListener(SWT.Selection, e -> enable());
		table.addListener(SWT.MouseDoubleClick, e -> assign());
		table.addListener(SWT.KeyDown, e -> {
			if (e.keyCode == SWT.DEL) {
				remove();
			} else if (e.keyCode == SWT.F2) {
				assign();
			}
		});
	}

	private void buttons(Composite grid) {
		Composite column = new Composite(grid, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(column);
		GridDataFactory.fillDefaults().applyTo(column);
		button(column, SWT.PUSH, Messages.sources_paste, "paste", this::paste);
		button(column, SWT.PUSH, Messages.sources_folder, "folder", () -> add(Stream.ofNullable(new DirectoryDialog(getShell()).open()).toList()));
		button(column, SWT.PUSH, Messages.sources_files, "browse", this::browse);
		assign = button(column, SWT.PUSH, Messages.sources_assign, "assign", this::assign);
		remove = button(column, SWT.PUSH, Messages.sources_remove, "remove", this::remove);
	}

	private void targets(Composite area, EditedDesign design) {
		GridDataFactory.fillDefaults().applyTo(new Label(area, SWT.SEPARATOR | SWT.HORIZONTAL));
		button(area, SWT.RADIO, Messages.sources_new, "new", () -> setMerging(false)).setSelection(true);
		button(area, SWT.RADIO, NLS.bind(Messages.sources_merge, design.name().replace("&", "&&")), "merge", () -> setMerging(true));
	}

	private void setMerging(boolean merging) {
		model.merging = merging;
		offerFinish();
		getContainer().updateButtons();
	}

	private void offerFinish() {
		if (!model.hasNewDesign()) {
			setMessage(null);
		} else if (model.isClean()) {
			setMessage(NLS.bind(Messages.sources_clean, model.suggestedFile()));
		} else {
			setMessage(model.design().notes().stream().anyMatch(ImportModel::needsAttention) ? Messages.sources_incomplete
					: Messages.sources_errors, WARNING);
		}
	}

	@Override
	void enter() {
		location.setFocus();
	}

	private void browse() {
		FileDialog dialog = new FileDialog(getShell(), SWT.OPEN | SWT.MULTI);
		if (dialog.open() != null) {
			add(Stream.of(dialog.getFileNames()).map(name -> Path.of(dialog.getFilterPath()).resolve(name).toString()).toList());
		}
	}

	/** The field for a path pastes by itself. */
	private void acceptPaste(Control control) {
		if (control instanceof Composite parent && parent.getChildren().length > 0) {
			Stream.of(parent.getChildren()).forEach(this::acceptPaste);
			return;
		}
		control.addListener(SWT.KeyDown, e -> {
			int key = e.stateMask | e.keyCode;
			if (control != location && (key == (SWT.MOD1 | 'v') || key == (SWT.SHIFT | SWT.INSERT))) {
				e.doit = false;
				later(this::paste);
			}
		});
	}

	private void paste() {
		Clipboard clipboard = new Clipboard(getShell().getDisplay());
		String text = (String) clipboard.getContents(TextTransfer.getInstance());
		clipboard.dispose();
		if (text == null || text.isBlank()) {
			setMessage(Messages.sources_nothingToPaste, INFORMATION);
		} else {
			addText(text);
		}
	}

	private void addText(String text) {
		String name = NLS.bind(Messages.sources_pasted, ++pastes);
		List<Source> kept = model.reading.sources();
		read(Messages.sources_importing, () -> Stream.concat(kept.stream(), Stream.of(Source.paste(name, text))).toList());
	}

	private void addTyped() {
		String typed = location.getText().strip();
		if (ImportSources.isContent(typed)) {
			location.setText("");
			addText(typed);
			return;
		}
		String wanted = SshSource.isRemote(typed) ? typed : NewFile.expanded(typed).getAbsolutePath();
		if (add(model.reading.sources().stream().filter(s -> !mistyped.equals(Optional.of(s))).toList(), List.of(wanted))) {
			mistyped = model.reading.sources().stream().filter(s -> s.location().equals(wanted) && s.problem().isPresent()).findFirst();
			if (mistyped.isEmpty()) {
				location.setText("");
			}
		}
		location.setFocus();
	}

	private void retryHosts() {
		add(model.reading.sources().stream().filter(s -> s.problem().isPresent()).map(Source::location).filter(SshSource::isRemote).toList());
	}

	private void add(List<String> locations) {
		add(model.reading.sources(), locations);
	}

	/** Adding a source again reads it again. */
	private boolean add(List<Source> kept, List<String> locations) {
		Map<String, Source> sources = new LinkedHashMap<>();
		kept.forEach(source -> sources.put(source.location(), source));
		boolean allowLegacy = legacy.getSelection();
		Shell shell = getShell();
		return !locations.isEmpty() && read(NLS.bind(Messages.sources_reading, String.join(", ", locations)), () -> {
			locations.forEach(l -> sources.merge(l, Source.read(l, allowLegacy, shell), (old, fresh) -> fresh.ownedBy(old.node())));
			return List.copyOf(sources.values());
		});
	}

	private void assign() {
		List<Source> selected = selected();
		if (selected.isEmpty()) {
			return;
		}
		InputDialog dialog = new InputDialog(getShell(), Messages.assign_title, Messages.assign_message, selected.getFirst().node().orElse(""),
				name -> name.strip().matches("([A-Za-z0-9][A-Za-z0-9._-]*)?") ? null : Messages.assign_invalid);
		if (dialog.open() == Window.OK) {
			Optional<String> owner = Optional.of(dialog.getValue().strip()).filter(name -> !name.isEmpty());
			read(Messages.sources_importing, model.reading.sources().stream().map(s -> selected.contains(s) ? s.ownedBy(owner) : s)::toList);
		}
	}

	private void remove() {
		List<Source> selected = selected();
		read(Messages.sources_importing, model.reading.sources().stream().filter(s -> !selected.contains(s))::toList);
	}

	private List<Source> selected() {
		return Stream.of(table.getSelection()).map(item -> (Source) item.getData()).toList();
	}

	private boolean read(String task, Supplier<List<Source>> sources) {
		Optional<StackName> chosen = StackName.of(stack.getText());
		Optional<Reading> result = inBackground(task, () -> Reading.of(sources.get(), chosen));
		result.ifPresent(reading -> {
			model.reading = reading;
			show();
		});
		return result.isPresent();
	}

	private void show() {
		Reading reading = model.reading;
		table.removeAll();
		reading.sources().forEach(this::show);
		table.select(table.getItemCount() - 1);
		say(summary, reading.design().isPresent() ? summary(reading) : reading.refusal().orElse(Messages.sources_empty));
		say(doubts, reading.design().map(SourcesPage::doubts).orElse(""));
		offerFinish();
		setErrorMessage(reading.refusal().map(why -> NLS.bind(Messages.sources_refused, why)).orElse(null));
		setPageComplete(reading.design().isPresent());
		enable();
	}

	private void show(Source source) {
		List<FoundFile> files = model.reading.design().map(d -> source.filesIn(d).stream().map(ImportedFile::file).toList()).orElse(source.files());
		String nodes = source.node().orElseGet(() -> files.stream().flatMap(f -> f.node().stream()).distinct().collect(Collectors.joining(", ")));
		String found = source.problem().isPresent() ? Messages.sources_unreadable : ImportTexts.format(Messages.sources_count, files.size());
		TableItem item = row(table, source, source.location(), nodes.isEmpty() && !files.isEmpty() ? Messages.sources_noNode : nodes, found);
		if (files.isEmpty() || source.files().stream().anyMatch(f -> f.problem().isPresent())) {
			item.setImage(Icons.of(source.problem().isPresent() ? Severity.ERROR : Severity.WARNING));
		}
	}

	private static String summary(Reading reading) {
		return ImportTexts.format(Messages.sources_summary, reading.cluster(), reading.nodes().size(), String.join(", ", reading.nodes()));
	}

	/** What was guessed, and what the sources lack. */
	private static String doubts(ImportedDesign design) {
		List<String> lines = new ArrayList<>();
		design.stack().filter(choice -> choice.guessed() || choice.versions().isPresent()).ifPresent(choice -> lines
				.add(NLS.bind(choice.guessed() ? Messages.sources_guessed : Messages.sources_chosen, choice.name(), choice.reason())));
		design.missingParts().forEach(message -> lines.add(message + "."));
		return String.join("\n", lines);
	}

	private void enable() {
		add.setEnabled(!location.getText().isBlank());
		assign.setEnabled(table.getSelectionCount() > 0);
		remove.setEnabled(table.getSelectionCount() > 0);
	}
}
