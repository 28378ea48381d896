package org.clusterwright.remote.local;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import com.jcraft.jsch.AgentConnector;
import com.jcraft.jsch.AgentProxyException;
import com.jcraft.jsch.PageantConnector;
import com.jcraft.jsch.SSHAgentConnector;
import com.jcraft.jsch.WindowsSSHAgentConnector;
import com.sun.jna.platform.win32.Kernel32;

/** Microsoft's OpenSSH, with its agent on a named pipe, and PuTTY's agent, Pageant. */
final class WindowsSsh implements LocalSsh {
	private static final String PIPES = "//./pipe/";
	private static final String USUAL_AGENT = PIPES + "openssh-ssh-agent";
	private static final int ATTEMPTS = 100;
	private static final int WAIT_MILLIS = 5000;

	@Override
	public String systemFolder() {
		return fileName("__PROGRAMDATA__/ssh");
	}

	@Override
	public String fileName(String written) {
		String name = written
				.replace("__PROGRAMDATA__", Objects.requireNonNullElse(System.getenv("ProgramData"), "C:/ProgramData"))
				.replace('\\', '/').replaceFirst("^/(?=[A-Za-z]:)", "");
		// In the configuration, the two backslashes before a pipe's name are read as one.
		return name.equals("/dev/null") ? "NUL" : name.startsWith("/./pipe/") ? "/" + name : name;
	}

	/** Git Bash sets the variable to a socket that only its own programs can use. */
	@Override
	public Optional<String> usualAgent(Optional<String> variable) {
		return Optional.of(variable.map(this::fileName).filter(name -> name.startsWith(PIPES)).orElse(USUAL_AGENT));
	}

	@Override
	public List<AgentConnector> agents(Path address) throws AgentProxyException {
		String name = LocalFiles.withSlashes(address);
		if (!name.startsWith(PIPES)) {
			return List.of(new SSHAgentConnector(address));
		}
		AgentConnector pipe = new WindowsSSHAgentConnector(WindowsSsh::connect, address.toString());
		return name.equals(USUAL_AGENT) ? List.of(pipe, new PageantConnector()) : List.of(pipe);
	}

	/** A pipe has no queue, and all nodes are logged in to at once. */
	@SuppressWarnings("resource") // Closing the channel closes its file.
	private static FileChannel connect(String pipe) throws IOException {
		for (int attempt = 1;; attempt++) {
			try {
				return new RandomAccessFile(pipe, "rw").getChannel();
			} catch (FileNotFoundException e) {
				if (attempt == ATTEMPTS || !Kernel32.INSTANCE.WaitNamedPipe(pipe, WAIT_MILLIS)) {
					throw e;
				}
			}
		}
	}
}
