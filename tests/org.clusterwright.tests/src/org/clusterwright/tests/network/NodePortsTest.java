package org.clusterwright.tests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom the ports between the nodes admit, and which designs would give their data to others. */
class NodePortsTest {
	private static final String STATED = "addresses \"192.0.2.1{id}\"";
	private static final String REDIS = "promotable c { meta notify=true  "
			+ "setup clients=192.0.2.20  primitive r redis }";

	private static String design(String network, String statements) {
		return """
				cluster site {
				stack debian12
				network lan 192.0.2.0/24 on nic eno1 { gateway 192.0.2.254  %s }
				fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc }
				node n1 id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc } }
				node n2 id 2 { nic eno1  bmc 192.0.2.102  method bmc { call bmc } }
				%s
				}
				""".formatted(network, statements);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			2224 | 11 12       | '' | primitive a IPaddr2 { params ip=192.0.2.50 cidr_netmask=24 }
			2224 | 11 12 50    | '' | primitive a IPaddr2 { params ip=192.0.2.50 cidr_netmask=25 }
			2224 | 11 12 50    | '' | primitive a IPsrcaddr { params ipaddress=192.0.2.50 }
			5405 | 11 12       | '' | primitive a IPsrcaddr { params ipaddress=192.0.2.50 }
			6379 | 11 12 20 50 | '' | REDIS service a { start ip 192.0.2.50/24 }
			6379 | 11 12 20 60 | '' | REDIS primitive far ocf:pacemaker:remote { params server=192.0.2.60 }
			6379 | 0/24 11 12 20 | '' | REDIS primitive far ocf:pacemaker:remote
			6379 | 11 12 20    | '' | clone c { setup clients=192.0.2.20 tcp-ports=26379  primitive r redis }
			4567 | 11 12 30    | '' | firewall { peers 192.0.2.30 } primitive g garbd
			2224 | 11 12       | configured-by dhcp | ''
			""")
	void aPortAdmitsWhatTheNodesSendFrom(int port, String hosts, String network, String statements) {
		assertEquals(hosts, sources(design(STATED + " " + network, statements.replace("REDIS", REDIS)), port));
	}

	@ParameterizedTest
	@ValueSource(ints = { 2224, 5405 })
	void onlyTheSubnetIsKnownWhereOthersGiveTheAddresses(int port) {
		assertEquals("0/24", sources(design("configured-by dhcp", ""), port));
		assertEquals("0/24", sources(design("", "manages resources, corosync, firewall"), port));
	}

	private static String sources(String design, int port) {
		EffectiveCluster cluster = Designs.effective(design);
		return cluster.firewall().openings(cluster.nodes().getFirst()).stream()
				.filter(opening -> opening.ports().orElseThrow().value().first() == port)
				.map(opening -> opening.source().orElseThrow().value().replace("192.0.2.", "")).sorted()
				.collect(Collectors.joining(" "));
	}

	@ParameterizedTest
	@ValueSource(strings = { "debian12", "el9" })
	@StartsPrograms
	void theRealFirewallTellsNodesPeersAndClientsApart(String stack, @TempDir Path directory) throws IOException {
		String design = design(STATED, REDIS + " firewall { peers 192.0.2.30, 203.0.113.0/24 }");
		List<String> callers = List.of("192.0.2.12", "192.0.2.30", "203.0.113.5", "192.0.2.20", "192.0.2.21");
		Reach reach = Reach.of(directory, Reach.firewallFiles(Designs.effective(design.replace("debian12", stack))),
				List.of("192.0.2.11"), callers, List.of("tcp/22", "tcp/2224", "tcp/6379"));
		Set<String> all = Set.of("tcp/22", "tcp/2224", "tcp/6379");
		assertEquals(List.of(all, all, all, Set.of("tcp/22", "tcp/6379"), Set.of("tcp/22")),
				callers.stream().map(reach::portsFor).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			error clients-missing   | service s { start systemd memcached }
			error clients-missing   | primitive s systemd:memcached
			error clients-missing   | service s { tcp-ports 8883  start systemd mosquitto }
			error clients-missing   | primitive s redis  firewall { allow-tcp 6000-7000 }
			error clients-missing   | primitive t iSCSITarget { params iqn=iqn.2026-01.a:b }
			error clients-missing   | service s per node { start systemd mosquitto } \
					service f { runs-with service:s  tcp-ports 1883  start ip 192.0.2.50/24 }
			warning clients-missing | primitive t iSCSITarget { params iqn=iqn.2026-01.a:b allowed_initiators=iqn.c }
			warning clients-missing | primitive t iSCSITarget { params iqn=iqn.2026-01.a:b }  firewall { manage no }
			warning clients-missing | service s { tcp-ports 5432  start systemd mill }
			warning clients-missing | service s { start podman c { image i  run-opts "-p 15432:5432" } }
			''                      | service s { clients 0.0.0.0/0  start systemd memcached }
			''                      | service s { start systemd memcached }  firewall { manage no }
			''                      | service s { tcp-ports 8080  start nginx n \
					start agent r { type ocf:heartbeat:redis } }
			error clients-not-limited   | service s { clients 192.0.2.20 \
					start podman c { image i  run-opts "-p 81:80" } }
			error clients-not-limited   | service s { clients 192.0.2.20  start nginx n }  firewall { allow-tcp 443 }
			''                          | service s { clients 0.0.0.0/0 \
					start podman c { image i  run-opts "-p 81:80" } }
			error clients-not-limited   | REDIS firewall { allow-tcp 6379 }
			error clients-not-limited   | service s { clients 192.0.2.20  tcp-ports 80 \
					start podman c { image i  run-opts "-dP" } }
			''                          | service s { clients 192.0.2.20  tcp-ports 80 \
					start podman c { image i  run-opts "-ePATH" } }
			warning clients-not-limited | REDIS raw /etc/nftables.conf "tcp dport { 80, 6379 } accept"
			''                          | REDIS raw /etc/nftables.conf "tcp dport 6379 drop"
			''                          | REDIS raw /etc/nftables.conf "tcp dport 80 accept"
			warning clients-not-limited | REDIS raw /etc/firewalld/policies/cluster-services.xml \
					"<port port='6000-7000' protocol='tcp'/>"
			warning clients-not-limited | REDIS raw /etc/firewalld/policies/cluster-services.xml \
					"<service name='redis'/>"
			''                          | REDIS raw /etc/firewalld/policies/cluster-services.xml \
					"<service name='http'/><service name='own'/>"
			warning clients-not-limited | REDIS firewall { manage no }
			warning clients-not-limited | REDIS primitive far ocf:pacemaker:remote
			error client-shut-out   | service s { clients 192.0.2.20  start exportfs e { directory /a  fsid 1 \
					clientspec 192.0.2.21 } }
			warning client-shut-out | service s { clients 192.0.2.20  start exportfs e { directory /a  fsid 1 \
					clientspec 192.0.2.0/24 } }
			""")
	void whatIsCertainIsAnError(String expected, String statements) {
		assertEquals(expected, problems(statements.replace("REDIS", REDIS),
				Set.of(Code.CLIENTS_MISSING, Code.CLIENTS_NOT_LIMITED, Code.CLIENT_SHUT_OUT)));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			warning service-port-closed | service f { runs-with service:s  start ip 192.0.2.50/24 }
			''                          | service f { runs-with service:s  tcp-ports 99  start ip 192.0.2.50/24 }
			''                          | service f { start ip 192.0.2.50/24 }
			""")
	void anAddressInFrontOfAUnitNeedsItsPort(String expected, String front) {
		assertEquals(expected,
				problems("service s per node { start systemd mill } " + front, Set.of(Code.SERVICE_PORT_CLOSED)));
	}

	private static String problems(String statements, Set<Code> codes) {
		return Designs.LANGUAGE.validate(design(STATED, statements)).findings().stream()
				.filter(finding -> codes.contains(finding.code()) || finding.code() == Code.SYNTAX)
				.map(finding -> finding.severity().label() + " " + finding.code().id())
				.collect(Collectors.joining(", "));
	}
}
