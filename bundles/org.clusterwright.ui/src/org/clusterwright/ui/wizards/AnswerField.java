package org.clusterwright.ui.wizards;

import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.editing.start.MacTable;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.ui.DropDowns;
import org.eclipse.jface.fieldassist.ControlDecoration;
import org.eclipse.jface.fieldassist.FieldDecorationRegistry;
import org.eclipse.swt.SWT;
import org.eclipse.swt.accessibility.AccessibleListener;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Text;
import org.eclipse.ui.PlatformUI;

/** The text field or drop-down list of one question. */
final class AnswerField {
	static final String ID = "org.clusterwright.id";

	private final NewDesignModel model;
	private final Control control;
	private final ControlDecoration decoration;
	private Question question;
	private Optional<NewDesignReview.Remark> marked = Optional.empty();
	private boolean updating;

	AnswerField(Composite parent, Question asked, NewDesignModel model) {
		this.model = model;
		this.question = asked;
		control = asked.choices().isEmpty() ? text(parent) : combo(parent);
		control.setData(ID, "newDesign." + asked.id());
		control.getAccessible().addAccessibleListener(AccessibleListener.getNameAdapter(e -> e.result = question.title()));
		PlatformUI.getWorkbench().getHelpSystem().setHelp(control, "org.clusterwright.ui.wizard_" + asked.id().replace('.', '_'));
		decoration = new ControlDecoration(control, SWT.LEFT | SWT.CENTER, parent);
		decoration.hide();
	}

	private Text text(Composite parent) {
		Text text = new Text(parent, SWT.BORDER);
		text.addListener(SWT.Modify, e -> answer(text.getText()));
		text.addListener(SWT.FocusIn, e -> text.selectAll());
		text.addListener(SWT.FocusOut, e -> text.clearSelection());
		if (question.id().endsWith(".mac")) {
			text.addListener(SWT.Verify, e -> {
				Map<String, String> pasted = updating ? Map.of() : MacTable.paste(model.draft(), question.id(), e.text);
				if (!pasted.isEmpty()) {
					e.doit = false;
					// GTK does not allow changing the text while it is being verified.
					text.getDisplay().asyncExec(() -> model.answer(pasted));
				}
			});
		}
		return text;
	}

	private Combo combo(Composite parent) {
		Combo combo = new Combo(parent, SWT.READ_ONLY);
		combo.addListener(SWT.Selection, e -> {
			if (combo.getSelectionIndex() >= 0) {
				answer(question.choices().get(combo.getSelectionIndex()).value());
			}
		});
		DropDowns.adapt(combo);
		// Scrolling the page must not change an answer.
		combo.addListener(SWT.MouseVerticalWheel, e -> e.doit = false);
		return combo;
	}

	private void answer(String value) {
		if (!updating) {
			model.answer(AddressColumns.answer(model.draft(), question.id(), value));
		}
	}

	Control control() {
		return control;
	}

	Question question() {
		return question;
	}

	void show(Question asked) {
		question = asked;
		updating = true;
		if (control instanceof Text text && !text.getText().equals(asked.value())) {
			text.setText(asked.value());
			if (text.isFocusControl()) {
				text.selectAll();
			}
		} else if (control instanceof Combo combo) {
			DropDowns.setItems(combo, asked.choices().stream().map(Question.Choice::label).toArray(String[]::new));
			int index = asked.choices().stream().map(Question.Choice::value).toList().indexOf(asked.value());
			if (index < 0) {
				combo.deselectAll();
			} else if (index != combo.getSelectionIndex()) {
				combo.select(index);
			}
		}
		updating = false;
		mark(model.remarks().stream().filter(r -> r.severity() != Severity.INFO && r.question().filter(q -> q.id().equals(AddressColumns.questionId(asked.id()))).isPresent()).findFirst());
	}

	private void mark(Optional<NewDesignReview.Remark> remark) {
		if (remark.equals(marked)) {
			return;
		}
		marked = remark;
		remark.ifPresentOrElse(r -> {
			String kind = r.severity() == Severity.ERROR ? FieldDecorationRegistry.DEC_ERROR : FieldDecorationRegistry.DEC_WARNING;
			decoration.setImage(FieldDecorationRegistry.getDefault().getFieldDecoration(kind).getImage());
			decoration.setDescriptionText(r.message());
			decoration.show();
		}, decoration::hide);
	}
}
