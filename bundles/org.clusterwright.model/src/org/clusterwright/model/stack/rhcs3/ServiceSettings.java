package org.clusterwright.model.stack.rhcs3;

import static org.clusterwright.model.catalog.ValueType.FLAG;
import static org.clusterwright.model.catalog.ValueType.PATH;
import static org.clusterwright.model.catalog.ValueType.TEXT;
import static org.clusterwright.model.catalog.ValueType.number;
import static org.clusterwright.model.catalog.ValueType.seconds;
import static org.clusterwright.model.catalog.ValueType.word;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.SetupClause;

/** Parameters of rgmanager and its services; those of resources come from their agents ({@link ResourceAgents}). */
final class ServiceSettings {
	private static final long YEAR = 366L * 86_400;
	private static final ValueType COUNT = number(0, Integer.MAX_VALUE);
	private static final String AGENT = "rgmanager's service.sh, vm.sh";

	/** What rgmanager itself understands on every resource. {@code subtree-max-restarts} is {@code __max_restarts}, and so on. */
	static final List<SettingSpec> EVERYWHERE = List.of(
			SettingSpec.of("independent-subtree", number(0, 2), "On failure, 1 restarts only this subtree, and 2 only stops it", "rgmanager: independent subtrees").orElse("0"),
			SettingSpec.of("enforce-timeouts", FLAG, "Treat an operation that times out as failed", "rgmanager").orElse("no"),
			SettingSpec.of("max-failures", COUNT, "Failed checks before the resource is considered failed", "rgmanager").orElse("0"),
			SettingSpec.of("failure-expire-time", seconds(0, YEAR), "Time after which a failed check no longer counts", "rgmanager").orElse("0s"),
			SettingSpec.of("subtree-max-restarts", COUNT, "Maximum restarts of an independent subtree before the service fails", "rgmanager").orElse("0"),
			SettingSpec.of("subtree-restart-expire-time", seconds(0, YEAR), "Time after which a subtree restart no longer counts", "rgmanager").orElse("0s"));

	static final Map<String, List<SettingSpec>> BLOCKS = Map.of("rgmanager", rgmanager(), "service", service(), "vmservice", vm());

	private ServiceSettings() {
	}

	private static List<SettingSpec> rgmanager() {
		String source = "cluster.rng of EL6: rm";
		return List.of(SettingSpec.of("log-level", number(0, 7), "Syslog level", source).orElse("5"),
				SettingSpec.of("log-facility", ClusterSettings.FACILITIES, "Syslog facility", source).orElse("daemon"),
				SettingSpec.of("status-poll-interval", seconds(1, 86_400), "How often to scan for status checks that are due", source).orElse("10s"),
				SettingSpec.of("status-child-max", number(1, 1000), "Maximum concurrent status checks", source).orElse("5"),
				SettingSpec.of("transition-throttling", seconds(0, 3600), "How long the event thread stays alive in transitions", source).orElse("5s"),
				SettingSpec.of("central-processing", FLAG, "Process all events on one node (event scripts)", source).orElse("no"),
				SettingSpec.of("disabled", FLAG, "Disable rgmanager", source).orElse("no"));
	}

	private static List<SettingSpec> common() {
		return List.of(SettingSpec.of("autostart", FLAG, "Start when the cluster has quorum", AGENT).orElse("yes"),
				SettingSpec.of("exclusive", FLAG, "Run only on a node with no other services", AGENT).orElse("no"),
				SettingSpec.of("recovery", word("restart", "relocate", "disable", "restart-disable"), "What happens after a failure", AGENT).orElse("restart"),
				SettingSpec.of("max-restarts", COUNT, "Maximum restarts before the service is relocated", AGENT).orElse("0"),
				SettingSpec.of("restart-expire-time", seconds(0, YEAR), "Time after which a restart no longer counts", AGENT).orElse("0s"),
				SettingSpec.of("depend", TEXT, "Service that must run first: service:NAME", AGENT),
				SettingSpec.of("depend-mode", word("hard", "soft"), "hard: stop and restart whenever the dependency does. soft: only start after it", AGENT).orElse("hard"));
	}

	private static List<SettingSpec> service() {
		return Stream.of(common(), SetupClause.PATHS,
				List.of(SettingSpec.of("priority", number(0, 1000), "Start order; 0 is last", AGENT).orElse("0"),
						SettingSpec.of("nfslock", FLAG, "Workarounds for NFS locks", AGENT).orElse("no"),
						SettingSpec.of("nfs-client-cache", FLAG, "Cache the export list", AGENT).orElse("no")),
				EVERYWHERE).flatMap(List::stream).toList();
	}

	private static List<SettingSpec> vm() {
		return Stream.of(common(), SetupClause.PATHS,
				List.of(SettingSpec.of("path", PATH, "Directory containing the guest definitions", AGENT),
						SettingSpec.of("xmlfile", PATH, "Path of the guest definition", AGENT),
						SettingSpec.of("migrate", word("live", "pause"), "Whether the guest keeps running during migration", AGENT).orElse("live"),
						SettingSpec.of("migration-mapping", TEXT, "Alternative host names for migration: member:target,member:target", AGENT),
						SettingSpec.of("migration-uri", TEXT, "Migration URI; %s is the target node", AGENT),
						SettingSpec.of("use-virsh", FLAG, "Use virsh, which KVM needs", AGENT),
						SettingSpec.of("hypervisor", word("auto", "qemu", "xen"), "Hypervisor type", AGENT).orElse("auto"),
						SettingSpec.of("hypervisor-uri", TEXT, "Hypervisor connection URI", AGENT).orElse("auto"),
						SettingSpec.of("tunnelled", FLAG, "Tunnel migration through the libvirt connection", AGENT).orElse("no"),
						SettingSpec.of("snapshot", PATH, "Directory for snapshots", AGENT), SettingSpec.of("status-program", TEXT, "An extra health check for the guest", AGENT)),
				EVERYWHERE).flatMap(List::stream).toList();
	}
}
