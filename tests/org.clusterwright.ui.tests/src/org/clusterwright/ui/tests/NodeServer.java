package org.clusterwright.ui.tests;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.Place;
import org.junit.jupiter.api.Assumptions;

/**
 * Real OpenSSH servers on loopback, and a home directory for the workbench's user whose SSH configuration leads to them. One server plays all nodes
 * that were not given their own.
 */
final class NodeServer implements AutoCloseable {
	private static final Path SSHD = Path.of("/usr/sbin/sshd");

	private final Path directory;
	private final Path ssh;
	private final Map<String, Process> servers = new HashMap<>();
	private final String homeBefore = System.getProperty("user.home");

	private NodeServer(Path directory) throws IOException, InterruptedException {
		this.directory = directory;
		ssh = Files.createDirectories(directory.resolve("home/.ssh"));
		run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key().toString());
		run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory.resolve("hostkey").toString());
		// The user's own profile may take seconds and print anything.
		Files.writeString(ssh.resolveSibling(".bash_profile"), "PS1='$ '\n");
		Files.createFile(config());
		configure("*", "HostName 127.0.0.1", "User " + System.getProperty("user.name"), "IdentityAgent none", "IdentityFile " + key(),
				// The machine's own ssh_config may hash the names, which the tests read.
				"HashKnownHosts no", "UserKnownHostsFile " + ssh.resolve("known_hosts"));
	}

	static NodeServer start(Path directory) throws IOException, InterruptedException {
		boolean there = Files.isExecutable(SSHD);
		if (!there && "true".equals(System.getenv("CI"))) {
			throw new AssertionError("no sshd");
		}
		Assumptions.assumeTrue(there, "no sshd");
		if (Files.isWritable(Path.of("/run"))) {
			// Root's sshd needs it for privilege separation.
			Files.createDirectories(Path.of("/run/sshd"));
		}
		NodeServer started = new NodeServer(directory);
		started.add("*");
		System.setProperty("user.home", started.ssh.getParent().toString());
		// Clusters outlive their projects. One that kept an earlier test's deleted configuration would dial the design's real addresses.
		LiveClusters.all().stream().filter(c -> c.place() == Place.SITE).forEach(c -> c.use(new ClusterLogin(Place.SITE, SshConfig.ofUser())));
		return started;
	}

	Path key() {
		return ssh.resolve("id_ed25519");
	}

	Path config() {
		return ssh.resolve("config");
	}

	/** Overrides options in the user's SSH configuration. */
	void configure(String host, String... options) throws IOException {
		Files.writeString(config(), "Host " + host + "\n " + String.join("\n ", options) + "\n" + Files.readString(config()));
	}

	/** Gives a host its own server, with further lines for sshd_config. */
	void add(String host, String... options) throws IOException, InterruptedException {
		launch(host, List.of(), options);
	}

	/** Gives a host a server that accepts only this password. It sees a private /etc/shadow, which takes root. */
	void addWithPassword(String host, String password) throws IOException, InterruptedException {
		Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
		Path shadow = Files.writeString(directory.resolve("shadow"), "root:" + run("openssl", "passwd", "-6", password) + ":19000::::::\n");
		launch(host, List.of("unshare", "--mount", "--propagation", "private", "sh", "-c", "mount --bind \"$0\" /etc/shadow && exec \"$@\"", shadow.toString()),
				"PubkeyAuthentication no", "PasswordAuthentication yes");
	}

	private void launch(String host, List<String> wrapper, String... options) throws IOException, InterruptedException {
		int port = freePort();
		Path config = Files.writeString(directory.resolve("sshd_config." + port), """
				%s
				Port %d
				ListenAddress 127.0.0.1
				HostKey %s
				PidFile none
				AuthorizedKeysFile %s.pub
				StrictModes no
				PermitRootLogin yes
				PasswordAuthentication no
				KbdInteractiveAuthentication no
				UsePAM no
				PrintMotd no
				PrintLastLog no
				Subsystem sftp internal-sftp
				SetEnv HOME=%s NODE=%s
				""".formatted(String.join("\n", options), port, directory.resolve("hostkey"), key(), ssh.getParent(), host));
		Files.writeString(ssh.resolve("known_hosts"), "[127.0.0.1]:" + port + " " + Files.readString(directory.resolve("hostkey.pub")),
				StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		configure(host, "Port " + port);
		Path log = directory.resolve("sshd.log." + port);
		List<String> command = Stream.concat(wrapper.stream(), Stream.of(SSHD.toString(), "-D", "-e", "-f", config.toString())).toList();
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
		servers.put(host, process);
		long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Workbench.PATIENCE_MILLIS);
		while (!answers(port)) {
			if (!process.isAlive() || System.nanoTime() > end) {
				throw new IOException("sshd does not answer: " + Files.readString(log));
			}
			TimeUnit.MILLISECONDS.sleep(25);
		}
	}

	/** The output of a command that must succeed. */
	static String run(String... command) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
		if (process.waitFor() != 0) {
			throw new IOException(command[0] + ": " + output);
		}
		return output;
	}

	private static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	private static boolean answers(int port) {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
			return socket.isConnected();
		} catch (IOException e) {
			return false;
		}
	}

	/** Cuts all connections; the servers keep listening. */
	void cut() {
		servers.values().stream().flatMap(Process::children).forEach(ProcessHandle::destroyForcibly);
	}

	/** Ends a host's server and all its connections. */
	void stop(String host) {
		Process server = servers.remove(host);
		List<ProcessHandle> sessions = server.descendants().toList();
		server.destroy();
		sessions.forEach(ProcessHandle::destroy);
	}

	@Override
	public void close() {
		LiveClusters.all().forEach(LiveCluster::disconnect);
		System.setProperty("user.home", homeBefore);
		List.copyOf(servers.keySet()).forEach(this::stop);
	}
}
