package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.DropDowns;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Control;

/** A value that is chosen: a word of a fixed set or the name of another element. The first choice writes nothing and says what holds then. */
final class ChoiceField implements Field {
	private static final int CHARACTERS = 24;

	private final FieldFrame frame;
	private final Supplier<Optional<ElementPath>> target;
	private final Combo combo;
	/** Behind the combo's entries; the first is empty where the property may be left out. */
	private List<String> values = List.of();
	private String shown = "";
	/** The first entry's text, and the state that it is for. */
	private String otherwise = "";
	private FormState described;
	private boolean waiting;

	ChoiceField(FieldFrame frame, Supplier<Optional<ElementPath>> target) {
		this.frame = frame;
		this.target = target;
		combo = new Combo(frame.section().grid(), SWT.READ_ONLY | SWT.DROP_DOWN);
		frame.section().toolkit().adapt(combo, true, false);
		frame.hold(combo, this);
		// Its own width is that of its entries, which differ from one selected row to the next.
		((GridData) combo.getLayoutData()).widthHint = FormSection.characters(combo, CHARACTERS);
		DropDowns.adapt(combo);
		combo.addListener(SWT.Selection, e -> apply());
		combo.addListener(SWT.Traverse, e -> {
			if (e.detail == SWT.TRAVERSE_ESCAPE && hasTyping()) {
				e.doit = false;
				revert();
			}
		});
		frame.section().page().passWheel(combo);
	}

	@Override
	public Control control() {
		return combo;
	}

	@Override
	public void refresh(FormState state) {
		boolean turned = frame.turn(target, () -> { });
		if (turned) {
			waiting = false;
			described = null;
			otherwise = FormMessages.forms_unsetPending;
			frame.complain(frame.typed().flatMap(Typed::reason));
		}
		Optional<EObject> owner = frame.owner();
		Optional<Effective<String>> effective = frame.show(state);
		boolean usable = state.isWritable() && owner.isPresent();
		if (combo.getEnabled() != usable) {
			combo.setEnabled(usable);
		}
		if (waiting || !turned && !frame.section().page().isCurrent()) {
			return;
		}
		shown = owner.flatMap(frame.property()::written).orElse("");
		List<String> next = new ArrayList<>();
		if (frame.property().isOptional() || shown.isEmpty()) {
			next.add("");
		}
		owner.ifPresent(o -> next.addAll(frame.property().choices(o)));
		String chosen = frame.typed().map(Typed::text).orElse(shown);
		for (String there : List.of(shown, chosen)) {
			if (!next.contains(there)) {
				next.add(there);
			}
		}
		values = next;
		if (shown.isEmpty()) {
			otherwise = owner.isEmpty() ? "" : unset(effective.map(Effective::value));
			described = null;
		} else if (frame.property().isOptional() && described != state) {
			describeUnset(state);
		}
		showEntries(next.indexOf(chosen));
	}

	/** What holds without the written value can depend on the whole design, so it is tried out on a copy. */
	private void describeUnset(FormState state) {
		described = state;
		ElementPath path = frame.path();
		Property property = frame.property();
		frame.section().page().ask(text -> DesignServices.language().parse(text).root().flatMap(path::find).flatMap(property::onceErased), value -> {
			if (!combo.isDisposed() && described == state && path.equals(frame.path())) {
				otherwise = unset(value);
				showEntries(combo.getSelectionIndex());
			}
		});
	}

	private void showEntries(int selected) {
		DropDowns.setItems(combo, values.stream().map(v -> v.isEmpty() ? otherwise : v).toArray(String[]::new));
		if (combo.getSelectionIndex() != selected) {
			combo.select(selected);
		}
	}

	private static String unset(Optional<String> value) {
		return value.map(v -> NLS.bind(FormMessages.forms_unsetChoice, v)).orElse(FormMessages.forms_unsetNothing);
	}

	private String chosen() {
		int index = combo.getSelectionIndex();
		return index < 0 ? shown : values.get(index);
	}

	@Override
	public Optional<Regions.Region> place() {
		return frame.place();
	}

	@Override
	public boolean hasTyping() {
		return !combo.isDisposed() && frame.typed().isPresent();
	}

	private void apply() {
		String value = chosen();
		ElementPath path = frame.path();
		if (value.equals(shown)) {
			frame.release(path);
			frame.complain(Optional.empty());
			return;
		}
		waiting = true;
		frame.section().page().edit(frame.step(), path, e -> {
			if (value.isEmpty()) {
				frame.property().erase(e);
			} else {
				frame.property().write(e, value);
			}
		}, result -> {
			Optional<String> reason = result instanceof EditResult.Rejected rejected ? Optional.of(rejected.reason()) : Optional.empty();
			if (reason.isPresent()) {
				frame.keep(path, value, reason);
			} else {
				frame.release(path);
			}
			if (!combo.isDisposed() && path.equals(frame.path())) {
				waiting = false;
				if (reason.isEmpty()) {
					shown = value;
				}
				frame.complain(reason);
				frame.section().page().typingChanged();
			}
		});
	}

	@Override
	public void revert() {
		frame.release(frame.path());
		frame.complain(Optional.empty());
		combo.select(values.indexOf(shown));
		frame.section().page().typingChanged();
	}

	@Override
	public void reset() {
		if (frame.property().isOptional() && values.indexOf("") >= 0) {
			combo.select(values.indexOf(""));
			apply();
		}
	}
}
