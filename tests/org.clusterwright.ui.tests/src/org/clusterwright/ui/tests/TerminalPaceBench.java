package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Canvas;
import org.eclipse.swt.widgets.Listener;
import org.junit.jupiter.api.Test;

/** How quick terminals are, with real keys and a real sshd. Run by releng/bench/latency and releng/bench/terminal. */
class TerminalPaceBench extends FourTerminals {
	private static final int KEYS = 200;
	/** The first keys after a start take much longer, and are not counted. */
	private static final int FIRST_KEYS = 5;
	private static final int FLOOD_SECONDS = 6;
	private static final long PATIENCE = 30_000;

	@Test
	void keysAreAnsweredAtOnceAndFloodsLeaveTheWorkbenchToItsUser() throws Exception {
		double[] times = echoes(Terminals.shown().get(0));
		Stalls.say("terminal: key to paint, p50", Stalls.percentile(times, 50), "ms");
		Stalls.say("terminal: key to paint, p95 (goal 12)", Stalls.percentile(times, 95), "ms");
		assertTrue(Stalls.percentile(times, 50) < 1000, "slower than any machine should be");
		Keys.press(SWT.CTRL, 'u');
		Clicks.run(Terminals.COMMAND + "together");
		Keys.type("timeout " + FLOOD_SECONDS + " yes $(seq 30)");
		Stalls.warmUp(300);
		try (Stalls stalls = new Stalls()) {
			Keys.post(SWT.CR);
			stalls.rest(FLOOD_SECONDS * 1000);
			Stalls.say("terminals: longest stall with four floods at once (goal 50)", stalls.longestMillis(), "ms");
			Stalls.say("terminals: most work in one turn of the event loop meanwhile", stalls.longestWorkMillis(),
					"ms of processor");
			System.out.println("latency: the longest stall was in\n" + stalls.where());
			assertTrue(stalls.longestMillis() < 3000, "frozen");
		}
		assertTrue(Terminals.shows(t -> t.strip().endsWith("$")), "the flood never ended");
	}

	/** From a key to the painting of what the shell answered, in milliseconds. */
	private static double[] echoes(Canvas canvas) {
		double[] times = new double[KEYS];
		long[] painted = { 0 };
		Listener listener = _ -> painted[0] = System.nanoTime();
		canvas.addListener(SWT.Paint, listener);
		try (Stalls stalls = new Stalls()) {
			for (int i = -FIRST_KEYS; i < KEYS; i++) {
				stalls.rest(40);
				painted[0] = 0;
				long start = System.nanoTime();
				Keys.post((char) ('a' + (i + FIRST_KEYS) % 26));
				stalls.until(() -> painted[0] != 0, PATIENCE);
				times[Math.max(0, i)] = (painted[0] - start) / 1e6;
			}
		}
		canvas.removeListener(SWT.Paint, listener);
		return times;
	}
}
