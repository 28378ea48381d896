package org.clusterwright.ui.editor.forms;

import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.core.editing.session.TypedValues.Typed;
import org.clusterwright.core.editing.session.TypingHistory;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.Regions;
import org.clusterwright.model.effective.Effective;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Text;

/**
 * A value that is typed. Enter or leaving the field applies it, Escape takes it back, and undo brings it again; empty means "not written". What is refused stays with its element until it is
 * corrected or taken back.
 */
final class TextField implements Field {
	private static final int WIDTH_IN_CHARACTERS = 20;

	private final FieldFrame frame;
	private final Supplier<Optional<ElementPath>> target;
	private final TypingHistory history = new TypingHistory();
	private final Text text;
	/** What the design says. */
	private String written = "";
	private boolean showing;
	private boolean waiting;
	private boolean noting;

	/** @param lines the height; in a field of several lines Enter begins another, and Ctrl+Enter applies */
	TextField(FieldFrame frame, Supplier<Optional<ElementPath>> target, int lines) {
		this.frame = frame;
		this.target = target;
		boolean several = lines > 1;
		text = frame.section().toolkit().createText(frame.section().grid(), "", several ? SWT.MULTI | SWT.V_SCROLL | SWT.H_SCROLL : SWT.SINGLE);
		frame.hold(text, this);
		if (several) {
			text.setFont(JFaceResources.getTextFont());
			frame.tall(lines * text.getLineHeight());
			text.addListener(SWT.KeyDown, e -> {
				if ((e.keyCode == SWT.CR || e.keyCode == SWT.KEYPAD_CR) && (e.stateMask & SWT.MODIFIER_MASK) == SWT.CTRL) {
					e.doit = false;
					commit();
				}
			});
		}
		((GridData) text.getLayoutData()).widthHint = FormSection.characters(text, WIDTH_IN_CHARACTERS);
		text.addListener(SWT.Modify, e -> typed());
		text.addListener(SWT.FocusOut, e -> commit());
		text.addListener(SWT.DefaultSelection, e -> commit());
		text.addListener(SWT.Traverse, e -> {
			if (e.detail == SWT.TRAVERSE_TAB_NEXT || e.detail == SWT.TRAVERSE_TAB_PREVIOUS) {
				e.doit = true;
			}
			if (e.detail == SWT.TRAVERSE_ESCAPE && hasTyping()) {
				e.doit = false;
				revert();
			}
		});
	}

	@Override
	public Control control() {
		return text;
	}

	@Override
	public void refresh(FormState state) {
		boolean turned = frame.turn(target, this::commit);
		if (turned) {
			waiting = false;
		}
		Optional<EObject> owner = frame.owner();
		Optional<Effective<String>> effective = frame.show(state);
		String message = owner.isEmpty() ? "" : effective.map(Effective::value).orElse("");
		if (!text.getMessage().equals(message)) {
			text.setMessage(message);
		}
		boolean usable = state.isWritable() && owner.filter(frame.property()::appliesTo).isPresent();
		if (text.getEnabled() != usable) {
			text.setEnabled(usable);
		}
		// A state that is older than the text does not say yet what was applied last.
		if (turned || !waiting && (frame.section().page().isCurrent() || frame.typed().isPresent())) {
			put(owner.flatMap(frame.property()::written).orElse(""), turned);
		}
	}

	/** Shows what the design says, or what was typed instead of it. */
	private void put(String value, boolean turned) {
		if (frame.typed().filter(t -> t.text().equals(value)).isPresent()) {
			frame.release(frame.path());
		}
		Optional<Typed> typed = frame.typed();
		boolean same = value.equals(written) && !turned;
		written = value;
		if (same && text.getText().equals(typed.map(Typed::text).orElse(value))) {
			return;
		}
		set(typed.map(Typed::text).orElse(value));
		history.start(value);
		typed.ifPresent(t -> history.typed(t.text()));
		frame.complain(typed.flatMap(Typed::reason));
		frame.section().page().typingChanged();
	}

	private void set(String value) {
		if (!text.getText().equals(value)) {
			showing = true;
			int caret = text.getCaretPosition();
			text.setText(value);
			if (text.isFocusControl()) {
				text.setSelection(Math.min(caret, value.length()));
			}
			showing = false;
		}
		noting = false;
	}

	private void typed() {
		if (!showing) {
			note();
			track();
		}
	}

	/** Keeps what the field says now, unless it is what the design says. */
	private void track() {
		Optional<String> complaint = text.getText().equals(written) ? Optional.empty() : complaint();
		if (text.getText().equals(written)) {
			frame.release(frame.path());
		} else if (frame.path() != null) {
			frame.keep(frame.path(), text.getText(), complaint);
		}
		frame.complain(complaint);
		frame.section().page().typingChanged();
	}

	/** Typing over a selection is two changes, a removal and an insertion, but one step for undo: notes what is there when both are done. */
	private void note() {
		if (!noting) {
			noting = true;
			text.getDisplay().asyncExec(this::noteNow);
		}
	}

	private void noteNow() {
		if (noting && !text.isDisposed()) {
			noting = false;
			history.typed(text.getText());
			frame.section().page().typingChanged();
		}
	}

	/** What is typed, without blanks around; those at the beginning of several lines are meant. */
	private String value() {
		return (text.getStyle() & SWT.MULTI) != 0 ? text.getText().replace("\r\n", "\n").stripTrailing() : text.getText().strip();
	}

	private Optional<String> complaint() {
		String value = value();
		if (value.isEmpty()) {
			return frame.property().isOptional() ? Optional.empty() : Optional.of(FormMessages.forms_required);
		}
		return frame.owner().flatMap(o -> frame.property().complaint(o, value));
	}

	@Override
	public Optional<Regions.Region> place() {
		return frame.place();
	}

	@Override
	public boolean hasTyping() {
		return !text.isDisposed() && frame.typed().isPresent();
	}

	@Override
	public void commit() {
		// What was typed may be back from before and not shown yet; then the field has nothing to say about it.
		if (waiting || text.isDisposed() || frame.typed().filter(t -> t.text().equals(text.getText())).isEmpty()) {
			return;
		}
		Optional<String> complaint = complaint();
		frame.complain(complaint);
		if (complaint.isEmpty()) {
			apply(value());
		}
	}

	private void apply(String value) {
		waiting = true;
		ElementPath path = frame.path();
		String typed = text.getText();
		frame.section().page().edit(frame.step(), path, e -> {
			if (value.isEmpty()) {
				frame.property().erase(e);
			} else {
				frame.property().write(e, value);
			}
		}, result -> {
			if (!text.isDisposed()) {
				applied(path, typed, result);
			}
		});
	}

	private void applied(ElementPath path, String typed, EditResult result) {
		boolean here = path.equals(frame.path());
		boolean more = here && !text.getText().equals(typed);
		if (here) {
			waiting = false;
		}
		switch (result) {
			case EditResult.Edited edited -> {
				if (here) {
					written = typed;
					history.start(typed);
				}
				if (more) {
					// What was typed meanwhile stays typing.
					track();
				} else {
					frame.release(path);
					if (here) {
						frame.complain(Optional.empty());
					}
				}
				if (here && edited.replacements().isEmpty()) {
					frame.section().page().state().ifPresent(this::refresh);
				}
			}
			case EditResult.Rejected rejected -> {
				frame.keep(path, more ? text.getText() : typed, Optional.of(rejected.reason()));
				if (here) {
					frame.complain(Optional.of(rejected.reason()));
				}
			}
		}
		frame.section().page().typingChanged();
	}

	@Override
	public void revert() {
		if (!text.isDisposed() && hasTyping()) {
			noteNow();
			set(written);
			// Undo brings it back.
			history.typed(written);
			track();
			text.selectAll();
		}
	}

	@Override
	public void reset() {
		if (!written.isEmpty() && frame.property().isOptional()) {
			set("");
			apply("");
		} else {
			revert();
		}
	}

	@Override
	public boolean canUndoTyping() {
		return noting || history.canUndo();
	}

	@Override
	public boolean undoTyping() {
		noteNow();
		return step(history.undo());
	}

	@Override
	public boolean redoTyping() {
		return step(history.redo());
	}

	@Override
	public boolean canRedoTyping() {
		return history.canRedo();
	}

	private boolean step(Optional<String> to) {
		to.ifPresent(value -> {
			set(value);
			text.setSelection(value.length());
			track();
		});
		return to.isPresent();
	}
}
