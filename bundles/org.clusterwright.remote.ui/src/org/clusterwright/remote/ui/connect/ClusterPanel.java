package org.clusterwright.remote.ui.connect;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.resources.ResourceTree;
import org.clusterwright.remote.ui.status.FailoverHeadline;
import org.clusterwright.remote.ui.status.JudgementText;
import org.clusterwright.remote.ui.status.NodeColumns;
import org.clusterwright.status.ClusterStatus;
import org.clusterwright.status.StatusTable;
import org.clusterwright.ui.Icons;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.CTabItem;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.layout.FillLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;

/** Whether a cluster would fail over, and below that its resources beside its problems. */
final class ClusterPanel {
	private static final int INDENT = 18;
	private static final int GAP = 8;

	private final Composite area;
	private final FailoverHeadline headline;
	private final ResourceTree resources;
	private final Label note;
	private final JudgementText judgements;
	private final CTabItem configurationTab;
	private final StyledText configuration;
	private final NodeColumns nodes;
	private List<PlacedRow> rows = List.of();
	private Optional<String> failure = Optional.empty();

	ClusterPanel(Composite parent) {
		area = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().applyTo(area);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(area);
		headline = new FailoverHeadline(area);
		SashForm sides = new SashForm(area, SWT.HORIZONTAL);
		sides.setSashWidth(GAP);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(sides);

		CTabFolder left = new CTabFolder(sides, SWT.BORDER);
		Composite list = page(left, Messages.resources);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(list);
		resources = new ResourceTree(list, this::showNote);
		note = new Label(list, SWT.WRAP);
		GridDataFactory.fillDefaults().grab(true, false).indent(GAP, 0).hint(1, SWT.DEFAULT).applyTo(note);

		CTabFolder right = new CTabFolder(sides, SWT.BORDER);
		judgements = new JudgementText(page(right, Messages.running), () -> { });
		configuration = new StyledText(page(right, Messages.configuration),
				SWT.MULTI | SWT.WRAP | SWT.READ_ONLY | SWT.V_SCROLL);
		configuration.setMargins(GAP, GAP, GAP, GAP);
		configuration.setWrapIndent(INDENT);
		Widgets.identify(configuration, "connect.configuration", Messages.configuration);
		configurationTab = right.getItem(1);
		nodes = new NodeColumns(page(right, Messages.nodes));
		left.setSelection(0);
		right.setSelection(0);
	}

	private static Composite page(CTabFolder folder, String title) {
		Composite page = new Composite(folder, SWT.NONE);
		page.setLayout(new FillLayout());
		CTabItem item = new CTabItem(folder, SWT.NONE);
		item.setText(title);
		item.setControl(page);
		return page;
	}

	Control control() {
		return area;
	}

	void show(ClusterVisit.Found cluster) {
		// Without its resources a cluster would get the problems of an empty one.
		List<Finding> problems = cluster.unchecked().isPresent() ? List.of() : cluster.problems();
		configurationTab.setText(cluster.unchecked().isPresent() ? Messages.configuration
				: NLS.bind(Messages.configurationCount, problems.size()));
		configurationTab.setImage(problems.isEmpty() ? null : Icons.of(problems.getFirst().severity()));
		cluster.unread().forEach(node -> paragraph("", NLS.bind(Messages.unread, node)));
		problems.forEach(problem -> paragraph(problem.severity().label() + ": ", problem.message()));
		if (problems.isEmpty()) {
			paragraph("", cluster.unchecked().map(why -> NLS.bind(Messages.unchecked, why)).orElse(Messages.sound));
		}
	}

	private void paragraph(String bold, String text) {
		int start = configuration.getCharCount();
		configuration.append(bold + VisibleText.of(text) + "\n");
		configuration.setStyleRange(new StyleRange(start, bold.length(), null, null, SWT.BOLD));
		configuration.setLineVerticalIndent(configuration.getLineCount() - 1, GAP);
	}

	void show(ClusterStatus status) {
		headline.show(status.outage().or(status::doubt).map(line -> line + "\n").orElse(""), status.failover());
		judgements.show(status, _ -> false, Optional.empty());
		nodes.show(StatusTable.withCommas(status));
	}

	/** After a failure the last rows stay, with their states unknown. */
	void show(List<PlacedRow> next, Optional<String> nextFailure) {
		failure = nextFailure;
		rows = failure.isEmpty() ? next : rows;
		resources.show(rows, failure.isEmpty());
		showNote();
	}

	private void showNote() {
		List<String> lines = failure.map(why -> List.of(NLS.bind(Messages.resourcesUnknown, why)))
				.or(() -> resources.selected().map(placed -> placed.row().notes())).orElse(List.of());
		String text = lines.stream().limit(3).map(ConnectDialog::literal).collect(Collectors.joining("\n"));
		if (!text.equals(note.getText())) {
			note.setText(text);
			note.requestLayout();
		}
		Widgets.setShown(note, !text.isEmpty());
	}
}
