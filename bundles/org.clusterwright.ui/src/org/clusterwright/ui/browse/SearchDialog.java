package org.clusterwright.ui.browse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.browse.TextSearch;
import org.clusterwright.core.editing.browse.TextSearch.Hit;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.plan.FileRef;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.design.SnapshotFeed;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.dialogs.Dialog;
import org.eclipse.jface.dialogs.IDialogConstants;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.eclipse.swt.widgets.TableItem;
import org.eclipse.swt.widgets.Text;

/** Lists matching lines as the user types. The arrow keys pick one without leaving the search field. */
final class SearchDialog extends Dialog {
	private static final int MOST_ROWS = 200;
	private static final int PAUSE_MILLIS = 80;

	private final OpenDesign design;
	private String query;
	private Table table;
	private Label summary;
	private Job searching;
	/** Enter came before the results. */
	private boolean accepted;
	private Hit chosen;

	SearchDialog(Shell parent, OpenDesign design, String query) {
		super(parent);
		this.design = design;
		this.query = query;
	}

	String query() {
		return query;
	}

	Optional<Hit> chosen() {
		return Optional.ofNullable(chosen);
	}

	@Override
	protected boolean isResizable() {
		return true;
	}

	@Override
	protected Control createDialogArea(Composite parent) {
		getShell().setText(Messages.search_title);
		Composite area = (Composite) super.createDialogArea(parent);
		Text field = new Text(area, SWT.BORDER);
		field.setData("org.clusterwright.id", "search.query");
		field.setText(query);
		field.selectAll();
		GridDataFactory.fillDefaults().grab(true, false).applyTo(field);
		summary = new Label(area, SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(summary);
		table = new Table(area, SWT.BORDER | SWT.SINGLE | SWT.FULL_SELECTION);
		table.setHeaderVisible(true);
		List.of(Messages.search_file, Messages.search_nodes, Messages.search_text).forEach(title -> new TableColumn(table, SWT.NONE).setText(title));
		GridDataFactory.fillDefaults().grab(true, true).hint(convertWidthInCharsToPixels(125), convertHeightInCharsToPixels(20)).applyTo(table);
		table.addListener(SWT.DefaultSelection, e -> okPressed());
		field.addListener(SWT.KeyDown, this::move);
		field.addListener(SWT.Modify, e -> {
			query = field.getText();
			search();
		});
		SnapshotFeed feed = new SnapshotFeed(snapshot -> search());
		feed.follow(design);
		area.addDisposeListener(e -> feed.close());
		return area;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		createButton(parent, OK, Messages.search_go, true);
		createButton(parent, CANCEL, IDialogConstants.CLOSE_LABEL, false);
	}

	private void move(Event key) {
		if ((key.keyCode == SWT.ARROW_DOWN || key.keyCode == SWT.ARROW_UP) && table.getItemCount() > 0) {
			key.doit = false;
			table.setSelection(Math.floorMod(table.getSelectionIndex() + (key.keyCode == SWT.ARROW_DOWN ? 1 : -1), table.getItemCount()));
		}
	}

	private void search() {
		ClusterSnapshot current = design.session().flatMap(ClusterSession::current).orElse(null);
		if (current == null) {
			return;
		}
		Optional<Plan> plan = design.session().flatMap(ClusterSession::lastPlanned).flatMap(ClusterSnapshot::plan);
		String caveat = current.plan().isPresent() ? "" : " " + (plan.isPresent() ? Messages.search_stale : Messages.search_noFiles);
		String wanted = query;
		Display display = table.getDisplay();
		Optional.ofNullable(searching).ifPresent(Job::cancel);
		searching = Job.createSystem(Messages.search_title, (ICoreRunnable) monitor -> {
			Job self = Job.getJobManager().currentJob();
			List<Hit> hits = TextSearch.find(wanted, current.design().text(), plan);
			display.asyncExec(() -> {
				if (searching == self && !table.isDisposed()) {
					searching = null;
					summary.setText(count(hits) + caveat);
					summary.requestLayout();
					show(hits, plan.map(p -> p.trees().size()).orElse(0));
				}
			});
		});
		searching.schedule(PAUSE_MILLIS);
	}

	private String count(List<Hit> hits) {
		if (hits.isEmpty()) {
			return query.isBlank() ? Messages.search_hint : Messages.search_none;
		}
		return NLS.bind(hits.size() > MOST_ROWS ? Messages.search_many : Messages.search_count, hits.size(), MOST_ROWS);
	}

	private void show(List<Hit> hits, int nodes) {
		table.removeAll();
		GC gc = new GC(table);
		Map<String, String> paths = new HashMap<>();
		for (Hit hit : hits.subList(0, Math.min(hits.size(), MOST_ROWS))) {
			TableItem item = new TableItem(table, SWT.NONE);
			item.setData(hit);
			item.setText(0, (hit.files().isEmpty() ? design.name() : paths.computeIfAbsent(hit.path(), path -> shortened(gc, path))) + ":" + hit.place().line());
			item.setText(1, nodes > 1 && hit.files().size() == nodes ? Messages.search_all : hit.files().stream().map(FileRef::node).collect(Collectors.joining(", ")));
			item.setText(2, hit.line().strip().replaceAll("\\s+", " "));
		}
		gc.dispose();
		Stream.of(table.getColumns()).forEach(TableColumn::pack);
		table.setSelection(0);
		if (accepted) {
			okPressed();
		}
	}

	/** Drops leading folders from a path that would push the matching text out of sight. */
	private String shortened(GC gc, String path) {
		String shown = path;
		for (int slash = path.indexOf('/', 1); slash > 0 && gc.textExtent(shown).x > table.getSize().x / 2; slash = path.indexOf('/', slash + 1)) {
			shown = "\u2026" + path.substring(slash);
		}
		return shown;
	}

	@Override
	protected void okPressed() {
		accepted = searching != null;
		if (!accepted && table.getSelectionCount() > 0) {
			chosen = (Hit) table.getSelection()[0].getData();
			super.okPressed();
		}
	}
}
