package org.clusterwright.ui.editor.forms;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;

import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;

/** Widens the tree beside a form until its labels are whole, unless the user has moved the sash. */
final class OutlineWidth {
	private static final int LEAST_PERCENT = 38;
	private static final int MOST_PERCENT = 48;
	/** Around a label: its icon, the border and the margins. */
	private static final int TRIM = 40;

	private final SashForm split;
	private final Tree tree;
	private int percent = LEAST_PERCENT;
	private int[] weights;

	OutlineWidth(SashForm split, Tree tree) {
		this.split = split;
		this.tree = tree;
		apply();
		tree.addListener(SWT.Expand, e -> fitSoon());
		split.addListener(SWT.Resize, e -> fitSoon());
	}

	/** New rows have no bounds yet. */
	void fitSoon() {
		tree.getDisplay().asyncExec(() -> {
			if (!tree.isDisposed() && tree.isVisible() && split.getSize().x > 0
					&& Arrays.equals(weights, split.getWeights())) {
				shown(tree.getItems()).max(Comparator.comparing(item -> item.getText().length())).ifPresent(this::fit);
			}
		});
	}

	private void fit(TreeItem longest) {
		GC gc = new GC(tree);
		int width = longest.getImageBounds(0).x + gc.stringExtent(longest.getText()).x + TRIM;
		gc.dispose();
		int wanted = Math.min(Math.ceilDiv(100 * width, split.getSize().x), MOST_PERCENT);
		if (wanted > percent) {
			percent = wanted;
			apply();
		}
	}

	private void apply() {
		split.setWeights(percent, 100 - percent);
		weights = split.getWeights();
	}

	private static Stream<TreeItem> shown(TreeItem[] items) {
		return Stream.of(items).flatMap(item -> Stream.concat(Stream.of(item),
				item.getExpanded() ? shown(item.getItems()) : Stream.empty()));
	}
}
