package org.clusterwright.remote.ui.cluster;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.remote.ui.practice.PracticeStart;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.commands.ExecutionException;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.IConfigurationElement;
import org.eclipse.core.runtime.IExecutableExtension;
import org.eclipse.core.runtime.ILog;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.jface.viewers.IStructuredSelection;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.FileDialog;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.ui.ISources;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PartInitException;
import org.eclipse.ui.WorkbenchException;
import org.eclipse.ui.commands.ICommandService;
import org.eclipse.ui.commands.IElementUpdater;
import org.eclipse.ui.handlers.HandlerUtil;
import org.eclipse.ui.menus.UIElement;

/** Connects and disconnects, one node or all. */
public final class ClusterCommand extends AbstractHandler implements IExecutableExtension, IElementUpdater {
	private enum What {
		CONNECT, DISCONNECT, CONNECT_ALL, DISCONNECT_ALL, HOST, ADD_HOST, REMOVE_HOST, SITE, PRACTICE, PRACTICE_FILE, PRACTICE_START
	}

	private static final String OPERATE = "org.clusterwright.rcp.operate";
	private static final String STATUS = "org.clusterwright.remote.ui.status";

	private What what;

	@Override
	public void setInitializationData(IConfigurationElement element, String property, Object data) {
		what = What.valueOf((String) data);
	}

	/** The menu marks the place that was chosen. */
	@Override
	public void updateElement(UIElement element, Map parameters) {
		IWorkbenchWindow window = element.getServiceLocator().getService(IWorkbenchWindow.class);
		Optional<Place> place = Optional.ofNullable(window).map(IWorkbenchWindow::getActivePage).flatMap(ActiveDesign::meant).flatMap(LiveClusters::of).map(LiveCluster::place);
		element.setChecked(what == What.SITE && place.equals(Optional.of(Place.SITE)) || what == What.PRACTICE && place.equals(Optional.of(Place.PRACTICE)));
	}

	/** Only hosts that the user has added can be removed. */
	@Override
	public void setEnabled(Object context) {
		setBaseEnabled(what != What.REMOVE_HOST || HandlerUtil.getVariable(context, ISources.ACTIVE_CURRENT_SELECTION_NAME) instanceof IStructuredSelection selection
				&& selection.getFirstElement() instanceof LiveNode node && !node.isInDesign());
	}

	@Override
	public Object execute(ExecutionEvent event) throws ExecutionException {
		switch (what) {
			case CONNECT -> LiveNodes.of(event).forEach(LiveNode::connect);
			case DISCONNECT -> LiveNodes.of(event).forEach(LiveNode::disconnect);
			case CONNECT_ALL -> {
				show(event);
				// The window may just be finding out which design it is about.
				HandlerUtil.getActiveShell(event).getDisplay().asyncExec(() -> cluster(event).ifPresent(LiveCluster::connect));
			}
			case DISCONNECT_ALL -> cluster(event).ifPresent(LiveCluster::disconnect);
			case HOST -> LiveNodes.of(event).stream().findFirst()
					.ifPresent(node -> editHost(HandlerUtil.getActiveShell(event), node));
			case ADD_HOST -> cluster(event).ifPresent(c -> HostDialog.open(HandlerUtil.getActiveShell(event), c, null));
			case REMOVE_HOST -> LiveNodes.of(event).stream().filter(n -> !n.isInDesign()).forEach(ClusterCommand::remove);
			case SITE -> choose(event, s -> Optional.of(s.at(Place.SITE)));
			case PRACTICE -> choose(event, s -> Optional.of(s.at(Place.PRACTICE)));
			case PRACTICE_FILE -> choose(event, s -> practice(event, s));
			case PRACTICE_START -> startPractice(HandlerUtil.getActiveWorkbenchWindow(event));
		}
		return null;
	}

	/** Boots the practice cluster of the window's design, unless it runs, and shows it. */
	public static void startPractice(IWorkbenchWindow window) {
		ActiveDesign.meant(window.getActivePage()).ifPresentOrElse(design -> PracticeStart.begin(window, design, () -> showPractice(window, design.file().orElseThrow())),
				() -> MessageDialog.openInformation(window.getShell(), Messages.practice_title, Messages.practice_noDesign));
	}

	private static void showPractice(IWorkbenchWindow window, IFile design) {
		LiveClusters.choose(design, ClusterSettings.of(design).at(Place.PRACTICE));
		markPlace(window);
		try {
			window.getWorkbench().showPerspective(OPERATE, window).showView(STATUS);
		} catch (WorkbenchException e) {
			ILog.of(ClusterCommand.class).error("the practice cluster cannot be shown", e);
		}
	}

	/** Opens the settings of a node's connection. */
	public static void editHost(Shell shell, LiveNode node) {
		if (node.cluster().place() == Place.PRACTICE) {
			MessageDialog.openInformation(shell, Messages.practice_title, Messages.practice_noSettings);
		} else {
			HostDialog.open(shell, node.cluster(), node);
		}
	}

	/** Forgets a host that the user has added. */
	public static void remove(LiveNode host) {
		host.disconnect();
		IFile design = LiveClusters.design(host.cluster());
		LiveClusters.choose(design, ClusterSettings.of(design).without(host.name()));
	}

	/** Changes what is kept for the cluster of the design, where there is something new. */
	private static void choose(ExecutionEvent event, Function<ClusterSettings, Optional<ClusterSettings>> change) throws ExecutionException {
		show(event);
		Optional<IFile> design = cluster(event).map(LiveClusters::design);
		design.map(ClusterSettings::of).flatMap(change).ifPresent(s -> LiveClusters.choose(design.get(), s));
		markPlace(HandlerUtil.getActiveWorkbenchWindow(event));
	}

	static void markPlace(IWorkbenchWindow window) {
		ICommandService commands = window.getService(ICommandService.class);
		commands.refreshElements("org.clusterwright.remote.ui.site", null);
		commands.refreshElements("org.clusterwright.remote.ui.practice", null);
	}

	private static Optional<ClusterSettings> practice(ExecutionEvent event, ClusterSettings settings) {
		FileDialog dialog = new FileDialog(HandlerUtil.getActiveShell(event), SWT.OPEN);
		dialog.setText(Messages.practice_choose);
		settings.practice().ifPresent(p -> dialog.setFileName(p.toString()));
		return Optional.ofNullable(dialog.open()).map(Path::of).map(settings::practisingWith);
	}

	/** Where its result is to be seen. */
	private static void show(ExecutionEvent event) throws ExecutionException {
		try {
			IWorkbenchPage page = HandlerUtil.getActiveWorkbenchWindow(event).getActivePage();
			if (Optional.ofNullable(page.findView(STATUS)).filter(page::isPartVisible).isEmpty()) {
				page.showView(ClusterView.ID, null, IWorkbenchPage.VIEW_VISIBLE);
			}
		} catch (PartInitException e) {
			throw new ExecutionException(e.getMessage(), e);
		}
	}

	private static Optional<LiveCluster> cluster(ExecutionEvent event) {
		Optional<OpenDesign> design = ActiveDesign.meant(HandlerUtil.getActiveWorkbenchWindow(event).getActivePage());
		return design.flatMap(LiveClusters::of);
	}
}
