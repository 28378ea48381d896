package org.clusterwright.remote.terminal;

import org.clusterwright.remote.terminal.Extras.Extra;

/**
 * What the control sequences of a host do. Only the title and links are taken from it as text; the clipboard and files are not for a server to read, nor colours to set,
 * and the window's size is the user's.
 */
final class Commands {
	private static final int LONGEST_TITLE = 256;
	private static final int LONGEST_LINK = 2083;
	private static final int VT100 = 61;

	private final Screen screen;
	private final Modes modes;
	private final Extras extras;
	private final Answers answers;
	private final Edits edits;
	private final Rectangles rectangles;
	private final SetModes setModes;
	private String title = "";
	/** Programs save the title before they set theirs. */
	private String savedTitle = "";
	private boolean bell;

	Commands(Screen screen, Modes modes, Extras extras, Answers answers) {
		this.screen = screen;
		this.modes = modes;
		this.extras = extras;
		this.answers = answers;
		this.edits = new Edits(screen);
		this.rectangles = new Rectangles(screen);
		this.setModes = new SetModes(screen, edits, modes, answers);
	}

	String title() {
		return title;
	}

	/** Whether it rang since the last time. */
	boolean takeBell() {
		boolean rang = bell;
		bell = false;
		return rang;
	}

	void control(int b) {
		screen.forgetLast();
		switch (b) {
			case 7 -> bell = true;
			case 8 -> screen.backspace();
			case 9 -> screen.tab(1);
			case 10, 11, 12 -> screen.lineFeed();
			case 13 -> screen.carriageReturn();
			case 14 -> screen.letters.use(1);
			case 15 -> screen.letters.use(0);
			default -> {
				// The others do nothing.
			}
		}
	}

	/** An escape, perhaps one more character before the last one, and the last one. */
	void escape(int middle, int b) {
		screen.forgetLast();
		if (middle >= '(' && middle <= '/') {
			screen.letters.designate(middle, b);
		} else if (middle == '#' && b == '8') {
			edits.fillWithE();
		} else if (middle == 0) {
			escape(b);
		}
	}

	private void escape(int b) {
		switch (b) {
			case '7' -> screen.save();
			case '8' -> screen.restore();
			case 'D' -> screen.lineFeed();
			case 'E' -> {
				screen.lineFeed();
				screen.carriageReturn();
			}
			case 'H' -> screen.setTab(screen.x);
			case 'M' -> screen.up();
			case 'N' -> screen.letters.useOnce(2);
			case 'O' -> screen.letters.useOnce(3);
			case 'V' -> edits.guard(Guard.ALWAYS);
			case 'W' -> edits.guard(Guard.NONE);
			case 'Z' -> answers.attributes();
			case '|' -> screen.letters.useRight(3);
			case '}' -> screen.letters.useRight(2);
			case '~' -> screen.letters.useRight(1);
			case '6' -> edits.index(-1);
			case '9' -> edits.index(1);
			case 'c' -> {
				screen.reset();
				edits.reset();
				rectangles.reset();
				modes.reset();
			}
			case '=' -> modes.applicationPad = true;
			case '>' -> modes.applicationPad = false;
			case 'n' -> screen.letters.use(2);
			case 'o' -> screen.letters.use(3);
			default -> {
				// Not for a terminal of today.
			}
		}
	}

	void control(int prefix, int middle, int b, Numbers numbers) {
		if (b != 'b') {
			screen.forgetLast();
		}
		if (middle != 0) {
			special(prefix, middle, b, numbers);
		} else if (prefix == 0) {
			if (!move(b, numbers) && !edit(b, numbers)) {
				other(b, numbers);
			}
		} else if (prefix == '?') {
			privately(b, numbers);
		} else if (prefix == '>' && b == 'c' && numbers.get(0, 0) == 0) {
			answers.version();
		}
	}

	private boolean move(int b, Numbers numbers) {
		int n = numbers.get(0, 1);
		switch (b) {
			case 'A' -> screen.move(0, -n);
			case 'B', 'e' -> screen.move(0, n);
			case 'C', 'a' -> screen.move(n, 0);
			case 'D' -> screen.move(-n, 0);
			case 'E' -> {
				screen.move(0, n);
				screen.carriageReturn();
			}
			case 'F' -> {
				screen.move(0, -n);
				screen.carriageReturn();
			}
			case 'G', '`' -> screen.moveX(n - 1);
			case 'H', 'f' -> screen.moveTo(numbers.get(1, 1) - 1, n - 1);
			case 'I' -> screen.tab(n);
			case 'Z' -> screen.tab(-n);
			case 'd' -> screen.moveY(n - 1);
			default -> {
				return false;
			}
		}
		return true;
	}

	private boolean edit(int b, Numbers numbers) {
		int n = numbers.get(0, 1);
		switch (b) {
			case '@' -> edits.shift(n);
			case 'P' -> edits.shift(-n);
			case 'J' -> edits.eraseScreen(numbers.get(0, 0), false);
			case 'K' -> edits.eraseLine(numbers.get(0, 0), false);
			case 'L' -> screen.insertLines(n);
			case 'M' -> screen.deleteLines(n);
			case 'S' -> screen.scroll(n);
			case 'T', '^' -> screen.scroll(-n);
			case 'X' -> edits.erase(n);
			case 'b' -> screen.repeat(n);
			default -> {
				return false;
			}
		}
		return true;
	}

	private void other(int b, Numbers numbers) {
		int kind = numbers.get(0, 0);
		switch (b) {
			case 'c' -> {
				if (kind == 0) {
					answers.attributes();
				}
			}
			case 'g' -> {
				if (kind == 0 || kind == 3) {
					screen.clearTab(kind == 3);
				}
			}
			case 'h', 'l' -> setModes.set(numbers, b == 'h');
			case 'm' -> looks(numbers);
			case 'n' -> {
				if (kind == 5) {
					answers.numbers("", "n", 0);
				} else if (kind == 6) {
					answers.numbers("", "R", screen.reportedY() + 1, screen.reportedX() + 1);
				}
			}
			case 'r' -> screen.margins(numbers.get(0, 1) - 1, numbers.get(1, screen.height) - 1);
			case 's' -> {
				if (screen.sideMargins) {
					screen.sideMargins(numbers.get(0, 1) - 1, numbers.get(1, screen.columns) - 1);
				} else {
					screen.save();
				}
			}
			case 't' -> window(kind);
			case 'u' -> screen.restore();
			default -> {
				// Printers, lamps and other things that this terminal does not have.
			}
		}
	}

	private void looks(Numbers numbers) {
		Extra extra = extras.get(screen.extra);
		Looks looks = new Looks(numbers, screen.look, extra.underline());
		screen.look = looks.look;
		if (looks.underline != extra.underline()) {
			screen.extra = extras.number(new Extra(extra.link(), looks.underline));
		}
	}

	private void window(int what) {
		switch (what) {
			case 18 -> answers.numbers("8;", "t", screen.height, screen.columns);
			case 22 -> savedTitle = title;
			case 23 -> title = savedTitle;
			default -> {
				// The window is the user's.
			}
		}
	}

	private void privately(int b, Numbers numbers) {
		switch (b) {
			case 'h', 'l' -> setModes.setPrivate(numbers, b == 'h');
			case 'J' -> edits.eraseScreen(numbers.get(0, 0), true);
			case 'K' -> edits.eraseLine(numbers.get(0, 0), true);
			case 'n' -> {
				if (numbers.get(0, 0) == 6) {
					answers.numbers("?", "R", screen.reportedY() + 1, screen.reportedX() + 1);
				}
			}
			default -> {
				// As above.
			}
		}
	}

	private void special(int prefix, int middle, int b, Numbers numbers) {
		if (middle == ' ' && b == 'q') {
			modes.cursorShape = numbers.get(0, 0);
		} else if (middle == '!' && b == 'p' || middle == '"' && b == 'p') {
			modes.softReset();
			screen.softReset();
			edits.reset();
			rectangles.reset();
			screen.letters.setOld(numbers.get(0, 0) == VT100);
		} else if (middle == '"' && b == 'q') {
			edits.guard(numbers.get(0, 0) == 1 ? Guard.SELECTIVE : Guard.NONE);
		} else if (middle == '$' && b == 'p') {
			setModes.report(prefix == '?', numbers.get(0, 0));
		} else if (middle == '\'' && (b == '}' || b == '~')) {
			edits.shiftColumns(screen.x, b == '}' ? numbers.get(0, 1) : -numbers.get(0, 1));
		} else if (middle == ' ' && (b == '@' || b == 'A')) {
			edits.shiftColumns(screen.left, b == 'A' ? numbers.get(0, 1) : -numbers.get(0, 1));
		} else {
			rectangles.control(middle, b, numbers);
		}
	}

	/** "Operating system command": title and links. */
	void command(String text) {
		int end = text.indexOf(';');
		if (end < 0) {
			return;
		}
		String rest = text.substring(end + 1);
		switch (text.substring(0, end)) {
			case "0", "2" -> title = clean(rest, LONGEST_TITLE);
			case "8" -> {
				String link = clean(rest.substring(rest.indexOf(';') + 1), Integer.MAX_VALUE);
				screen.extra = extras.number(new Extra(link.length() > LONGEST_LINK ? "" : link, extras.get(screen.extra).underline()));
			}
			default -> {
				// Not for a server to know or to set.
			}
		}
	}

	private static String clean(String text, int longest) {
		String clean = text.replaceAll("[\\p{Cc}\\p{Cf}]", "");
		return clean.length() > longest ? clean.substring(0, longest) : clean;
	}

	/** "Device control string": only questions about the state are understood. */
	void request(String text) {
		if (text.startsWith("$q")) {
			String setting = text.substring(2);
			String value = switch (setting) {
				case "m" -> Looks.numbers(screen.look);
				case "r" -> screen.top + 1 + ";" + (screen.bottom + 1);
				case "s" -> screen.left + 1 + ";" + (screen.right + 1);
				case " q" -> String.valueOf(modes.cursorShape);
				default -> null;
			};
			answers.add(value == null ? "\u001bP0$r\u001b\\" : "\u001bP1$r" + value + setting + "\u001b\\");
		} else if (text.startsWith("$t", 1)) {
			new Presentation(screen).restore(text.charAt(0), text.substring(3));
		} else if (text.startsWith("+q")) {
			answers.add("\u001bP0+r\u001b\\");
		}
	}
}
