package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.core.diagram.ServiceSummary;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Phrases;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;

/** On the Overview page: what the cluster runs, and on which nodes. Each name leads to its form. */
final class ServiceTable {
	private static final String ID = "org.clusterwright.id";
	private static final int MOST_ROWS = 6;
	private static final int MOST_NODES = 4;
	private static final int COLUMNS = 5;

	/** @param nodes a sentence on the nodes and their system */
	record Content(String nodes, List<ServiceSummary> services) {
		static final Content NONE = new Content("", List.of());

		/** Not for the UI thread. */
		static Content of(EffectiveCluster cluster) {
			List<String> names = cluster.nodes().stream().map(node -> node.name().value()).toList();
			String nodes = names.size() > MOST_NODES ? NLS.bind(OverviewMessages.overview_manyNodes, names.size())
					: Phrases.listed(names.stream());
			return new Content(NLS.bind(OverviewMessages.overview_onNodes, nodes, cluster.stack().programs().system()),
					ServiceSummary.all(cluster));
		}
	}

	private final DesignFormPage page;
	private final Composite whole;
	private final SummaryHeading heading;
	private final Composite rows;
	private ClusterSnapshot snapshot;
	private Content shown = Content.NONE;

	ServiceTable(DesignFormPage page, Composite parent) {
		this.page = page;
		whole = page.toolkit().createComposite(parent);
		GridLayoutFactory.fillDefaults().spacing(0, 4).applyTo(whole);
		heading = new SummaryHeading(page, whole, "overview.services",
				() -> page.editor().part().setActivePage(DesignFormPage.id(FormArea.SERVICES)));
		rows = page.toolkit().createComposite(whole);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(rows);
		GridLayoutFactory.fillDefaults().numColumns(COLUMNS).spacing(16, 2).applyTo(rows);
	}

	Control control() {
		return whole;
	}

	/** Returns whether anything has changed. */
	boolean show(ClusterSnapshot of, Content content) {
		snapshot = of;
		if (content.equals(shown)) {
			return false;
		}
		shown = content;
		int more = content.services().size() - MOST_ROWS;
		String link = content.services().isEmpty() ? OverviewMessages.overview_noServices
				: more > 0 ? NLS.bind(OverviewMessages.overview_moreServices, more) : "";
		heading.show(OverviewMessages.overview_services, (content.nodes().replace("&", "&&") + " " + link).strip());
		Stream.of(rows.getChildren()).forEach(Control::dispose);
		content.services().stream().limit(MOST_ROWS).forEach(this::addRow);
		return true;
	}

	private void addRow(ServiceSummary service) {
		Link name = new Link(rows, SWT.NONE);
		name.setData(ID, "overview.service." + service.name());
		page.toolkit().adapt(name, true, false);
		name.setText("<a>" + service.name().replace("&", "&&") + "</a>");
		name.addListener(SWT.Selection, _ -> snapshot.root().flatMap(service.element()::find)
				.flatMap(element -> ElementsInText.place(element, snapshot.design().text()))
				.ifPresent(page.editor()::showForm));
		cell(service.programs(), "{0}");
		cell(service.addresses(), OverviewMessages.overview_addressTip);
		cell(service.nodes(), OverviewMessages.overview_nodesTip);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT)
				.applyTo(cell(service.volumes(), OverviewMessages.overview_volumesTip));
	}

	private Label cell(String text, String tip) {
		Label label = page.toolkit().createLabel(rows, shortened(text).replace("&", "&&"));
		label.setToolTipText(text.isEmpty() ? null : NLS.bind(tip, text).replace("&", "&&"));
		return label;
	}

	/** A long list would push the other columns out of the page. */
	private static String shortened(String list) {
		String[] items = list.split(", ");
		return items.length > 2 ? items[0] + ", " + items[1] + ", \u2026" : list;
	}
}
