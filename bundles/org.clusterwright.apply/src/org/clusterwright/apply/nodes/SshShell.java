package org.clusterwright.apply.nodes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.remote.HostKey;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.Obstacle;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshProcess;
import org.clusterwright.remote.SshQuestions;
import org.clusterwright.remote.TerminalSize;
import org.clusterwright.status.readers.QueryLimits;
import org.clusterwright.status.readiness.ReadinessCheck;

/** A node's shell over SSH, as root or through sudo. */
public final class SshShell implements NodeShell {
	private static final int MOST_BYTES = 64 << 20;
	private static final int LONGEST_LINE = 16 << 20;
	/** Most logins are root's, and need no round trip to find that out. */
	private static final String AS_ROOT = "sh -c '[ \"$(id -u)\" = 0 ] && exec sh -s; LC_ALL=C exec sudo -n sh -s'";
	private static final String WITH_PASSWORD = "env LC_ALL=C sudo -k -S -p '' ";
	private static final String STARTED = "clusterwright-script-started";
	private static final String ENDED = "clusterwright-script-ended";
	/** sudo may read the terminal and change its modes, so the input comes before it, and the output after it. */
	private static final String IN_TERMINAL = "stty raw -echo || exit; printf '\\n%%s\\n\\n' " + STARTED
			+ "; input=$(head -c %s); output=$(printf '%%s\\n' \"$input\" | %s); status=$?; printf '%%s\\n' " + ENDED
			+ " \"$output\"; exit $status";

	@FunctionalInterface
	private interface Channel {
		Result execute(String command, String input) throws IOException;
	}

	/** @param isOnSilence whether any output starts the time anew */
	private record Limit(Duration time, boolean isOnSilence) {
	}

	private volatile SshHost host;
	/** The same node at its other address; null unless it is being renumbered. */
	private volatile SshHost alternative;
	private final SshQuestions questions;
	private final Supplier<Optional<String>> sudoPassword;
	private HostLink link;
	private volatile SshConnection connection;
	private volatile boolean isPrompt;
	private volatile String password;
	private volatile IOException refusal;

	/** @param sudoPassword called only if sudo wants one */
	public SshShell(SshHost host, SshQuestions questions, Supplier<Optional<String>> sudoPassword) {
		this.host = host;
		this.questions = questions;
		this.sudoPassword = sudoPassword;
	}

	/** Works over a connection that somebody else keeps, and that knows what sudo wants there. */
	public SshShell(SshHost host, HostLink link) {
		this(host, link, () -> {
			try {
				return link.connection().sudoPassword();
			} catch (IOException e) {
				return Optional.empty();
			}
		});
	}

	/** Works over a connection that somebody else keeps. */
	public SshShell(SshHost host, HostLink link, Supplier<Optional<String>> sudoPassword) {
		this(host, SshQuestions.NOBODY, sudoPassword);
		this.link = link;
	}

	@Override
	public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
		return asRoot(script, (command, input) -> execute(command, input, new Limit(patience, false), lines, false));
	}

	@Override
	public Result runUntilSilent(String script, Duration silence, Consumer<String> lines) throws IOException {
		return asRoot(script, (command, input) -> execute(command, input, new Limit(silence, true), lines, false));
	}

	@Override
	public Result readInTerminal(String script, Duration patience) throws IOException {
		return asRoot(script, (command, input) -> {
			String wrapped = IN_TERMINAL.formatted(input.getBytes(StandardCharsets.UTF_8).length, command);
			Result result = execute("sh -c " + ShellQuote.single(wrapped), input, new Limit(patience, false),
					_ -> { }, true);
			String[] parts = result.output().split(ENDED + "\n", 2);
			return new Result(result.exit(), parts.length > 1 ? parts[1] : "", "");
		});
	}

	/** After a script has run, which finds out what sudo wants. A shell would read the file byte by byte. */
	@Override
	public void put(Path file, String target) throws IOException {
		String write = "sh -c 'umask 022; mkdir -p \"${0%/*}\" && exec cat > \"$0\"' " + ShellQuote.single(target);
		String command = password != null ? WITH_PASSWORD + write
				: "sh -c " + ShellQuote.single("[ \"$(id -u)\" = 0 ] && exec " + write + "; exec sudo -n " + write);
		Capture said = new Capture(_ -> { });
		try (InputStream content = Files.newInputStream(file);
				SshProcess process = connected().run(command, said, said)) {
			try (OutputStream in = process.input()) {
				in.write((password == null ? "" : password + "\n").getBytes(StandardCharsets.UTF_8));
				content.transferTo(in);
			}
			if (process.waitFor().orElse(1) != 0) {
				throw new IOException("the copy did not end");
			}
		} catch (InterruptedIOException | InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		} catch (IOException e) {
			throw new IOException(file + " cannot be copied to " + host.name() + ": "
					+ (said.text().isBlank() ? e.getMessage() : said.text().strip()), e);
		}
	}

	private Result asRoot(String script, Channel channel) throws IOException {
		// The shell reads the whole function before it runs any of it. The first line sets the script's output apart
		// from what a login prints.
		String input = QueryLimits.prelude(QueryLimits.SECONDS * ReadinessCheck.PATIENCE)
				+ "main() {\nPATH=$PATH:/usr/sbin:/sbin; LC_ALL=C; export PATH LC_ALL; umask 022\n"
				+ "printf '\\n%s\\n' " + STARTED + "\n" + script + "\n}\nmain < /dev/null\n";
		Result result = password == null ? channel.execute(AS_ROOT, input)
				: channel.execute(WITH_PASSWORD + "sh -s", password + "\n" + input);
		int start = result.output().indexOf(STARTED + "\n");
		if (start >= 0) {
			return new Result(result.exit(), result.output().substring(start + STARTED.length() + 1), result.errors());
		}
		if (result.errors().contains("must have a tty")) {
			throw new TerminalRequired(host);
		}
		// sudo says why it refuses only in words, which are translated and differ in sudo-rs.
		if (password == null && result.exit() == 1) {
			password = checkedPassword(channel, result);
			return asRoot(script, channel);
		}
		throw new IOException(host.user() + " cannot become root on " + host.name() + ": " + result.lastWords());
	}

	/** After a wrong password, sudo would take the lines of a script for further attempts. */
	private String checkedPassword(Channel channel, Result without) throws IOException {
		// A poll that kept trying a wrong password would lock the account.
		if (refusal != null) {
			throw refusal;
		}
		String given = sudoPassword.get().orElseThrow(() -> new IOException("sudo on " + host.name()
				+ " wants a password for " + host.user() + ", and none was given (" + without.lastWords() + ")"));
		Result result = channel.execute(WITH_PASSWORD + "true", given + "\n");
		if (!result.isOk()) {
			refusal = new IOException("sudo on " + host.name() + " refuses " + host.user() + ": " + result.lastWords());
			throw refusal;
		}
		return given;
	}

	private Result execute(String command, String input, Limit limit, Consumer<String> lines, boolean inTerminal)
			throws IOException {
		CountDownLatch echoIsOff = new CountDownLatch(inTerminal ? 1 : 0);
		Capture output = new Capture(lines.andThen(_ -> echoIsOff.countDown()));
		Capture errors = new Capture(_ -> { });
		AtomicBoolean isLate = new AtomicBoolean();
		CompletableFuture<Void> done = new CompletableFuture<>();
		try (SshProcess process = inTerminal ? connected().terminal(command, "dumb", new TerminalSize(80, 24), output)
				: connected().run(command, output, errors)) {
			long start = System.nanoTime();
			LongSupplier spent = () -> limit.isOnSilence() ? Math.min(output.silence(), errors.silence())
					: System.nanoTime() - start;
			whenSpent(limit.time(), spent, done, () -> {
				isLate.set(true);
				close();
				// Somebody else's connection stays open.
				process.close();
			});
			if (!echoIsOff.await(1, TimeUnit.MINUTES)) {
				throw new TerminalRequired(host);
			}
			send(input, process);
			OptionalInt exit = process.waitFor();
			output.checkSize();
			errors.checkSize();
			if (exit.isEmpty()) {
				throw new IOException(isLate.get()
						? host.name() + " did not answer within " + limit.time().toSeconds() + " s"
						: "the connection to " + host.name() + " was lost");
			}
			return new Result(exit.getAsInt(), output.text(), errors.text());
		} catch (IOException e) {
			close();
			throw e;
		} catch (InterruptedException e) {
			throw new InterruptedIOException("cancelled");
		} finally {
			done.complete(null);
		}
	}

	/** @param spent in nanoseconds; it may fall again */
	private static void whenSpent(Duration time, LongSupplier spent, CompletableFuture<Void> done, Runnable giveUp) {
		done.copy().orTimeout(time.toNanos() - spent.getAsLong(), TimeUnit.NANOSECONDS).exceptionallyAsync(_ -> {
			if (spent.getAsLong() < time.toNanos()) {
				whenSpent(time, spent, done, giveUp);
			} else {
				giveUp.run();
			}
			return null;
		});
	}

	private static void send(String input, SshProcess process) throws InterruptedIOException {
		try (OutputStream in = process.input()) {
			in.write(input.getBytes(StandardCharsets.UTF_8));
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			// The command has ended without reading, as sudo does when it refuses. Its exit status tells.
		}
	}

	private synchronized SshConnection connected() throws IOException {
		try {
			SshConnection open = link != null ? link.connection() : connection;
			if (open == null) {
				open = connectToEither();
			}
			if (link == null) {
				Duration brief = SshHost.SHORT_SILENCE.multipliedBy(ReadinessCheck.PATIENCE);
				open.giveUpAfter((isPrompt ? host.givenUpAfter(brief) : host).silence());
			}
			return open;
		} catch (IOException e) {
			throw e instanceof InterruptedIOException || Obstacle.showsLife(e) ? e : new NoAnswer(e.getMessage());
		}
	}

	/** The address that has answered last comes first. A node that undoes the change returns to its old one. */
	private SshConnection connectToEither() throws IOException {
		try {
			return connectTo(host);
		} catch (IOException first) {
			if (alternative == null || first instanceof InterruptedIOException) {
				throw first;
			}
			close();
			SshHost other = alternative;
			try {
				SshConnection open = connectTo(other);
				alternative = host;
				host = other;
				return open;
			} catch (IOException second) {
				throw second instanceof InterruptedIOException || Obstacle.showsLife(second) ? second : first;
			}
		}
	}

	private SshConnection connectTo(SshHost where) throws IOException {
		SshConnection open = new SshConnection(where, questions);
		connection = open;
		open.connect();
		return open;
	}

	@Override
	public Optional<HostKey> keyAt(String address, int port) throws IOException {
		SshConnection open = connected();
		return host.port() == port && leadsTo(InetAddress.ofLiteral(address)) ? open.hostKey() : Optional.empty();
	}

	private boolean leadsTo(InetAddress address) throws IOException {
		// A name behind a jump host means what that host makes of it.
		if (!host.via().isEmpty() && !host.address().matches("[\\d.]+|.*:.*")) {
			return true;
		}
		return List.of(InetAddress.getAllByName(host.address())).contains(address);
	}

	@Override
	public void alsoTry(String address, HostKey key) {
		if (!address.equals(host.address())) {
			alternative = host.movedTo(address, key);
		}
	}

	@Override
	public void expectPromptAnswers(boolean isExpected) {
		isPrompt = isExpected;
	}

	@Override
	public void close() {
		SshConnection open = connection;
		connection = null;
		if (open != null) {
			open.close();
		}
	}

	/** Keeps what a script prints, and passes on its lines. */
	private static final class Capture extends OutputStream {
		private final ByteArrayOutputStream all = new ByteArrayOutputStream();
		private final ByteArrayOutputStream line = new ByteArrayOutputStream();
		private final Consumer<String> lines;
		private boolean hasStarted;
		private volatile long lastWrite = System.nanoTime();

		Capture(Consumer<String> lines) {
			this.lines = lines;
		}

		@Override
		public void write(int b) throws IOException {
			write(new byte[] {(byte) b}, 0, 1);
		}

		@Override
		public synchronized void write(byte[] data, int from, int length) throws IOException {
			// This ends the command, whose output may be endless.
			checkSize();
			lastWrite = System.nanoTime();
			all.write(data, from, length);
			int start = from;
			for (int i = from; i < from + length; i++) {
				if (data[i] == '\n') {
					line.write(data, start, i - start);
					endLine();
					start = i + 1;
				}
			}
			line.write(data, start, from + length - start);
		}

		private void endLine() {
			String text = line.toString(StandardCharsets.UTF_8);
			line.reset();
			if (hasStarted) {
				lines.accept(text);
			}
			hasStarted |= text.equals(STARTED);
		}

		/** In nanoseconds. */
		long silence() {
			return System.nanoTime() - lastWrite;
		}

		synchronized void checkSize() throws IOException {
			if (all.size() > MOST_BYTES) {
				throw new IOException("a node printed more than " + (MOST_BYTES >> 20) + " MiB");
			}
			if (line.size() > LONGEST_LINE) {
				throw new IOException("a node printed a line of more than " + (LONGEST_LINE >> 20) + " MiB");
			}
		}

		synchronized String text() {
			return all.toString(StandardCharsets.UTF_8);
		}
	}
}
