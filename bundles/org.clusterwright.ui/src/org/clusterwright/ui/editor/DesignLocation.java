package org.clusterwright.ui.editor;

import java.util.Objects;
import java.util.Optional;
import org.eclipse.ui.IEditorInput;
import org.eclipse.ui.IEditorPart;
import org.eclipse.ui.IMemento;
import org.eclipse.ui.INavigationLocation;
import org.eclipse.ui.IWorkbenchPage;
import org.eclipse.ui.texteditor.TextSelectionNavigationLocation;

/** An entry of the Back and Forward history: a page of the editor and a selection that moves with the text. */
final class DesignLocation extends TextSelectionNavigationLocation {
	private static final String PAGE = "page";

	private final IWorkbenchPage workbench;
	private int page;

	DesignLocation(DesignEditor editor, boolean initialize) {
		super(editor.source(), initialize);
		workbench = editor.getSite().getPage();
		page = editor.getActivePage();
	}

	/** Of two editors on the design, the one in use. The superclass finds neither: it searches by the ID of the nested editor, which has none. */
	private Optional<DesignEditor> editor() {
		if (!(getInput() instanceof IEditorInput input && workbench.findEditor(input) instanceof DesignEditor first)) {
			return Optional.empty();
		}
		return Optional.of(workbench.getActiveEditor() instanceof DesignEditor active && active.getEditorInput().equals(getInput()) ? active : first);
	}

	@Override
	protected IEditorPart getEditorPart() {
		return editor().map(DesignEditor::source).orElse(null);
	}

	@Override
	public boolean mergeInto(INavigationLocation other) {
		return other instanceof DesignLocation location && location.page == page && super.mergeInto(other);
	}

	/** The history updates an entry after the jump, when another page may already be in front. */
	@Override
	public void update() {
		if (editor().filter(editor -> editor.getActivePage() == page).isPresent()) {
			super.update();
		}
	}

	@Override
	public void restoreLocation() {
		editor().ifPresent(editor -> editor.showPage(page));
		super.restoreLocation();
	}

	@Override
	public void saveState(IMemento memento) {
		super.saveState(memento);
		memento.putInteger(PAGE, page);
	}

	@Override
	public void restoreState(IMemento memento) {
		super.restoreState(memento);
		page = Objects.requireNonNullElse(memento.getInteger(PAGE), page);
	}
}
