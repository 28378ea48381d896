package org.clusterwright.remote.local;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import com.jcraft.jsch.AgentConnector;
import com.jcraft.jsch.AgentProxyException;

/** Where this system's OpenSSH keeps its files, and how its agents are reached. */
public interface LocalSsh {
	/** The folder with the configuration and the known hosts for all users. */
	String systemFolder();

	/** A file name or pattern from the configuration, with slashes, and as Java takes it. */
	String fileName(String written);

	/** The agent's address where the configuration names none. {@code variable} is SSH_AUTH_SOCK. */
	Optional<String> usualAgent(Optional<String> variable);

	/** The agents that may be running at an address. */
	List<AgentConnector> agents(Path address) throws AgentProxyException;
}
