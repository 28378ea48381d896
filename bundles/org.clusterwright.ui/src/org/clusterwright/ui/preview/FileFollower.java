package org.clusterwright.ui.preview;

import java.util.Objects;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.trace.AffectedFile;
import org.clusterwright.core.output.trace.GeneratedLines;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.Messages;
import org.eclipse.jface.action.Action;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Listener;

/**
 * Chooses the file that shows what is selected in the design. A file that the user has picked stays until this tool is
 * switched on again.
 */
final class FileFollower extends Action {
	private final PaneTree tree;
	private boolean isFollowing;
	/** Whether the user has asked for the shown file, or worked in it. */
	private boolean isChosen;
	/** Whether the shown file is only the one that was shown when the editor was last closed. */
	private boolean isRestored;
	private final Runnable resumed;

	/** Goes by keys and clicks: the selection also moves when an editor is restored or a generated line is clicked. */
	FileFollower(Composite pane, PaneTree tree, Runnable resumed) {
		super(Messages.generated_follow, AS_CHECK_BOX);
		this.tree = tree;
		this.resumed = resumed;
		setImageDescriptor(Icons.named("follow"));
		setToolTipText(Messages.generated_follow);
		setChecked(true);
		Display display = pane.getDisplay();
		Listener input = e -> {
			if (e.widget instanceof Control control && !control.isDisposed() && control.getShell() == pane.getShell()) {
				isFollowing = Stream.iterate(control, Objects::nonNull, Control::getParent).noneMatch(pane::equals);
				isChosen = !isFollowing || isChosen && !isRestored;
				isRestored = false;
			}
		};
		for (int type : new int[] {SWT.KeyDown, SWT.MouseDown}) {
			display.addFilter(type, input);
			pane.addDisposeListener(_ -> display.removeFilter(type, input));
		}
	}

	@Override
	public void run() {
		if (isChecked()) {
			isFollowing = true;
			isChosen = false;
			resumed.run();
		}
	}

	/** Keeps the file until the next key or click outside the pane. */
	void pause() {
		isFollowing = false;
		isChosen = true;
		isRestored = false;
	}

	/** As {@link #pause}, but afterward the file has no advantage over a better one. */
	void keepRestored() {
		pause();
		isRestored = true;
	}

	/** Whether the user has picked the file, or is at work in the pane. */
	boolean isHeld() {
		return !isChecked() || isChosen && !isFollowing;
	}

	/** A file that the user has worked in stays as long as it has any of the lines. */
	void follow(Plan plan, GeneratedLines made, boolean isOnForm) {
		GeneratedEntry.File shown = tree.selected().orElse(null);
		if (shown == null || isHeld() || !isFollowing && !isOnForm
				|| isChosen && tree.contents().file(shown).filter(file -> !made.lines(file).isEmpty()).isPresent()) {
			return;
		}
		AffectedFile.best(plan, made, shown.ref()).filter(best -> !best.equals(shown.ref())).ifPresent(best -> {
			isChosen = false;
			tree.select(GeneratedEntry.File.of(best));
		});
	}
}
