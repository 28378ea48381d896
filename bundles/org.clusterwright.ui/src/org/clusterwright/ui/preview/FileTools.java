package org.clusterwright.ui.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.IAction;
import org.eclipse.ui.IWorkbenchCommandConstants;
import org.eclipse.ui.texteditor.ITextEditorActionDefinitionIds;

/** The tools for reading a generated file: follow, find, wrap, and the whole width of the editor. */
final class FileTools {
	private static final String WRAP = "generated.wrap";

	private final IEclipsePreferences preferences = InstanceScope.INSTANCE.getNode("org.clusterwright.ui");
	private final NativeText text;
	private final FindBar finder;
	private final Optional<PaneWidth> width;
	private final IAction form;
	private final IAction follow;
	private final IAction find;
	private final IAction wrap;
	private final IAction widen;

	FileTools(Optional<PaneWidth> width, NativeText text, FindBar finder, IAction form, IAction follow) {
		this.form = form;
		this.follow = follow;
		this.text = text;
		this.finder = finder;
		this.width = width;
		find = action(Messages.generated_find, IAction.AS_PUSH_BUTTON, "search", finder::open);
		find.setActionDefinitionId(IWorkbenchCommandConstants.EDIT_FIND_AND_REPLACE);
		wrap = action(Messages.generated_wrap, IAction.AS_CHECK_BOX, "wrap", this::toggleWrap);
		wrap.setActionDefinitionId(ITextEditorActionDefinitionIds.WORD_WRAP);
		widen = action(Messages.generated_widen, IAction.AS_CHECK_BOX, "widen", this::toggleWide);
		widen.setActionDefinitionId("org.clusterwright.ui.widenGenerated");
		setWrap(preferences.getBoolean(WRAP, true));
	}

	private static IAction action(String label, int style, String icon, Runnable work) {
		IAction action = new Action(label, style) {
			@Override
			public void run() {
				work.run();
			}
		};
		action.setImageDescriptor(Icons.named(icon));
		action.setToolTipText(Action.removeMnemonics(label));
		return action;
	}

	/** A view has no editor to fill; it can be maximized. */
	List<IAction> actions() {
		return width.isEmpty() ? List.of(form, find, wrap) : List.of(form, find, wrap, widen);
	}

	/** The tool bar also says whether the pane follows the selection, which is no matter of the shown text. */
	List<IAction> tools() {
		List<IAction> tools = new ArrayList<>(actions());
		tools.add(1, follow);
		return tools;
	}

	FindBar finder() {
		return finder;
	}

	boolean isWrapped() {
		return text.widget().getWordWrap();
	}

	void toggleForm() {
		if (form.isEnabled()) {
			form.run();
		}
	}

	void toggleWrap() {
		setWrap(!isWrapped());
		preferences.putBoolean(WRAP, isWrapped());
	}

	private void setWrap(boolean on) {
		wrap.setChecked(on);
		text.setWrap(on);
	}

	boolean isWide() {
		return width.filter(PaneWidth::isWide).isPresent();
	}

	void toggleWide() {
		setWide(!isWide());
	}

	void setWide(boolean wide) {
		width.ifPresent(w -> w.setWide(wide));
		showWidth();
	}

	/** The editor also takes its width back by itself. */
	void showWidth() {
		widen.setChecked(isWide());
	}
}
