package org.clusterwright.ui.start;

import java.util.function.Consumer;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.resource.FontDescriptor;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.ScrolledComposite;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.layout.GridData;
import org.eclipse.swt.layout.GridLayout;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;

/** All examples as cards, in as many columns as fit. */
final class ExampleGallery {
	private static final int CARD_LINES = 18;
	private static final int MARGIN = 20;
	private static final int GAP = 12;

	private final ScrolledComposite scroll;
	private final Composite grid;
	private final Control header;

	ExampleGallery(Composite parent, Consumer<ExampleDesign> open) {
		scroll = new ScrolledComposite(parent, SWT.V_SCROLL);
		// An overlay scroll bar would hide that there are more examples below.
		scroll.setScrollbarsMode(SWT.NONE);
		scroll.setExpandHorizontal(true);
		scroll.setExpandVertical(true);
		scroll.setShowFocusedControl(true);
		GridDataFactory.fillDefaults().grab(true, true).hint(1, 1).applyTo(scroll);
		grid = new Composite(scroll, SWT.NONE);
		GridLayoutFactory.fillDefaults().equalWidth(true).margins(MARGIN, GAP).spacing(GAP, GAP).applyTo(grid);
		Font heading = new LocalResourceManager(JFaceResources.getResources(), grid).create(
				FontDescriptor.createFrom(JFaceResources.getDialogFont()).increaseHeight(4).setStyle(SWT.BOLD));
		header = header(heading);
		scroll.setContent(grid);
		scroll.addListener(SWT.Resize, _ -> arrange());
		// Together with the rest of the page, the cards would hold up the UI thread for too long.
		grid.getDisplay().asyncExec(() -> {
			if (!grid.isDisposed()) {
				addCards(open);
			}
		});
	}

	private void addCards(Consumer<ExampleDesign> open) {
		for (ExampleDesign example : ExampleDesign.all()) {
			ExampleCard card = new ExampleCard(grid, example, open);
			// The first card's neighbors fill the height of its row.
			GridDataFactory.fillDefaults().grab(true, false)
					.hint(1, card.height(example.equals(ExampleDesign.TUTORIAL))).applyTo(card.control());
		}
		arrange();
	}

	private Control header(Font heading) {
		Composite row = new Composite(grid, SWT.NONE);
		GridLayoutFactory.fillDefaults().numColumns(2).spacing(GAP, 0).applyTo(row);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(row);
		Label title = new Label(row, SWT.NONE);
		title.setText(Messages.welcome_examples);
		title.setFont(heading);
		Label sentence = new Label(row, SWT.WRAP);
		sentence.setText(Messages.welcome_examplesText);
		GridDataFactory.fillDefaults().grab(true, false).align(SWT.FILL, SWT.CENTER).applyTo(sentence);
		row.setData("org.eclipse.e4.ui.css.id", "welcome-examples");
		return row;
	}

	private void arrange() {
		int width = scroll.getClientArea().width;
		int card = new PixelConverter(grid).convertHeightInCharsToPixels(CARD_LINES);
		int columns = Math.max(1, (width - 2 * MARGIN + GAP) / (card + GAP));
		((GridLayout) grid.getLayout()).numColumns = columns;
		((GridData) header.getLayoutData()).horizontalSpan = columns;
		scroll.setMinHeight(grid.computeSize(width, SWT.DEFAULT).y);
		grid.layout();
	}
}
