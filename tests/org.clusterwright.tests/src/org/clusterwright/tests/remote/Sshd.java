package org.clusterwright.tests.remote;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.tests.Tool;
import org.clusterwright.tests.Wait;
import org.junit.jupiter.api.Assumptions;

/** A real OpenSSH server on loopback, for the user who runs the tests, with a home of its own for the client. */
public final class Sshd implements AutoCloseable {
	/** A line for a client's configuration: on a busy machine, a login can take longer than the default timeout. */
	public static final String PATIENT = "ConnectTimeout " + Wait.HANG_SECONDS + "\n";

	private final Path directory;
	private final Process process;
	public final int port;

	private Sshd(Path directory, Process process, int port) {
		this.directory = directory;
		this.process = process;
		this.port = port;
	}

	/** @param more lines for sshd_config */
	public static Sshd start(Path directory, String... more) throws IOException, InterruptedException {
		return start(directory, List.of(), more);
	}

	/** Lets root in with a password and nothing else. Nobody else on this machine sees that password: the server has a file of them of its own. Needs root. */
	public static Sshd withPassword(Path directory, String password, String... more) throws IOException, InterruptedException {
		Tool.require("unshare");
		Assumptions.assumeTrue(Files.isReadable(Path.of("/etc/shadow")), "only root has passwords to replace");
		String hash = Tool.run(directory, "openssl", "passwd", "-6", password).assertOk().output().strip();
		Path shadow = Files.createFile(directory.resolve("shadow"), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
		Files.writeString(shadow, Files.readString(Path.of("/etc/shadow")).replaceFirst("(?m)^root:[^:]*:", Matcher.quoteReplacement("root:" + hash + ":")));
		List<String> all = new ArrayList<>(List.of("PubkeyAuthentication no"));
		all.addAll(List.of(more));
		return start(directory, List.of("unshare", "--mount", "--propagation", "private", "sh", "-c", "mount --bind \"$0\" /etc/shadow && exec \"$@\"", shadow.toString()), all.toArray(String[]::new));
	}

	/** @param before a command that gets the server's as its last arguments, and becomes the server */
	public static Sshd start(Path directory, List<String> before, String... more) throws IOException, InterruptedException {
		Tool.require("sshd");
		Path home = Files.createDirectories(directory.resolve("home/.ssh")).getParent();
		if (!Files.exists(home.resolve(".ssh/id_ed25519"))) {
			newKey(home.resolve(".ssh/id_ed25519"));
		}
		Path hostKey = Files.createTempFile(directory, "host", "key");
		Files.delete(hostKey);
		newKey(hostKey);
		int port = freePort();
		// HOME: what the user's own .bashrc does may take seconds.
		Path config = Files.writeString(hostKey.resolveSibling(hostKey.getFileName() + ".config"), """
				%s
				Port %d
				ListenAddress 127.0.0.1
				HostKey %s
				PidFile none
				AuthorizedKeysFile %s
				StrictModes no
				PermitRootLogin yes
				PasswordAuthentication no
				KbdInteractiveAuthentication no
				UsePAM no
				SetEnv HOME=%s
				""".formatted(String.join("\n", more), port, hostKey, home.resolve(".ssh/id_ed25519.pub"), home));
		if (Files.isWritable(Path.of("/run"))) {
			// Where root's sshd wants to lock up what it does before the login.
			Files.createDirectories(Path.of("/run/sshd"));
		}
		List<String> command = new ArrayList<>(before);
		command.addAll(List.of("/usr/sbin/sshd", "-D", "-e", "-f", config.toString()));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Path.of(config + ".log").toFile()).start();
		Sshd started = new Sshd(directory, process, port);
		Wait.until("sshd answers", () -> !process.isAlive() || started.answers());
		if (!process.isAlive()) {
			throw new IOException(Files.readString(Path.of(config + ".log")));
		}
		return started;
	}

	private static void newKey(Path file) {
		Tool.run(file.getParent(), "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", file.toString()).assertOk();
	}

	private static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	private boolean answers() {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
			return socket.isConnected();
		} catch (IOException e) {
			return false;
		}
	}

	public Path home() {
		return directory.resolve("home");
	}

	/** Under this name in a configuration that has only its address, and what else is written there. */
	public SshHost host(String name, String... more) throws IOException {
		Files.writeString(home().resolve(".ssh/config"), "Host *\n HostName 127.0.0.1\n Port " + port
				+ "\n IdentityAgent none\n " + PATIENT + " " + String.join("\n ", more) + "\n");
		return SshHost.of(name, new SshHost.Known(Optional.empty(), System.getProperty("user.name")), SshConfig.of(home().resolve(".ssh/config"), home()));
	}

	/** Cuts all connections, and leaves alone what runs behind them. */
	public void cut() {
		process.children().forEach(ProcessHandle::destroyForcibly);
	}

	/** To the server and all that it has started. */
	public void signal(String name) {
		List<String> command = new ArrayList<>(List.of("kill", "-" + name, String.valueOf(process.pid())));
		process.descendants().forEach(p -> command.add(String.valueOf(p.pid())));
		// One of them may just have ended by itself.
		Tool.run(directory, command.toArray(String[]::new));
	}

	/** For a server that unshare has started as the first process of a namespace. Its processes end with it. */
	public void closeNamespace() {
		process.children().forEach(ProcessHandle::destroyForcibly);
		process.onExit().join();
	}

	@Override
	public void close() {
		// Until the server has ended, its port still accepts connections.
		process.destroyForcibly().onExit().join();
	}
}
