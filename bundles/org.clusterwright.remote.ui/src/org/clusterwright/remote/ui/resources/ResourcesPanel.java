package org.clusterwright.remote.ui.resources;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.desk.StandbyCells;
import org.clusterwright.apply.operate.PlacedRow;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.cluster.ReadOnlyClusters;
import org.clusterwright.remote.ui.resources.FollowedResources.Reading;
import org.clusterwright.status.ClusterWatch;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.RowLayoutFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPartReference;

/** What runs where on the cluster of the window's design, and the actions on it. It asks only while it is visible. */
public final class ResourcesPanel {
	private static final int POLL_MILLIS = 2000;
	private static final int MOST_NOTES = 3;
	private static final int SPACING = 4;

	private final Runnable tick = this::refresh;
	private final Runnable changed = this::update;
	private final IPartListener2 shown = new IPartListener2() {
		@Override
		public void partVisible(IWorkbenchPartReference part) {
			if (part.getPart(false) == view) {
				area.getDisplay().asyncExec(tick);
			}
		}
	};
	private final MenuManager more = new MenuManager();
	private final IViewPart view;
	private final IWorkbenchPage page;
	private final Composite area;
	private final Link summary;
	private final ResourceTree tree;
	private final Label notes;
	private final Composite buttons;
	private final Button readOnly;
	private List<Request> offered = List.of();
	/** Null while the window has no design with a file. */
	private FollowedResources resources;

	public ResourcesPanel(Composite parent, IViewPart view) {
		this.view = view;
		page = view.getSite().getPage();
		area = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(area);
		GridDataFactory line = GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT);
		summary = new Link(area, SWT.WRAP);
		summary.setData("org.clusterwright.id", "resources.summary");
		line.copy().indent(SPACING, SPACING).applyTo(summary);
		summary.addListener(SWT.Selection, _ -> resources.cluster().connect());
		tree = new ResourceTree(area, this::showSelection);
		SelectedNodes.publish(view, tree.control(), () -> tree.selected()
				.filter(row -> row.type() == PlacedRow.Type.NODE).map(PlacedRow::name).stream().toList());
		MenuManager menu = new MenuManager();
		menu.setRemoveAllWhenShown(true);
		menu.addMenuListener(_ -> Operator.in(page).ifPresent(operator -> tree.selected()
				.ifPresent(row -> OperateMenu.ofRow(operator, row).forEach(menu::add))));
		tree.control().setMenu(menu.createContextMenu(tree.control()));
		more.setRemoveAllWhenShown(true);
		more.addMenuListener(_ -> Operator.in(page).ifPresent(operator -> tree.selected()
				.ifPresent(row -> OperateMenu.ofMore(operator, row).forEach(more::add))));
		notes = new Label(area, SWT.WRAP);
		notes.setData("org.clusterwright.id", "resources.notes");
		line.copy().indent(SPACING, SPACING).applyTo(notes);
		Composite footer = new Composite(area, SWT.NONE);
		line.applyTo(footer);
		GridLayoutFactory.fillDefaults().numColumns(3).margins(SPACING, SPACING).applyTo(footer);
		buttons = new Composite(footer, SWT.NONE);
		line.applyTo(buttons);
		RowLayoutFactory.fillDefaults().spacing(SPACING).wrap(true).applyTo(buttons);
		Button check = Widgets.button(footer, "resources.checkReadiness", Messages.checkReadiness,
				() -> ActiveDesign.in(page).flatMap(FollowedStatus::watch).ifPresent(ClusterWatch::checkReadiness));
		check.setLayoutData(new GridData());
		check.setToolTipText(Messages.checkReadinessTip);
		readOnly = new Button(footer, SWT.CHECK);
		readOnly.setText(Messages.readOnly);
		readOnly.setToolTipText(Messages.readOnlyTip);
		readOnly.setData("org.clusterwright.id", "resources.readOnly");
		readOnly.addListener(SWT.Selection, _ -> setReadOnly(readOnly.getSelection()));
		page.addPartListener(shown);
		Runnable leave = LiveClusters.follow(page, this::turnTo);
		area.addDisposeListener(_ -> {
			page.removePartListener(shown);
			leave.run();
			leaveCluster();
			menu.dispose();
			more.dispose();
		});
	}

	public Control control() {
		return area;
	}

	private void turnTo(Optional<LiveCluster> cluster) {
		leaveCluster();
		tree.show(List.of(), true);
		resources = cluster.map(FollowedResources::of).orElse(null);
		if (resources != null) {
			resources.addListener(changed);
		}
		refresh();
	}

	private void leaveCluster() {
		if (resources != null) {
			resources.removeListener(changed);
		}
	}

	/** Asks now, and then again and again. */
	public void refresh() {
		if (area.isDisposed()) {
			return;
		}
		if (resources != null && page.isPartVisible(view)) {
			Operator.in(page).filter(operator -> operator.cluster() == resources.cluster())
					.flatMap(operator -> Operator.snapshot(operator.design())).ifPresent(resources::ask);
			area.getDisplay().timerExec(POLL_MILLIS, tick);
		}
		update();
	}

	private Optional<ReadOnlyMark> mark() {
		return Optional.ofNullable(resources).flatMap(r -> ReadOnlyClusters.mark(page, r.cluster()));
	}

	private void setReadOnly(boolean isOn) {
		try {
			mark().orElseThrow(() -> new IOException(Messages.noDesign)).set(isOn);
		} catch (IOException e) {
			MessageDialog.openError(area.getShell(), view.getTitle(),
					NLS.bind(Messages.readOnlyFailed, e.getMessage()));
		}
		update();
	}

	private void update() {
		if (area.isDisposed()) {
			return;
		}
		Optional<Reading> reading = Optional.ofNullable(resources).flatMap(FollowedResources::reading);
		Optional<ReadOnlyMark> mark = mark();
		readOnly.setEnabled(mark.isPresent());
		readOnly.setSelection(mark.filter(ReadOnlyMark::isSet).isPresent());
		String text = resources == null ? Messages.noDesign
				: !resources.isWanted() ? Messages.notConnected + " " + Messages.connect
						: literal(resources.doubt().map(why -> NLS.bind(Messages.stale, why))
								.orElse(reading.isEmpty() ? Messages.asking : "")).replace("<", "\u2039");
		Widgets.setShown(summary, !text.isEmpty());
		if (!summary.getText().equals(text)) {
			summary.setText(text);
			summary.requestLayout();
		}
		tree.show(reading.map(Reading::rows).orElse(List.of()), reading.isEmpty() || resources.doubt().isEmpty(),
				standby());
		showSelection();
	}

	private StandbyCells standby() {
		return Optional.ofNullable(resources).map(FollowedResources::cluster).flatMap(FollowedStatus::known)
				.map(status -> StandbyCells.at(Instant.now(), status)).orElse(StandbyCells.NONE);
	}

	private static String literal(String text) {
		return VisibleText.of(text).replace("&", "&&");
	}

	private void showSelection() {
		List<String> lines = tree.selected().filter(placed -> placed.resource().isPresent())
				.map(placed -> Stream.concat(placed.row().notes().stream(), standby().notes(placed).stream()).toList())
				.orElse(List.of());
		String text = String.join("\n", lines.stream().limit(MOST_NOTES).map(ResourcesPanel::literal).toList())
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
					ActionLabels.of(request), () -> Operator.in(page).ifPresent(operator -> operator.open(request))));
			why().ifPresent(_ -> Widgets.button(buttons, "resources.why", Messages.why,
					() -> why().ifPresent(Runnable::run)));
			tree.selected().ifPresent(_ -> Widgets.button(buttons, "resources.more", Messages.more, this::showMenu));
			area.layout(true, true);
		}
	}

	private List<Request> actions() {
		return resources != null && resources.isSilent() ? List.of(FollowedResources.START)
				: tree.selected().map(PlacedRow::mainActions).orElse(List.of());
	}

	private Optional<Runnable> why() {
		return tree.selected().flatMap(row -> Operator.in(page).flatMap(operator -> operator.why(row)));
	}

	private void showMenu() {
		Control button = List.of(buttons.getChildren()).getLast();
		Menu menu = more.createContextMenu(tree.control());
		menu.setLocation(button.toDisplay(0, button.getSize().y));
		menu.setVisible(true);
	}

	public void setFocus() {
		tree.control().setFocus();
	}
}
