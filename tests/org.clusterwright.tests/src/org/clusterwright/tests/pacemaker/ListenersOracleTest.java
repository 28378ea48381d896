package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.agents.HostedResource;
import org.clusterwright.model.agents.Listener;
import org.clusterwright.model.agents.Listeners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.values.Address;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real servers, each in a network of its own, answer exactly where the design is read to have them listen. */
@StartsPrograms
class ListenersOracleTest {
	private static final List<String> ADDRESSES = List.of("127.0.0.1", "::1", "192.0.2.50", "2001:db8::50");
	/** Each server has its sockets by the time that it goes into the background. */
	private static final String ASK = """
			ip link set lo up; ip address add 192.0.2.50 dev lo; ip address add 2001:db8::50 dev lo nodad
			LD_LIBRARY_PATH=$(echo "$usr"/lib/*-gnu) "$usr"/sbin/%s > log 2>&1 || { cat log; exit 1; }
			for address in %s; do for port in 80 81; do
				if (: < /dev/tcp/$address/$port) 2> /dev/null; then echo $address $port; fi
			done; done
			""";

	@TempDir
	Path folder;

	@ParameterizedTest
	@ValueSource(strings = {"81", "*:81", "192.0.2.50", "127.0.0.1:81 default_server", "[::]:81", "[::]",
			"[::]:81 ipv6only=off", "[2001:DB8:0::50]:81; listen 80"})
	void nginx(String listen) throws IOException {
		compare("nginx", "nginx -e log -p . -c $PWD/file", "user root; master_process off; pid pid; events {} "
				+ "http { access_log off; "
				+ "client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; "
				+ "scgi_temp_path t; server { listen " + listen + "; } }");
	}

	@ParameterizedTest
	@ValueSource(strings = {":81", "*:80-81", "192.0.2.50:80,127.0.0.1:81", ":::81", "[::]:81 v6only", ":::81 v4v6",
			"2001:db8::50:81", "ipv6@:81", "ipv4@:81 # ::1:80"})
	void haproxy(String bind) throws IOException {
		compare("haproxy", "haproxy -D -n 20 -f file", "frontend f\n bind " + bind + "\n");
	}

	private void compare(String server, String start, String file) throws IOException {
		Path unpacked = Designs.root().resolve(".build/oracles/usr");
		Tool.file(unpacked.resolve("sbin/" + server));
		EffectiveCluster cluster = Designs.effective(ParameterKindsTest.design("debian12",
				"service s { start systemd %1$s } raw /etc/%1$s/a at file '''%2$s'''".formatted(server, file)));
		Set<Listener> read = Listeners.of(cluster, HostedResource.all(cluster, CibTree.graph(cluster)).getFirst())
				.keySet();
		StringBuilder expected = new StringBuilder();
		for (String address : ADDRESSES) {
			for (int port : List.of(80, 81)) {
				if (read.stream().anyMatch(one -> one.answersAt(Address.parseAny(address))
						&& one.ports().first() <= port && port <= one.ports().last())) {
					expected.append(address + " " + port + "\n");
				}
			}
		}
		Files.writeString(folder.resolve("file"), file);
		assertEquals(Tool.run(folder, Map.of("usr", unpacked.toString()), "", "unshare", "--map-root-user", "--net",
				"--pid", "--fork", "bash", "-ec", ASK.formatted(start, String.join(" ", ADDRESSES))).assertOk()
				.output(), expected.toString());
	}
}
