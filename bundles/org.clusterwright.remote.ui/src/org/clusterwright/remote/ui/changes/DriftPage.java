package org.clusterwright.remote.ui.changes;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.clusterwright.apply.drift.Adoption;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.core.editing.session.DocumentEdit;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;

/** Where the cluster differs from its design. A difference can be adopted into the design, or put back by a plan. */
final class DriftPage extends ChangesPage {
	private final Button check;
	private final Button adopt;
	private final Button putBack;
	private final Table items;
	private final StyledText detail;
	private Drift shown;
	/** What the last Adopt has done, for as long as its drift is shown. */
	private Consumer<StyledLines> adoptionResult = _ -> { };

	DriftPage(ChangesView view, Composite tabs, Composite buttonArea) {
		super(view, tabs, buttonArea, "changes.drift");
		check = Widgets.button(buttons, "changes.check", Messages.buttonCheck, () -> {
			view.designText().ifPresent(view.changes()::checkDrift);
			setFocus();
		});
		adopt = Widgets.button(buttons, "changes.adopt", Messages.buttonAdopt, this::adopt);
		putBack = Widgets.button(buttons, "changes.putBack", Messages.buttonPutBack, view::plan);
		putBack.setToolTipText(Messages.driftPutBackTip);
		items = Widgets.table(body, SWT.MULTI, new Widgets.Column(Messages.columnDifference, 20, 1),
				new Widgets.Column(Messages.columnCause, 14, 0));
		Widgets.identify(items, "changes.drift.items", Messages.tabDrift);
		items.addListener(SWT.Selection, _ -> view.update());
		detail = StyledLines.createText(body, "changes.drift.detail", Messages.nameDiff);
		body.setWeights(3, 2);
	}

	@Override
	void load(Changes changes, String designText) {
		if (!changes.drift().wasAsked()) {
			changes.checkDrift(designText);
		}
	}

	@Override
	void update(Changes changes, String designText) {
		Reading<Drift> reading = changes.drift();
		if (reading.value().orElse(null) != shown) {
			shown = reading.value().orElse(null);
			adoptionResult = _ -> { };
			fillItems();
		}
		boolean isCurrent = shown != null && reading.designText().equals(designText);
		check.setEnabled(!changes.isBusy());
		adopt.setEnabled(!changes.isBusy() && isCurrent && selection().stream().anyMatch(Drift.Item::isDrift));
		putBack.setEnabled(!changes.isBusy() && isCurrent && shown.hasDrift());
		showSelection();
		String invitation = changes.isBusy() ? Messages.waiting : Messages.driftInvitation;
		show(shown == null ? withoutAnswer(reading, Messages.driftFailed, invitation) : describe(isCurrent),
				items.getItemCount() > 0);
	}

	private StyledLines describe(boolean isCurrent) {
		StyledLines lines = new StyledLines();
		adoptionResult.accept(lines);
		String verdict = Character.toUpperCase(shown.verdict().charAt(0)) + shown.verdict().substring(1) + ".";
		if (!isCurrent) {
			lines.warning(Messages.driftOutdated);
		} else if (shown.hasProblem()) {
			lines.error(verdict);
		} else if (shown.hasDrift() || !shown.unchecked().isEmpty()) {
			lines.warning(verdict);
		} else {
			lines.good(verdict);
		}
		shown.unchecked().forEach(lines::plain);
		return lines;
	}

	private void fillItems() {
		items.removeAll();
		for (Drift.Item item : shown == null ? List.<Drift.Item>of() : shown.distinctItems()) {
			Widgets.row(items, item.title(), item.isDrift() ? cause(item) : Messages.driftHold).setImage(0,
					Icons.of(item.isProblem() ? Severity.ERROR : item.isDrift() ? Severity.WARNING : Severity.INFO));
		}
		items.setSelection(0);
	}

	private static String cause(Drift.Item item) {
		return switch (item.cause()) {
			case CLUSTER -> Messages.causeCluster;
			case DESIGN -> Messages.causeDesign;
			case BOTH -> Messages.causeBoth;
			case UNKNOWN -> Messages.causeUnknown;
		};
	}

	private List<Drift.Item> selection() {
		return IntStream.of(items.getSelectionIndices()).sorted().mapToObj(row -> shown.distinctItems().get(row))
				.toList();
	}

	private void showSelection() {
		StyledLines lines = new StyledLines();
		selection().forEach(item -> lines.heading(item.title()).diff(item.diff()).plain(item.advice()));
		if (selection().stream().anyMatch(item -> !item.diff().isEmpty() && item.kind() != Drift.Kind.BETWEEN_NODES)) {
			lines.plain(Messages.driftLegend);
		}
		lines.showIn(detail);
	}

	private void adopt() {
		Changes changes = view.changes();
		List<Drift.Item> chosen = selection().stream().filter(Drift.Item::isDrift).toList();
		changes.adopt(changes.drift().designText(), chosen, result -> {
			if (!body.isDisposed() && view.changes() == changes) {
				adoptionResult = edit(result);
			}
		});
		setFocus();
	}

	/** Makes the edit in the design's editor, where it can be undone. Returns what to say about it. */
	private Consumer<StyledLines> edit(Reading<Adoption> result) {
		if (result.failure().isPresent()) {
			return lines -> lines.error(Messages.adoptNothing).sentence(result.failure().get());
		}
		Adoption adoption = result.value().orElseThrow();
		String before = result.designText();
		List<Replacement> edits = TextLines.replacements(before, adoption.text(), List.of());
		if (edits.isEmpty()) {
			return lines -> adoption.left().forEach(lines.warning(Messages.adoptNothing)::plain);
		}
		Optional<EditedDesign> editor = view.edit()
				.filter(design -> design.document() != null && design.document().get().equals(before));
		if (editor.isEmpty()) {
			return lines -> lines.error(Messages.adoptNothing);
		}
		DocumentEdit.apply(editor.get().document(), edits);
		editor.get().reveal(Place.in(adoption.text(), edits.getFirst().offset(), edits.getFirst().text().length()));
		return lines -> {
			// The user may have undone it since.
			if (view.designText().equals(Optional.of(adoption.text()))) {
				adoption.left().forEach(lines.good(Messages.adoptDone)::plain);
			}
		};
	}
}
