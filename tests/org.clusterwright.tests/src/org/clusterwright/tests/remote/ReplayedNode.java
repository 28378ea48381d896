package org.clusterwright.tests.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.clusterwright.tests.Designs;

/** A host on which the cluster's programs say what they said on a node in {@code testdata/status}, at one moment after the other. */
public final class ReplayedNode implements AutoCloseable {
	/** What stands for {@code grep} gives files of the kernel that this machine does not have. */
	private static final Map<String, String> PROGRAMS = Map.of(
			"cman_tool", "cat \"$NOW/cman_tool-$1\"",
			"clustat", "cat \"$NOW/clustat\"",
			"fence_tool", "cat \"$NOW/fence_tool\"",
			"sudo", "shift; exec \"$@\"",
			"ps", "cat \"$NOW/ps\"",
			"grep", "case \"$*\" in *proc/drbd*) cat \"$NOW/kernel\" ;; *proc/mounts*) cat \"$NOW/disk\" ;; *) exec /bin/grep \"$@\" ;; esac");

	private final Sshd sshd;
	private final String name;
	private final Path now;

	private ReplayedNode(Sshd sshd, String name, Path now) {
		this.sshd = sshd;
		this.name = name;
		this.now = now;
	}

	public static ReplayedNode start(Path directory, String name) throws IOException, InterruptedException {
		Path programs = Files.createDirectories(directory.resolve(name + "-bin"));
		Path now = directory.resolve(name + "-now");
		for (Map.Entry<String, String> program : PROGRAMS.entrySet()) {
			Path file = Files.writeString(programs.resolve(program.getKey()), "#!/bin/sh\nNOW=$(cat '" + now + "')\n" + program.getValue() + "\n");
			Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
		}
		Path shell = Files.writeString(directory.resolve(name + ".sh"), "echo $$ >> '" + directory.resolve("sessions") + "'; PATH='" + programs + "':$PATH; export PATH; eval \"$SSH_ORIGINAL_COMMAND\"\n");
		ReplayedNode node = new ReplayedNode(Sshd.start(directory, "ForceCommand sh " + shell), name, now);
		node.says("1-usual");
		return node;
	}

	/** From now on it says what it said at this moment: a folder of {@code testdata/status}. */
	public void says(String moment) throws IOException {
		Path next = Files.writeString(now.resolveSibling(now.getFileName() + ".next"), Designs.root().resolve("testdata/status").resolve(moment).resolve(name).toString());
		Files.move(next, now, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
	}

	public Sshd sshd() {
		return sshd;
	}

	/** A configuration of ssh that finds these nodes. */
	public static Path config(Path directory, Map<String, ReplayedNode> nodes) throws IOException {
		StringBuilder config = new StringBuilder();
		nodes.forEach((name, node) -> config.append("Host " + name + "\n Port " + node.sshd.port + "\n"));
		config.append("Host *\n HostName 127.0.0.1\n User " + System.getProperty("user.name") + "\n IdentityAgent none\n StrictHostKeyChecking accept-new\n IdentityFile " + directory + "/home/.ssh/id_ed25519\n UserKnownHostsFile " + directory + "/known\n");
		config.append(Sshd.PATIENT);
		return Files.writeString(directory.resolve("config"), config);
	}

	/** Its server and all connections end. */
	@Override
	public void close() {
		sshd.cut();
		sshd.close();
	}
}
