package org.clusterwright.rcp;

import org.clusterwright.ui.browse.DesignsView;
import org.eclipse.e4.ui.model.application.MApplication;
import org.eclipse.e4.ui.model.application.descriptor.basic.MPartDescriptor;
import org.eclipse.e4.ui.model.application.ui.MUIElement;
import org.eclipse.e4.ui.model.application.ui.advanced.MPerspective;
import org.eclipse.e4.ui.model.application.ui.advanced.MPlaceholder;
import org.eclipse.e4.ui.model.application.ui.basic.MPart;
import org.eclipse.e4.ui.workbench.modeling.EModelService;
import org.eclipse.ui.IWorkbench;

/** Brings a window layout saved by an earlier version up to date before it is rendered, keeping the user's arrangement. */
final class SavedLayout {
	private static final String EXPLORER = "org.eclipse.ui.navigator.ProjectExplorer";
	private static final String SHORTCUT = "persp.viewSC:";

	private SavedLayout() {
	}

	/** The Designs view takes the place of the Project Explorer, even if that was closed. */
	static void upgrade(IWorkbench workbench) {
		MApplication application = workbench.getService(MApplication.class);
		EModelService model = workbench.getService(EModelService.class);
		for (MPlaceholder place : model.findElements(application, EXPLORER, MPlaceholder.class)) {
			place.setElementId(DesignsView.ID);
			if (place.getRef() instanceof MPart part) {
				// The registry adds new views to the model when it is first used.
				workbench.getViewRegistry();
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
		for (MPerspective perspective : model.findElements(application, ClusterPerspective.ID, MPerspective.class)) {
			if (perspective.getTags().remove(SHORTCUT + EXPLORER)) {
				perspective.getTags().add(SHORTCUT + DesignsView.ID);
				perspective.getTags().remove(SHORTCUT + ClusterPerspective.ERROR_LOG);
			}
		}
	}
}
