package org.clusterwright.tests.remote.terminal;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.clusterwright.remote.terminal.Terminal;

/** The terminal's heap and the speed of its parser; for releng/bench/terminal. */
public final class Flood {
	private static final int SIZE = 100_000_000;
	private static final int LINES = 100_000;
	private static final int PACKET = 16_384;

	/** Processor time, since nothing here waits. */
	private static final ThreadMXBean CLOCK = ManagementFactory.getThreadMXBean();

	private Flood() {
	}

	/** @param arguments the directory in which the texts are left for the benchmark over SSH */
	public static void main(String[] arguments) throws IOException {
		for (String kind : List.of("plain", "coloured")) {
			byte[] text = text(kind.equals("coloured"));
			parse(kind + " text", text);
			Files.write(Path.of(arguments[0], kind), text);
		}
	}

	/** Lines like those of a log; when coloured, every third word is in one of many colours. */
	private static byte[] text(boolean coloured) {
		Random random = new Random(1);
		StringBuilder text = new StringBuilder(SIZE + 200);
		while (text.length() < SIZE) {
			int begin = text.length();
			int extra = 0;
			for (int word = 0; text.length() - begin - extra < 70; word++) {
				boolean colour = coloured && word % 3 == 0;
				if (colour) {
					String look = "\u001b[" + (random.nextInt(3) == 0 ? "1;" : "") + (31 + random.nextInt(6)) + "m";
					text.append(look);
					extra += look.length() + 3;
				}
				for (int i = 2 + random.nextInt(8); i > 0; i--) {
					text.append((char) ('a' + random.nextInt(26)));
				}
				text.append(colour ? "\u001b[m " : " ");
			}
			text.append("\r\n");
		}
		return text.toString().getBytes(StandardCharsets.US_ASCII);
	}

	private static long heap() {
		System.gc();
		return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
	}

	private static Terminal terminal() {
		return new Terminal(80, 24, LINES, new Screens(80, 24, 0));
	}

	private static void parse(String name, byte[] data) {
		long before = heap();
		Terminal full = terminal();
		full.feed(data, 0, data.length / 5);
		System.out.printf("%-66s %8.1f MB%n", "heap for 100,000 lines of " + name + " (at most 25)", (heap() - before) / 1e6);
		Reference.reachabilityFence(full);
		double[] seconds = new double[7];
		for (int round = 0; round < seconds.length; round++) {
			Terminal terminal = terminal();
			long begin = CLOCK.getCurrentThreadCpuTime();
			for (int at = 0; at < data.length; at += PACKET) {
				terminal.feed(data, at, Math.min(PACKET, data.length - at));
			}
			seconds[round] = (CLOCK.getCurrentThreadCpuTime() - begin) / 1e9;
		}
		Arrays.sort(seconds);
		System.out.printf("%-66s %8.0f MB/s%n", "reading " + name + " without a connection, best and median", data.length / 1e6 / seconds[0]);
		System.out.printf("%-66s %8.0f MB/s%n", "", data.length / 1e6 / seconds[seconds.length / 2]);
	}
}
