package org.clusterwright.ui.tests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** Nodes whose cluster programs replay the EL6 output in {@code testdata/status}. Each has its own sshd and its own syslog. */
final class ReplayedNodes {
	/** The stand-in for {@code grep} supplies the kernel's files, which this machine does not have. */
	private static final Map<String, String> PROGRAMS = Map.of("cman_tool", "cat $NOW/cman_tool-$1", "clustat", "cat $NOW/clustat",
			"fence_tool", "cat $NOW/fence_tool", "ps", "cat $NOW/ps", "sudo", "shift; exec \"$@\"",
			"grep", "case \"$*\" in *proc/drbd*) cat $NOW/kernel ;; *proc/mounts*) cat $NOW/disk ;; *) exec /bin/grep \"$@\" ;; esac");

	private final NodeServer server;
	private final Path directory;

	ReplayedNodes(NodeServer server, Path directory) throws IOException {
		this.server = server;
		this.directory = directory;
		Path programs = Files.createDirectories(directory.resolve("bin"));
		for (Map.Entry<String, String> program : PROGRAMS.entrySet()) {
			Path file = Files.writeString(programs.resolve(program.getKey()), "#!/bin/sh\n" + program.getValue() + "\n");
			Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
		}
		Files.writeString(directory.resolve("login"), """
				export PATH="${0%/*}/bin:$PATH" NOW="${0%/*}/now/$2"
				log=${0%/*}/$1.messages
				eval "${SSH_ORIGINAL_COMMAND//\\/var\\/log\\/messages/$log}"
				""");
		replay("1-usual");
	}

	/** @param recorded the node of the recordings that it plays */
	void add(String node, String recorded) throws IOException, InterruptedException {
		log(node, "16:00:00", "rsyslogd: start");
		server.add(node, "ForceCommand exec bash " + directory.resolve("login") + " " + node + " " + recorded);
	}

	/** From now on an import finds this folder as each node's /etc, and the recorded node's name as the machine's. */
	void serveEtc(Path etc) throws IOException {
		Path login = directory.resolve("login");
		Files.writeString(login, """
				case $SSH_ORIGINAL_COMMAND in *marker=*)
					script=${SSH_ORIGINAL_COMMAND//uname -n/echo $2}
					eval "${script//\\/etc\\//%1$s/}" | sed 's,%1$s/,/etc/,'
					exit ;;
				esac
				""".formatted(etc) + Files.readString(login));
	}

	/** @param moment a folder of {@code testdata/status} */
	void replay(String moment) throws IOException {
		Path next = Files.createSymbolicLink(directory.resolve("next"), Path.of("../../testdata/status", moment).toRealPath());
		Files.move(next, directory.resolve("now"), StandardCopyOption.ATOMIC_MOVE);
	}

	void log(String node, String time, String message) throws IOException {
		Files.writeString(directory.resolve(node + ".messages"), "Sep 15 " + time + " " + node + " " + message + "\n", StandardOpenOption.CREATE,
				StandardOpenOption.APPEND);
	}
}
