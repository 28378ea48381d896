package org.clusterwright.remote.ui.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.clusterwright.ui.selection.SelectedNodes;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.jface.viewers.LabelProvider;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.ui.dialogs.ElementListSelectionDialog;
import org.eclipse.ui.handlers.HandlerUtil;

/** Which running nodes a command is about. */
public final class LiveNodes {
	private LiveNodes() {
	}

	/** Those that the user sees selected; otherwise the user is asked. Empty if none is named, or there is no design. */
	public static List<LiveNode> of(ExecutionEvent event) {
		List<LiveNode> named = named(event);
		return named.isEmpty() ? cluster(event).map(c -> asked(event, c)).orElse(List.of()) : named;
	}

	/** As {@link #of}, but nobody is asked. */
	public static List<LiveNode> named(ExecutionEvent event) {
		List<String> names = SelectedNodes.in(HandlerUtil.getActiveWorkbenchWindow(event).getActivePage());
		return cluster(event).stream().flatMap(c -> names.stream().flatMap(name -> c.node(name).stream())).toList();
	}

	/** The cluster of the design that the command is about; absent where it has no nodes. */
	public static Optional<LiveCluster> cluster(ExecutionEvent event) {
		return design(event).flatMap(LiveClusters::of).filter(c -> !c.nodes().isEmpty());
	}

	private static Optional<OpenDesign> design(ExecutionEvent event) {
		return ActiveDesign.meant(HandlerUtil.getActiveWorkbenchWindow(event).getActivePage());
	}

	private static List<LiveNode> asked(ExecutionEvent event, LiveCluster cluster) {
		ElementListSelectionDialog dialog = new ElementListSelectionDialog(HandlerUtil.getActiveShell(event), new LabelProvider());
		dialog.setTitle(NLS.bind(Messages.pick_title, cluster.name(), Places.name(cluster.place())));
		dialog.setMessage(Messages.pick_message);
		dialog.setMultipleSelection(true);
		dialog.setElements(cluster.nodes().toArray());
		dialog.setInitialSelections(cluster.nodes().get(0));
		return dialog.open() == Window.OK ? Arrays.stream(dialog.getResult()).map(LiveNode.class::cast).toList() : List.of();
	}
}
