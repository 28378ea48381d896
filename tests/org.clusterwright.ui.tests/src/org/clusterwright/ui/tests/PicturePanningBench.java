package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Locale;
import java.util.function.Function;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.ui.diagram.DiagramExport;
import org.eclipse.core.resources.IFile;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Image;
import org.eclipse.swt.graphics.Rectangle;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Listener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How long a frame takes while a diagram is dragged, by real paint events. Run by releng/bench/latency. */
class PicturePanningBench {
	private static final int FRAMES = 120;
	private static final int FIRST_FRAMES = 10;
	private static final ThreadMXBean CPU = ManagementFactory.getThreadMXBean();

	private long begun;
	private double painted;

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	@Test
	void panningIsSmooth() throws Exception {
		measurePanning("tutorial", Workbench.tutorial("panning"), 200);
		Workbench.closeEditors();
		measurePanning("large", Workbench.design("panning", LatencyBench.largeDesign()), 1000);
	}

	@Test
	void diagramsAreMadeAndPaintedInNoTime() throws Exception {
		Cluster tutorial = new ClusterLanguage().parse(Workbench.tutorialText()).root().orElseThrow();
		Cluster large = new ClusterLanguage().parse(LatencyBench.largeDesign()).root().orElseThrow();
		for (Function<EffectiveCluster, Scene> kind : PicturePanningTest.KINDS) {
			assertTrue(measureDrawing("tutorial", 16, tutorial, kind, 60) < 150, "too slow");
		}
		for (Function<EffectiveCluster, Scene> kind : PicturePanningTest.KINDS) {
			assertTrue(measureDrawing("large", 300, large, kind, 8) < 3000, "too slow");
		}
	}

	private void measurePanning(String name, IFile file, double bound) throws Exception {
		PicturePanningTest.atEachZoom(file, () -> Stalls.warmUp(3000),
				what -> assertTrue(drag(name + ", " + what) < bound, "too slow"));
	}

	/** Returns the median time to paint a frame, in milliseconds. */
	private double drag(String name) {
		Canvas canvas = Pictures.canvas();
		Listener begin = e -> begun = e.widget == canvas ? System.nanoTime() : begun;
		Listener end = _ -> painted = (System.nanoTime() - begun) / 1e6;
		canvas.getDisplay().addFilter(SWT.Paint, begin);
		canvas.addListener(SWT.Paint, end);
		double[] whole = new double[FRAMES];
		double[] paint = new double[FRAMES];
		PicturePanningTest.drag(FIRST_FRAMES + FRAMES, (frame, move) -> {
			long start = System.nanoTime();
			move.run();
			if (frame >= FIRST_FRAMES) {
				whole[frame - FIRST_FRAMES] = (System.nanoTime() - start) / 1e6;
				paint[frame - FIRST_FRAMES] = painted;
			}
		});
		canvas.getDisplay().removeFilter(SWT.Paint, begin);
		canvas.removeListener(SWT.Paint, end);
		Rectangle area = canvas.getClientArea();
		String at = String.format(Locale.ROOT, "%s, %d x %d pixels at %.0f %%", name, area.width, area.height,
				100 * Pictures.zoom());
		Stalls.say(at + ": painting a frame, p50", Stalls.percentile(paint, 50), "ms");
		Stalls.say(at + ": painting a frame, p95", Stalls.percentile(paint, 95), "ms");
		Stalls.say(at + ": a frame from the mouse's move to the paint event's end, p50 (goal 33 ms)",
				Stalls.percentile(whole, 50), "ms");
		return Stalls.percentile(paint, 50);
	}

	/** Returns the median time from a parsed design to an image, in milliseconds. */
	private static double measureDrawing(String name, int goal, Cluster root, Function<EffectiveCluster, Scene> kind,
			int times) {
		Image image = new Image(Display.getCurrent(), 1600, 1000);
		double[] all = new double[times];
		double[] painting = new double[times];
		double[] processor = new double[times];
		String title = "";
		for (int i = -times; i < times; i++) {
			long before = CPU.getCurrentThreadCpuTime();
			long start = System.nanoTime();
			Scene scene = kind.apply(Stacks.effective(root));
			long made = System.nanoTime();
			GC gc = new GC(image);
			DiagramExport.paint(gc, scene, image.getBounds(), 96);
			gc.dispose();
			if (i >= 0) {
				all[i] = (System.nanoTime() - start) / 1e6;
				painting[i] = (System.nanoTime() - made) / 1e6;
				processor[i] = (CPU.getCurrentThreadCpuTime() - before) / 1e6;
			}
			title = name + ": " + scene.title().substring(0, scene.title().indexOf(' '));
		}
		image.dispose();
		Stalls.say(title + ", scene, layout and painting, warm, p50 (goal " + goal + " ms)",
				Stalls.percentile(all, 50), "ms");
		Stalls.say(title + ", of it painting", Stalls.percentile(painting, 50), "ms");
		Stalls.say(title + ", time of the processor for all of it", Stalls.percentile(processor, 50), "ms");
		return Stalls.percentile(all, 50);
	}
}
