package org.clusterwright.ui.selection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.model.design.Node;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.swt.widgets.Control;
import org.eclipse.ui.IPartListener2;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.IWorkbenchPart;
import org.eclipse.ui.IWorkbenchPartReference;

/**
 * The selection of nodes that the user sees. The workbench's own selection does not tell: it outlasts a hidden tab, and
 * is that of one part only. For the UI thread.
 */
public final class SelectedNodes {
	private static final List<Source> SOURCES = new ArrayList<>();
	/** Of each window, the last active part that shows nodes. */
	private static final Map<IWorkbenchPage, IWorkbenchPart> LAST_USED = new HashMap<>();

	private record Source(IWorkbenchPart part, Control control, Supplier<List<String>> names)
			implements IPartListener2 {
		@Override
		public void partActivated(IWorkbenchPartReference activated) {
			if (activated.getPart(false) == part) {
				LAST_USED.put(activated.getPage(), part);
			}
		}
	}

	private SelectedNodes() {
	}

	/**
	 * Has a control's selection count whenever the control is visible.
	 *
	 * @param names those of the selected nodes in the design; empty if nothing is selected, or something else
	 */
	public static void publish(IWorkbenchPart part, Control control, Supplier<List<String>> names) {
		Source source = new Source(part, control, names);
		IWorkbenchPage page = part.getSite().getPage();
		SOURCES.add(source);
		page.addPartListener(source);
		if (page.getActivePart() == part) {
			LAST_USED.put(page, part);
		}
		control.addDisposeListener(_ -> {
			SOURCES.remove(source);
			page.removePartListener(source);
			LAST_USED.remove(page, part);
		});
	}

	/**
	 * The names that are selected in the last active part that shows nodes, as far as that is still visible. What other
	 * parts have selected, the user may never have chosen. Empty if the user has to be asked.
	 */
	public static List<String> in(IWorkbenchPage page) {
		return SOURCES.stream().filter(source -> source.part() == LAST_USED.get(page)
				&& page.isPartVisible(source.part()) && source.control().isVisible())
				.flatMap(source -> source.names().get().stream()).distinct().toList();
	}

	/** The name of the node that an element of the design is, or is a part of. */
	public static List<String> around(Optional<EObject> element) {
		for (EObject outer = element.orElse(null); outer != null; outer = outer.eContainer()) {
			if (outer instanceof Node node && node.getName() != null) {
				return List.of(node.getName());
			}
		}
		return List.of();
	}
}
