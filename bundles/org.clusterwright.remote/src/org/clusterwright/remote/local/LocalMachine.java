package org.clusterwright.remote.local;

import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What differs between the systems that this program runs on. */
public interface LocalMachine {
	/** The machine that runs this program. */
	static LocalMachine current() {
		return File.separatorChar == '/' ? PosixMachine.INSTANCE : WindowsMachine.INSTANCE;
	}

	/** The current machine, unless the path's file system is {@linkplain WindowsMachine#simulate simulated}. */
	static LocalMachine of(Path path) {
		return path.getFileSystem() == FileSystems.getDefault() ? current() : WindowsMachine.of(path.getFileSystem());
	}

	LocalFiles files();

	LocalConsole console();

	LocalSsh ssh();

	/** The host's name, without asking a name server. */
	Optional<String> name();

	/**
	 * Whether this program runs on that Linux system, or in one of its containers.
	 *
	 * @param bootId       its /proc/sys/kernel/random/boot_id
	 * @param pidNamespace the target of its link /proc/self/ns/pid; empty if its kernel has none
	 */
	boolean runsOn(String bootId, String pidNamespace);

	/**
	 * Whether a program of this user has made a connection that was accepted on 127.0.0.1.
	 *
	 * @throws IOException if the system does not tell
	 */
	boolean isOwnClient(Socket accepted) throws IOException;

	/** An installed program, by its name without an extension. Only absolute folders of the PATH count. */
	Optional<Path> program(String name, Map<String, String> environment);

	/** The folder for the user's settings, which the desktop and the command line share. */
	Path settings(Map<String, String> environment);

	/** Why no practice cluster can run here, whatever is installed, as a sentence. Does no I/O. */
	Optional<String> whyNoPractice();

	/** The program and arguments that run a command line as the user would type it here. */
	List<String> shell(String command);

	/** A file's name as one word of a command that the user is to type here. */
	String quote(String file);
}
