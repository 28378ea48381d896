package org.clusterwright.model.stack.pacemaker;

import static org.clusterwright.model.catalog.SettingSpec.of;
import static org.clusterwright.model.catalog.ValueType.FLAG;
import static org.clusterwright.model.catalog.ValueType.PATH;
import static org.clusterwright.model.catalog.ValueType.TEXT;
import static org.clusterwright.model.catalog.ValueType.number;
import static org.clusterwright.model.catalog.ValueType.seconds;
import static org.clusterwright.model.catalog.ValueType.word;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.GuestEndpoint;
import org.clusterwright.model.effective.SetupClause;

/** Parameters of services and managed guests; those of resources come from their agents ({@link OcfAgents}). */
final class ServiceSettings {
	private static final ValueType TIME = seconds(1, 86_400);
	private static final ValueType SCORE = number(0, 1_000_000);

	/** What every resource and guest takes. */
	static final List<SettingSpec> OPERATIONS = operations();
	static final Map<String, List<SettingSpec>> BLOCKS = Map.of("service", Stream.of(service(), needs(), SetupClause.PATHS, ServiceLayout.SETTINGS).flatMap(List::stream).toList(),
			"vmservice", Stream.of(service(), guest(), GuestEndpoint.SETTINGS, SetupClause.PATHS, guestOperations())
					.flatMap(List::stream).toList());

	private ServiceSettings() {
	}

	private static List<SettingSpec> operations() {
		String source = "the agent's metadata";
		return List.of(
				of("start-timeout", TIME, "Time allowed to start", source),
				of("stop-timeout", TIME, "Time allowed to stop; after that the node is fenced", source),
				of("monitor-interval", TIME, "Time between health checks", source),
				of("monitor-timeout", TIME, "Time allowed for a health check", source));
	}

	private static List<SettingSpec> guestOperations() {
		return OPERATIONS.stream().map(spec -> spec.key().equals("stop-timeout") ? spec.orElse(GuestResource.TIMING.stop()) : spec).toList();
	}

	private static List<SettingSpec> service() {
		String source = "Pacemaker Explained";
		return List.of(
				of("autostart", FLAG, "Start when the configuration is loaded (target-role)", source).orElse("yes"),
				of("exclusive", FLAG, "Never share a node with another service or guest", source).orElse("no"),
				of("recovery", word("restart", "relocate", "disable", "restart-disable"), "What happens after a failure", source).orElse("restart"),
				of("max-restarts", SCORE, "Maximum restarts before it moves to another node; 0 means no limit (migration-threshold)", source).orElse("0"),
				of("restart-expire-time", seconds(0, 366L * 86_400), "Time after which failures are forgotten (failure-timeout)", source).orElse("0s"),
				of("depend", TEXT, "What must run first: service:NAME or vm:NAME. Unless depend-mode is soft, this service also stops and restarts with it", source),
				of("depend-mode", word("hard", "soft"), "hard: stop and restart whenever the dependency does. soft: keep running if it stops, but never start without it", source).orElse("hard"),
				of(ServiceLayout.RUNS_WITH, TEXT, "What must run first, on the same node: service:NAME or vm:NAME. Of a"
						+ " promotable service, that is the promoted instance", source).many(),
				of("avoid", TEXT, "Services or guests to keep on another node: service:NAME or vm:NAME", source).many(),
				of("avoid-mode", word("soft", "hard"), "soft: share a node with them if there is no other. hard: stop rather than share one", source).orElse("soft"),
				of("ping", ValueType.ANY_IP, "Addresses to ping, usually the gateway. It leaves a node that reaches none of them, if another node does", "ocf_pacemaker_ping(7)").many(),
				of("stickiness", SCORE, "How strongly it prefers to stay where it is. The default is 1000 in a no-failback domain, and without a domain unless it has 'avoid'", source),
				of("check-command", TEXT, "A shell command that succeeds while it answers its clients. Before and after"
						+ " each planned move, it runs as root on a node", "Clusterwright"),
				ReplicaTies.SETTING, KeptIds.ID,
				of("priority", SCORE, "If not everything can run, higher priorities win. Also used by priority-fencing-delay", source).orElse("0"));
	}

	private static List<SettingSpec> needs() {
		String source = "Clusterwright";
		return List.of(
				of("clients", ValueType.SUBNET, "Who may connect. The firewall opens the service's ports only to them, and a database is set up to accept them", source).many(),
				of(SetupClause.MAY_LOSE_WRITES, FLAG, "For a replicated database. yes: a failover may lose writes that"
						+ " it has acknowledged. no: its commits are synchronous, which the build sets up under PAF"
						+ " with three or more nodes", source),
				of("tcp-ports", ValueType.PORTS, "TCP ports to open on its floating addresses, besides those of the servers that Clusterwright knows", source).many(),
				of("udp-ports", ValueType.PORTS, "UDP ports to open on its floating addresses, besides those of the servers that Clusterwright knows", source).many(),
				of("packages", ValueType.PACKAGE, "Packages that it needs on every node, besides those of the servers that Clusterwright knows", source).many());
	}

	private static List<SettingSpec> guest() {
		String source = "ocf_heartbeat_VirtualDomain(7)";
		return List.of(
				of("path", PATH, "Directory of the guest's definition", source),
				of("xmlfile", PATH, "The guest's definition", source),
				of("migrate", word("live", "pause", "restart"), "How the guest moves. The default is restart if its disks cannot be active on two nodes", source).orElse("live"),
				of("migrate-timeout", TIME, "Time allowed for a live migration", source).orElse("300s"),
				of("hypervisor-uri", TEXT, "The libvirt connection", source).orElse("qemu:///system"),
				of("tunnelled", FLAG, "Migrate through libvirt's own connection", source).orElse("no"),
				of("snapshot", PATH, "Save the guest's state in this directory instead of shutting it down", source),
				of("status-program", TEXT, "An additional health check", source));
	}
}
