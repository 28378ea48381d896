package org.clusterwright.ui.tests;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.source.SourcePage;
import org.clusterwright.ui.preview.GeneratedView;
import org.eclipse.core.resources.IFile;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.StyledText;
import org.junit.jupiter.api.Test;

/**
 * The time from the last key to fresh problems and a fresh preview, and the heap that an open design takes.
 */
class FreshnessBench {
	private static final String DELAY = "post-join-delay ";
	private static final int SAMPLES = 40;
	private static final long PATIENCE_MILLIS = 60_000;
	private static final OperatingSystemMXBean SYSTEM = ManagementFactory
			.getPlatformMXBean(OperatingSystemMXBean.class);

	@Test
	void previewFollowsTheKeys() throws Exception {
		measure("tutorial", Workbench.tutorial("fresh"));
		String large = Files.readString(Path.of(System.getProperty("clusterwright.bench")));
		measure("16 nodes", Workbench.design("freshlarge", large));
	}

	private static void measure(String name, IFile file) throws Exception {
		Workbench.page().showView(GeneratedView.ID);
		DesignEditor editor = Workbench.open(file);
		SourcePage page = editor.source();
		double[] times = new double[SAMPLES];
		double[] work = new double[SAMPLES];
		try (Stalls stalls = new Stalls()) {
			stalls.until(() -> shows(editor, "30"), PATIENCE_MILLIS);
			Workbench.window().getShell().forceActive();
			Workbench.page().activate(editor);
			StyledText source = page.viewer().getTextWidget();
			stalls.until(() -> source.forceFocus() && source.isFocusControl(), PATIENCE_MILLIS);
			page.selectAndReveal(page.document().get().indexOf(DELAY) + DELAY.length(), 0);
			stalls.rest(1500);
			for (int i = 0; i < SAMPLES; i++) {
				boolean longer = i % 2 == 0;
				int length = page.document().getLength();
				long worked = SYSTEM.getProcessCpuTime();
				long start = System.nanoTime();
				Keys.post(longer ? '1' : SWT.BS);
				stalls.until(() -> page.document().getLength() != length, PATIENCE_MILLIS);
				stalls.until(() -> shows(editor, longer ? "130" : "30"), PATIENCE_MILLIS);
				times[i] = (System.nanoTime() - start) / 1e6 - ClusterSession.PAUSE;
				work[i] = (SYSTEM.getProcessCpuTime() - worked) / 1e6;
				stalls.rest(60);
			}
		}
		Stalls.say(name + ": key to preview less the pause, p50", Stalls.percentile(times, 50), "ms");
		Stalls.say(name + ": key to preview less the pause, p95", Stalls.percentile(times, 95), "ms");
		Stalls.say(name + ": processor time of all threads meanwhile, p50", Stalls.percentile(work, 50), "ms");
		System.gc();
		long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
		Stalls.say(name + ": heap in use", heap / (double) (1 << 20), "MiB");
		Workbench.closeEditors();
	}

	private static boolean shows(DesignEditor editor, String seconds) {
		return editor.session().flatMap(session -> session.current().filter(session::isUpToDate)).isPresent()
				&& Workbench.find(StyledText.class, "generated.text").getText()
						.contains("post_join_delay=\"" + seconds + "\"");
	}
}
