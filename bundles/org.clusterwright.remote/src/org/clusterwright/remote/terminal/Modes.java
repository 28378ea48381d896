package org.clusterwright.remote.terminal;

/** What a program has switched on and off that is not about writing. Plain state, guarded by the terminal's lock. */
final class Modes {
	/** Nanoseconds. */
	static final long LONGEST_HOLD = 150_000_000;

	boolean applicationKeys;
	boolean applicationPad;
	boolean bracketedPaste;
	boolean focusEvents;
	/** The wheel moves the cursor where a program shows a screen of its own and does not listen to the mouse. */
	boolean wheelMoves;
	boolean reverse;
	boolean cursorShown;
	/** 0: the user's; else DECSCUSR's number. */
	int cursorShape;
	/** 0 for off, else the mode's number: 9, 1000, 1002 or 1003. */
	int mouse;
	/** 0 for the oldest, else 1005, 1006 or 1015. */
	int mouseFormat;
	/** When a program said that it will be some time before the picture is whole, in nanoseconds; 0: it is. */
	long held;

	Modes() {
		reset();
	}

	void reset() {
		softReset();
		applicationPad = false;
		bracketedPaste = false;
		focusEvents = false;
		wheelMoves = true;
		reverse = false;
		mouse = 0;
		mouseFormat = 0;
		held = 0;
	}

	void softReset() {
		applicationKeys = false;
		cursorShown = true;
		cursorShape = 0;
	}

	/** A picture in the making is not shown; but not for ever. */
	boolean isHeld() {
		return held != 0 && System.nanoTime() - held < LONGEST_HOLD;
	}

	void set(int mode, boolean on) {
		switch (mode) {
			case 66 -> applicationPad = on;
			case 9, 1000, 1002, 1003 -> mouse = on ? mode : 0;
			case 1004 -> focusEvents = on;
			case 1005, 1006, 1015 -> mouseFormat = on ? mode : 0;
			case 1007 -> wheelMoves = on;
			case 2004 -> bracketedPaste = on;
			case 2026 -> held = on ? System.nanoTime() | 1 : 0;
			default -> {
				// Unknown, or about things that this terminal does not have.
			}
		}
	}

	/** 1 set, 2 not set, 0 unknown. */
	int state(int mode) {
		return switch (mode) {
			case 1 -> SetModes.value(applicationKeys);
			case 5 -> SetModes.value(reverse);
			case 25 -> SetModes.value(cursorShown);
			case 66 -> SetModes.value(applicationPad);
			case 9, 1000, 1002, 1003 -> SetModes.value(mouse == mode);
			case 1004 -> SetModes.value(focusEvents);
			case 1005, 1006, 1015 -> SetModes.value(mouseFormat == mode);
			case 1007 -> SetModes.value(wheelMoves);
			case 2004 -> SetModes.value(bracketedPaste);
			case 2026 -> SetModes.value(held != 0);
			default -> 0;
		};
	}
}
