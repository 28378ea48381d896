package org.clusterwright.ui.editor.forms.pages;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.DropDowns;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** Asks for a few values and makes one edit with them. If that is refused, it stays open and says why. */
final class ValuesDialog extends AreaDialog {
	/** @param choices suggestions, unless {@code fixed} */
	private record Asked(String key, String label, String value, String hint, List<String> choices, boolean fixed) {
	}

	private final ElementTree tree;
	private final String title;
	private final String message;
	private final List<Asked> asked = new ArrayList<>();
	private final Set<String> optional = new HashSet<>();
	private final Map<String, Supplier<String>> fields = new HashMap<>();
	private BiFunction<Cluster, Map<String, String>, EObject> change;

	/** @param button the text of the button that opens it */
	ValuesDialog(ElementTree tree, String button, String message) {
		super(tree.control().getShell(), button.replace("\u2026", ""), 2);
		this.tree = tree;
		this.title = button.replace("\u2026", "");
		this.message = message;
	}

	ValuesDialog text(String key, String label, String value, String hint) {
		asked.add(new Asked(key, label, value, hint, List.of(), false));
		return this;
	}

	/** Starts with the first choice. */
	ValuesDialog choice(String key, String label, List<String> choices, boolean fixed) {
		asked.add(new Asked(key, label, choices.getFirst(), "", choices, fixed));
		return this;
	}

	/** The last field may stay empty. */
	ValuesDialog optional() {
		optional.add(asked.getLast().key());
		return this;
	}

	/** {@code edit} gets the values that are not empty by their keys, and returns the element to select. */
	void run(BiFunction<Cluster, Map<String, String>, EObject> edit) {
		change = edit;
		open();
	}

	@Override
	protected void fill(Composite area) {
		setTitle(title);
		setMessage(message);
		for (Asked one : asked) {
			new Label(area, SWT.NONE).setText(one.label().replaceFirst(":?$", ":"));
			Control field = field(area, one);
			field.setData("org.clusterwright.id", "values." + one.key());
			field.addListener(SWT.Modify, e -> setErrorMessage(null));
			GridDataFactory.fillDefaults().grab(true, false).applyTo(field);
		}
	}

	private Control field(Composite area, Asked one) {
		if (one.choices().isEmpty()) {
			Text text = new Text(area, SWT.BORDER);
			text.setText(one.value());
			text.setMessage(one.hint());
			text.setToolTipText(one.hint());
			text.addListener(SWT.FocusIn, e -> text.selectAll());
			fields.put(one.key(), text::getText);
			return text;
		}
		Combo combo = new Combo(area, one.fixed() ? SWT.READ_ONLY : SWT.DROP_DOWN);
		one.choices().forEach(combo::add);
		combo.select(0);
		if (one.fixed()) {
			DropDowns.adapt(combo);
		}
		fields.put(one.key(), combo::getText);
		return combo;
	}

	@Override
	protected void okPressed() {
		Map<String, String> values = new LinkedHashMap<>();
		for (Asked one : asked) {
			String value = fields.get(one.key()).get().strip();
			if (!value.isEmpty()) {
				values.put(one.key(), value);
			} else if (!optional.contains(one.key())) {
				setErrorMessage(one.label().replaceFirst(":?$", ": ") + OutlineMessages.required);
				return;
			}
		}
		getButton(OK).setEnabled(false);
		AtomicReference<ElementPath> made = new AtomicReference<>();
		tree.page().edit(title, design -> made.set(ElementPath.of(change.apply(design, new LinkedHashMap<>(values)))),
				result -> finish(result, made.get()));
	}

	private void finish(EditResult result, ElementPath made) {
		if (result instanceof EditResult.Rejected rejected && getShell() != null) {
			setErrorMessage(rejected.reason());
			getButton(OK).setEnabled(true);
		} else if (result instanceof EditResult.Edited edited && edited.replacements().isEmpty()
				&& getShell() != null) {
			// The user has declined to endanger other storage, and may want another size.
			setErrorMessage(OutlineMessages.unchanged);
			getButton(OK).setEnabled(true);
		} else if (close() && tree.page().told(result)) {
			tree.control().setFocus();
			tree.select(made);
		}
	}
}
