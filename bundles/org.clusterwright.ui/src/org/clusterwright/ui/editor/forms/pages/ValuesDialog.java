package org.clusterwright.ui.editor.forms.pages;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.ui.AreaDialog;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.DropDowns;
import org.clusterwright.ui.editor.forms.EditSite;
import org.clusterwright.ui.editor.forms.OutlineMessages;
import org.eclipse.jface.dialogs.IMessageProvider;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Text;

/** Asks for the values of an edit, and tries the edit out while they are typed. */
final class ValuesDialog extends AreaDialog {
	private static final int PAUSE_MILLIS = 200;
	/** The outlook takes longer, and must not hold up the answer to the next key. */
	private static final int OUTLOOK_MILLIS = 700;
	private static final int OUTLOOK_LINES = 3;
	/** Room for what a dialog with many fields may come to say, so that its buttons stay where they are. */
	private static final int EFFECT_LINES = 8;
	private static final int FEW_FIELDS = 3;
	private static final String NAME = "Name";
	private static final int CHARACTERS = 60;
	private static final String ID = "org.clusterwright.id";
	/** What the form of a fence device calls these parameters. */
	private static final Map<String, String> LOGIN_LABELS = Map.of("username", OutlineMessages.loginUser, "password",
			OutlineMessages.loginPassword);

	private final EditSite site;
	private final FormEdit edit;
	private final Optional<ElementPath> row;
	private final Consumer<ElementPath> done;
	/** Only what the user has changed. The other fields follow the suggestions. */
	private final Map<String, String> typed = new HashMap<>();
	private final Map<String, Control> fields = new HashMap<>();
	private final Map<String, Label> labels = new HashMap<>();
	private final Runnable check = () -> check(() -> { });
	private final Runnable outlook = this::askOutlook;
	private EditTrial trial;
	private EffectsText effectsText;
	private Control effects;
	private boolean isShowing;
	private boolean isEditing;

	private ValuesDialog(EditSite site, FormEdit edit, Optional<ElementPath> row, String type,
			Consumer<ElementPath> done) {
		super(site.shell(), title(edit), 2);
		this.site = site;
		this.edit = edit;
		this.row = row;
		this.done = done;
		typed.put(Entries.TYPE, type);
	}

	private static String title(FormEdit edit) {
		return edit.adds() ? NLS.bind(OutlineMessages.addTitle, edit.title()) : edit.title();
	}

	static void open(EditSite site, FormEdit edit, Optional<ElementPath> row, String type, Consumer<ElementPath> done) {
		ValuesDialog dialog = new ValuesDialog(site, edit, row, type, done);
		dialog.tryOut(() -> {
			if (dialog.trial.entries().asked().isEmpty()) {
				site.told(new EditResult.Rejected(List.of(), dialog.trial.refusal().orElseThrow()));
			} else {
				dialog.open();
			}
		});
	}

	/** {@code then} runs unless the values have changed meanwhile. */
	private void tryOut(Runnable then) {
		Map<String, String> values = Map.copyOf(typed);
		site.ask(text -> EditTrial.of(DesignServices.language(), text, edit, row, values), found -> {
			if (site.isOpen() && values.equals(typed)) {
				trial = found;
				then.run();
			}
		});
	}

	private void check(Runnable then) {
		if (!effects.isDisposed() && !isEditing) {
			tryOut(() -> {
				if (!effects.isDisposed() && !isEditing) {
					show();
					then.run();
				}
			});
		}
	}

	@Override
	protected void fill(Composite area) {
		setTitle(title(edit));
		effectsText = new EffectsText(area);
		effects = effectsText.control();
		int lines = trial.entries().asked().size() > FEW_FIELDS ? EFFECT_LINES : EFFECT_LINES / 2;
		GridDataFactory.fillDefaults().span(2, 1).grab(true, true).hint(1, convertHeightInCharsToPixels(lines))
				.applyTo(effects);
		getShell().addListener(SWT.Show, _ -> getShell().getDisplay().asyncExec(this::grow));
		matchFields();
	}

	/** An answer can raise another question, such as the size of a new disk. Each dialog begins with the name. */
	private void matchFields() {
		List<String> asked = trial.entries().asked().stream().map(Entries.Entry::label).toList();
		if (asked.isEmpty() || fields.keySet().equals(Set.copyOf(asked))) {
			return;
		}
		for (String label : List.copyOf(fields.keySet())) {
			if (!asked.contains(label)) {
				labels.remove(label).dispose();
				fields.remove(label).dispose();
			}
		}
		for (Entries.Entry entry : trial.entries().asked().stream()
				.sorted(Comparator.comparing(one -> !one.label().equals(NAME))).toList()) {
			if (!fields.containsKey(entry.label())) {
				addField(effects.getParent(), entry);
			}
			labels.get(entry.label()).moveAbove(effects);
			fields.get(entry.label()).moveAbove(effects);
		}
	}

	private void addField(Composite area, Entries.Entry entry) {
		Label label = new Label(area, SWT.NONE);
		label.setText(LOGIN_LABELS.getOrDefault(entry.label(), entry.label()).replace("&", "&&") + ":");
		labels.put(entry.label(), label);
		Control field = field(area, entry);
		fields.put(entry.label(), field);
		field.setData(ID, "values." + entry.label());
		field.addListener(SWT.Traverse, e -> {
			if (e.detail == SWT.TRAVERSE_RETURN) {
				// Enter in a field is no consent to an error.
				e.doit &= trial.errors().isEmpty();
				if (!getButton(OK).isEnabled()) {
					focusRefusedField();
				}
			}
		});
		field.addListener(SWT.Modify, _ -> {
			if (!isShowing) {
				typed.put(entry.label(), field instanceof Text text ? text.getText() : ((Combo) field).getText());
				// Enter must work before the check has caught up.
				getButton(OK).setEnabled(true);
				field.getDisplay().timerExec(PAUSE_MILLIS, check);
			}
		});
		GridDataFactory.fillDefaults().grab(true, false).hint(convertWidthInCharsToPixels(CHARACTERS), SWT.DEFAULT)
				.applyTo(field);
	}

	private void focusRefusedField() {
		String refusal = trial.refusal().orElse("");
		fields.forEach((label, field) -> {
			if (refusal.startsWith(label + ":")) {
				field.setFocus();
			}
		});
	}

	private static Control field(Composite area, Entries.Entry entry) {
		if (entry.choices().isEmpty()) {
			Text text = new Text(area, SWT.BORDER);
			text.setText(entry.value());
			text.addListener(SWT.FocusIn, _ -> text.selectAll());
			text.addListener(SWT.FocusOut, _ -> text.clearSelection());
			return text;
		}
		Combo combo = new Combo(area, entry.isFree() ? SWT.DROP_DOWN : SWT.READ_ONLY);
		if (!entry.isFree()) {
			DropDowns.adapt(combo);
		}
		return combo;
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		super.createButtonsForButtonBar(parent);
		show();
	}

	private void show() {
		matchFields();
		isShowing = true;
		trial.entries().asked().stream().filter(entry -> !entry.isFree() || !typed.containsKey(entry.label()))
				.forEach(this::suggest);
		isShowing = false;
		for (Entries.Entry entry : trial.entries().asked()) {
			if (fields.get(entry.label()) instanceof Text text) {
				text.setMessage(entry.hint());
				// The hint is in sight while the field is empty, and whoever has typed there has seen it.
				text.setToolTipText(entry.value().isEmpty() || typed.containsKey(entry.label()) ? null : entry.hint());
			}
		}
		boolean isUntouched = lacksOnlyUntouchedField();
		setMessage(trial.warnings().stream().findFirst().orElse(trial.entries().message()),
				trial.warnings().isEmpty() ? IMessageProvider.NONE : IMessageProvider.WARNING);
		setErrorMessage(trial.refusal().filter(_ -> !isUntouched).or(() -> trial.errors().stream().findFirst())
				.orElse(null));
		effectsText.show(trial, trial.refusal().filter(_ -> isUntouched).orElse(""));
		grow();
		getShell().getDisplay().timerExec(OUTLOOK_MILLIS, outlook);
		String verb = edit.adds() ? OutlineMessages.add : edit.title();
		Button button = getButton(OK);
		button.setText(trial.errors().isEmpty() ? verb : NLS.bind(OutlineMessages.anyway, verb));
		button.setEnabled(trial.refusal().isEmpty());
		setButtonLayoutData(button);
		button.requestLayout();
		getShell().setDefaultButton(trial.errors().isEmpty() ? button : getButton(CANCEL));
	}

	/** An empty field is no mistake before the user has had a turn there. */
	private boolean lacksOnlyUntouchedField() {
		String refusal = trial.refusal().orElse("");
		return trial.entries().asked().stream().anyMatch(entry -> entry.value().isEmpty()
				&& !typed.containsKey(entry.label()) && (typed.size() == 1 || refusal.startsWith(entry.label() + ":")));
	}

	/** The dialog grows if it cannot show all, as far as the screen allows. It never shrinks under the pointer. */
	private void grow() {
		if (effects.isDisposed() || !getShell().isVisible()) {
			return;
		}
		getShell().layout(true, true);
		// The outlook comes later, when the pointer may be on a button, so the room for its beginning is taken now.
		int missing = effectsText.missingHeight() + convertHeightInCharsToPixels(hasOutlook() ? OUTLOOK_LINES : 0);
		if (missing > 0) {
			Rectangle bounds = getShell().getBounds();
			bounds.height += missing;
			getShell().setBounds(getConstrainedShellBounds(bounds));
		}
	}

	private boolean hasOutlook() {
		return trial.refusal().isEmpty() && trial.errors().isEmpty();
	}

	private void askOutlook() {
		EditTrial shown = trial;
		if (effects.isDisposed() || isEditing || !hasOutlook()) {
			return;
		}
		site.askOutlook(shown.text(), (heading, sentences) -> {
			if (!effects.isDisposed() && trial == shown) {
				effectsText.append(heading, sentences);
			}
		});
	}

	private void suggest(Entries.Entry entry) {
		Control field = fields.get(entry.label());
		if (field instanceof Text text && !text.getText().equals(entry.value())) {
			text.setText(entry.value());
			if (text.isFocusControl()) {
				text.selectAll();
			}
		} else if (field instanceof Combo combo) {
			if (!List.of(combo.getItems()).equals(entry.choices())) {
				combo.setItems(entry.choices().toArray(String[]::new));
			}
			combo.select(entry.choices().indexOf(entry.value()));
		}
	}

	@Override
	protected void okPressed() {
		List<String> seen = trial.errors();
		check(() -> {
			// An error may need another page, so it stops only a user who has not seen it yet.
			if (trial.refusal().isEmpty() && seen.containsAll(trial.errors())) {
				makeEdit();
			} else {
				focusRefusedField();
			}
		});
	}

	private void makeEdit() {
		isEditing = true;
		Entries entries = new Entries(typed, new Decisions(Map.of()));
		AtomicReference<ElementPath> made = new AtomicReference<>();
		site.edit(title(edit), design -> made.set(ElementPath.of(CompoundRows.rowOf(edit.apply(design,
				row.flatMap(path -> path.find(design)), entries)))), result -> finish(result, made.get()));
	}

	private void finish(EditResult result, ElementPath made) {
		isEditing = false;
		if (result instanceof EditResult.Rejected rejected && getShell() != null) {
			setErrorMessage(rejected.reason());
		} else if (result instanceof EditResult.Edited edited && edited.replacements().isEmpty()
				&& getShell() != null) {
			// The user has declined to endanger other storage, and may want another size.
			setErrorMessage(OutlineMessages.unchanged);
		} else if (close() && site.told(result)) {
			done.accept(made);
		}
	}
}
