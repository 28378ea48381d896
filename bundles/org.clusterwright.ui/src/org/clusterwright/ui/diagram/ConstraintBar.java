package org.clusterwright.ui.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.clusterwright.core.diagram.ConstraintBoxes;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.editing.constraints.ConstraintRow;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.constraints.ConstraintCommands;
import org.clusterwright.ui.constraints.ConstraintMessages;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** Add, Edit and Remove for the constraints diagram: as buttons above it, in its menu, and by key. */
final class ConstraintBar extends Composite {
	private final DiagramCanvas canvas;
	private final Supplier<OpenDesign> design;
	private final Supplier<ClusterSnapshot> shown;
	private final List<IAction> actions = new ArrayList<>();

	/** Either supplier gives null while no constraints diagram is shown. */
	ConstraintBar(DiagramPanel panel, Supplier<OpenDesign> design, Supplier<ClusterSnapshot> shown) {
		super(panel, SWT.NONE);
		canvas = panel.canvas();
		this.design = design;
		this.shown = shown;
		moveAbove(canvas.getParent());
		GridLayoutFactory.fillDefaults().numColumns(3).margins(4, 2).applyTo(this);
		GridDataFactory.fillDefaults().applyTo(this);
		action("add", ConstraintMessages.addLong, SWT.INSERT, commands -> commands.add(selected()
				.flatMap(box -> cluster().flatMap(cluster -> ConstraintBoxes.resource(box, cluster))).orElse("")));
		action("edit", ConstraintMessages.editLong, SWT.F2, _ -> selected().ifPresent(this::edit));
		action("remove", ConstraintMessages.removeLong, SWT.DEL,
				commands -> selected().map(this::rows).flatMap(commands::choose).ifPresent(commands::remove));
		canvas.addListener(SWT.Selection, _ -> refresh());
		refresh();
	}

	private void action(String id, String title, int key, Consumer<ConstraintCommands> run) {
		IAction action = new Action(title) {
			@Override
			public void run() {
				commands().ifPresent(run);
			}
		};
		actions.add(action);
		ActionContributionItem button = new ActionContributionItem(action);
		button.fill(this);
		button.getWidget().setData("org.clusterwright.id", "diagram.constraint." + id);
		canvas.addListener(SWT.KeyDown, e -> {
			if (e.keyCode == key && e.stateMask == 0) {
				action.run();
			}
		});
	}

	/** Puts the commands first in the diagram's menu. */
	void fill(Menu menu) {
		if (getVisible()) {
			for (IAction action : actions.reversed()) {
				MenuItem item = new MenuItem(menu, SWT.PUSH, 0);
				item.setText(action.getText());
				item.setEnabled(action.isEnabled());
				item.addListener(SWT.Selection, _ -> action.run());
			}
		}
	}

	/** False if the box is no constraint, or the design is in no editor. */
	boolean edit(Box box) {
		List<ConstraintRow> rows = rows(box);
		Optional<ConstraintCommands> commands = commands().filter(_ -> !rows.isEmpty());
		commands.ifPresent(each -> each.choose(rows).ifPresent(each::edit));
		return commands.isPresent();
	}

	private Optional<Box> selected() {
		return canvas.selected().stream().findFirst();
	}

	private Optional<EffectiveCluster> cluster() {
		return Optional.ofNullable(shown.get()).flatMap(ClusterSnapshot::effective)
				.filter(ConstraintRow::areOffered);
	}

	private List<ConstraintRow> rows(Box box) {
		return cluster().map(cluster -> ConstraintBoxes.constraints(box, cluster)).orElse(List.of());
	}

	private Optional<ConstraintCommands> commands() {
		return cluster().map(_ -> design.get()).flatMap(OpenDesign::edited).map(
				edited -> new ConstraintCommands(getShell(), edited, shown.get(),
						(_, at) -> edited.showForm(at)));
	}

	private void refresh() {
		boolean offered = commands().isPresent();
		if (offered != getVisible()) {
			Controls.show(this, offered);
			requestLayout();
		}
		actions.stream().skip(1).forEach(action -> action.setEnabled(selected().filter(Box::isTag).isPresent()));
	}
}
