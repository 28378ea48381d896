package org.clusterwright.remote.ui.resources;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.operate.ResourceRow;
import org.clusterwright.core.live.LiveCluster;
import org.clusterwright.core.logs.VisibleText;
import org.clusterwright.core.session.ClusterSession;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.remote.ui.changes.Changes;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.remote.ui.cluster.ReadOnlyClusters;
import org.clusterwright.remote.ui.console.GuestCommand;
import org.clusterwright.remote.ui.resources.FollowedResources.Reading;
import org.clusterwright.remote.ui.status.WhyDialog;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.common.CommandException;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartReference;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.handlers.IHandlerService;
import org.eclipse.ui.part.ViewPart;

/** What runs where on the cluster of the window's design, and the actions on it. It asks only while it is visible. */
public final class ResourcesView extends ViewPart {
	public static final String ID = "org.clusterwright.remote.ui.resources";
	private static final int POLL_MILLIS = 2000;
	private static final int MOST_NOTES = 3;
	private static final int SPACING = 4;

	private final Runnable tick = this::tick;
	private final IPartListener2 shown = new IPartListener2() {
		@Override
		public void partVisible(IWorkbenchPartReference part) {
			if (part.getPart(false) == ResourcesView.this) {
				area.getDisplay().asyncExec(tick);
			}
		}
	};
	private Composite area;
	private PlaceBadge badge;
	private Link summary;
	private Button readOnly;
	private ResourceTree tree;
	private Label notes;
	private Composite buttons;
	private List<Request> offered = List.of();
	/** Null while the window has no design with a file. */
	private FollowedResources resources;
	private Runnable leave = () -> { };

	@Override
	public void createPartControl(Composite parent) {
		area = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(area);
		Composite header = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(header);
		GridLayoutFactory.fillDefaults().numColumns(3).margins(SPACING, SPACING / 2).applyTo(header);
		badge = new PlaceBadge(header);
		summary = new Link(header, SWT.WRAP);
		summary.setData("org.clusterwright.id", "resources.summary");
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(1, SWT.DEFAULT)
				.applyTo(summary);
		summary.addListener(SWT.Selection, e -> resources.cluster().connect());
		readOnly = new Button(header, SWT.TOGGLE);
		readOnly.setText(Messages.readOnly);
		readOnly.setToolTipText(Messages.readOnlyTip);
		readOnly.setData("org.clusterwright.id", "resources.readOnly");
		readOnly.addListener(SWT.Selection, e -> setReadOnly(readOnly.getSelection()));
		tree = new ResourceTree(area, this::showSelection);
		Menu menu = new Menu(tree.control());
		menu.addListener(SWT.Show, e -> fill(menu));
		tree.control().setMenu(menu);
		notes = new Label(area, SWT.WRAP);
		notes.setData("org.clusterwright.id", "resources.notes");
		GridDataFactory.fillDefaults().grab(true, false).indent(SPACING, SPACING).hint(1, SWT.DEFAULT).applyTo(notes);
		buttons = new Composite(area, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).applyTo(buttons);
		RowLayoutFactory.fillDefaults().margins(SPACING, SPACING).spacing(SPACING).wrap(true).applyTo(buttons);
		getSite().getPage().addPartListener(shown);
		leave = LiveClusters.follow(getSite().getPage(), this::turnTo);
	}

	private void turnTo(Optional<LiveCluster> cluster) {
		if (!area.isDisposed()) {
			resources = cluster.map(next -> new FollowedResources(next, this::update)).orElse(null);
			tick();
		}
	}

	private Optional<ClusterSnapshot> snapshot() {
		return ActiveDesign.in(getSite().getPage()).flatMap(OpenDesign::session).flatMap(ClusterSession::lastReadable)
				.filter(snapshot -> snapshot.root().isPresent());
	}

	private void tick() {
		if (area.isDisposed()) {
			return;
		}
		if (resources != null && getSite().getPage().isPartVisible(this)) {
			snapshot().ifPresent(resources::ask);
			area.getDisplay().timerExec(POLL_MILLIS, tick);
		}
		update();
	}

	private Optional<ReadOnlyMark> mark() {
		return Optional.ofNullable(resources).flatMap(r -> ReadOnlyClusters.mark(getSite().getPage(), r.cluster()));
	}

	private void setReadOnly(boolean isOn) {
		try {
			mark().orElseThrow(() -> new IOException(Messages.noDesign)).set(isOn);
		} catch (IOException e) {
			MessageDialog.openError(area.getShell(), getTitle(), NLS.bind(Messages.readOnlyFailed, e.getMessage()));
		}
		update();
	}

	private void update() {
		if (area.isDisposed()) {
			return;
		}
		Optional<Reading> reading = Optional.ofNullable(resources).flatMap(FollowedResources::reading);
		badge.setVisible(resources != null);
		if (resources != null) {
			badge.show(resources.cluster().place());
		}
		Optional<ReadOnlyMark> mark = mark();
		readOnly.setEnabled(mark.isPresent());
		readOnly.setSelection(mark.filter(ReadOnlyMark::isSet).isPresent());
		String text = resources == null ? Messages.noDesign
				: !resources.isWanted() ? Messages.notConnected + " " + Messages.connect
						: literal(resources.doubt().map(why -> NLS.bind(Messages.stale, why))
								.or(() -> reading.map(last -> last.list().summary())).orElse(Messages.asking))
								.replace("<", "\u2039");
		if (readOnly.getSelection()) {
			text = NLS.bind(Messages.readOnlySummary, text);
		}
		if (!summary.getText().equals(text)) {
			summary.setText(text);
			summary.requestLayout();
		}
		tree.show(reading.map(Reading::rows).orElse(List.of()), reading.isEmpty() || resources.doubt().isEmpty());
		showSelection();
	}

	private static String literal(String text) {
		return VisibleText.of(text).replace("&", "&&");
	}

	private void showSelection() {
		Optional<ResourceRow> row = tree.selected();
		List<String> lines = row.map(ResourceRow::notes).orElse(List.of());
		String text = String.join("\n", lines.stream().limit(MOST_NOTES).map(ResourcesView::literal).toList())
				+ (lines.size() > MOST_NOTES ? " ..." : "");
		if (!notes.getText().equals(text)) {
			notes.setText(text);
			notes.requestLayout();
		}
		Widgets.setShown(notes, !text.isEmpty());
		List<Request> next = actions();
		if (!next.equals(offered)) {
			offered = next;
			if (Stream.of(buttons.getChildren()).anyMatch(Control::isFocusControl)) {
				setFocus();
			}
			Stream.of(buttons.getChildren()).forEach(Control::dispose);
			next.forEach(request -> Widgets.button(buttons, "resources." + request.kind().word(),
					ActionLabels.of(request), () -> open(request)));
			explainable().ifPresent(id -> Widgets.button(buttons, "resources.why", Messages.why, this::explain));
			area.layout(true, true);
		}
	}

	private List<Request> actions() {
		return resources != null && resources.isSilent() ? List.of(new Request(Request.Kind.START, "", ""))
				: tree.selected().map(ResourceRow::actions).orElse(List.of());
	}

	private void fill(Menu menu) {
		Stream.of(menu.getItems()).forEach(MenuItem::dispose);
		actions().forEach(request -> item(menu, ActionLabels.of(request), () -> open(request)));
		tree.selected().ifPresent(row -> {
			new MenuItem(menu, SWT.SEPARATOR);
			explainable().ifPresent(id -> item(menu, Messages.why, this::explain));
			item(menu, Messages.showLog, this::showLog);
			place(row).ifPresent(place -> item(menu, Messages.showInDesign, () -> showInDesign(place)));
		});
		tree.selected().flatMap(this::guest).ifPresent(guest -> {
			LiveCluster cluster = resources.cluster();
			new MenuItem(menu, SWT.SEPARATOR);
			for (GuestCommand command : GuestCommand.values()) {
				item(menu, command.label(), () -> snapshot()
						.ifPresent(design -> command.open(getSite().getPage(), cluster, design, guest)));
			}
		});
	}

	private static void item(Menu menu, String label, Runnable action) {
		MenuItem item = new MenuItem(menu, SWT.PUSH);
		item.setText(label);
		item.addListener(SWT.Selection, e -> action.run());
	}

	/** The ID of the selected resource, if it is Pacemaker's. */
	private Optional<String> explainable() {
		return tree.selected().map(row -> row.key().split(" ", 2)).filter(key -> key[0].equals("resource")
				&& resources != null && resources.reading().filter(last -> last.list().hasCib()).isPresent())
				.map(key -> key[1]);
	}

	private void explain() {
		explainable().flatMap(id -> ActiveDesign.in(getSite().getPage())
				.map(design -> new WhyDialog(area.getShell(), design, id, this::open)))
				.ifPresent(dialog -> area.getDisplay().asyncExec(dialog::open));
	}

	private void showLog() {
		try {
			getSite().getService(IHandlerService.class).executeCommand("org.clusterwright.remote.ui.openLog", null);
		} catch (CommandException e) {
			ILog.of(ResourcesView.class).error("the logs cannot be shown", e);
		}
	}

	/** Operate has no room for an editor. */
	private void showInDesign(Place place) {
		IWorkbenchPage page = getSite().getPage();
		Optional<OpenDesign> design = ActiveDesign.in(page);
		page.setPerspective(PlatformUI.getWorkbench().getPerspectiveRegistry()
				.findPerspectiveWithId("org.clusterwright.rcp.cluster"));
		design.ifPresent(shown -> shown.reveal(place));
	}

	/** Where the design has the service of a row. */
	private Optional<Place> place(ResourceRow row) {
		return snapshot().flatMap(shown -> shown.effective().stream().map(ManagedService::all).flatMap(List::stream)
				.filter(managed -> managed.name().equals(row.name())).findFirst()
				.flatMap(managed -> ElementsInText.place(managed.service().design(), shown.design().text())));
	}

	/** The name of the guest that a row stands for. clustat names no agent, and calls a guest {@code vm:NAME}. */
	private Optional<String> guest(ResourceRow row) {
		return Optional.ofNullable(resources).flatMap(FollowedResources::reading).stream()
				.flatMap(reading -> reading.list().resources().stream()).flatMap(Resource::withMembers)
				.filter(resource -> row.key().equals("resource " + resource.id()))
				.filter(resource -> resource.agent().endsWith(":VirtualDomain") || resource.id().startsWith("vm:"))
				.map(resource -> resource.name().replaceFirst("^vm:", "")).findFirst();
	}

	private void open(Request request) {
		Optional<Reading> reading = Optional.ofNullable(resources).flatMap(FollowedResources::reading);
		Optional<String> text = snapshot().map(snapshot -> snapshot.design().text());
		if (reading.isPresent() && text.isPresent()) {
			ActionDialog dialog = new ActionDialog(area.getShell(), Changes.of(resources.cluster()), text.get(),
					reading.get(), request, tick);
			// A button that is pressed by its key takes the focus afterward, and would take it from the dialog.
			area.getDisplay().asyncExec(dialog::open);
		}
	}

	@Override
	public void setFocus() {
		tree.control().setFocus();
	}

	@Override
	public void dispose() {
		getSite().getPage().removePartListener(shown);
		leave.run();
		super.dispose();
	}
}
