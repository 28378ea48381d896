package org.clusterwright.ui.diagram;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import org.clusterwright.core.diagram.MainDiagram;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.diagram.DiagramPanel.Kind;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.ToolBarManager;

/** The toolbar's choice of a diagram. The user's choice outlasts a design that has to open on another diagram. */
final class KindChoice {
	private final Map<Kind, IAction> actions = new EnumMap<>(Kind.class);
	private Kind chosen;

	KindChoice(Kind remembered) {
		chosen = remembered;
	}

	/** @param turn is told of each choice of the user */
	void fill(ToolBarManager tools, Consumer<Kind> turn) {
		add(Kind.STORAGE, Messages.diagram_storage, "disk", turn);
		add(Kind.NETWORK, Messages.diagram_network, "network", turn);
		add(Kind.CONSTRAINTS, Messages.diagram_constraints, "service", turn);
		for (IAction action : actions.values()) {
			ActionContributionItem item = new ActionContributionItem(action);
			item.setMode(ActionContributionItem.MODE_FORCE_TEXT);
			tools.add(item);
		}
	}

	private void add(Kind kind, String title, String icon, Consumer<Kind> turn) {
		IAction action = new Action(title, IAction.AS_RADIO_BUTTON) {
			@Override
			public void run() {
				if (isChecked()) {
					chosen = kind;
					turn.accept(kind);
				}
			}
		};
		action.setId("org.clusterwright.ui.diagram." + kind);
		action.setImageDescriptor(Icons.named(icon));
		action.setChecked(kind == chosen);
		actions.put(kind, action);
	}

	Kind chosen() {
		return chosen;
	}

	/** Chooses the diagram that Overview shows. Without disks, {@link #open} turns storage into the network. */
	void chooseMain(ClusterSnapshot snapshot) {
		chosen = snapshot.effective().filter(c -> !MainDiagram.isStorage(c) && MainDiagram.hasOnlyResources(c))
				.isPresent() ? Kind.CONSTRAINTS : Kind.STORAGE;
	}

	/** Checks and returns the diagram that a design opens on. */
	Kind open(ClusterSnapshot snapshot) {
		boolean isEmpty = chosen == Kind.STORAGE && !snapshot.effective().map(MainDiagram::isStorage).orElse(true);
		Kind first = isEmpty ? Kind.NETWORK : chosen;
		actions.forEach((kind, action) -> action.setChecked(kind == first));
		return first;
	}
}
