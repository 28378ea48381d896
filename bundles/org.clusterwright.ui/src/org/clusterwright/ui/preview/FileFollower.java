package org.clusterwright.ui.preview;

import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.clusterwright.core.plan.ManagedFiles;
import org.clusterwright.core.trace.GeneratedLines;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.design.Network;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Listener;

/** Chooses the file that shows what is selected in the design, unless the user has chosen one since working there. */
final class FileFollower {
	/** About what the pane shows at once. */
	private static final int MOST_SCRIPT_LINES = 40;

	private boolean isFollowing;
	/** Whether the user has picked the shown file, or worked in it. */
	private boolean isChosen;

	/** Goes by keys and clicks: the selection also moves when an editor is restored or a generated line is clicked. */
	FileFollower(Composite pane) {
		Display display = pane.getDisplay();
		Listener input = e -> {
			if (e.widget instanceof Control control && !control.isDisposed() && control.getShell() == pane.getShell()) {
				isFollowing = Stream.iterate(control, Objects::nonNull, Control::getParent).noneMatch(pane::equals);
				isChosen |= !isFollowing;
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
		isChosen = true;
	}

	/** A chosen file with any of the lines stays. Otherwise the node does, and configuration comes before scripts. */
	void follow(PaneTree tree, GeneratedLines made) {
		GeneratedTree files = tree.contents();
		tree.selected().filter(shown -> isFollowing && !made.isEmpty() && (!isChosen || files.made(shown) == 0))
				.flatMap(shown -> tree.listed().stream().filter(file -> files.made(file) > 0)
						.filter(file -> !isLongScript(files.file(file).orElseThrow()))
						.max(Comparator.comparing((GeneratedEntry.File file) -> file.node().equals(shown.node()))
								.thenComparing(file -> made.lines(files.file(file).orElseThrow()).stream()
										.anyMatch(GeneratedLines.Line::direct))
								.thenComparing(file -> !(files.file(file).orElseThrow() instanceof NativeFile.Step))
								.thenComparing(file -> setsUpSelectedNetwork(files.file(file).orElseThrow(), made))
								.thenComparing(file -> weight(files, file)).thenComparing(shown::equals))
						.filter(best -> !best.equals(shown)))
				.ifPresent(best -> {
					isChosen = false;
					tree.select(best);
				});
	}

	/** The few lines that come from the design would be lost in it. */
	private static boolean isLongScript(NativeFile file) {
		return file.syntax() == NativeSyntax.SHELL
				&& file.content().text().lines().skip(MOST_SCRIPT_LINES).findAny().isPresent();
	}

	/** A network's addresses can fill more of the files that use it, such as DRBD's, than of its own. */
	private static boolean setsUpSelectedNetwork(NativeFile file, GeneratedLines made) {
		return ManagedFiles.partOf(file) == ManagedPart.NETWORK
				&& made.firstOrigin(file).filter(origin -> origin.element() instanceof Network).isPresent();
	}

	/** The lines times their share of the file. By lines alone, the CIB would win over a DRBD resource's own file. */
	private static double weight(GeneratedTree files, GeneratedEntry.File file) {
		double lines = files.made(file);
		NativeFile found = files.file(file).orElseThrow();
		// Most of a script is the same for every design, so its length says nothing.
		return found instanceof NativeFile.Step ? lines : lines * lines / found.content().text().lines().count();
	}
}
