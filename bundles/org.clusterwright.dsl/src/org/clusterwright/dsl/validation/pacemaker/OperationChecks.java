package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** Operations of the finished CIB that Pacemaker ignores, and resources that it does not watch. */
@ForStack(family = StackFamily.PACEMAKER)
public class OperationChecks extends ResultChecks {
	private static final Set<String> ONE_TIME = Set.of("start", "stop", "promote", "demote", "migrate_to",
			"migrate_from");
	/** By its manual, SAPStartSrv must have no monitor, because SAPInstance restarts the process. */
	private static final Set<String> UNMONITORED = Set.of("SAPStartSrv");
	private static final long SECOND = 1000;

	@Check
	public void operationsTakeEffect(Cluster design) {
		// Generated resources have a monitor unless the block takes it away.
		boolean configured = CibStatements.isWritten(design);
		for (CibResource resource : graph(design).resources()) {
			List<ConfigElement> operations = resource.element().children("operations").stream()
					.flatMap(list -> list.children("op").stream()).toList();
			Set<Long> taken = new HashSet<>();
			operations.forEach(operation -> interval(operation).ifPresent(taken::add));
			Map<List<Object>, ConfigElement> seen = new HashMap<>();
			for (ConfigElement operation : operations) {
				String name = operation.value("name").orElse("");
				checkLevel(resource, operation);
				long interval = interval(operation).orElse(0L);
				ConfigElement other = interval == 0 ? null : seen.putIfAbsent(List.of(name, interval), operation);
				if (!name.equals("monitor") && !ONE_TIME.contains(name)) {
					AgentCatalog.meant(name, List.of("monitor", "start", "stop", "promote", "demote"))
							.filter(meant -> Spelling.distance(name, meant) <= 1)
							.ifPresent(meant -> at(Code.AGENT_MISUSED,
									origin(operation, "name"), resource.agent(),
									"has no operation '" + name + "'; did you mean " + meant + "?"));
				}
				if (interval > 0 && ONE_TIME.contains(name)) {
					at(Code.OPERATION_IGNORED, origin(operation, "interval"), name, resource.id(),
							"it cannot recur, so its interval must be 0", FixArg.of("meant", List.of("0s")));
				} else if (other != null) {
					long free = Stream.iterate(interval / SECOND + 1, seconds -> seconds + 1)
							.filter(seconds -> !taken.contains(seconds * SECOND)).findFirst().orElseThrow();
					at(Code.OPERATION_IGNORED, blame(List.of(origin(operation, "interval"), origin(other, "interval"))),
							name, resource.id(), "another one has the same interval, and roles do not tell them apart",
							FixArg.of("meant", List.of(free + "s")));
				}
			}
			if (!resource.agent().isEmpty() && configured && !UNMONITORED.contains(Purpose.type(resource))) {
				monitor(resource, operations);
			}
		}
	}

	private void checkLevel(CibResource resource, ConfigElement operation) {
		for (String fact : AgentNeeds.facts(resource.agent(), "level")) {
			String[] parts = fact.split("[/|]");
			boolean hasLevel = operation.all().anyMatch(pair -> pair.value("name").orElse("").equals("OCF_CHECK_LEVEL")
					&& pair.value("value").orElse("").equals(parts[0]));
			if (hasLevel && operation.value("enabled").filter(CibValues::isFalse).isEmpty()
					&& Stream.of(parts).skip(1).noneMatch(resource.parameters()::containsKey)) {
				unlessStopped(Code.AGENT_MISUSED, resource, operation.origin(), resource.agent(),
						"fails its monitor at level " + parts[0] + " without " + parts[1]
								+ ", and then stays stopped; write only a plain monitor");
			}
		}
	}

	/** Many guides do not monitor storage or fence devices, so that is only worth a note. */
	private void monitor(CibResource primitive, List<ConfigElement> operations) {
		boolean elsewhere = primitive.element().value("template").isPresent() || primitive.element()
				.children("operations").stream().anyMatch(list -> list.value("id-ref").isPresent());
		boolean watched = operations.stream().anyMatch(operation -> operation.value("name")
				.filter("monitor"::equals).isPresent() && interval(operation).orElse(1L) > 0);
		Purpose purpose = Purpose.of(primitive);
		boolean serves = purpose == Purpose.SERVER && !Purpose.type(primitive).equals("Dummy")
				|| purpose == Purpose.ADDRESS || Purpose.type(primitive).matches("ping|ethmonitor");
		// A promotable clone without monitors is reported as primary-unwatched.
		if (!watched && !elsewhere && !primitive.isPromotable() && purpose != Purpose.FENCING
				&& (serves || purpose != Purpose.SUPPORT)) {
			at(Code.MONITOR_MISSING, serves ? Severity.WARNING : Severity.INFO, primitive.element().origin(),
					primitive.id(), FixArg.of("monitor", operations.stream().anyMatch(operation -> operation
							.value("name").filter("monitor"::equals).isPresent()) ? List.of() : List.of("30s")));
		}
	}

	@Check
	public void addressesAreUnique(Cluster design) {
		Map<String, CibResource> owners = new HashMap<>();
		List<ConfigElement> links = ConfigFile.COROSYNC.block(design).isEmpty() ? List.of()
				: CorosyncTree.of(effective(design)).all().toList();
		for (CibResource resource : graph(design).resources()) {
			Effective<String> ip = resource.parameters().get("ip");
			if (ip == null || !resource.isPrimitive() || !Purpose.type(resource).startsWith("IPaddr")) {
				continue;
			}
			CibResource other = owners.putIfAbsent(ip.value(), resource);
			Origin origin = other == null ? ip.origin()
					: blame(List.of(ip.origin(), other.parameters().get("ip").origin()));
			// Without networks, only a configure block knows the nodes' addresses.
			links.stream().filter(node -> node.attributes().entrySet().stream()
					.anyMatch(link -> link.getKey().endsWith("_addr") && isConfigured(link.getValue().origin())
							&& link.getValue().value().equals(ip.value()))).findFirst()
					.filter(_ -> effective(design).addressOwners().of(ip.value())
							.filter(owner -> owner.kind() == AddressOwners.Kind.NODE).isEmpty())
					.ifPresent(node -> unlessStopped(Code.ADDRESS_IN_USE, resource, ip.origin(), resource.id(),
							ip.value(), "corosync uses it on " + node.value("name").orElse("a node")));
			// The design's own floating addresses are checked where they are written.
			if (isConfigured(origin)) {
				Optional.ofNullable(other).map(first -> "'" + first.id() + "' has it too")
						.or(() -> effective(design).addressOwners().of(ip.value())
								.filter(owner -> owner.kind() == AddressOwners.Kind.NODE
										|| owner.kind() == AddressOwners.Kind.BMC)
								.filter(owner -> !effective(design).services().floatingAddresses()
										.containsValue(owner.address()))
								.map(owner -> "it belongs to " + owner))
						.ifPresent(why -> unlessStopped(Code.ADDRESS_IN_USE, resource, origin, resource.id(),
								ip.value(), why));
			}
		}
	}

	private static Optional<Long> interval(ConfigElement operation) {
		return operation.value("interval").flatMap(CibValues::millis);
	}
}
