package org.clusterwright.remote.terminal;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * An xterm without a window: takes what a host sends, and says what there is to be seen ({@link Frame}) and what to send for keys and the mouse.
 * All methods can be called from any thread; none waits longer than it takes to read a few kilobytes.
 */
public final class Terminal {
	/** Called on the thread that feeds, without a lock. */
	public interface Listener {
		/** There may be something new to be seen. Comes as often as data does: ask for one frame, not for one each time. */
		void changed();

		/** To be sent to the host, which asked about the terminal. */
		void answer(byte[] bytes);

		/** The host rang, once or many times. */
		default void bell() {
		}

		/** Plain text, which may be empty; the host's choice, so never markup or a file name. */
		default void title(String title) {
		}
	}

	interface Read {
		boolean read(Screen screen, Modes modes);
	}

	/** Bytes read before somebody else may look. */
	private static final int AT_ONCE = 4096;
	/** Columns: a wide character must fit in. */
	private static final int SMALLEST = 2;
	private static final int LARGEST = 1000;

	/** Fair, so that a flood cannot keep the user interface waiting. */
	private final ReentrantLock lock = new ReentrantLock(true);
	private final Listener listener;
	private final Modes modes = new Modes();
	private final Extras extras = new Extras();
	private final Answers answers = new Answers();
	private final Screen screen;
	private final Commands commands;
	private final Parser parser;
	private final Keyboard keyboard;
	private final Pointer pointer;
	private final AtomicBoolean later = new AtomicBoolean();
	private String title = "";
	private Consumer<String> log;

	/** @param scrollback how many lines that scrolled away are kept, wrapped ones counted once */
	public Terminal(int columns, int height, int scrollback, Listener listener) {
		this.listener = listener;
		screen = new Screen(columns(columns), height(height), scrollback);
		commands = new Commands(screen, modes, extras, answers);
		parser = new Parser(screen, commands);
		keyboard = new Keyboard(modes, screen);
		pointer = new Pointer(modes, screen, keyboard);
	}

	private static int columns(int wanted) {
		return Math.clamp(wanted, SMALLEST, LARGEST);
	}

	private static int height(int wanted) {
		return Math.clamp(wanted, 1, LARGEST);
	}

	/** Takes what the host sent. To be called by the thread that reads from it: while this works, the host waits, and nothing can pile up. */
	public void feed(byte[] data, int from, int length) {
		for (int at = from; at < from + length; at += AT_ONCE) {
			feedSome(data, at, Math.min(at + AT_ONCE, from + length));
		}
		listener.changed();
	}

	private void feedSome(byte[] data, int from, int end) {
		lock.lock();
		byte[] answer;
		boolean bell;
		boolean held;
		String newTitle;
		String written;
		Consumer<String> writtenTo;
		try {
			parser.feed(data, from, end);
			answer = answers.take();
			bell = commands.takeBell();
			newTitle = commands.title().equals(title) ? null : commands.title();
			title = commands.title();
			held = modes.isHeld();
			writtenTo = log;
			written = screen.transcript == null ? "" : screen.transcript.take();
		} finally {
			lock.unlock();
		}
		if (answer != null) {
			listener.answer(answer);
		}
		if (bell) {
			listener.bell();
		}
		if (newTitle != null) {
			listener.title(newTitle);
		}
		if (!written.isEmpty()) {
			writtenTo.accept(written);
		}
		if (held && !later.getAndSet(true)) {
			CompletableFuture.delayedExecutor(Modes.LONGEST_HOLD, TimeUnit.NANOSECONDS).execute(() -> {
				later.set(false);
				listener.changed();
			});
		}
	}

	private <T> T locked(Supplier<T> work) {
		lock.lock();
		try {
			return work.get();
		} finally {
			lock.unlock();
		}
	}

	boolean read(Read read) {
		return locked(() -> read.read(screen, modes));
	}

	/** Lines flow anew; what scrolled away only when it is looked at. */
	public void resize(int columns, int height) {
		lock.lock();
		try {
			if (columns(columns) != screen.columns || height(height) != screen.height) {
				Reflow.resize(screen, columns(columns), height(height));
			}
		} finally {
			lock.unlock();
		}
	}

	/** Forgets what scrolled away. */
	public void forgetPast() {
		lock.lock();
		try {
			screen.past.clear();
		} finally {
			lock.unlock();
		}
		listener.changed();
	}

	// What to send

	/** What to send for a key. */
	public byte[] key(Key key, int modifiers) {
		return locked(() -> keyboard.key(key, modifiers).getBytes(StandardCharsets.US_ASCII));
	}

	/** What to send for typed characters. With {@link Key#CONTROL} this is the character on the key: "c", not the control character. */
	public static byte[] typed(String text, int modifiers) {
		return Keyboard.text(text, modifiers).getBytes(StandardCharsets.UTF_8);
	}

	/** What to send for text from the clipboard. Control characters in it are dropped. */
	public byte[] paste(String text) {
		return locked(() -> keyboard.paste(text).getBytes(StandardCharsets.UTF_8));
	}

	/** Whether the program can tell pasted text from typed text: else each pasted line is run at once. */
	public boolean knowsPaste() {
		return locked(() -> modes.bracketedPaste);
	}

	/** Whether the program listens to the mouse. Users who hold Shift want to select text nevertheless. */
	public boolean knowsMouse() {
		return locked(() -> modes.mouse != 0);
	}

	/** What to send for the mouse; nothing when the program does not want to know. The wheel moves the cursor in programs with a screen of their own. */
	public byte[] mouse(Mouse mouse) {
		return locked(() -> pointer.send(mouse));
	}

	/** What to send when the terminal gets or loses the keyboard. */
	public byte[] focus(boolean gained) {
		return locked(() -> modes.focusEvents) ? (gained ? "\u001b[I" : "\u001b[O").getBytes(StandardCharsets.US_ASCII) : new byte[0];
	}

	// Text

	/** The selected text. Wrapped lines are one. */
	public String text(Selection selection) {
		return locked(() -> new Texts(screen, extras).text(selection));
	}

	/** The word at a place, as a double click selects it: a path, an address and a name with dashes are one. */
	public Selection word(Place place) {
		return locked(() -> new Texts(screen, extras).word(place));
	}

	/** The line at a place, however it is wrapped. */
	public Selection line(Place place) {
		return new Selection(new Place(place.line(), 0), new Place(place.line() + 1, 0));
	}

	/** Everything, from the oldest line on. */
	public Selection all() {
		return locked(() -> new Lines(screen).all());
	}

	/** Where a link leads, and what of the text it is. */
	public record Link(String target, Selection text) {
	}

	/** The link at a place: one that the program made, or an address of the web in the text. Ask the user before following it to anything but http and https. */
	public Optional<Link> link(Place place) {
		return locked(() -> new Texts(screen, extras).link(place));
	}

	/**
	 * Finds text in all lines, the newest first. For a thread of its own: output goes on meanwhile. Ends early when that thread is interrupted.
	 *
	 * @param found says whether to go on
	 */
	public void find(Pattern pattern, Predicate<Selection> found) {
		new Search(lock, screen).find(pattern, found);
	}

	/**
	 * Writes down from now on what the host writes, as plain text: each line as it stood when it was finished, nothing from programs with a screen of their own.
	 *
	 * @param newLog gets whole lines, on the thread that feeds; null ends it, after the line in the making
	 */
	public void log(Consumer<String> newLog) {
		String rest = "";
		Consumer<String> before;
		lock.lock();
		try {
			before = log;
			if (before != null && newLog == null) {
				screen.transcript.add(screen.row(screen.y), true);
				rest = screen.transcript.take();
			}
			log = newLog;
			screen.transcript = newLog == null ? null : new Transcript();
		} finally {
			lock.unlock();
		}
		if (!rest.isBlank()) {
			before.accept(rest);
		}
	}

	/** The rows of the screen, without what scrolled away. */
	@Override
	public String toString() {
		return locked(() -> screen.toString());
	}
}
