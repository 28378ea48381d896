package org.clusterwright.rcp;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.ui.browse.DesignsView;
import org.clusterwright.ui.diagram.DiagramView;
import org.eclipse.e4.ui.model.application.MApplication;
import org.eclipse.e4.ui.model.application.MApplicationElement;
import org.eclipse.e4.ui.model.application.descriptor.basic.MPartDescriptor;
import org.eclipse.e4.ui.model.application.ui.MUIElement;
import org.eclipse.e4.ui.model.application.ui.advanced.MPerspective;
import org.eclipse.e4.ui.model.application.ui.advanced.MPlaceholder;
import org.eclipse.e4.ui.model.application.ui.basic.MPart;
import org.eclipse.e4.ui.model.application.ui.basic.MPartStack;
import org.eclipse.e4.ui.model.application.ui.basic.MStackElement;
import org.eclipse.e4.ui.workbench.modeling.EModelService;
import org.eclipse.ui.IPageLayout;
import org.eclipse.ui.IWorkbench;

/** Brings a window layout saved by an earlier version up to date before it is rendered, keeping the user's arrangement. */
final class SavedLayout {
	private static final String EXPLORER = "org.eclipse.ui.navigator.ProjectExplorer";
	private static final String SHORTCUT = "persp.viewSC:";
	private static final String UNGROUPED = "org.clusterwright.ungrouped";
	private static final String FULL_HEIGHT = "org.clusterwright.fullHeight";

	private SavedLayout() {
	}

	/** The Designs view takes the place of the Project Explorer, even if that was closed. */
	static void upgrade(IWorkbench workbench) {
		MApplication application = workbench.getService(MApplication.class);
		EModelService model = workbench.getService(EModelService.class);
		// The registry adds new views to the model when it is first used.
		workbench.getViewRegistry();
		for (MPlaceholder place : model.findElements(application, EXPLORER, MPlaceholder.class)) {
			place.setElementId(DesignsView.ID);
			if (place.getRef() instanceof MPart part) {
				MPartDescriptor designs = model.getPartDescriptor(DesignsView.ID);
				part.setElementId(DesignsView.ID);
				part.setLabel(designs.getLabel());
				part.setIconURI(designs.getIconURI());
				part.getPersistedState().clear();
				part.getPersistedState().putAll(designs.getPersistedState());
				part.getMenus().clear();
				part.setToolbar(null);
				for (MUIElement element = place; element != null; element = element.getParent()) {
					element.setToBeRendered(true);
				}
			}
		}
		ungroupProblems(application, model);
		relabel(workbench, application, model);
		if (application.getPersistedState().put(FULL_HEIGHT, "true") == null) {
			model.findElements(application, ClusterPerspective.ID, MPerspective.class)
					.forEach(perspective -> closeBottomViews(perspective, model));
		}
		for (MPerspective perspective : model.findElements(application, ClusterPerspective.ID, MPerspective.class)) {
			if (perspective.getTags().remove(SHORTCUT + EXPLORER)) {
				perspective.getTags().add(SHORTCUT + DesignsView.ID);
				perspective.getTags().remove(SHORTCUT + ClusterPerspective.ERROR_LOG);
			}
		}
	}

	/** Earlier versions opened Problems and Diagram below the editor. Any other views there are the user's choice. */
	private static void closeBottomViews(MPerspective perspective, EModelService model) {
		if (model.find("below", perspective) instanceof MPartStack below
				&& model.find("right", perspective) instanceof MPartStack right) {
			List<MStackElement> open = below.getChildren().stream().filter(MUIElement::isToBeRendered).toList();
			List<String> ids = open.stream().map(MUIElement::getElementId).toList();
			if (below.isVisible() && ids.equals(List.of(IPageLayout.ID_PROBLEM_VIEW, DiagramView.ID))
					&& below.getSelectedElement() != open.getLast()) {
				below.setSelectedElement(null);
				open.forEach(view -> view.setToBeRendered(false));
				below.setToBeRendered(false);
				right.getChildren().add(open.getLast());
			}
		}
	}

	/** A saved layout keeps the names that its perspectives and views had then. */
	private static void relabel(IWorkbench workbench, MApplication application, EModelService model) {
		for (MPerspective perspective : model.findElements(application, ClusterPerspective.ID, MPerspective.class)) {
			perspective.setLabel(workbench.getPerspectiveRegistry().findPerspectiveWithId(ClusterPerspective.ID).getLabel());
		}
		for (MPlaceholder place : model.findElements(application, DiagramView.ID, MPlaceholder.class)) {
			if (place.getRef() instanceof MPart part) {
				part.setLabel(model.getPartDescriptor(DiagramView.ID).getLabel());
			}
		}
	}

	/** The platform starts with problems in closed groups. This is done once; the user may group them again. */
	private static void ungroupProblems(MApplication application, EModelService model) {
		Stream<MApplicationElement> views = Stream.concat(Stream.ofNullable(model.getPartDescriptor(IPageLayout.ID_PROBLEM_VIEW)),
				model.findElements(application, IPageLayout.ID_PROBLEM_VIEW, MPart.class).stream());
		views.filter(view -> view.getPersistedState().put(UNGROUPED, "true") == null).forEach(view -> view.getPersistedState().put("memento", "<view categoryGroup=\"none\"/>"));
	}
}
