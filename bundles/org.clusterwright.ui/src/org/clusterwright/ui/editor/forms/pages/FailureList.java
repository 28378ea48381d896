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
import org.clusterwright.core.whatif.FailureSummary.Fix;
import org.clusterwright.core.whatif.FailureSummary.Weakness;
import org.clusterwright.core.whatif.Forecast;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.text.XmlEscape;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignHistory;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormSection;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.forms.widgets.FormText;

/** On the Overview page: three counts of failures, and a line with a fix for each one that is not survived. */
final class FailureList {
	private static final String ID = "org.clusterwright.id";
	private static final int MOST_LINES = 7;
	private static final String WHAT_IF = "org.eclipse.ui.perspectives.showPerspective("
			+ "org.eclipse.ui.perspectives.showPerspective.perspectiveId=org.clusterwright.rcp.whatIf)";

	private final DesignFormPage page;
	private final CountTile survived;
	private final CountTile notSurvived;
	private final CountTile uncertain;
	private final Composite lines;
	private final Link all;
	private ClusterSnapshot snapshot;
	private List<Weakness> weaknesses = List.of();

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
		GridLayoutFactory.fillDefaults().numColumns(3).applyTo(lines);
		all = link(counts, "overview.failures", () -> commands.accept(WHAT_IF));
		GridDataFactory.fillDefaults().span(3, 1).grab(true, false).applyTo(all);
	}

	private Link link(Composite parent, String id, Runnable action) {
		Link link = new Link(parent, SWT.NONE);
		link.setData(ID, id);
		page.toolkit().adapt(link, true, false);
		link.addListener(SWT.Selection, e -> action.run());
		return link;
	}

	/** Returns whether the lines have changed. */
	boolean show(ClusterSnapshot of, Optional<FailureSummary> summary) {
		snapshot = of;
		survived.show(summary.map(FailureSummary::survived));
		notSurvived.show(summary.map(FailureSummary::notSurvived));
		uncertain.show(summary.map(FailureSummary::uncertain));
		List<String> before = texts();
		List<Weakness> found = summary.map(FailureSummary::weaknesses).orElse(List.of());
		weaknesses = found.stream().filter(one -> one.kind() != Weakness.Kind.BEYOND_DESIGN).limit(MOST_LINES).toList();
		int unlisted = cases(found) - cases(weaknesses);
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
		IntStream.range(0, weaknesses.size()).forEach(this::addLine);
		return true;
	}

	private static int cases(List<Weakness> weaknesses) {
		return weaknesses.stream().mapToInt(Weakness::cases).sum();
	}

	private List<String> texts() {
		return weaknesses.stream().map(weakness -> markup(weakness) + weakness.outcome()).toList();
	}

	private void addLine(int index) {
		Weakness weakness = weaknesses.get(index);
		Label icon = page.toolkit().createLabel(lines, "");
		icon.setImage(Icons.of(Forecast.severity(weakness.verdict())));
		GridDataFactory.swtDefaults().align(SWT.BEGINNING, SWT.BEGINNING).applyTo(icon);
		FormText text = new FormText(lines, SWT.WRAP | SWT.NO_FOCUS);
		page.toolkit().adapt(text, false, false);
		text.marginHeight = 0;
		text.setText(markup(weakness), true, false);
		text.setToolTipText(weakness.outcome().replace("&", "&&"));
		GridDataFactory.fillDefaults().grab(true, false).hint(FormSection.characters(text, 40), SWT.DEFAULT)
				.applyTo(text);
		boolean fixes = weakness.fix().isPresent();
		Link link = link(lines, fixes ? "overview.fix" : "overview.show", () -> follow(weaknesses.get(index)));
		link.setText(fixes ? OverviewMessages.overview_fix : OverviewMessages.overview_show);
		GridDataFactory.swtDefaults().align(SWT.END, SWT.BEGINNING).applyTo(link);
	}

	private String markup(Weakness weakness) {
		String title = weakness.words().stream()
				.map(word -> (word.isName() ? "<b>%s</b>" : "%s").formatted(XmlEscape.TEXT.escape(word.text())))
				.collect(Collectors.joining(" "));
		int index = weaknesses.indexOf(weakness);
		boolean isRepeated = index > 0 && weakness.fix().isPresent()
				&& weaknesses.get(index - 1).fix().equals(weakness.fix());
		String advice = isRepeated ? OverviewMessages.overview_sameFix
				: weakness.fix().map(fix -> fix.title() + ".").orElse(weakness.advice());
		return "<form><p>" + NLS.bind(sentence(weakness), title) + " " + XmlEscape.TEXT.escape(advice) + "</p></form>";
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

	private void follow(Weakness weakness) {
		String text = snapshot.design().text();
		weakness.fix().ifPresentOrElse(fix -> apply(fix, text),
				() -> snapshot.root().flatMap(weakness.element()::find).ifPresent(element -> page.editor()
						.select(element, ElementsInText.place(element, text).orElse(Place.START))));
	}

	private void apply(Fix fix, String text) {
		page.editor().session().ifPresent(session -> session.rewrite(
				now -> now.equals(text) ? fix.edit() : new EditResult.Rejected(List.of(), Messages.fix_stale),
				result -> {
					if (page.told(result)) {
						DesignHistory.name(page.editor().document(), fix.title());
					}
				}));
	}
}
