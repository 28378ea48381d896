package org.clusterwright.ui.editor.forms;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.core.editing.properties.Derivation;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.effective.Effective;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.forms.IManagedForm;

/** A value that is only shown; it can be selected and copied. */
final class FactLine implements Field {
	private final Derivation value;
	private final Supplier<Optional<ElementPath>> target;
	private final FormSection section;
	private final Label blank;
	private final Label label;
	private final Text text;
	private final IManagedForm form;

	FactLine(FormSection section, String id, String title, Derivation value, Supplier<Optional<ElementPath>> target) {
		this.value = value;
		this.target = target;
		this.section = section;
		blank = section.toolkit().createLabel(section.grid(), "");
		blank.setLayoutData(new GridData());
		label = section.toolkit().createLabel(section.grid(), title);
		label.setLayoutData(new GridData(SWT.BEGINNING, SWT.CENTER, false, false));
		// Without a border, to look like the label that it is.
		text = new Text(section.grid(), SWT.READ_ONLY | SWT.WRAP);
		section.toolkit().adapt(text, true, false);
		text.setData("org.clusterwright.id", section.page().key() + "." + id);
		GridData data = new GridData(SWT.FILL, SWT.CENTER, true, false, 2, 1);
		data.horizontalIndent = 10;
		data.widthHint = FormSection.characters(text, 20);
		text.setLayoutData(data);
		form = section.page().getManagedForm();
	}

	@Override
	public Control control() {
		return text;
	}

	@Override
	public void refresh(FormState state) {
		target.get().flatMap(state::find).ifPresent(owner -> section.showRow(section.isFor(owner), blank, label, text));
		Optional<? extends Effective<?>> now = target.get().flatMap(state::find).flatMap(o -> value.of(state.effective(), o));
		String shown = now.map(e -> Derivation.text(e.value())).orElse("–");
		if (!text.getText().equals(shown)) {
			text.setText(shown);
			Point size = text.getSize();
			if (size.x > 0 && text.computeSize(size.x, SWT.DEFAULT).y > size.y) {
				// A reflow alone uses the sizes that the section has cached.
				form.getForm().layout(new Control[] { text });
				form.reflow(true);
			}
		}
		String why = now.map(e -> ElementsInText.why(e.origin(), state.snapshot().design().text())).orElse(null);
		if (!Objects.equals(text.getToolTipText(), why)) {
			text.setToolTipText(why);
		}
	}
}
