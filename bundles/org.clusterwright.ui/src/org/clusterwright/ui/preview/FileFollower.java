package org.clusterwright.ui.preview;

import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

import org.clusterwright.core.trace.GeneratedLines;
import org.clusterwright.formats.NativeFile;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Listener;

/** Chooses the file that shows what is selected in the design, unless the user has chosen one since working there. */
final class FileFollower {
	private boolean isFollowing;

	/** Goes by keys and clicks: the selection also moves when an editor is restored or a generated line is clicked. */
	FileFollower(Composite pane) {
		Display display = pane.getDisplay();
		Listener input = e -> {
			if (e.widget instanceof Control control && !control.isDisposed() && control.getShell() == pane.getShell()) {
				isFollowing = Stream.iterate(control, Objects::nonNull, Control::getParent).noneMatch(pane::equals);
			}
		};
		for (int type : new int[] {SWT.KeyDown, SWT.MouseDown}) {
			display.addFilter(type, input);
			pane.addDisposeListener(e -> display.removeFilter(type, input));
		}
	}

	/** Keeps the file until the next key or click outside the pane. */
	void pause() {
		isFollowing = false;
	}

	/** A file that has any of the lines stays. Otherwise the node does, and configuration comes before scripts. */
	void follow(PaneTree tree, GeneratedLines made) {
		GeneratedTree files = tree.contents();
		tree.selected().filter(shown -> isFollowing && !made.isEmpty() && files.made(shown) == 0)
				.flatMap(shown -> tree.listed().stream().filter(file -> files.made(file) > 0)
						.max(Comparator.comparing((GeneratedEntry.File file) -> file.node().equals(shown.node()))
								.thenComparing(file -> made.lines(files.file(file).orElseThrow()).stream()
										.anyMatch(GeneratedLines.Line::direct))
								.thenComparing(file -> !(files.file(file).orElseThrow() instanceof NativeFile.Step))
								.thenComparing(files::made)))
				.ifPresent(tree::select);
	}
}
