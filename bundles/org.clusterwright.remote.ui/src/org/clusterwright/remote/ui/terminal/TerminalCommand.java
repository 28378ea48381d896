package org.clusterwright.remote.ui.terminal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.remote.ui.cluster.ClusterView;
import org.clusterwright.remote.ui.terminal.layout.Layout;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.ui.design.ActiveDesign;
import org.clusterwright.ui.design.OpenDesign;
import org.eclipse.core.commands.AbstractHandler;
import org.eclipse.core.commands.ExecutionEvent;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.runtime.IConfigurationElement;
import org.eclipse.core.runtime.IExecutableExtension;
import org.eclipse.swt.dnd.DND;
import org.eclipse.ui.IViewPart;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchWindow;
import org.eclipse.ui.PlatformUI;
import org.eclipse.ui.commands.IElementUpdater;
import org.eclipse.ui.handlers.HandlerUtil;
import org.eclipse.ui.menus.UIElement;

/** What can be done with the terminal that has the keyboard, its tab and the view; which one it is, plugin.xml says behind the class. */
public final class TerminalCommand extends AbstractHandler implements IExecutableExtension, IElementUpdater {
	private enum What {
		COPY, PASTE, SELECT_ALL, FIND, CLEAR, LARGER, SMALLER, USUAL_SIZE, SPLIT_RIGHT, SPLIT_BELOW, CLOSE, NEXT_TAB, PREVIOUS_TAB, LEFT, RIGHT, UP, DOWN, TOGETHER, TOGETHER_HERE, COMPARE, PASSWORD, LOG, FILES,
		SAVE_LAYOUT, DELETE_LAYOUT, LEAVE
	}

	private What what;

	@Override
	public void setInitializationData(IConfigurationElement element, String property, Object data) {
		what = What.valueOf((String) data);
	}

	/** The view of a window, where it is open. */
	static Optional<TerminalsView> view(IWorkbenchWindow window) {
		return Optional.ofNullable(window).map(IWorkbenchWindow::getActivePage).map(p -> p.findView(TerminalsView.ID)).filter(TerminalsView.class::isInstance).map(TerminalsView.class::cast);
	}

	@Override
	public Object execute(ExecutionEvent event) {
		view(HandlerUtil.getActiveWorkbenchWindow(event)).ifPresent(this::run);
		return null;
	}

	private void run(TerminalsView view) {
		switch (what) {
			case COPY -> view.onFocused(TerminalPane::copy);
			case PASTE -> view.onFocused(p -> p.paste(DND.CLIPBOARD));
			case SELECT_ALL -> view.onFocused(p -> p.canvas().selectAll());
			case FIND -> view.onFocused(p -> p.find().open());
			case CLEAR -> view.onFocused(TerminalPane::clear);
			case LARGER -> view.zoom(1);
			case SMALLER -> view.zoom(-1);
			case USUAL_SIZE -> view.zoom(0);
			case SPLIT_RIGHT -> view.split(true, Optional.empty());
			case SPLIT_BELOW -> view.split(false, Optional.empty());
			case CLOSE -> view.selected().ifPresent(t -> t.focusedPane().ifPresent(t::close));
			case NEXT_TAB -> view.go(1);
			case PREVIOUS_TAB -> view.go(-1);
			case LEFT -> view.selected().ifPresent(t -> t.go(-1, 0));
			case RIGHT -> view.selected().ifPresent(t -> t.go(1, 0));
			case UP -> view.selected().ifPresent(t -> t.go(0, -1));
			case DOWN -> view.selected().ifPresent(t -> t.go(0, 1));
			case TOGETHER -> view.selected().ifPresent(TerminalTab::toggleTogether);
			case TOGETHER_HERE -> view.selected().ifPresent(t -> t.focusedPane().ifPresent(t::toggleTogether));
			case COMPARE -> view.selected().ifPresent(t -> t.setComparing(!t.isComparing()));
			case PASSWORD -> view.onFocused(p -> PasswordSending.to(view.selected().get().typedTo(p), p.getShell()));
			case FILES -> view.onFocused(TerminalPane::openFiles);
			case LOG -> view.onFocused(LogQuestions::toggle);
			case SAVE_LAYOUT -> save(view);
			case DELETE_LAYOUT -> delete(view);
			case LEAVE -> leave(view);
		}
	}

	/** To the editor; where none is showing, to the Status or Cluster view, so that the layout stays as it is. */
	private static void leave(TerminalsView view) {
		view.leaveWholeWindow();
		IWorkbenchPage page = view.getSite().getPage();
		IViewPart nodes = Optional.ofNullable(page.findView("org.clusterwright.remote.ui.status"))
				.orElseGet(() -> page.findView(ClusterView.ID));
		if (nodes != null && (page.getActiveEditor() == null || !page.isEditorAreaVisible())) {
			page.activate(nodes);
		} else if (page.getActiveEditor() != null) {
			page.activate(page.getActiveEditor());
		} else {
			page.getWorkbenchWindow().getShell().setFocus();
		}
	}

	private static Optional<IFile> design(TerminalsView view) {
		return ActiveDesign.meant(view.getSite().getPage()).flatMap(OpenDesign::file);
	}

	private static void save(TerminalsView view) {
		Optional<LiveCluster> cluster = view.cluster();
		Layout layout = cluster.map(view::layout).orElse(new Layout(List.of()));
		if (!layout.tabs().isEmpty()) {
			design(view).ifPresent(file -> LayoutQuestions.name(view.getSite().getShell(), Messages.layout_save, layout.tabs().get(0).name()).ifPresent(name -> SavedLayouts.save(file.getProject(), name, layout)));
		}
	}

	private static void delete(TerminalsView view) {
		design(view).ifPresent(file -> LayoutQuestions.choose(view.getSite().getShell(), SavedLayouts.of(file.getProject()).keySet()).forEach(name -> SavedLayouts.delete(file.getProject(), name)));
	}

	@Override
	public void updateElement(UIElement element, @SuppressWarnings("rawtypes") Map parameters) {
		Optional<TerminalTab> tab = view(PlatformUI.getWorkbench().getActiveWorkbenchWindow()).flatMap(TerminalsView::selected);
		element.setChecked(tab.filter(t -> what == What.TOGETHER ? t.isTogether() : what == What.COMPARE && t.isComparing()).isPresent());
	}
}
