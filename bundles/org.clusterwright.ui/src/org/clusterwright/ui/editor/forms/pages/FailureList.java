package org.clusterwright.ui.editor.forms.pages;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.whatif.FailureSummary;
import org.clusterwright.core.diagram.whatif.FailureSummary.Weakness;
import org.clusterwright.core.diagram.whatif.Improvement;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.text.XmlEscape;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormSection;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.ui.forms.widgets.FormText;

/** On the Overview page: how many failures are survived, and the others by name, in a row for each change. */
final class FailureList {
	private static final String ID = "org.clusterwright.id";
	private static final int MOST_ROWS = 6;
	private static final int ROW_GAP = 6;
	private static final String WHAT_IF = "org.eclipse.ui.perspectives.showPerspective("
			+ "org.eclipse.ui.perspectives.showPerspective.perspectiveId=org.clusterwright.rcp.whatIf)";

	private final DesignFormPage page;
	private final SummaryHeading heading;
	private final Composite lines;
	private ClusterSnapshot snapshot;
	private List<Improvement> improvements = List.of();

	FailureList(DesignFormPage page, Composite column, Consumer<String> commands) {
		this.page = page;
		Composite whole = page.toolkit().createComposite(column);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(whole);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(whole);
		heading = new SummaryHeading(page, whole, "overview.failures", () -> commands.accept(WHAT_IF));
		lines = page.toolkit().createComposite(whole);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(lines);
		GridLayoutFactory.fillDefaults().numColumns(3).spacing(8, 1).applyTo(lines);
	}

	/** Returns whether anything has changed. */
	boolean show(ClusterSnapshot of, Optional<FailureSummary> summary) {
		snapshot = of;
		List<String> before = texts();
		List<Improvement> all = summary.map(Improvement::withUnavoidable).orElse(List.of());
		improvements = all.stream().limit(MOST_ROWS).toList();
		boolean isRetitled = summary.map(this::showCounts).orElseGet(
				() -> heading.show(OverviewMessages.overview_failures, OverviewMessages.overview_noPrediction));
		if (before.equals(texts())) {
			return isRetitled;
		}
		if (Stream.of(lines.getChildren()).anyMatch(Control::isFocusControl)) {
			heading.setFocus();
		}
		Stream.of(lines.getChildren()).forEach(Control::dispose);
		IntStream.range(0, improvements.size()).forEach(this::addRow);
		return true;
	}

	private boolean showCounts(FailureSummary summary) {
		int others = summary.notSurvived() + summary.uncertain();
		int listed = improvements.stream().flatMap(improvement -> improvement.weaknesses().stream())
				.filter(weakness -> weakness.kind() != Weakness.Kind.NEVER_STARTS).mapToInt(Weakness::cases).sum();
		String remark = others == 0 ? OverviewMessages.overview_allFailures
				: listed < others ? NLS.bind(OverviewMessages.overview_moreFailures, listed, others - listed)
						: NLS.bind(OverviewMessages.overview_otherFailures, others);
		return heading.show(NLS.bind(OverviewMessages.overview_survives, summary.survived(),
				summary.survived() + others), remark);
	}

	private List<String> texts() {
		List<String> texts = new ArrayList<>();
		for (int i = 0; i < improvements.size(); i++) {
			Improvement improvement = improvements.get(i);
			texts.add(improvement.title() + action(i).id());
			improvement.weaknesses().forEach(one -> texts.add(OutcomeBadge.text(one) + one.brief() + one.outcome()));
		}
		return texts;
	}

	/** A row outlives an edit that changes none of its words, so its action is made when it is needed. */
	private ImprovementAction action(int index) {
		return new ImprovementAction(page, snapshot, improvements.get(index));
	}

	/** First a line for each failure, then the change that helps against them. */
	private void addRow(int index) {
		Improvement improvement = improvements.get(index);
		List<Weakness> weaknesses = improvement.weaknesses();
		for (int i = 0; i < weaknesses.size(); i++) {
			Weakness weakness = weaknesses.get(i);
			int first = lines.getChildren().length;
			new OutcomeBadge(lines, weakness);
			String markup = XmlEscape.TEXT.escape(weakness.brief());
			if (i == weaknesses.size() - 1) {
				String change = XmlEscape.TEXT.escape(improvement.title());
				markup += "<br/>" + (improvement.hasAction() ? "<b>" + change + "</b>" : change);
			}
			addText(markup, tip(weakness), improvement.hasAction() ? 1 : 2);
			if (i == 0) {
				if (improvement.hasAction()) {
					addButton(index);
				}
				Stream.of(lines.getChildren()).skip(first)
						.forEach(control -> ((GridData) control.getLayoutData()).verticalIndent = ROW_GAP);
			}
		}
	}

	/** The reason for an unknown outcome quotes the language, and the row has said it in the forms' words. */
	private static String tip(Weakness weakness) {
		return weakness.verdict() == Verdict.UNKNOWN ? "" : weakness.outcome();
	}

	private void addText(String markup, String tip, int columns) {
		FormText text = new FormText(lines, SWT.WRAP | SWT.NO_FOCUS);
		page.toolkit().adapt(text, false, false);
		text.marginHeight = 0;
		text.setText("<form><p>" + markup + "</p></form>", true, false);
		text.setToolTipText(tip.replace("&", "&&"));
		GridDataFactory.fillDefaults().grab(true, false).span(columns, 1)
				.hint(FormSection.characters(text, 30), SWT.DEFAULT).applyTo(text);
	}

	private void addButton(int index) {
		Improvement improvement = improvements.get(index);
		Button button = page.toolkit().createButton(lines, action(index).label(), SWT.PUSH);
		button.setData(ID, "overview." + action(index).id());
		button.addListener(SWT.Selection, _ -> action(index).run());
		button.getAccessible().addAccessibleListener(
				AccessibleListener.getNameAdapter(e -> e.result = button.getText() + ": " + improvement.title()));
		GridDataFactory.swtDefaults().align(SWT.FILL, SWT.END).span(1, improvement.weaknesses().size())
				.applyTo(button);
	}
}
