package org.clusterwright.ui.editor.forms.pages;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.editor.forms.EditSite;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** Runs the edits of the catalog with their dialogs, for forms and diagrams alike. */
public final class CatalogEdits {
	private CatalogEdits() {
	}

	/** @param done gets what was added or changed; it is not told of an edit that was canceled or refused */
	public static void run(EditSite site, FormEdit edit, Optional<ElementPath> row, Consumer<ElementPath> done) {
		if (edit.dialog() != FormEdit.Dialog.VALUES) {
			site.add(NLS.bind(OutlineMessages.addTitle, edit.title()), row,
					(design, selected, decisions) -> edit.apply(design, selected, new Entries(Map.of(), decisions)),
					done);
			return;
		}
		site.ask(text -> DesignServices.language().parse(text).root().map(edit.types()).orElse(Map.of()), types -> {
			if (site.isOpen()) {
				(types.isEmpty() ? Optional.of("") : askForType(site.shell(), edit, types))
						.ifPresent(type -> ValuesDialog.open(site, edit, row, type, done));
			}
		});
	}

	private static Optional<String> askForType(Shell shell, FormEdit edit, Map<String, String> types) {
		String title = NLS.bind(OutlineMessages.addTitle, edit.title());
		if (edit.id().equals(FormEdit.idOf(Literals.RESOURCE_STATEMENT))) {
			return TypeDialog.askOrType(shell, title, types);
		}
		return TypeDialog.ask(shell, title, title, edit.id().equals(FormEdit.idOf(Literals.FENCE_DEVICE))
				? OutlineMessages.fenceAgentAsk
				: NLS.bind(FormMessages.services_addAsk, types.containsKey("systemd") ? "systemd" : "script"), types);
	}
}
