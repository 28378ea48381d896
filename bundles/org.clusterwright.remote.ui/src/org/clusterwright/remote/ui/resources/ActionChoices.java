package org.clusterwright.remote.ui.resources;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.operate.ResourceList;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.changes.Obstacles;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.resources.FollowedResources.Reading;
import org.clusterwright.status.PlannedCluster.Replica;
import org.clusterwright.ui.PathField;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** The fields above an action's prediction. */
final class ActionChoices {
	private final Composite area;
	private final Runnable chosen;
	private Request request;
	private Combo nodes;
	private PathField folder;

	/**
	 * @param chosen is called when the request has changed, and is to be predicted
	 * @param typing is called when it has changed, and the user has not finished
	 */
	ActionChoices(Composite parent, Reading reading, Request first, Runnable chosen, Runnable typing) {
		this.chosen = chosen;
		request = first;
		area = new Composite(parent, SWT.NONE);
		GridDataFactory.fillDefaults().applyTo(area);
		switch (first.kind()) {
			case MOVE -> addNodes(reading.list(), Messages.moveLabel, Messages.anyNode);
			case BAN -> addNodes(reading.list(), Messages.banLabel, Messages.banHere);
			case SPLIT_BRAIN -> addReplicas(reading.design().replicas());
			case UPDATE -> {
				addCommand(typing);
				addWithout(reading.list());
				addFolder(typing);
			}
			case DRILL -> addMovesOnly();
			case REBOOT, START -> addWithout(reading.list());
			default -> Widgets.setShown(area, false);
		}
		// An update has two rows of a label, a field and a button.
		GridLayoutFactory.fillDefaults().numColumns(folder != null ? 3 : Math.max(1, area.getChildren().length))
				.applyTo(area);
	}

	Request request() {
		return request;
	}

	void setEnabled(boolean isEnabled) {
		area.setEnabled(isEnabled);
	}

	/** False if there is no node to choose. */
	boolean setFocus() {
		return nodes != null && nodes.setFocus();
	}

	private void addNodes(ResourceList list, String label, String unnamed) {
		List<String> names = Stream.of(Stream.of(""), list.nodes().stream().map(ResourceList.Node::name),
				Stream.of(request.node())).flatMap(some -> some).distinct().toList();
		nodes = combo(label, "action.node", i -> choose(request.subject(), names.get(i)));
		names.forEach(node -> nodes.add(node.isEmpty() ? unnamed : VisibleText.of(node)));
		nodes.select(names.indexOf(request.node()));
	}

	private void addReplicas(List<Replica> replicas) {
		Combo replica = combo(Messages.replicaLabel, "action.replica", i -> {
			nodes.setItems(replicas.get(i).nodes().toArray(String[]::new));
			choose(replicas.get(i).name(), "");
		});
		replica.setItems(replicas.stream().map(Replica::name).toArray(String[]::new));
		replica.select(replica.indexOf(request.subject()));
		// No node is selected: only the user chooses the copy to discard.
		nodes = combo(Messages.discardLabel, "action.node", i -> choose(request.subject(), nodes.getItem(i)));
		nodes.setItems(replicas.stream().filter(each -> each.name().equals(request.subject()))
				.flatMap(each -> each.nodes().stream()).toArray(String[]::new));
	}

	private void addCommand(Runnable typing) {
		new Label(area, SWT.NONE).setText(Messages.commandLabel);
		Text command = new Text(area, SWT.BORDER);
		Widgets.identify(command, "action.command", Messages.commandLabel.replace("&", ""));
		command.setMessage(Messages.commandHint);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(command);
		command.addModifyListener(_ -> {
			request = new Request(request.kind(), "", request.node(), command.getText().strip(), request.without());
			typing.run();
		});
		command.addListener(SWT.DefaultSelection, _ -> chosen.run());
	}

	private void addFolder(Runnable typing) {
		folder = PathField.directory(area, Messages.updatesLabel, "action.updates", "");
		folder.text().setMessage(Messages.updatesHint);
		folder.text().addModifyListener(_ -> typing.run());
		folder.text().addListener(SWT.DefaultSelection, _ -> chosen.run());
	}

	/** The collected folder that an update takes its packages from. */
	Optional<Path> updates() {
		return folder == null ? Optional.empty() : folder.path();
	}

	private void addMovesOnly() {
		Button movesOnly = new Button(area, SWT.CHECK);
		movesOnly.setText(Messages.movesOnly);
		Widgets.identify(movesOnly, "action.movesOnly", Messages.movesOnly.replace("&", ""));
		movesOnly.setSelection(request.drill().isMovesOnly());
		movesOnly.addListener(SWT.Selection, _ -> {
			request = Request.drill(new DrillScope(movesOnly.getSelection(), ""));
			chosen.run();
		});
	}

	private void addWithout(ResourceList list) {
		List<String> parts = Stream.concat(list.nodes().stream().map(ResourceList.Node::name), list.resources().stream()
				.filter(resource -> resource.is(ResourceList.Mark.FENCE_DEVICE)).map(ResourceList.Resource::id))
				.filter(part -> !part.equals(request.node())).toList();
		// A stopped cluster lists nothing.
		Widgets.setShown(area, !list.nodes().isEmpty());
		Widgets.button(area, "action.without", Messages.without,
				() -> Obstacles.askWithout(area.getShell(), parts, request.without()).ifPresent(names -> {
					request = new Request(request.kind(), "", request.node(), request.command(), names);
					chosen.run();
				})).setLayoutData(new GridData());
	}

	private Combo combo(String label, String id, Consumer<Integer> selected) {
		new Label(area, SWT.NONE).setText(label);
		Combo combo = new Combo(area, SWT.READ_ONLY);
		Widgets.identify(combo, id, label.replace("&", ""));
		combo.addListener(SWT.Selection, _ -> {
			if (combo.getSelectionIndex() >= 0) {
				selected.accept(combo.getSelectionIndex());
			}
		});
		return combo;
	}

	private void choose(String subject, String node) {
		request = new Request(request.kind(), subject, node);
		chosen.run();
	}
}
