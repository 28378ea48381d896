package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshProcess;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.remote.TerminalSize;
import org.clusterwright.remote.terminal.Terminal;
import org.clusterwright.remote.ui.terminal.canvas.TerminalCanvas;
import org.clusterwright.remote.ui.terminal.canvas.TerminalHost;
import org.eclipse.jface.resource.JFaceResources;
import org.eclipse.swt.graphics.GC;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Shell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How long a painted 80x24 terminal takes for 100 MB over SSH, compared with an ssh client that discards them and with xterm. Ratios are medians of
 * pairs, after one pair to warm up; the time to log in is left out. Run by releng/bench/terminal, which supplies the files.
 */
class FloodBench {
	private static final Path FILES = Path.of(System.getProperty("clusterwright.bench"));
	private static final int PAIRS = Integer.getInteger("clusterwright.pairs");

	private SshConnection connection;
	private Path config;
	private TerminalCanvas canvas;

	@Test
	void floods(@TempDir Path directory) throws Exception {
		Shell shell = openTerminal();
		try (NodeServer server = NodeServer.start(directory);
				SshConnection opened = new SshConnection(SshHost.of("node", new SshHost.Known(Optional.empty(), "root"), SshConfig.ofUser()), SshQuestions.NOBODY)) {
			connection = opened;
			config = server.config();
			Workbench.inBackground(this::measure);
		} finally {
			shell.dispose();
		}
	}

	private Void measure() throws Exception {
		connection.connect();
		String plain = "cat " + FILES.resolve("plain");
		double withPty = compare("plain text with a pty (goal 1.1)", plain, true);
		double withoutPty = compare("plain text without a pty (goal 1.4)", plain, false);
		compare("coloured text without a pty (goal 2.0)", "cat " + FILES.resolve("coloured"), false);
		List<String> xterm = List.of("xterm", "-geometry", "80x24", "-e");
		// A tenth of the text, since xterm needs so long.
		double seconds = 10 * (client(xterm, "head -c 10000000 " + FILES.resolve("plain"), false) - client(xterm, "true", false));
		Stalls.say("100 MB over SSH: xterm, scaled up from 10 MB", seconds, "s");
		Stalls.say("100 MB over SSH: plain text without a pty (goal 0.1)", withoutPty / seconds, "x xterm");
		Stalls.say("100 MB over SSH: plain text with a pty, where the host is the limit", withPty / seconds, "x xterm");
		return null;
	}

	/** Prints the ratio and returns the terminal's seconds. */
	private double compare(String name, String command, boolean pty) throws IOException, InterruptedException {
		double[] own = new double[PAIRS];
		double[] ratios = new double[PAIRS];
		for (int i = -1; i < PAIRS; i++) {
			int pair = Math.max(0, i);
			double raw = client(List.of(), command, pty) - client(List.of(), "true", pty);
			own[pair] = terminal(command, pty) - terminal("true", pty);
			ratios[pair] = own[pair] / raw;
		}
		double seconds = Stalls.percentile(own, 50);
		Stalls.say("100 MB over SSH: " + name, Stalls.percentile(ratios, 50), String.format(Locale.ROOT, "x ssh (%.2f s)", seconds));
		return seconds;
	}

	private double client(List<String> wrapper, String command, boolean pty) throws IOException, InterruptedException {
		Stream<String> ssh = Stream.of("ssh", "-q", pty ? "-tt" : "-T", "-F", config.toString(), "node", command);
		long begin = System.nanoTime();
		assertEquals(0, new ProcessBuilder(Stream.concat(wrapper.stream(), ssh).toList()).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor());
		return (System.nanoTime() - begin) / 1e9;
	}

	private double terminal(String command, boolean pty) throws IOException, InterruptedException {
		OutputStream screen = new OutputStream() {
			@Override
			public void write(int b) {
				write(new byte[] { (byte) b }, 0, 1);
			}

			@Override
			public void write(byte[] data, int from, int length) {
				canvas.terminal().feed(data, from, length);
			}
		};
		long begin = System.nanoTime();
		try (SshProcess process = pty ? connection.terminal(command, "xterm-256color", new TerminalSize(80, 24), screen)
				: connection.run(command, screen, OutputStream.nullOutputStream())) {
			assertEquals(OptionalInt.of(0), process.waitFor());
			return (System.nanoTime() - begin) / 1e9;
		}
	}

	private Shell openTerminal() {
		Terminal terminal = new Terminal(80, 24, 100_000, new Terminal.Listener() {
			@Override
			public void changed() {
				canvas.changed();
			}

			@Override
			public void answer(byte[] bytes) {
				// The text asks no questions.
			}
		});
		TerminalHost nobody = (TerminalHost) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { TerminalHost.class }, (p, m, a) -> false);
		Shell shell = new Shell(Workbench.window().getShell());
		canvas = new TerminalCanvas(shell, terminal, nobody, JFaceResources.getTextFont().getFontData());
		GC gc = new GC(shell);
		gc.setFont(JFaceResources.getTextFont());
		// One more column makes room for the margins.
		Point row = gc.stringExtent("m".repeat(81));
		gc.dispose();
		canvas.control().setSize(canvas.control().computeSize(row.x, 24 * row.y + row.y / 2));
		shell.pack();
		shell.open();
		return shell;
	}
}
