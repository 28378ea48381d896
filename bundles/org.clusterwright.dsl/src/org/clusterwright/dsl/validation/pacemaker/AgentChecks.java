package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/** What some agents need of their clone or of the resources around them. */
@ForStack(family = StackFamily.PACEMAKER)
public class AgentChecks extends ResultChecks {
	@Check
	public void agentsHaveWhatTheyNeed(Cluster design) {
		ResourceGraph graph = graph(design);
		Set<String> targets = graph.resources().stream().filter(each -> Purpose.type(each).equals("iSCSITarget"))
				.flatMap(target -> target.parameter("iqn").stream()).collect(Collectors.toSet());
		boolean unfences = graph.resources().stream().anyMatch(each -> Stream.of("provides", "requires")
				.anyMatch(name -> each.meta(name).filter("unfencing"::equals).isPresent()));
		for (CibResource resource : graph.resources()) {
			// StorageUses has the order of storage, and a LUN needs its own target.
			if (resource.needs().has("is", "server", "support", "address") && resource.parameter("target_iqn")
					.isEmpty()) {
				follows(resource, later -> resource.needs().has("after", Purpose.type(later)), "what it needs",
						Severity.WARNING);
			}
			switch (Purpose.type(resource)) {
				case "fence_sbd" -> Optional.ofNullable(resource.parameters().get("devices"))
						.filter(list -> list.value().contains(";")).ifPresent(list -> unlessStopped(Code.AGENT_MISUSED,
								resource, list.origin(), resource.agent(), "needs commas between its disks; with "
										+ "semicolons, it finds none of them and cannot fence"));
				case "iSCSILogicalUnit" -> logicalUnit(resource, targets);
				case "IPaddr2", "IPaddr" -> stated(resource, "ip")
						.filter(ip -> AddressOwners.address(ip.value()).isEmpty())
						.ifPresent(ip -> ifCertain(ip.value().contains("/"), Code.AGENT_MISUSED, resource, ip.origin(),
								resource.agent(),
								"needs an address in ip; a prefix length goes into cidr_netmask"));
				case "galera" -> galera(resource, effective(design).nodes().size());
				case "fence_scsi", "fence_mpath" -> {
					// The scheduler looks for this pair before it unfences anything.
					if (!unfences && mayBeConfigured(resource)) {
						unlessStopped(Code.AGENT_MISUSED, resource, resource.element().origin(), resource.agent(),
								"needs the meta attribute provides set to unfencing, or no node registers its key");
					}
				}
				case "fence_dummy" -> {
					// In a fence method, it is the error no-power-off.
					if (isConfigured(resource.element().origin())) {
						at(Code.AGENT_MISUSED, origin(resource.element(), "type"), resource.agent(),
								"only pretends to fence a node; use a device that switches it off");
					}
				}
				default -> {
					// Nothing is known that it needs.
				}
			}
		}
	}

	/** A service's values have checks of their own. */
	private static Optional<Effective<String>> stated(CibResource resource, String parameter) {
		return Optional.ofNullable(resource.parameters().get(parameter))
				.filter(value -> CibStatements.isStated(value.origin()));
	}

	private void follows(CibResource member, Predicate<CibResource> isProvider, String what, Severity severity) {
		List<CibResource> members = member.parent().filter(CibResource::isGroup).map(CibResource::children)
				.orElse(List.of());
		members.stream().filter(isProvider).findFirst()
				.filter(provider -> members.indexOf(provider) > members.indexOf(member)).ifPresent(
						provider -> at(Code.GROUP_ORDER, severity, member.element().origin(),
								Stream.concat(Stream.of(member.id(), provider.id(), what),
										CibRepair.behind(member, provider).stream()).toArray()));
	}

	private void logicalUnit(CibResource unit, Set<String> targets) {
		Effective<String> iqn = unit.parameters().get("target_iqn");
		if (iqn == null) {
			return;
		}
		follows(unit, other -> other.parameter("iqn").filter(iqn.value()::equals).isPresent(), "its target",
				Severity.ERROR);
		// Without any, the target may be set up outside the cluster.
		if (!targets.isEmpty() && !targets.contains(iqn.value())) {
			at(Code.AGENT_MISUSED, iqn.origin(), unit.agent(), "names a target that no iSCSITarget has; there is "
					+ WordList.of(targets.stream().sorted().toList()));
		}
	}

	/** The agent starts the database only on a promoted instance. */
	private void galera(CibResource galera, int nodes) {
		CibResource clone = galera.top();
		if (nodes > 1 && clone.isPromotable() && clone.meta("promoted-max").or(() -> clone.meta("master-max"))
				.isEmpty()) {
			at(Code.AGENT_MISUSED, clone.element().origin(), galera.agent(),
					"runs on one node only, unless its clone has promoted-max");
		}
	}
}
