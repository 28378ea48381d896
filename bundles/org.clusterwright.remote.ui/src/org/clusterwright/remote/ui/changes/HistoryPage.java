package org.clusterwright.remote.ui.changes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.layout.TableColumnLayout;
import org.eclipse.jface.viewers.ColumnPixelData;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableItem;

/** Who applied what and when, newest first. */
final class HistoryPage extends ChangesPage {
	/** In characters: the widths of two columns, and those of the table from which they are shown. */
	private static final int WHEN = 21;
	private static final int WHO = 16;
	private static final int ROOM_FOR_WHEN = 70;
	private static final int ROOM_FOR_WHO = 100;

	private final Button refresh;
	private final Button rollBack;
	private final Table entries;
	private final StyledText detail;
	private List<JournalEntry> shown;

	HistoryPage(ChangesView view, Composite tabs, Composite buttonArea) {
		super(view, tabs, buttonArea, "changes.history");
		refresh = Widgets.button(buttons, "changes.refresh", Messages.buttonRefresh, () -> {
			view.designText().ifPresent(view.changes()::readHistory);
			setFocus();
		});
		rollBack = Widgets.button(buttons, "changes.rollBack", Messages.buttonRollBack, () -> {
			int number = selection().orElseThrow().number();
			view.designText().ifPresent(text -> view.changes().planRollback(text, number));
			view.showPlan();
		});
		rollBack.setToolTipText(Messages.historyRollBackTip);
		entries = Widgets.table(body, SWT.SINGLE, new Widgets.Column(Messages.columnEntry, 7, 0),
				new Widgets.Column(Messages.columnWhen, WHEN, 0),
				new Widgets.Column(Messages.columnWho, WHO, 0),
				new Widgets.Column(Messages.columnOutcome, 12, 0),
				new Widgets.Column(Messages.columnWhat, 10, 2));
		Widgets.identify(entries, "changes.history.entries", Messages.tabHistory);
		entries.addListener(SWT.Selection, _ -> view.update());
		detail = StyledLines.createText(body, "changes.history.detail", Messages.nameSteps);
		body.setWeights(3, 2);
		entries.getParent().addListener(SWT.Resize, _ -> fitColumns());
	}

	/** A narrow table leaves the user and the time to the selected entry's details. */
	private void fitColumns() {
		PixelConverter pixels = new PixelConverter(entries);
		int characters = entries.getParent().getSize().x / Math.max(1, pixels.convertWidthInCharsToPixels(1));
		TableColumnLayout layout = (TableColumnLayout) entries.getParent().getLayout();
		int when = characters >= ROOM_FOR_WHEN ? pixels.convertWidthInCharsToPixels(WHEN) : 0;
		int who = characters >= ROOM_FOR_WHO ? pixels.convertWidthInCharsToPixels(WHO) : 0;
		layout.setColumnData(entries.getColumn(1), new ColumnPixelData(when));
		layout.setColumnData(entries.getColumn(2), new ColumnPixelData(who));
		entries.getParent().layout();
	}

	static String outcome(JournalEntry entry) {
		return entry.outcome().equals(JournalEntry.CANCELLED) ? Messages.stateCanceled : entry.outcome();
	}

	@Override
	void load(Changes changes, String designText) {
		if (!changes.history().wasAsked()) {
			changes.readHistory(designText);
		}
	}

	@Override
	void update(Changes changes, String designText) {
		List<JournalEntry> history = changes.history().value().orElse(null);
		if (history != shown) {
			shown = history;
			fillEntries();
		}
		refresh.setEnabled(!changes.isBusy());
		rollBack.setEnabled(!changes.isBusy() && selection().filter(entry -> entry.job().isEmpty()).isPresent());
		StyledLines lines = new StyledLines();
		selection().ifPresent(entry -> describe(entry, lines));
		lines.showIn(detail);
		String invitation = changes.isBusy() ? Messages.waiting : Messages.historyInvitation;
		show(shown == null ? withoutAnswer(changes.history(), Messages.historyFailed, invitation)
				: new StyledLines().plain(shown.isEmpty() ? Messages.historyEmpty : Messages.historyRollBackTip),
				entries.getItemCount() > 0);
	}

	private void fillEntries() {
		entries.removeAll();
		for (JournalEntry entry : shown == null ? List.<JournalEntry>of() : shown.reversed()) {
			String number = entry.job().isEmpty() ? Integer.toString(entry.number())
					: entry.isAction() ? Messages.historyAction : Messages.historyJob;
			TableItem item = Widgets.row(entries, number, Widgets.localTime(entry.started()),
					entry.who(), outcome(entry), what(entry));
			item.setData(entry);
			item.setImage(3, entry.isComplete() ? null : Icons.of(Severity.WARNING));
		}
		entries.setSelection(0);
	}

	private static String what(JournalEntry entry) {
		return entry.rollback() > 0 ? NLS.bind(Messages.historyRollback, entry.rollback()) : entry.summary();
	}

	private Optional<JournalEntry> selection() {
		return Stream.of(entries.getSelection()).map(item -> (JournalEntry) item.getData()).findFirst();
	}

	private static void describe(JournalEntry entry, StyledLines lines) {
		lines.heading(entry.summary());
		entry.moreChanges().forEach(change -> lines.plain("\u2022 " + change));
		entry.undone().forEach(lines::plain);
		if (!entry.impact().isEmpty()) {
			lines.plain(entry.impact());
		}
		if (!entry.without().isEmpty()) {
			lines.plain(NLS.bind(Messages.historyWithout, WordList.of(entry.without())));
		}
		String when = Widgets.localTime(entry.started());
		lines.plain(entry.job().isEmpty()
				? NLS.bind(Messages.historyVersion, new Object[] {entry.designVersion(), entry.who(), when})
				: NLS.bind(Messages.historyJobBy, entry.who(), when));
		for (int i = 0; i < entry.steps().size(); i++) {
			JournalEntry.StepRecord step = entry.steps().get(i);
			lines.plain((i + 1) + ". " + step.title() + (step.done() ? "" : " (" + Messages.stateNotDone + ")"));
		}
	}
}
