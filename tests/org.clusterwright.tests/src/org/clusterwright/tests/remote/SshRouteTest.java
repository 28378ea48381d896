package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.status.live.ClusterLogin;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A design's way to its nodes, and what comes before it. Nothing is connected. */
class SshRouteTest {
	private static final String DESIGN = """
			cluster c {
			    stack debian12
			    network hb 192.0.2.0/24 on nic eno1 cluster
			    node n1 id 1 { ssh "admin@door" }
			    node n2 id 2 { ssh "admin@door", "admin@192.0.2.22:2222" }
			}
			""";

	@TempDir
	Path home;

	private List<String> ways(String config, Optional<String> network) throws IOException {
		Path file = Files.writeString(home.resolve("config"), "Host door\n HostName 198.51.100.1\n" + config);
		ClusterLogin login = new ClusterLogin(Place.SITE, SshConfig.of(file, home), network, Map.of(), List.of());
		List<DesignNode> nodes = DesignNode.of(Designs.effective(DESIGN));
		return List.of(way(login.host(nodes.get(0))), way(login.host(nodes.get(1))));
	}

	private static String way(SshHost host) {
		return host.name() + ": " + Stream.concat(host.via().stream(), Stream.of(host))
				.map(hop -> hop.user() + "@" + hop.address() + ":" + hop.port()).collect(Collectors.joining(" "));
	}

	@Test
	void theRouteIsFollowed() throws IOException {
		assertEquals(List.of("n1: admin@198.51.100.1:22", "n2: admin@198.51.100.1:22 admin@192.0.2.22:2222"),
				ways("", Optional.empty()));
	}

	@Test
	void anEntryOrANetworkComesFirst() throws IOException {
		assertEquals("n2: me@198.51.100.2:22",
				ways("Host n2\n HostName 198.51.100.2\n User me\n", Optional.empty()).getLast());
		assertEquals(List.of("n1: admin@192.0.2.1:22", "n2: admin@192.0.2.2:22"), ways("", Optional.of("hb")));
	}
}
