package org.clusterwright.remote.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import com.jcraft.jsch.AgentConnector;
import com.jcraft.jsch.AgentProxyException;
import com.jcraft.jsch.SSHAgentConnector;

/** OpenSSH with its agent on a Unix socket. */
final class PosixSsh implements LocalSsh {
	@Override
	public String systemFolder() {
		return "/etc/ssh";
	}

	@Override
	public String fileName(String written) {
		return written;
	}

	@Override
	public Optional<String> usualAgent(Optional<String> variable) {
		return variable;
	}

	@Override
	public List<AgentConnector> agents(Path address) throws AgentProxyException {
		return Files.exists(address) ? List.of(new SSHAgentConnector(address)) : List.of();
	}
}
