package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.ParameterDigests;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Address;
import org.eclipse.xtext.validation.Check;

/** Resources that would lose or corrupt data. Most rules read the finished CIB, so it does not matter whether a statement, an option or an override is to blame. */
@ForStack(family = StackFamily.PACEMAKER)
public class ResourceSafetyChecks extends DslChecks {
	private static final String DRBD = "ocf:linbit:drbd";
	private static final Set<String> WITH_DATA = Set.of("ocf:heartbeat:VirtualDomain", "ocf:heartbeat:Filesystem", "ocf:heartbeat:LVM-activate", DRBD);

	@Check
	public void resourcesWaitForFencing(Cluster cluster) {
		CibView cib = CibTree.view(effective(cluster));
		Stream<Map<String, Effective<String>>> guarded = cib.resources().stream().filter(r -> r.all().map(CibView::agent).anyMatch(WITH_DATA::contains)).map(CibView::meta);
		Stream.concat(Stream.of(cib.settings("rsc_defaults")), guarded)
				.forEach(meta -> refuse(meta, "requires", "nothing|quorum", "a resource starts elsewhere before its lost node is fenced"));
		String ignored = "a resource that failed to stop is started a second time";
		refuse(cib.settings("op_defaults"), "on-fail", "ignore", ignored);
		cib.resources().stream().flatMap(r -> r.children("operations").stream()).flatMap(o -> o.children().stream()).filter(op -> op.value("name").equals(Optional.of("stop")))
				.forEach(op -> refuse(op.attributes(), "on-fail", "ignore", ignored));
		refuse(cib.settings("crm_config"), "maintenance-mode", CibValues::isTrue, "nothing starts or fails over");
		if (!CibStatements.isWritten(cluster)) {
			refuse(cib.settings("crm_config"), "symmetric-cluster", CibValues::isFalse, "storage and fence devices have nowhere to run");
		}
	}

	private void refuse(Map<String, Effective<String>> values, String name, String unsafe, String consequence) {
		refuse(values, name, (String value) -> value.matches(unsafe), consequence);
	}

	private void refuse(Map<String, Effective<String>> values, String name, Predicate<String> isUnsafe, String consequence) {
		Optional.ofNullable(values.get(name)).filter(v -> isUnsafe.test(v.value()))
				.ifPresent(v -> reportOrigin(Code.UNSAFE_PROPERTY, v.origin(), name + " " + v.value(), consequence));
	}

	@Check
	public void drbdIsManagedAsConfigured(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (ConfigElement clone : CibTree.view(effective).section("resources")) {
			clone.children("primitive").stream().filter(p -> CibView.agent(p).equals(DRBD)).forEach(drbd -> {
				refuse(CibView.meta(clone), "notify", CibValues::isFalse, "DRBD's agent refuses to start");
				if (effective.replication().resources().stream()
						.anyMatch(r -> CibView.parameter(drbd, "drbd_resource").equals(Optional.of(r.name().value())) && !effective.replication().isDualPrimary(r))) {
					Stream.of("promoted-max", "master-max")
							.forEach(name -> refuse(CibView.meta(clone), name, "[2-9]", "Pacemaker promotes a second node, which DRBD refuses without dual-primary"));
				}
			});
		}
	}

	@Check
	public void primariesAreWatched(Cluster cluster) {
		for (ConfigElement resource : CibTree.view(effective(cluster)).section("resources")) {
			boolean promotable = resource.tag().equals("master") || Optional.ofNullable(CibView.meta(resource).get("promotable")).filter(p -> CibValues.isTrue(p.value())).isPresent();
			if (promotable && resource.all().noneMatch(e -> e.tag().equals("op") && e.value("role").filter(r -> r.matches("Promoted|Master")).isPresent())) {
				Severity severity = CibStyle.of(cluster) == CibStyle.PCS && resource.all().anyMatch(ResourceSafetyChecks::mayHaveUnseenMonitors) ? Severity.INFO : Severity.WARNING;
				reportValue(Code.PRIMARY_UNWATCHED, severity, new Effective<>("", resource.origin()), resource.origin().element(), resource.id());
			}
		}
	}

	/** pcs takes the monitors from the agent. An import of its commands has only pcs's bare monitor if the agent is unknown. */
	private static boolean mayHaveUnseenMonitors(ConfigElement primitive) {
		List<ConfigElement> monitors = primitive.all().filter(op -> op.tag().equals("op") && op.value("name").equals(Optional.of("monitor"))).toList();
		return primitive.tag().equals("primitive") && SuggestedOperations.of(CibView.agent(primitive)).isEmpty() && monitors.size() == 1
				&& monitors.getFirst().value("interval").equals(Optional.of("60s")) && monitors.getFirst().value("timeout").isEmpty();
	}

	@Check
	public void constraintsAreKept(Configure block) {
		if (!ConfigFile.of(block).equals(Optional.of(ConfigFile.CIB))) {
			return;
		}
		CibView actual = CibTree.view(effective(block));
		Set<String> resources = actual.resources().stream().map(ConfigElement::id).collect(Collectors.toSet());
		Set<String> constraints = actual.section("constraints").stream().map(ConfigElement::id).collect(Collectors.toSet());
		RemovedTies removed = new RemovedTies(CibTree.graph(effective(block)), new CibView(CibTree.derived(effective(block))));
		for (ConfigElement lost : removed.constraints()) {
			Set<String> tied = subjects(lost);
			if (!constraints.contains(lost.id()) && tied.size() == 2 && resources.containsAll(tied)
					&& actual.section("constraints").stream().noneMatch(c -> c.tag().equals(lost.tag()) && subjects(c).containsAll(tied))) {
				report(Code.UNSAFE_PROPERTY, block, Literals.NAMED__NAME, "without " + lost.id(), "a resource can start where or before what it needs is running");
			}
		}
	}

	@Check
	public void noConstraintIsLeftOver(Cluster cluster) {
		for (ConfigElement constraint : CibTree.view(effective(cluster)).section("constraints")) {
			ValueOwner owner = CibOwnership.ofConstraint(constraint.id());
			if (owner != ValueOwner.DESIGN) {
				reportOrigin(Code.CONSTRAINT_LEFT_OVER, constraint.origin(), constraint.id(),
						owner == ValueOwner.OPERATOR ? "a move or ban" : "DRBD's fence-peer handler");
			}
		}
	}

	@Check
	public void noStateIsDesigned(Cluster cluster) {
		CibOwnership ownership = CibTree.ownership(effective(cluster));
		List<ConfigElement> pairs = ownership.stateIn(CibTree.view(effective(cluster))).stream()
				.filter(element -> element.value("name").isPresent()).toList();
		if (!pairs.isEmpty()) {
			reportOrigin(Code.STATE_IN_DESIGN, pairs.getFirst().origin(),
					ownership.presumedNames().isEmpty() ? "writes" : "may write",
					WordList.of(pairs.stream().flatMap(pair -> pair.value("name").stream()).distinct().toList()));
		}
	}

	@Check
	public void noDigestIsKept(Cluster cluster) {
		ParameterDigests.in(cluster).stream().limit(1)
				.forEach(entry -> report(Code.PARAMETER_DIGEST, entry, Literals.CONFIG_ENTRY__KEY));
	}

	private static Set<String> subjects(ConfigElement constraint) {
		return constraint.all().flatMap(e -> (e.tag().equals("resource_ref") ? Stream.of("id") : Stream.of("first", "then", "rsc", "with-rsc")).flatMap(a -> e.value(a).stream()))
				.collect(Collectors.toSet());
	}

	@Check
	public void devicesAndExportsAreDistinct(Cluster cluster) {
		Map<String, String> mounts = new HashMap<>();
		for (ConfigElement resource : CibTree.view(effective(cluster)).resources()) {
			Map<String, Effective<String>> parameters = CibView.parameters(resource);
			Effective<String> device = parameters.get("device");
			if (CibView.agent(resource).endsWith(":Filesystem") && device != null && device.value().startsWith("/dev/drbd")) {
				Optional.ofNullable(mounts.putIfAbsent(device.value(), resource.id())).ifPresent(
						other -> reportOrigin(Code.UNSAFE_PROPERTY, device.origin(), "device " + device.value(), "'" + resource.id() + "' mounts what '" + other + "' has mounted"));
			}
			Map<String, String> exports = new HashMap<>();
			resource.children("primitive").stream().filter(p -> CibView.agent(p).endsWith(":exportfs")).map(CibView::parameters)
					.filter(p -> p.containsKey("fsid") && p.containsKey("directory"))
					.filter(p -> !exports.computeIfAbsent(p.get("fsid").value(), id -> p.get("directory").value()).equals(p.get("directory").value()))
					.forEach(p -> refuse(p, "fsid", ".*", "clients of this export see " + exports.get(p.get("fsid").value()) + ", which has the same one"));
		}
	}

	@Check
	public void notifyingAddressHasAName(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		// If /etc/hosts was not imported, it may well have the name.
		Severity severity = effective.hostNames().isEmpty() && !CibStatements.addsDefaults(cluster) ? Severity.INFO : Severity.WARNING;
		effective.services().defined().stream().filter(r -> r.type().equals("nfsnotify")).flatMap(r -> r.parameter("source-host").stream()).map(Parameter::value)
				.forEach(source -> Stream.of(source.value().split(",")).filter(ValueType.ANY_IP::accepts)
						.filter(address -> effective.addressOwners().of(address).filter(o -> o.kind() == AddressOwners.Kind.HOST).isEmpty()
								&& Statements.all(cluster, Host.class).stream().noneMatch(h -> Address.parseAny(address).equals(h.getAddress())))
						.filter(address -> Statements.all(cluster, Raw.class).stream().noneMatch(r -> "/etc/hosts".equals(r.getPath()) && String.valueOf(r.getText()).contains(address)))
						.forEach(address -> reportValue(Code.NOTIFY_ADDRESS_UNNAMED, severity, source, source.origin().element(), Arg.of("address", address))));
	}

	/** Clients could read and delete the server's lock records. */
	@Check
	public void lockStateIsNotExported(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveService service : effective.services().all()) {
			List<EffectiveResource> resources = service.all().stream().map(effective.services()::definition).toList();
			resources.stream().flatMap(r -> r.parameter("nfs-shared-infodir").stream()).map(Parameter::value).forEach(state -> resources.stream()
					.filter(r -> r.type().equals("exportfs")).flatMap(r -> r.parameter("directory").stream()).map(p -> p.value().value())
					.filter(directory -> state.value().startsWith(directory.replaceFirst("/*$", "/"))).findFirst()
					.ifPresent(directory -> reportOrigin(Code.NFS_STATE_EXPORTED, state.origin(), state.value(), directory)));
		}
	}
}
