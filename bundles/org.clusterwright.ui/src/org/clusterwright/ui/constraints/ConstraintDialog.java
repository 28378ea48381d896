package org.clusterwright.ui.constraints;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.editing.constraints.ConstraintDraft;
import org.clusterwright.core.editing.constraints.ConstraintForm;
import org.clusterwright.core.editing.constraints.ConstraintForm.Input;
import org.clusterwright.core.editing.constraints.ConstraintForm.Line;
import org.clusterwright.core.editing.constraints.ConstraintKind;
import org.clusterwright.core.editing.constraints.DraftPart;
import org.clusterwright.ui.AreaDialog;
import org.eclipse.jface.dialogs.IMessageProvider;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Text;

/** Adds or edits a constraint of any kind, and says what it means while it is filled in. */
final class ConstraintDialog extends AreaDialog {
	private static final String ID = "org.clusterwright.id";
	private static final int PAUSE_MILLIS = 300;

	private final ConstraintCommands commands;
	private final ConstraintForm form;
	/** What was entered for each type, so that a look at another type loses nothing. */
	private final Map<ConstraintKind, ConstraintDraft> drafts = new EnumMap<>(ConstraintKind.class);
	private ConstraintDraft draft;
	private ScrolledComposite scroller;
	private Composite lines;
	private Button addSet;
	private Button addRule;
	private int revision;

	ConstraintDialog(ConstraintCommands commands, ConstraintDraft draft) {
		super(commands.shell(), draft.isNew() ? ConstraintMessages.addTitle : ConstraintMessages.editTitle, 1);
		this.commands = commands;
		this.draft = draft;
		form = new ConstraintForm(commands.cluster());
		drafts.put(draft.kind(), draft);
	}

	@Override
	protected void fill(Composite area) {
		if (draft.isNew()) {
			types(row(area, ConstraintKind.values().length));
		}
		scroller = new ScrolledComposite(area, SWT.V_SCROLL);
		scroller.setExpandHorizontal(true);
		scroller.setExpandVertical(true);
		scroller.setShowFocusedControl(true);
		GridDataFactory.fillDefaults().grab(true, true)
				.hint(convertWidthInCharsToPixels(105), convertHeightInCharsToPixels(19)).applyTo(scroller);
		lines = row(scroller, 1);
		scroller.setContent(lines);
		Composite more = row(area, 2);
		addSet = button(more, "add-set", () -> draft.addSet());
		addRule = button(more, "add-rule", () -> draft.addRule());
		showLines();
	}

	@Override
	protected void createButtonsForButtonBar(Composite parent) {
		super.createButtonsForButtonBar(parent);
		getButton(OK).setData(ID, "constraint.ok");
		check();
	}

	private void types(Composite row) {
		for (ConstraintKind kind : ConstraintKind.values()) {
			Button radio = new Button(row, SWT.RADIO);
			radio.setText(switch (kind) {
				case ORDER -> ConstraintMessages.order;
				case COLOCATION -> ConstraintMessages.colocation;
				case LOCATION -> ConstraintMessages.location;
				case TICKET -> ConstraintMessages.ticket;
			});
			radio.setData(ID, "constraint.type." + kind.word());
			radio.setSelection(kind == draft.kind());
			radio.addListener(SWT.Selection, _ -> {
				if (radio.getSelection() && kind != draft.kind()) {
					draft = drafts.computeIfAbsent(kind,
							_ -> ConstraintDraft.create(commands.cluster().design(), kind, draft.dependent()));
					showLines();
				}
			});
		}
	}

	private static Composite row(Composite parent, int columns) {
		Composite row = new Composite(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(columns).spacing(8, 4).applyTo(row);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		return row;
	}

	/** A button that adds or removes lines. The focus goes to the last set or rule. */
	private Button button(Composite parent, String id, Runnable change) {
		Button button = new Button(parent, SWT.PUSH);
		button.setData(ID, "constraint." + id);
		button.addListener(SWT.Selection, _ -> {
			change.run();
			showLines();
			int last = form.lines(draft).stream().map(line -> line.removable().isPresent()).toList().lastIndexOf(true);
			lines.getChildren()[Math.max(0, last)].setFocus();
		});
		return button;
	}

	private void showLines() {
		Stream.of(lines.getChildren()).forEach(Control::dispose);
		form.lines(draft).forEach(this::line);
		setTitle(switch (draft.kind()) {
			case ORDER -> ConstraintMessages.orderHelp;
			case COLOCATION -> ConstraintMessages.colocationHelp;
			case LOCATION -> ConstraintMessages.locationHelp;
			case TICKET -> ConstraintMessages.ticketHelp;
		});
		addSet.setText(draft.hasSets() ? ConstraintMessages.addSet : ConstraintMessages.useSets);
		addRule.setText(draft.hasRules() ? ConstraintMessages.addRule : ConstraintMessages.useRule);
		addRule.setVisible(draft.kind() == ConstraintKind.LOCATION);
		scroller.setMinHeight(lines.computeSize(SWT.DEFAULT, SWT.DEFAULT).y);
		scroller.getParent().layout(true, true);
		check();
	}

	private void line(Line line) {
		Composite row = row(lines, line.inputs().size() + (line.removable().isPresent() ? 1 : 0));
		for (Input input : line.inputs()) {
			Composite cell = row(row, 1);
			GridDataFactory.fillDefaults().grab(input == line.inputs().getFirst(), false)
					.hint(convertWidthInCharsToPixels(line.removable().isPresent() ? 16 : 24), SWT.DEFAULT)
					.applyTo(cell);
			new Label(cell, SWT.NONE).setText(input.label());
			Control field = !input.open() ? choice(cell, input)
					: input.choices().isEmpty() ? text(cell, input) : suggesting(cell, input);
			field.setData(ID, "constraint." + input.name());
			field.setToolTipText(input.name().equals("score") ? ConstraintMessages.scoreHelp : null);
			field.addListener(SWT.MouseVerticalWheel, e -> e.doit = false);
			GridDataFactory.fillDefaults().grab(true, false).applyTo(field);
		}
		line.removable().ifPresent(part -> {
			Button remove = button(row, "remove-line", () -> draft.remove(part));
			remove.setText(ConstraintMessages.remove);
			GridDataFactory.swtDefaults().align(SWT.FILL, SWT.END).applyTo(remove);
		});
	}

	private Control choice(Composite cell, Input input) {
		Combo combo = new Combo(cell, SWT.READ_ONLY);
		String unset = ConstraintForm.assumed(input).map(value -> "(" + value + ")").orElse(ConstraintMessages.unset);
		input.choices().forEach(choice -> combo.add(choice.isEmpty() ? unset : choice));
		combo.select(input.choices().indexOf(input.value()));
		combo.addListener(SWT.Selection, _ -> set(input, input.choices().get(combo.getSelectionIndex())));
		return combo;
	}

	private Control text(Composite cell, Input input) {
		Text text = new Text(cell, SWT.BORDER);
		text.setText(input.value());
		text.setMessage(input.name().equals("id") ? ConstraintMessages.usualId : "");
		text.addListener(SWT.Modify, _ -> set(input, text.getText()));
		return text;
	}

	private Control suggesting(Composite cell, Input input) {
		if (input.name().equals(DraftPart.MEMBERS)) {
			return members(row(cell, 2), input);
		}
		Combo combo = new Combo(cell, SWT.DROP_DOWN);
		combo.setItems(input.choices().toArray(String[]::new));
		combo.setText(input.value());
		combo.addListener(SWT.Modify, _ -> set(input, combo.getText()));
		return combo;
	}

	/** The names as text, and a menu that appends one. */
	private Control members(Composite row, Input input) {
		Text text = (Text) text(row, input);
		Button pick = new Button(row, SWT.PUSH);
		pick.setText("+");
		pick.setToolTipText(ConstraintMessages.pick);
		Menu menu = new Menu(pick);
		pick.setMenu(menu);
		for (String name : input.choices()) {
			MenuItem item = new MenuItem(menu, SWT.PUSH);
			item.setText(name);
			item.addListener(SWT.Selection, _ -> text.setText((input.value() + " " + name).strip()));
		}
		pick.addListener(SWT.Selection, _ -> {
			menu.setLocation(pick.toDisplay(0, pick.getSize().y));
			menu.setVisible(true);
		});
		return text;
	}

	private void set(Input input, String value) {
		input.part().set(input.name(), value);
		check();
	}

	private void check() {
		if (getButton(OK) != null) {
			Optional<String> problem = form.problem(draft);
			setErrorMessage(null);
			setMessage(problem.orElseGet(draft::sentence),
					problem.isPresent() ? IMessageProvider.INFORMATION : IMessageProvider.NONE);
			getButton(OK).setEnabled(problem.isEmpty());
			int asked = ++revision;
			if (problem.isEmpty()) {
				getShell().getDisplay().timerExec(PAUSE_MILLIS, () -> judge(asked));
			}
		}
	}

	/** What the constraint does to the whole design, such as closing a loop. */
	private void judge(int asked) {
		if (isCurrent(asked)) {
			commands.judge(draft.asEdit(), found -> found.filter(_ -> isCurrent(asked)).ifPresent(
					problem -> setMessage(problem.message(), IMessageProvider.WARNING)));
		}
	}

	private boolean isCurrent(int asked) {
		return asked == revision && !lines.isDisposed() && getContents().isEnabled();
	}

	/** Stays open if the edit is refused. The draft is read in the background, so it must not change meanwhile. */
	@Override
	protected void okPressed() {
		Control contents = getContents();
		contents.setEnabled(false);
		getButton(OK).setEnabled(false);
		commands.change(getShell().getText(), draft::apply, refusal -> {
			if (!contents.isDisposed()) {
				contents.setEnabled(true);
				refusal.ifPresentOrElse(this::setErrorMessage, super::okPressed);
			}
		});
	}
}
