package org.clusterwright.ui.editor.forms;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.widgets.Tree;
import org.eclipse.swt.widgets.TreeItem;

/**
 * Makes the tree beside a form as wide as its labels need, unless the user has moved the sash. The form gets the rest,
 * and so does not move when the generated files come or go.
 */
final class OutlineWidth {
	private static final int LEAST_CHARACTERS = 24;
	private static final int MEASURED = 6;
	private static final int MOST_PERCENT = 45;
	/** Around a label: its icon, the border and the margins. */
	private static final int TRIM = 34;

	private final SashForm split;
	private final Tree tree;
	/** In pixels. */
	private int wanted;
	private int[] weights;

	OutlineWidth(SashForm split, Tree tree) {
		this.split = split;
		this.tree = tree;
		wanted = FormSection.characters(tree, LEAST_CHARACTERS);
		split.setWeights(1, 2);
		weights = split.getWeights();
		tree.addListener(SWT.Expand, _ -> fitSoon());
		split.addListener(SWT.Resize, _ -> {
			apply();
			fitSoon();
		});
	}

	/** New rows have no bounds yet. */
	void fitSoon() {
		tree.getDisplay().asyncExec(() -> {
			if (!tree.isDisposed() && tree.isVisible() && split.getSize().x > 0
					&& Arrays.equals(weights, split.getWeights())) {
				fit(shown(tree.getItems()).sorted(Comparator.comparing(item -> -item.getText().length()))
						.limit(MEASURED).toList());
			}
		});
	}

	/** Headings are bold, so the label with the most letters need not be the widest. */
	private void fit(List<TreeItem> longest) {
		GC gc = new GC(tree);
		int width = 0;
		for (TreeItem item : longest) {
			gc.setFont(item.getFont(0));
			width = Math.max(width, item.getImageBounds(0).x + gc.stringExtent(item.getText()).x + TRIM);
		}
		gc.dispose();
		if (width > wanted) {
			wanted = width;
			apply();
		}
	}

	private void apply() {
		int whole = split.getSize().x;
		if (whole > 0 && Arrays.equals(weights, split.getWeights())) {
			int own = Math.min(wanted, whole * MOST_PERCENT / 100);
			split.setWeights(own, whole - own);
			weights = split.getWeights();
		}
	}

	private static Stream<TreeItem> shown(TreeItem[] items) {
		return Stream.of(items).flatMap(item -> Stream.concat(Stream.of(item),
				item.getExpanded() ? shown(item.getItems()) : Stream.empty()));
	}
}
