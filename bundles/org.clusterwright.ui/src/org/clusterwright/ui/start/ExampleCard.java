package org.clusterwright.ui.start;

import java.util.List;
import java.util.function.Consumer;
import org.clusterwright.core.diagram.MainDiagram;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.Controls;
import org.clusterwright.ui.DesignServices;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.diagram.Miniature;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.eclipse.core.runtime.ICoreRunnable;
import org.eclipse.core.runtime.jobs.ISchedulingRule;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Font;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Display;

/** An example with its diagram. The design is read in the background, and only once the card has come into sight. */
final class ExampleCard {
	private static final int PADDING = 12;
	private static final int PICTURE_LINES = 8;
	private static final int TEXT_LINES = 2;
	private static final int LEADING_LINES = 18;
	private static final int DESCRIPTION_LINES = 3;
	/** One card after the other, so that the start keeps a processor. */
	private static final ISchedulingRule IN_TURN = new ISchedulingRule() {
		@Override
		public boolean contains(ISchedulingRule rule) {
			return rule == this;
		}

		@Override
		public boolean isConflicting(ISchedulingRule rule) {
			return rule == this;
		}
	};

	private final ExampleDesign example;
	private final String title;
	private final String description;
	private final Tile tile;
	private final Miniature miniature;
	private final int line;
	private List<Scene> scenes = List.of();
	private String facts = "";
	private Job reading;
	private Image diagram;
	private Palette diagramPalette;

	ExampleCard(Composite parent, ExampleDesign example, Consumer<ExampleDesign> open) {
		this.example = example;
		title = example.title();
		description = example.description();
		tile = new Tile(parent, "example." + example.id(), title + ". " + description, () -> open.accept(example));
		tile.addListener(SWT.Resize,
				_ -> tile.setToolTipText(showsDescription() ? null : description.replace("&", "&&")));
		tile.addListener(SWT.Paint, e -> paint(e.gc));
		tile.addDisposeListener(_ -> forgetDiagram());
		miniature = new Miniature(tile);
		line = new PixelConverter(JFaceResources.getDialogFont()).convertHeightInCharsToPixels(1);
	}

	Control control() {
		return tile;
	}

	/** The cards of the first row are taller, and have their description. */
	int height(boolean isLeading) {
		return (isLeading ? LEADING_LINES : PICTURE_LINES + TEXT_LINES) * line + 2 * PADDING;
	}

	private boolean showsDescription() {
		return tile.getSize().y >= height(true);
	}

	private void paint(GC gc) {
		if (reading == null) {
			read();
		}
		Palette palette = Miniature.palette(tile.getParent());
		Rectangle all = tile.getClientArea();
		gc.setBackground(tile.getParent().getBackground());
		gc.fillRectangle(all);
		gc.setAntialias(SWT.ON);
		gc.setBackground(Controls.color(palette.ground()));
		gc.fillRoundRectangle(0, 0, all.width, all.height, Tile.CORNER, Tile.CORNER);
		Rectangle inner = new Rectangle(PADDING, PADDING, all.width - 2 * PADDING, all.height - 2 * PADDING);
		paintContent(gc, inner, palette);
		boolean isLit = tile.isFocusControl() || tile.isHovered();
		gc.setAlpha(isLit ? 255 : 70);
		tile.outline(gc, Controls.color(isLit ? palette.path() : palette.faint()));
	}

	private void paintContent(GC gc, Rectangle area, Palette palette) {
		Font plain = JFaceResources.getDialogFont();
		Font bold = JFaceResources.getFontRegistry().getBold(JFaceResources.DIALOG_FONT);
		area.y += Tile.write(gc, title, bold, palette.text(), area);
		area.y += Tile.write(gc, facts, plain, palette.path(), area) + PADDING / 2;
		area.height -= area.y - PADDING;
		if (showsDescription()) {
			int text = Math.max(DESCRIPTION_LINES * line, Tile.height(description, plain, area.width));
			area.height -= text + PADDING / 2;
			Tile.write(gc, description, plain, palette.text(),
					new Rectangle(area.x, area.y + area.height + PADDING / 2, area.width, 0));
		}
		paintDiagram(gc, area, palette);
	}

	/** Scrolling repaints all cards in sight, which would stutter if each drew its diagram anew. */
	private void paintDiagram(GC gc, Rectangle area, Palette palette) {
		if (scenes.isEmpty() || area.isEmpty()) {
			return;
		}
		Rectangle whole = new Rectangle(0, 0, area.width, area.height);
		if (diagram == null || !diagram.getBounds().equals(whole) || diagramPalette != palette) {
			forgetDiagram();
			diagramPalette = palette;
			diagram = new Image(tile.getDisplay(), (onImage, _, _) -> {
				onImage.setBackground(Controls.color(palette.ground()));
				onImage.fillRectangle(whole);
				miniature.paint(onImage, scenes, whole, palette);
			}, area.width, area.height);
		}
		gc.drawImage(diagram, area.x, area.y);
	}

	private void forgetDiagram() {
		if (diagram != null) {
			diagram.dispose();
		}
	}

	private void read() {
		Display display = tile.getDisplay();
		reading = Job.createSystem(title, (ICoreRunnable) monitor -> {
			EffectiveCluster cluster = Stacks
					.effective(DesignServices.language().parse(example.text()).root().orElseThrow());
			List<Scene> drawn = MainDiagram.arrangements(cluster);
			String found = NLS.bind(Messages.welcome_exampleFacts, cluster.stack().programs().system(),
					cluster.nodes().size());
			String manager = cluster.failover().placesByCib() ? Messages.welcome_current : Messages.welcome_legacy;
			if (!monitor.isCanceled() && !display.isDisposed()) {
				display.asyncExec(() -> show(drawn, found + " \u00b7 " + manager));
			}
		});
		reading.setRule(IN_TURN);
		reading.schedule();
		tile.addDisposeListener(_ -> reading.cancel());
	}

	private void show(List<Scene> drawn, String found) {
		if (!tile.isDisposed()) {
			scenes = drawn;
			facts = found;
			tile.setData("org.clusterwright.scene", drawn.isEmpty() ? null : drawn.getFirst());
			tile.redraw();
		}
	}
}
