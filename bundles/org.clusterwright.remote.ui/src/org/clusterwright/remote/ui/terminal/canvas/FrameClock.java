package org.clusterwright.remote.ui.terminal.canvas;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.swt.widgets.Display;

/**
 * Says when terminals paint: all of them together at most once in 16 ms, and for an eighth of the time at most, so that floods leave the workbench to its user. What answers a key does not wait.
 */
final class FrameClock {
	private static final long FRAME = 16_000_000;
	private static final int SHARE = 8;
	/** One turn of the event loop paints no longer; who is left comes first in the next one. */
	private static final long TURN = 2_000_000;
	private static final long MILLI = 1_000_000;
	/** On a machine that was busy with something else one frame may take long, and says nothing about the next. */
	private static final long LONGEST = 200_000_000;
	private static final String KEY = FrameClock.class.getName();

	private final Display display;
	private final Backpressure backpressure;
	private final AtomicBoolean asked = new AtomicBoolean();
	/** Guarded by itself. */
	private final Deque<TerminalCanvas> waiting = new ArrayDeque<>();
	private final Runnable tick = this::tick;
	private long next;

	private FrameClock(Display display) {
		this.display = display;
		backpressure = new Backpressure(display);
	}

	/** The one of all terminals; to be asked for on the UI thread. */
	static FrameClock of(Display display) {
		FrameClock clock = (FrameClock) display.getData(KEY);
		if (clock == null) {
			clock = new FrameClock(display);
			display.setData(KEY, clock);
		}
		return clock;
	}

	/** Wants a frame; for any thread. To be called once until {@link TerminalCanvas#frame}. */
	void ask(TerminalCanvas canvas) {
		synchronized (waiting) {
			waiting.add(canvas);
		}
		boolean first = !asked.getAndSet(true);
		if ((first || canvas.awaitsAnswer()) && !display.isDisposed()) {
			display.asyncExec(first ? this::begin : this::tickNow);
		}
	}

	/** More output arrived before the last was painted. May briefly block the reading thread. */
	void flooded() {
		backpressure.apply();
	}

	private void begin() {
		long wait = next - System.nanoTime();
		boolean answer;
		synchronized (waiting) {
			answer = waiting.stream().anyMatch(TerminalCanvas::awaitsAnswer);
		}
		if (wait < MILLI || answer) {
			tick();
		} else {
			display.timerExec((int) (wait / MILLI), tick);
		}
	}

	/** Paints soon though the next frame is not due: the answer to a key is there. For any thread. */
	void hurry() {
		if (!display.isDisposed()) {
			display.asyncExec(this::tickNow);
		}
	}

	private void tickNow() {
		if (asked.get()) {
			display.timerExec(-1, tick);
			tick();
		}
	}

	private void tick() {
		asked.set(false);
		long start = System.nanoTime();
		long painting = 0;
		long cost = 0;
		TerminalCanvas canvas = take();
		while (canvas != null) {
			canvas.frame();
			// GTK paints later in the event loop, so the previous paint serves as an estimate.
			painting += canvas.lastPaintNanos();
			cost = System.nanoTime() - start + painting;
			canvas = cost < TURN ? take() : null;
		}
		next = start + Math.clamp(SHARE * cost, FRAME, LONGEST);
		boolean more;
		synchronized (waiting) {
			more = !waiting.isEmpty();
		}
		if (more && !asked.getAndSet(true)) {
			begin();
		}
	}

	private TerminalCanvas take() {
		synchronized (waiting) {
			for (TerminalCanvas canvas : waiting) {
				if (canvas.awaitsAnswer()) {
					waiting.remove(canvas);
					return canvas;
				}
			}
			return waiting.poll();
		}
	}
}
