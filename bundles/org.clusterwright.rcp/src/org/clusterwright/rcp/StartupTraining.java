package org.clusterwright.rcp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterwright.ui.wizards.ExampleDesign;
import org.eclipse.core.runtime.Platform;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.e4.ui.model.application.ui.basic.MWindow;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbench;
import org.eclipse.ui.application.IWorkbenchWindowConfigurer;
import org.eclipse.ui.application.WorkbenchWindowAdvisor;

/** A start that nobody sees, from which the JVM keeps what makes the next ones quicker (see {@code clusterwright.sh}): the tutorial in its editor, in a window that is never shown. Ends by itself. */
public final class StartupTraining extends Application {
	private static final int LOOK_MILLIS = 250;
	/** Jobs follow each other with pauses. */
	private static final int QUIET_LOOKS = 12;

	@Override
	Advisor advisor(List<Path> files) {
		return new Advisor(List.of(design())) {
			@Override
			public WorkbenchWindowAdvisor createWorkbenchWindowAdvisor(IWorkbenchWindowConfigurer configurer) {
				return new WindowAdvisor(configurer, false) {
					@Override
					public void preWindowOpen() {
						super.preWindowOpen();
						configurer.getWindow().getService(MWindow.class).setVisible(false);
					}
				};
			}

			@Override
			public void postStartup() {
				super.postStartup();
				endWhenQuiet(getWorkbenchConfigurer().getWorkbench(), QUIET_LOOKS);
			}
		};
	}

	private static Path design() {
		try {
			Path folder = Platform.getStateLocation(Platform.getBundle("org.clusterwright.rcp")).toPath();
			return Files.writeString(folder.resolve(ExampleDesign.TUTORIAL.fileName()), ExampleDesign.TUTORIAL.text());
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	private static void endWhenQuiet(IWorkbench workbench, int looks) {
		if (looks == 0) {
			workbench.close();
			return;
		}
		Display display = workbench.getDisplay();
		display.timerExec(LOOK_MILLIS, () -> endWhenQuiet(workbench, Job.getJobManager().isIdle() ? looks - 1 : QUIET_LOOKS));
	}
}
