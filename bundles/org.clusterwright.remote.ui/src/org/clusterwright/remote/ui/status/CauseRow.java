package org.clusterwright.remote.ui.status;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.remote.ui.changes.Widgets;
import org.clusterwright.remote.ui.resources.Cure;
import org.clusterwright.status.AdvisedAction;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyleRange;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Link;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** One cause in one line, with the button for its cure. Unfolded, it says what follows from it and what else to do. */
final class CauseRow extends Composite {
	private static final int INDENT = 16;

	/**
	 * @param isOpen      whether it is unfolded until the user decides
	 * @param needsRepair whether no button can work before somebody has seen to the machine
	 */
	record Content(String key, int color, String says, String details, List<AdvisedAction> actions, boolean isOpen,
			boolean needsRepair) {
	}

	private final Function<AdvisedAction, Optional<Cure>> cures;
	private final Runnable copyAll;
	private final StyledText says;
	private final Link fold;
	private final Composite below;
	private final StyledText details;

	/** Its buttons stay for as long as it does, so that none changes its meaning under the pointer. */
	CauseRow(Composite parent, Content content, Function<AdvisedAction, Optional<Cure>> cures,
			Consumer<Boolean> open, Runnable copyAll) {
		super(parent, SWT.NONE);
		this.cures = cures;
		this.copyAll = copyAll;
		setBackground(parent.getBackground());
		setBackgroundMode(SWT.INHERIT_FORCE);
		List<AdvisedAction> actions = content.actions;
		// A last resort, or what cannot work yet, is offered only beside its condition.
		Optional<AdvisedAction> first = actions.stream().findFirst()
				.filter(action -> !action.isLastResort() && !content.needsRepair);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(this);
		says = text(this);
		says.setWrapIndent(INDENT);
		fold = new Link(this, SWT.NONE);
		fold.setLayoutData(new GridData());
		fold.addListener(SWT.Selection, _ -> open.accept(!isOpen()));
		first.ifPresent(action -> addButton(this, action));
		int columns = getChildren().length;
		GridLayoutFactory.fillDefaults().numColumns(columns).spacing(8, 0).applyTo(this);
		below = new Composite(this, SWT.NONE);
		GridDataFactory.fillDefaults().grab(true, false).span(columns, 1).indent(INDENT, 0).applyTo(below);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(8, 2).applyTo(below);
		if (first.isEmpty() && !actions.isEmpty()) {
			addWithCondition(actions.getFirst());
		}
		details = text(below);
		((GridData) details.getLayoutData()).horizontalSpan = 2;
		if (actions.size() > 1) {
			Link others = new Link(below, SWT.NONE);
			others.setText("<a>" + Messages.cause_others + "</a>");
			GridDataFactory.swtDefaults().span(2, 1).applyTo(others);
			others.addListener(SWT.Selection, _ -> {
				actions.stream().skip(1).forEach(this::addWithCondition);
				details.setFocus();
				Widgets.setShown(others, false);
				open.accept(true);
			});
		}
	}

	private void addWithCondition(AdvisedAction action) {
		text(below).setText(DesktopAdvice.beforeButton(action));
		addButton(below, action);
	}

	private StyledText text(Composite parent) {
		StyledText text = new StyledText(parent, SWT.MULTI | SWT.WRAP | SWT.READ_ONLY);
		text.setCaret(null);
		text.setMenu(new Menu(text));
		MenuItem copy = new MenuItem(text.getMenu(), SWT.PUSH);
		copy.setText(Messages.cause_copyAll);
		copy.addListener(SWT.Selection, _ -> copyAll.run());
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(120, SWT.DEFAULT)
				.applyTo(text);
		return text;
	}

	private void addButton(Composite parent, AdvisedAction action) {
		cures.apply(action).ifPresent(cure -> {
			Button button = Widgets.button(parent, "status.cure", cure.label(), cure.open());
			GridDataFactory.swtDefaults().align(SWT.END, SWT.BEGINNING).applyTo(button);
			button.setToolTipText(cure.title().replace("&", "&&"));
		});
	}

	private boolean isOpen() {
		return below.getVisible();
	}

	void show(Content content, boolean isOpen) {
		says.setText(content.says);
		says.setStyleRange(
				new StyleRange(0, content.says.length(), Controls.color(content.color), null, SWT.BOLD));
		details.setText(content.details);
		fold.setText("<a>" + (isOpen ? Messages.cause_less : Messages.cause_more) + "</a>");
		Widgets.setShown(fold, !content.details.isEmpty() || below.getChildren().length > 1);
		Widgets.setShown(details, !content.details.isEmpty());
		Widgets.setShown(below, isOpen && fold.getVisible());
	}
}
