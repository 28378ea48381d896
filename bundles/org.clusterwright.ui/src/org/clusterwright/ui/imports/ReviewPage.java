package org.clusterwright.ui.imports;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.core.imports.DesignSources;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.core.imports.ImportedLine;
import org.clusterwright.core.imports.ImportedLine.Outcome;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.preview.PaneColours;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Color;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;

/** The original files beside the design. The caret on either side highlights the matching lines on the other. */
final class ReviewPage extends ImportPage {

	private static final int MOST_NAMES = 4;

	private List<ImportedFile> files = List.of();
	private ImportedFile file;
	private Map<Integer, ImportedLine> lines = Map.of();
	private Combo chooser;
	private CodePane original;
	private CodePane design;
	private Label explanation;

	ReviewPage(ImportModel model) {
		super("review", Messages.review_title, Messages.review_description, model);
	}

	@Override
	void fill(Composite area) {
		Composite sides = stretched(new Composite(area, SWT.NONE));
		GridLayoutFactory.fillDefaults().numColumns(2).equalWidth(true).applyTo(sides);
		Composite head = new Composite(sides, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).applyTo(head);
		GridDataFactory.fillDefaults().applyTo(head);
		new Label(head, SWT.NONE).setText(Messages.review_original);
		chooser = identified(new Combo(head, SWT.READ_ONLY), "file");
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(chooser);
		chooser.addListener(SWT.Selection, e -> open(files.get(chooser.getSelectionIndex())));
		new Label(sides, SWT.NONE).setText(Messages.review_design);
		original = new CodePane(sides, "original", this::fromOriginal);
		design = new CodePane(sides, "design", this::fromDesign);
		explanation = paragraph(area, "explanation");
		((GridData) explanation.getLayoutData()).heightHint = convertHeightInCharsToPixels(2);
	}

	@Override
	void enter() {
		files = model.files();
		chooser.setItems(files.stream().map(f -> ImportTexts.name(f.file())).toArray(String[]::new));
		design.showDesign(model.design().text());
		open(files.stream().filter(f -> f.file().name().equals(model.file)).findFirst().orElse(files.getFirst()));
		chooser.requestLayout(); // an empty combo box is too low for a large font
		original.setFocus();
	}

	/** Starts at the line that needs the most attention. */
	private void open(ImportedFile next) {
		show(next);
		int line = next.lines().stream().max(Comparator.comparing(ImportedLine::outcome)).map(l -> l.place().line()).orElse(1);
		original.reveal(line);
		fromOriginal(line);
	}

	private void show(ImportedFile next) {
		if (next != file) {
			file = next;
			lines = next.lines().stream().collect(Collectors.toMap(l -> l.place().line(), l -> l));
			original.showFile(next.file());
		}
		model.file = next.file().name();
		chooser.select(files.indexOf(next));
	}

	private void fromOriginal(int number) {
		Optional<ImportedLine> line = Optional.ofNullable(lines.get(number));
		Optional<Integer> target = line.flatMap(ImportedLine::design).map(Place::line);
		target.ifPresent(design::reveal);
		highlight(Set.of(number), target.orElse(0));
		say(explanation, line.map(l -> ImportTexts.of(l.outcome()) + " \u2013 " + l.explanation()).orElse(Messages.review_noSetting));
	}

	private void fromDesign(int number) {
		List<DesignSources.Link> links = DesignSources.of(model.design(), number);
		Optional<DesignSources.Link> link = links.stream().filter(l -> l.file() == file).findFirst().or(() -> links.stream().findFirst());
		link.ifPresent(l -> {
			show(l.file());
			original.reveal(l.lines().getFirst());
		});
		highlight(link.map(l -> Set.copyOf(l.lines())).orElse(Set.of()), number);
		String names = links.stream().limit(MOST_NAMES).map(l -> ImportTexts.name(l.file().file())).collect(Collectors.joining(", "));
		String more = links.size() > MOST_NAMES ? " " + NLS.bind(Messages.more, links.size() - MOST_NAMES) : "";
		say(explanation, links.isEmpty() ? Messages.review_noSource : NLS.bind(Messages.review_from, names + more));
	}

	private void highlight(Set<Integer> inOriginal, int inDesign) {
		original.highlight(line -> inOriginal.contains(line) ? PaneColours.made() : lines.containsKey(line) ? colour(lines.get(line).outcome()) : null);
		design.highlight(line -> line == inDesign ? PaneColours.made() : null);
	}

	private static Color colour(Outcome outcome) {
		return switch (outcome) {
			case CONTRADICTED, LEFT_OUT -> PaneColours.removed();
			case KEPT_RAW -> PaneColours.added();
			case UNDERSTOOD, DERIVED, LEFT_ALONE -> null;
		};
	}
}
