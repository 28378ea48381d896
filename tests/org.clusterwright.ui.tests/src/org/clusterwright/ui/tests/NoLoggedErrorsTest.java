package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.Platform;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.swt.widgets.Display;
import org.junit.jupiter.api.Test;

/** Each way in which an error can get lost fails the test. The errors here are provoked on purpose. */
class NoLoggedErrorsTest {
	@Test
	void itAppliesToAClassThatDoesNotAskForIt() {
		assertTrue(LoggedErrors.isListening(), "JUnit did not find junit-platform.properties or META-INF/services");
	}

	@Test
	void anExceptionInTheEventLoopFails() {
		Display.getCurrent().asyncExec(NoLoggedErrorsTest::fail);
		assertFails("provoked");
	}

	@Test
	void anExceptionInAJobFails() {
		Job.createSystem("fails", _ -> {
			fail();
		}).schedule(100);
		// The platform logs a job's failure only after the job has ended.
		Workbench.await(LoggedErrors::hasErrors, "the job's failure is not logged");
		assertFails("provoked");
	}

	@Test
	void anExceptionInAThreadFails() throws InterruptedException {
		Thread.ofPlatform().start(NoLoggedErrorsTest::fail).join();
		assertFails("provoked");
	}

	@Test
	void aWarningWithAnExceptionFails() {
		ILog.of(getClass()).warn("provoked warning", new IllegalStateException());
		assertFails("provoked warning");
		assertTrue(LoggedErrors.inFile(Platform.getLogFileLocation().toPath()).getLast().contains("provoked warning"));
	}

	@Test
	void aWaitThatTimesOutFailsEvenIfItsResultIsIgnored() {
		assertFalse(Workbench.until(1, () -> false));
		assertFails("a wait timed out");
	}

	@Test
	void aDialogThatNeverOpensFails() {
		DialogWait.when("no dialog", Optional::empty, _ -> fail());
		assertFails("waited in vain for no dialog");
	}

	@Test
	void theWorkbenchIsNotIdleBeforeATimerAndItsJobHaveRun() {
		int[] ran = { 0 };
		Display.getCurrent().timerExec(100, () -> Job.createSystem("counts", _ -> {
			ran[0]++;
		}).schedule(100));
		Idle.await();
		assertEquals(1, ran[0]);
	}

	private static void fail() {
		throw new IllegalStateException("provoked");
	}

	private static void assertFails(String words) {
		String message = assertThrows(AssertionError.class, () -> new NoLoggedErrors().afterEach(null)).getMessage();
		assertTrue(message.contains(words), message);
	}
}
