package org.clusterwright.ui.editor.forms;

import java.util.Map;
import java.util.stream.Collectors;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.core.editing.session.TypedValues.Spot;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.ui.DecisionDialog;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;

/** Says which values were typed into forms and cannot be in the design: after it was saved, and before the editor closes. */
public final class RefusedValues {
	private static final int MOST_NAMED = 8;
	private static final String SHOW = "refused.show";
	private static final String DISCARD = "refused.discard";
	private static final String CANCEL = "refused.cancel";

	private final FormHost editor;

	public RefusedValues(FormHost editor) {
		this.editor = editor;
	}

	private TypedValues values() {
		return editor.forms().typed();
	}

	/** After saving: what is missing in the file. */
	public void say() {
		if (!values().present().isEmpty()) {
			show(DecisionDialog.ask(editor.part().getSite().getShell(), MessageDialog.WARNING, FormMessages.refused_title, NLS.bind(FormMessages.refused_saved, list()),
					new DecisionDialog.Answer(SHOW, FormMessages.refused_show), new DecisionDialog.Answer(CANCEL, FormMessages.refused_later)));
		}
	}

	/** Before closing; false when the editor must stay open. */
	public boolean settle() {
		if (values().present().isEmpty()) {
			return true;
		}
		String answer = DecisionDialog.ask(editor.part().getSite().getShell(), MessageDialog.WARNING, FormMessages.refused_title, NLS.bind(FormMessages.refused_closing, list()),
				new DecisionDialog.Answer(SHOW, FormMessages.refused_show), new DecisionDialog.Answer(DISCARD, FormMessages.refused_discard), new DecisionDialog.Answer(CANCEL, FormMessages.refused_cancel));
		if (answer.equals(DISCARD)) {
			values().clear();
			editor.formPage().ifPresent(DesignFormPage::rebind);
			return true;
		}
		show(answer);
		return false;
	}

	private void show(String answer) {
		if (answer.equals(SHOW)) {
			editor.showField(values().present().keySet().iterator().next());
		}
	}

	private String list() {
		Map<Spot, Typed> all = values().present();
		return all.entrySet().stream().limit(MOST_NAMED).map(e -> line(e.getKey(), e.getValue())).collect(Collectors.joining("\n")) + (all.size() > MOST_NAMED ? "\n\u2026" : "");
	}

	private String line(Spot spot, Typed typed) {
		String element = editor.forms().state().flatMap(s -> s.find(spot.element())).map(ElementsInText::title).orElse("");
		return NLS.bind(FormMessages.refused_line, new Object[] { element, typed.title().replaceAll(":$", ""), typed.text(), typed.reason().orElse("") }).stripTrailing();
	}
}
