package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Shell;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StopPracticeTest {
	@AfterEach
	void closeDesign() {
		Idle.await();
		Workbench.closeEditors();
	}

	@Test
	void saysThatNothingRuns() throws Exception {
		var design = Workbench.tutorial("stop");
		Workbench.open(design);
		List<String> said = new ArrayList<>();
		DialogWait.when("the message", () -> Stream.of(Workbench.window().getShell().getShells())
				.filter(Shell::isVisible).filter(shell -> shell.getText().equals("Practice")).findFirst(), shell -> {
					Workbench.all(Label.class, shell).stream().map(Label::getText).filter(text -> !text.isEmpty())
							.forEach(said::add);
					shell.close();
				});
		Clicks.run("org.clusterwright.remote.ui.practice.stop");
		Workbench.await(() -> !said.isEmpty(), "no message");
		assertEquals(List.of("No practice cluster of " + design.getName() + " is running."), said);
	}
}
