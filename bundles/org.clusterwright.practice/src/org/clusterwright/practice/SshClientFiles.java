package org.clusterwright.practice;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** The files with which any SSH client reaches the nodes of a practice cluster. */
record SshClientFiles(LabDirectory lab) {
	static final String CONFIG = "ssh_config";

	void write(Room.Access access) throws IOException {
		StringBuilder config = new StringBuilder();
		StringBuilder knownHosts = new StringBuilder();
		for (Room.Access.Door node : access.nodes()) {
			config.append("Host " + node.name() + "\n    Port " + node.port() + "\n");
			knownHosts.append("[127.0.0.1]:" + node.port() + " " + node.key());
		}
		lab.write(CONFIG, config + """
				Host %s
				    HostName 127.0.0.1
				    User root
				    IdentityFile %s
				    IdentitiesOnly yes
				    UserKnownHostsFile %s
				    StrictHostKeyChecking yes
				    ConnectTimeout 10
				""".formatted(access.nodes().stream().map(Room.Access.Door::name).collect(Collectors.joining(" ")),
				lab.write("id", access.key()), lab.write("known_hosts", knownHosts.toString())));
	}

	/** Those that the files have. */
	List<String> nodes() {
		return lab.read(CONFIG).lines().filter(line -> line.startsWith("Host "))
				.flatMap(line -> List.of(line.split(" ")).stream().skip(1)).distinct().toList();
	}
}
