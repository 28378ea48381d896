package org.clusterwright.remote.ui.practice;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.practice.Event;
import org.clusterwright.practice.PracticeState;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.ProgressBar;

/** One row that says what a practice cluster is doing, with the button for the next step: Start, Cancel, or the menu that breaks and heals it. */
public final class PracticeBar extends Composite {
	/** With fewer characters beside the button, the text gets a row of its own. */
	private static final int LEAST_BESIDE = 38;

	private final Runnable changes = this::refresh;
	private final MenuManager menu = new MenuManager();
	private final Label text;
	private final Button button;
	private final ProgressBar progress;
	private Practice practice;
	/** The design's present text. */
	private String source = "";

	/** For a parent with a grid layout of two columns. */
	public PracticeBar(Composite parent, Runnable start) {
		super(parent, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).extendedMargins(0, 6, 4, 0).spacing(6, 2).applyTo(this);
		setLayoutData(GridDataFactory.fillDefaults().grab(true, false).create());
		text = new Label(this, SWT.WRAP);
		text.setData("org.clusterwright.id", "practice.text");
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).hint(1, SWT.DEFAULT).applyTo(text);
		text.addListener(SWT.Resize, e -> fit());
		addListener(SWT.Resize, e -> place());
		button = new Button(this, SWT.PUSH);
		GridDataFactory.swtDefaults().align(SWT.END, SWT.CENTER).applyTo(button);
		button.setData("org.clusterwright.id", "practice.button");
		button.addListener(SWT.Selection, e -> press(start));
		progress = new ProgressBar(this, SWT.NONE);
		GridDataFactory.fillDefaults().span(2, 1).applyTo(progress);
		menu.setRemoveAllWhenShown(true);
		menu.addMenuListener(m -> FaultMenu.items(practice, Optional.empty(), List.of()).forEach(m::add));
		addDisposeListener(e -> {
			leave();
			menu.dispose();
		});
		show(Optional.empty());
	}

	/** Without a practice cluster to show, it takes no room. */
	public void show(Optional<Practice> next) {
		leave();
		practice = next.orElse(null);
		next.ifPresent(p -> p.addListener(changes));
		Controls.show(this, next.isPresent());
		Controls.show(text, next.isPresent());
		refresh();
	}

	public void designIs(String text) {
		source = text;
		refresh();
	}

	private void leave() {
		if (practice != null) {
			practice.removeListener(changes);
		}
	}

	private void refresh() {
		if (practice != null) {
			Controls.show(progress, practice.phase() instanceof Practice.Phase.Busy);
			switch (practice.phase()) {
				case Practice.Phase.Off off -> say(NLS.bind(Messages.bar_off, practice.name()), false, Messages.bar_start, true);
				case Practice.Phase.Busy busy -> {
					say(busy.step(), false, Messages.bar_cancel, busy.cancelable());
					progress.setSelection(busy.percent());
				}
				case Practice.Phase.Running running -> say(summary(running), !running.state().ranTwice().isEmpty(), Messages.bar_break, true);
			}
		}
		fit();
	}

	private String summary(Practice.Phase.Running running) {
		PracticeState state = running.state();
		if (!state.ranTwice().isEmpty()) {
			return state.ranTwice().getLast().line();
		}
		if (state.isWhole() && !practice.isApplying() && !source.isEmpty() && !running.cluster().isOf(source)) {
			return Messages.bar_changed;
		}
		String last = running.last().map(Event::line).orElse("");
		return state.failed().isEmpty() ? last : NLS.bind(running.withoutReplication() ? Messages.bar_brokenUnnoticed : Messages.bar_broken, String.join(", ", state.failed()));
	}

	private void say(String said, boolean alarming, String action, boolean enabled) {
		text.setText(VisibleText.of(said).replace("&", "&&"));
		text.setFont(alarming ? JFaceResources.getFontRegistry().getBold(JFaceResources.DEFAULT_FONT) : null);
		if (!button.getText().equals(action)) {
			button.setText(action);
			button.requestLayout();
		}
		button.setEnabled(enabled);
		text.setToolTipText(text.getText());
	}

	private void place() {
		boolean below = getSize().x - button.computeSize(SWT.DEFAULT, SWT.DEFAULT).x < new PixelConverter(this).convertWidthInCharsToPixels(LEAST_BESIDE);
		if (below == isBelow()) {
			return;
		}
		text.setParent(below ? getParent() : this);
		if (below) {
			text.moveBelow(this);
		} else {
			text.moveAbove(button);
		}
		GridData data = (GridData) text.getLayoutData();
		data.horizontalSpan = below ? 2 : 1;
		data.horizontalIndent = below ? 6 : 0;
		((GridData) button.getLayoutData()).grabExcessHorizontalSpace = below;
		button.requestLayout();
		fit();
	}

	private boolean isBelow() {
		return text.getParent() != this;
	}

	/** More than two lines would leave no room for the nodes. A row of its own keeps its height, so that they do not move with every event. */
	private void fit() {
		GridData data = (GridData) text.getLayoutData();
		int line = text.computeSize(SWT.DEFAULT, SWT.DEFAULT).y;
		data.heightHint = isBelow() ? 2 * line : Math.min(text.computeSize(Math.max(1, text.getSize().x), SWT.DEFAULT).y, 2 * line);
		text.requestLayout();
	}

	private void press(Runnable start) {
		switch (practice.phase()) {
			case Practice.Phase.Off off -> start.run();
			case Practice.Phase.Busy busy -> practice.cancel();
			case Practice.Phase.Running running -> {
				menu.createContextMenu(button).setLocation(button.toDisplay(0, button.getSize().y));
				menu.getMenu().setVisible(true);
			}
		}
	}
}
