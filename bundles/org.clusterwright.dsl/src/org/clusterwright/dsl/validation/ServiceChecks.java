package org.clusterwright.dsl.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.NetworkMount;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Services;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.xtext.validation.Check;

/** rgmanager's failover domains, services and guests: where they may run and what happens when they fail. */
public class ServiceChecks extends DslChecks {
	private static final long MAX_PRIORITY = 100;

	@Check
	public void domainHasMembers(FailoverDomain domain) {
		if (Statements.all(domain, DomainMember.class).isEmpty()) {
			report(domain.isRestricted() ? Code.DOMAIN_RESTRICTED_EMPTY : Code.DOMAIN_EMPTY, domain, DesignPackage.Literals.NAMED__NAME, domain.getName());
		}
	}

	@Check
	public void membersAreListedOnce(FailoverDomain domain) {
		Set<Node> seen = new HashSet<>();
		for (DomainMember member : Statements.all(domain, DomainMember.class)) {
			if (member.getNode() != null && !seen.add(member.getNode())) {
				report(Code.DOMAIN_MEMBER_TWICE, member, DesignPackage.Literals.DOMAIN_MEMBER__NODE, member.getNode().getName());
			}
		}
	}

	@Check
	public void priorityMeansSomething(DomainMember member) {
		Long priority = member.getPriority();
		if (priority == null) {
			return;
		}
		if (priority < 1 || priority > MAX_PRIORITY) {
			report(Code.DOMAIN_PRIORITY, member, DesignPackage.Literals.DOMAIN_MEMBER__PRIORITY, priority);
		} else if (member.eContainer() instanceof FailoverDomain domain && !domain.isOrdered()) {
			report(Code.DOMAIN_PRIORITY_UNUSED, member, DesignPackage.Literals.DOMAIN_MEMBER__PRIORITY, domain.getName());
		}
	}

	@Check
	public void guestIsControlledOnce(Cluster cluster) {
		Set<Object> seen = new HashSet<>();
		for (VmService vm : Statements.all(cluster, VmService.class)) {
			if (vm.getGuest() != null && !seen.add(vm.getGuest())) {
				report(Code.VM_TWICE, vm, DesignPackage.Literals.VM_SERVICE__GUEST, vm.getGuest().getName());
			}
		}
	}

	@Check
	public void servicesCanDoWhatTheyShall(Cluster cluster) {
		var services = effective(cluster).services();
		Set<String> names = services.all().stream().filter(s -> !s.isStated()).map(EffectiveService::id).collect(Collectors.toSet());
		for (EffectiveService service : services.all()) {
			dependencyIsThere(service, names, services.all());
			recoveryIsPossible(service);
			if (!service.isVm() && service.resources().isEmpty() && Statements.all(service.design(), Raw.class).isEmpty()) {
				report(Code.EMPTY_SERVICE, service.design(), DesignPackage.Literals.NAMED__NAME, service.name().value());
			}
		}
	}

	@Check
	public void instancesHaveTheirOwnNames(Service design) {
		if (!design.isPerNode()) {
			return;
		}
		Services services = effective(design).services();
		EAttribute place = design.getPattern() == null ? DesignPackage.Literals.NAMED__NAME : DesignPackage.Literals.SERVICE__PATTERN;
		for (EffectiveService instance : services.instances(design)) {
			String name = instance.name().value();
			if (!Names.isSafe(design, name)) {
				report(Code.SERVICE_INSTANCE_NAME, design, place, name.replaceAll("\\p{Cntrl}", "?"), "is not a valid name");
			} else if (services.all().stream().anyMatch(s -> s != instance && s.id().equals(instance.id()))) {
				report(Code.SERVICE_INSTANCE_NAME, design, place, name, "is already used by another service");
			}
		}
	}

	@Check
	public void migrationHasSsh(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Firewall firewall = effective.firewall();
		// EL6's own rules admit SSH, and so does firewalld's default zone.
		if (firewall.sshClients().isEmpty() || !firewall.isInForce() || effective.nodes().size() < 2 || Stacks.resources(effective).stream()
				.flatMap(cib -> cib.resources().stream()).noneMatch(resource -> resource.agent().endsWith(":VirtualDomain")
						&& resource.meta("allow-migrate").filter(CibResource::isTrue).isPresent())) {
			return;
		}
		Networks networks = effective.networks();
		List<String> closed = networks.migrationNetwork().map(List::of).orElseGet(effective.hostNames()::hostNetworks).stream()
				.filter(network -> effective.stack().packaging().format() == Packaging.Format.DEB || networks.isRing(network) || networks.migrationNetwork().isPresent())
				.flatMap(network -> Firewall.nodeAddresses(effective, network).stream()).filter(address -> firewall.sshClientsIn(address).isEmpty())
				.map(Effective::value).toList();
		if (!closed.isEmpty()) {
			reportOrigin(Code.SSH_CLOSED, firewall.sshClients().getFirst().origin(), closed.getFirst(), FixArg.of("nodes", closed));
		}
	}

	@Check
	public void clientsReachTheProgram(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveService service : effective.services().all()) {
			service.addresses().stream().filter(a -> effective.firewall().managed().value() && !service.clients().isEmpty()
					&& service.clients().stream().noneMatch(c -> IpVersion.of(c.value()) == IpVersion.of(a.value())))
					.forEach(a -> reportOrigin(Code.SERVICE_PORT_CLOSED, a.origin(), a.value(), "an " + IpVersion.of(a.value()) + " subnet to 'clients'"));
			effective.firewall().closed(service).ifPresent(u -> report(Code.SERVICE_PORT_CLOSED, u.origin().element(), DesignPackage.Literals.NAMED__NAME, u.program().script(),
					service.isStated() ? "'setup tcp-ports=PORT' to the resource"
							: effective.catalog().spec("service", "tcp-ports").isPresent() ? "'tcp-ports PORT' to the service" : "'firewall { allow-tcp PORT }'"));
		}
	}

	private void dependencyIsThere(EffectiveService service, Set<String> names, List<EffectiveService> all) {
		service.parameter("depend").map(Parameter::value).filter(wanted -> !names.contains(wanted.value()))
				.filter(wanted -> !Stacks.canDependOn(effective(service.design()), wanted.value())).ifPresent(wanted -> {
			List<String> instances = all.stream().filter(s -> s.design() instanceof Service written && wanted.value().equals("service:" + written.getName())).map(EffectiveService::id).toList();
			report(Code.UNKNOWN_DEPENDENCY, wanted.origin().element(), DesignPackage.Literals.SETTING__VALUES, Arg.of("dependency", wanted.value()),
					instances.isEmpty() ? "use service:NAME or vm:NAME" : "it runs per node, so name one instance: " + String.join(", ", instances)
							+ (all.stream().anyMatch(s -> instances.contains(s.id()) && s.all().stream().anyMatch(r -> r.type().equals("netfs")))
									&& !NetworkMount.all(effective(service.design())).isEmpty() ? ". Whatever has files on its mount waits for it anyway" : ""));
		});
	}

	private void recoveryIsPossible(EffectiveService service) {
		Optional<Parameter> recovery = service.parameter("recovery").filter(p -> p.value().value().equals("relocate"));
		if (recovery.isEmpty()) {
			return;
		}
		FailoverDomain domain = switch (service.design()) {
			case Service s -> s.getDomain();
			case VmService v -> v.getDomain();
			default -> null;
		};
		boolean perNode = service.design() instanceof Service s && s.isPerNode();
		if (perNode || domain != null && domain.isRestricted() && Statements.all(domain, DomainMember.class).size() == 1) {
			report(Code.RELOCATE_NOWHERE, recovery.get().value().origin().element(), DesignPackage.Literals.SETTING__VALUES, service.domain().map(Effective::value).orElse(""));
		}
	}
}
