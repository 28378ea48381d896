package org.clusterwright.tests.remote.terminal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.remote.terminal.Frame;
import org.clusterwright.remote.terminal.Key;
import org.clusterwright.remote.terminal.Place;
import org.clusterwright.remote.terminal.Selection;
import org.clusterwright.remote.terminal.Terminal;
import org.clusterwright.tests.Designs;

/** Sends anything, and looks at what becomes of it as a view does. Nothing may throw, hang, grow without an end, or give the host words of its own back. */
public final class HostileHost {
	private static final int SIGNS_PACKET = 4096;
	private static final String ESCAPE = "\u001b";
	private static final byte[] SIGNS = "[[[[]()*-./#;:?!$'\"><=0123456789ABCDHJKLMNPQSTXZabcdfghlmnpqrstuvwxyz{|}~ \\\r\n\b\t\u000e\u000f中e\u0301P^_".getBytes(StandardCharsets.UTF_8);
	private static final Pattern ANSWER = Pattern.compile("\u001b\\[[?>]?[0-9;]*\\$?[a-zA-Z]|\u001bP[01][$+]r[0-9;:]*(m|r|s| q)?\u001b\\\\|\u001b\\]1[01];rgb:[0-9a-f/]*\u001b\\\\");
	private static final String[] ENDLESS = {"\u0301", ESCAPE + "[99999999b" + ESCAPE + "[9999L", ESCAPE + "[99999999999;99999999999H中", ESCAPE + "]0;title", ESCAPE + "[6n", "中",
			ESCAPE + "]8;;http://a/", ESCAPE + "[1;1;999;999$xx", ESCAPE + "[2J" + ESCAPE + "[24;80Hx\n", "\u001bP$qm\u001b\\", ESCAPE + "]11;?\u0007", ESCAPE + "[?2026h", ESCAPE + "[38;2;1;2;3;48;5;7;58;5;9m"};

	private final Random random;
	private final List<byte[]> real;
	final Terminal terminal;
	private final Frame frame;
	int answers;
	private String title = "";

	HostileHost(long seed) throws IOException {
		random = new Random(seed);
		try (Stream<Path> files = Files.list(Designs.root().resolve("testdata/terminal/vttest"))) {
			real = files.sorted().map(VttestTest::bytes).toList();
		}
		terminal = new Terminal(80, 24, 2000, new Terminal.Listener() {
			@Override
			public void changed() {
				// It is looked at below.
			}

			@Override
			public void answer(byte[] bytes) {
				String text = new String(bytes, StandardCharsets.ISO_8859_1);
				assertTrue(ANSWER.matcher(text).replaceAll("").isEmpty(), () -> "answered " + text.replace(ESCAPE, "^"));
				assertTrue(bytes.length < 5000, "a flood of answers");
				answers++;
			}

			@Override
			public void title(String newTitle) {
				title = newTitle;
			}
		});
		frame = new Frame(terminal);
	}

	/** @param arguments megabytes, and seeds */
	public static void main(String[] arguments) throws IOException {
		for (int i = 1; i < arguments.length; i++) {
			HostileHost test = new HostileHost(Long.parseLong(arguments[i]));
			long slowest = test.run(Long.parseLong(arguments[0]) * 1_000_000);
			System.gc();
			System.out.printf("seed %s: slowest packet %.1f ms, %d answers, heap %d MB%n", arguments[i], slowest / 1e6, test.answers, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() >> 20);
		}
	}

	/** The longest time that a packet took, in nanoseconds. */
	long run(long bytes) {
		long slowest = 0;
		for (long left = bytes; left > 0;) {
			byte[] data = packet();
			left -= data.length;
			long begin = System.nanoTime();
			terminal.feed(data, 0, data.length);
			slowest = Math.max(slowest, System.nanoTime() - begin);
			if (random.nextInt(50) == 0) {
				look();
			}
			if (random.nextInt(100) == 0) {
				terminal.resize(random.nextInt(300), random.nextInt(100));
			}
		}
		return slowest;
	}

	private byte[] packet() {
		byte[] data = new byte[1 + random.nextInt(SIGNS_PACKET)];
		switch (random.nextInt(5)) {
			case 0 -> random.nextBytes(data);
			case 1, 2 -> {
				for (int i = 0; i < data.length; i++) {
					data[i] = random.nextInt(4) == 0 ? 0x1B : SIGNS[random.nextInt(SIGNS.length)];
				}
			}
			case 3 -> {
				byte[] from = real.get(random.nextInt(real.size()));
				int at = random.nextInt(from.length);
				for (int i = 0; i < data.length; i++) {
					data[i] = random.nextInt(50) == 0 ? (byte) random.nextInt() : from[(at + i) % from.length];
				}
			}
			default -> {
				byte[] again = ENDLESS[random.nextInt(ENDLESS.length)].getBytes(StandardCharsets.UTF_8);
				for (int i = 0; i < data.length; i++) {
					data[i] = again[i % again.length];
				}
			}
		}
		return data;
	}

	/** All that a view does. */
	private void look() {
		frame.scrollTo(random.nextInt(3) == 0 ? random.nextInt(3000) : 0);
		frame.update();
		for (int y = 0; y < frame.height(); y++) {
			for (int x = 0, end; x < frame.row(y).used(); x = end) {
				end = frame.row(y).runEnd(x);
				assertTrue(end > x && end <= Math.max(frame.columns(), x + 1) && !frame.row(y).text(x, end).isEmpty(), "run");
			}
		}
		Place place = frame.place(random.nextInt(100), random.nextInt(frame.height()));
		Selection selection = new Selection(place, frame.place(random.nextInt(100), random.nextInt(frame.height())), random.nextBoolean());
		terminal.text(selection);
		terminal.text(terminal.word(place));
		terminal.link(place);
		terminal.key(Key.UP, random.nextInt(8));
		assertTrue(title.length() <= 256 && title.chars().noneMatch(Character::isISOControl), title);
	}
}
