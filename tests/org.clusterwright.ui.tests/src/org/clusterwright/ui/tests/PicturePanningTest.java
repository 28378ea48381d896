package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.diagram.DiagramExport;
import org.clusterwright.ui.diagram.PicturePage;
import org.clusterwright.ui.editor.DesignEditor;
import org.eclipse.core.resources.IFile;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Event;
import org.eclipse.swt.widgets.Listener;
import org.eclipse.ui.actions.ActionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Diagrams are painted while they are dragged. {@link PicturePanningBench} measures how long a frame takes. */
class PicturePanningTest {
	static final List<Function<EffectiveCluster, Scene>> KINDS = List.of(
			c -> StorageDiagram.of(c, DiagramOptions.ALL).scene(), NetworkScene::of);
	private static final int STEP = 12;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private static Canvas canvas() {
		return Pictures.canvas();
	}

	private static void mouse(int type, int x, int y) {
		Event event = new Event();
		event.button = 1;
		event.x = x;
		event.y = y;
		canvas().notifyListeners(type, event);
	}

	/** Drags to and fro. {@code each} gets a frame's number, and must run what moves the mouse and awaits the frame. */
	static void drag(int frames, BiConsumer<Integer, Runnable> each) {
		Canvas canvas = canvas();
		int[] painted = { 0 };
		Listener count = e -> painted[0]++;
		canvas.addListener(SWT.Paint, count);
		Point at = new Point(canvas.getClientArea().width / 2, canvas.getClientArea().height / 2);
		Workbench.settle();
		mouse(SWT.MouseDown, at.x, at.y);
		for (int i = 0; i < frames; i++) {
			// There and back, so that the picture never comes to its edge.
			at.x += (i - 10) / 10 % 2 == 0 ? -STEP : STEP;
			each.accept(i, () -> {
				int before = painted[0];
				mouse(SWT.MouseMove, at.x, at.y);
				Workbench.await(() -> painted[0] > before, "nothing is painted");
			});
		}
		mouse(SWT.MouseUp, at.x, at.y);
		canvas.removeListener(SWT.Paint, count);
	}

	/** Shows each diagram as large as the screen and lets it settle, then runs an action at three zoom levels. */
	static void atEachZoom(IFile file, Runnable settle, Consumer<String> action) throws Exception {
		Workbench.window().getShell().setMaximized(true);
		DesignEditor editor = Workbench.open(file);
		editor.setActivePage(PicturePage.ID);
		ActionFactory.MAXIMIZE.create(Workbench.window()).run();
		for (String id : new String[] { "STORAGE", "NETWORK" }) {
			assertTrue(Workbench.until(() -> Pictures.look().isPresent()), "no picture");
			Pictures.choose(id);
			assertTrue(Workbench.until(() -> Pictures.look()
					.filter(seen -> seen.getData("org.clusterwright.place") instanceof Point).isPresent()), "nothing is shown");
			settle.run();
			String what = id.toLowerCase(Locale.ROOT);
			Pictures.key('f');
			action.accept(what + ", all of it");
			Pictures.key('0');
			action.accept(what);
			for (int i = 0; i < 4; i++) {
				Pictures.key('-');
			}
			assertEquals(0.48, Pictures.zoom(), 0.02);
			action.accept(what);
		}
		Pictures.choose("STORAGE");
		ActionFactory.MAXIMIZE.create(Workbench.window()).run();
	}

	@Test
	void eachMoveOfTheMouseIsPainted() throws Exception {
		atEachZoom(Workbench.tutorial("panning"), Idle::awaitJobs, what -> drag(40, (frame, move) -> move.run()));
	}

	@Test
	void bothDiagramsArePaintedIntoAnImage() throws Exception {
		Cluster root = new ClusterLanguage().parse(Workbench.tutorialText()).root().orElseThrow();
		for (Function<EffectiveCluster, Scene> kind : KINDS) {
			Image image = new Image(Display.getCurrent(), 1600, 1000);
			GC gc = new GC(image);
			DiagramExport.paint(gc, kind.apply(Stacks.effective(root)), image.getBounds(), 96);
			gc.dispose();
			int[] pixels = new int[1600 * 1000];
			image.getImageData().getPixels(0, 0, pixels.length, pixels, 0);
			image.dispose();
			assertTrue(Arrays.stream(pixels).distinct().count() > 12, "nothing is painted");
		}
	}
}
