package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.core.whatif.FailureSummary;
import org.clusterwright.core.whatif.FailureSummary.Weakness;
import org.clusterwright.core.whatif.Improvement;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.XmlEscape;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormSection;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.forms.widgets.FormText;

/** On the Overview page: three counts of failures, and a row for each change that would help against some. */
final class FailureList {
	private static final String ID = "org.clusterwright.id";
	private static final int MOST_ROWS = 5;
	private static final String WHAT_IF = "org.eclipse.ui.perspectives.showPerspective("
			+ "org.eclipse.ui.perspectives.showPerspective.perspectiveId=org.clusterwright.rcp.whatIf)";

	private final DesignFormPage page;
	private final CountTile survived;
	private final CountTile notSurvived;
	private final CountTile uncertain;
	private final Composite lines;
	private final Link all;
	private ClusterSnapshot snapshot;
	private List<Improvement> improvements = List.of();

	FailureList(DesignFormPage page, Composite column, Consumer<String> commands) {
		this.page = page;
		Composite counts = page.toolkit().createComposite(column);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(counts);
		GridLayoutFactory.fillDefaults().numColumns(3).equalWidth(true).applyTo(counts);
		survived = new CountTile(counts, OverviewMessages.overview_survived, Palette::good);
		notSurvived = new CountTile(counts, OverviewMessages.overview_notSurvived, Palette::alarm);
		uncertain = new CountTile(counts, OverviewMessages.overview_uncertain, Palette::caution);
		lines = page.toolkit().createComposite(counts);
		GridDataFactory.fillDefaults().span(3, 1).grab(true, false).applyTo(lines);
		GridLayoutFactory.fillDefaults().numColumns(3).margins(0, 4).spacing(8, 10).applyTo(lines);
		all = new Link(counts, SWT.NONE);
		all.setData(ID, "overview.failures");
		page.toolkit().adapt(all, true, false);
		all.addListener(SWT.Selection, e -> commands.accept(WHAT_IF));
		GridDataFactory.fillDefaults().span(3, 1).grab(true, false).applyTo(all);
	}

	/** Returns whether the lines have changed. */
	boolean show(ClusterSnapshot of, Optional<FailureSummary> summary) {
		snapshot = of;
		survived.show(summary.map(FailureSummary::survived));
		notSurvived.show(summary.map(FailureSummary::notSurvived));
		uncertain.show(summary.map(FailureSummary::uncertain));
		List<String> before = texts();
		List<Weakness> found = summary.map(FailureSummary::weaknesses).orElse(List.of());
		improvements = summary.map(Improvement::of).orElse(List.of()).stream().limit(MOST_ROWS).toList();
		int unlisted = found.stream().mapToInt(Weakness::cases).sum()
				- improvements.stream().mapToInt(Improvement::cases).sum();
		all.setText(summary.isEmpty() ? OverviewMessages.overview_noPrediction
				: unlisted == 0 ? OverviewMessages.overview_allFailures
						: NLS.bind(OverviewMessages.overview_moreFailures, unlisted));
		if (before.equals(texts())) {
			return false;
		}
		if (Stream.of(lines.getChildren()).anyMatch(Control::isFocusControl)) {
			all.setFocus();
		}
		Stream.of(lines.getChildren()).forEach(Control::dispose);
		IntStream.range(0, improvements.size()).forEach(this::addRow);
		return true;
	}

	private List<String> texts() {
		return IntStream.range(0, improvements.size())
				.mapToObj(i -> markup(improvements.get(i)) + tip(improvements.get(i)) + action(i).id()).toList();
	}

	/** A row outlives an edit that changes none of its words, so its action is made when it is needed. */
	private ImprovementAction action(int index) {
		return new ImprovementAction(page, snapshot, improvements.get(index).worst());
	}

	private void addRow(int index) {
		Improvement improvement = improvements.get(index);
		Label icon = page.toolkit().createLabel(lines, "");
		// The rest is advice, which must not look like an error in the design.
		icon.setImage(improvement.worst().kind() == Weakness.Kind.NEVER_STARTS ? Icons.of(Severity.ERROR)
				: page.images().create(Icons.named("fix")));
		GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(icon);
		FormText text = new FormText(lines, SWT.WRAP | SWT.NO_FOCUS);
		page.toolkit().adapt(text, false, false);
		text.marginHeight = 0;
		text.setText(markup(improvement), true, false);
		text.setToolTipText(tip(improvement).replace("&", "&&"));
		GridDataFactory.fillDefaults().grab(true, false).hint(FormSection.characters(text, 40), SWT.DEFAULT)
				.applyTo(text);
		Button button = page.toolkit().createButton(lines, action(index).label(), SWT.PUSH);
		button.setData(ID, "overview." + action(index).id());
		button.addListener(SWT.Selection, e -> action(index).run());
		button.getAccessible().addAccessibleListener(
				AccessibleListener.getNameAdapter(e -> e.result = button.getText() + ": " + improvement.title()));
		GridDataFactory.swtDefaults().align(SWT.FILL, SWT.BEGINNING).applyTo(button);
	}

	private static String tip(Improvement improvement) {
		return improvement.weaknesses().stream().map(weakness -> weakness.title() + ": " + weakness.outcome())
				.collect(Collectors.joining("\n"));
	}

	/** The change is the heading, unless the advice first has to explain the failure. */
	private static String markup(Improvement improvement) {
		Weakness worst = improvement.worst();
		String failure = NLS.bind(sentence(worst), worst.title());
		boolean explains = improvement.title().startsWith(worst.outcome());
		String detail = explains ? improvement.title() : failure;
		int more = improvement.cases() - worst.cases();
		if (more > 0) {
			detail += " " + (more == 1 ? OverviewMessages.overview_oneMore
					: NLS.bind(OverviewMessages.overview_severalMore, more));
		}
		return "<form><p><b>" + XmlEscape.TEXT.escape(explains ? failure : improvement.title()) + "</b><br/>"
				+ XmlEscape.TEXT.escape(detail) + "</p></form>";
	}

	private static String sentence(Weakness weakness) {
		if (weakness.kind() == Weakness.Kind.NEVER_STARTS) {
			return "{0}.";
		}
		return switch (weakness.verdict()) {
			case RACE -> OverviewMessages.overview_ifRace;
			case OUTAGE -> OverviewMessages.overview_ifOutage;
			case BLOCKED -> OverviewMessages.overview_ifBlocked;
			case DATA_AT_RISK -> OverviewMessages.overview_ifDataAtRisk;
			default -> OverviewMessages.overview_ifUnknown;
		};
	}
}
