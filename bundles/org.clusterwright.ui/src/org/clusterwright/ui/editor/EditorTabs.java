package org.clusterwright.ui.editor;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.FormTabs;
import org.eclipse.swt.custom.CTabFolder;

/** The titles and problem icons of an editor's own tab and of its page tabs. */
final class EditorTabs {
	private EditorTabs() {
	}

	/** The file name, followed by its folder if another open design has the same name. */
	static String title(DesignEditor editor) {
		boolean ambiguous = Stream.of(editor.getSite().getPage().getEditorReferences()).map(reference -> reference.getEditor(false))
				.anyMatch(part -> part instanceof DesignEditor other && other.name().equals(editor.name()) && !other.file().equals(editor.file()));
		return editor.name() + editor.file().filter(f -> ambiguous).map(f -> " (" + f.getParent().getName() + ")").orElse("");
	}

	static void showFindings(DesignEditor editor, CTabFolder folder, List<Object> pages) {
		editor.forms().state().ifPresent(state -> {
			List<Finding> all = state.isWritable() ? state.findings().all()
					: editor.session().flatMap(ClusterSession::current).map(ClusterSnapshot::findings).orElse(List.of());
			for (int i = 0; i < pages.size() && i < folder.getItemCount(); i++) {
				Object page = pages.get(i);
				FormTabs.show(folder.getItem(i), page instanceof DesignFormPage form ? state.findings().of(form.area()) : page == editor.source() ? all : List.of());
			}
		});
	}
}
