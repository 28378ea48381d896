package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.agents.HostedResource;
import org.clusterwright.model.agents.Listener;
import org.clusterwright.model.agents.Listeners;
import org.clusterwright.model.agents.NeededPaths;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ServiceProgram;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.secrets.RawSecrets;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/** What the agents of the finished CIB need, and the design does not give them. */
@ForStack(family = StackFamily.PACEMAKER)
public class AgentNeedChecks extends ResultChecks {
	@Check
	public void portsAndProgramsAreProvided(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Set<String> seen = new HashSet<>();
		for (EffectiveService service : cluster.services().all()) {
			cluster.stack().resourceIds(cluster, service).stream().filter(seen::add)
					.flatMap(id -> graph(design).resource(id).stream()).flatMap(top -> top.primitives().stream())
					.forEach(primitive -> {
						if (!ports(cluster, service, primitive)) {
							unknown(cluster, service, primitive);
						}
						programs(cluster, service, primitive);
						files(cluster, service, primitive);
					});
		}
	}

	private static boolean isDaemon(EffectiveCluster cluster, CibResource primitive) {
		String type = primitive.needs().type();
		ResourceAgents agents = cluster.catalog().resourceAgents();
		return primitive.agent().startsWith("ocf:") ? agents.programOf(type).isPresent()
				: !agents.program(type).equals(ServiceProgram.unknown(type));
	}

	/** Returns whether nothing more need be said if the agent is unknown. */
	private boolean ports(EffectiveCluster cluster, EffectiveService service, CibResource primitive) {
		AgentNeeds needs = primitive.needs();
		if (Purpose.of(primitive) != Purpose.SERVER || needs.has("clients", "none") || isDaemon(cluster, primitive)
				|| !cluster.manages(ManagedPart.FIREWALL) || cluster.firewall().isLeftToUser()
				|| Firewall.listsPorts(service) || ContainerOptions.of(needs)
						.filter(one -> !one.publishedPorts().isEmpty() && !one.usesHostNetwork()).isPresent()) {
			return false;
		}
		Origin origin = primitive.element().origin();
		if (!primitive.agent().startsWith("ocf:")) {
			// ServiceChecks speaks if nothing else in the service listens.
			if (!service.addresses().isEmpty() && cluster.firewall().closed(service).isEmpty()) {
				at(Code.SERVICE_PORT_CLOSED, origin, needs.type(), setting(service, "tcp-ports", "PORT"));
			}
			return false;
		} else if (needs.clientPorts().isEmpty()) {
			if (!isMisspelled(primitive)) {
				at(Code.AGENT_PORTS_UNKNOWN, origin, primitive.id(), primitive.agent(),
						setting(service, "tcp-ports", "PORT") + (needs.values("is").isEmpty() && !isConfigured(origin)
								? ". Its packages, data and start order are not checked either" : ""));
			}
		} else if (service.clients().isEmpty()) {
			at(Code.SERVICE_PORT_CLOSED, origin, primitive.id(), setting(service, "clients", "SUBNET") + " to open "
					+ WordList.of(needs.clientPorts().stream().map(port -> port.range().value()).distinct().toList()));
		} else if (cluster.firewall().listeners(service).stream()
				.noneMatch(used -> used.program().script().equals(needs.type()))) {
			backEnd(service, primitive);
		}
		return true;
	}

	private void backEnd(EffectiveService service, CibResource primitive) {
		Map<String, List<String>> ports = new TreeMap<>();
		for (AgentNeeds.Port port : primitive.needs().clientPorts()) {
			ports.computeIfAbsent(port.protocol() == Firewall.Protocol.UDP ? "udp-ports" : "tcp-ports",
					_ -> new ArrayList<>()).add(port.range().value().toString());
		}
		List<String> settings = new ArrayList<>();
		ports.forEach((key, numbers) -> settings.add(setting(service, key, String.join(",", numbers))));
		at(Code.SERVICE_PORT_CLOSED, primitive.element().origin(), primitive.id(),
				WordList.of(settings) + ", unless it is only a back end",
				FixArg.of("service", List.of(service.isStated() ? "" : ((Named) service.design()).getName())),
				FixArg.of("tcp-ports", ports.getOrDefault("tcp-ports", List.of())),
				FixArg.of("udp-ports", ports.getOrDefault("udp-ports", List.of())));
	}

	/** Such an agent has a message of its own. */
	private static boolean isMisspelled(CibResource primitive) {
		return isConfigured(primitive.element().origin())
				&& AgentCatalog.meant(primitive.agent(), AgentCatalog.agents()).isPresent();
	}

	/** DistributionChecks has the note for an OCF agent in Pacemaker's own words. */
	private void unknown(EffectiveCluster cluster, EffectiveService service, CibResource primitive) {
		boolean hasNote = primitive.agent().startsWith("ocf:") && isConfigured(primitive.element().origin())
				&& KnownAgents.of(cluster).agent(primitive.agent()).isEmpty();
		if (primitive.needs().values("is").isEmpty() && !primitive.isFenceDevice() && !hasNote
				&& !isDaemon(cluster, primitive)) {
			List<String> open = Stream.of(Firewall.listsPorts(service) ? "" : "ports",
					service.setup("packages").isEmpty() ? "packages" : "", "data", "start order")
					.filter(word -> !word.isEmpty()).toList();
			at(Code.NOT_CHECKED, primitive.element().origin(),
					"the " + WordList.of(open) + " of '" + primitive.id() + "'", primitive.agent() + " is unknown");
		}
	}

	private void files(EffectiveCluster cluster, EffectiveService service, CibResource primitive) {
		AgentNeeds needs = primitive.needs();
		ServerFiles files = new ServerFiles(cluster, needs);
		// Databases start as their own user.
		if (needs.values("is").isEmpty() && !isDaemon(cluster, primitive) || !needs.dataDirectories().isEmpty()
				|| needs.agent().startsWith("systemd:") && files.account().isPresent()) {
			files.withoutAccess().stream().filter(file -> !file.getPath().startsWith("/etc/systemd/"))
					.filter(RawSecrets::isPrivateByDefault)
					.forEach(file -> readable(files, primitive, file));
		}
		// An agent's own parameter for the port wins over the file.
		if (needs.clientPorts().isEmpty() && cluster.manages(ManagedPart.FIREWALL) && cluster.firewall().managed()
				.value()) {
			for (Listener listener : Listeners.of(cluster, new HostedResource(primitive, service, service.nodes()))
					.keySet()) {
				String port = listener.ports().toString();
				if (files.ports(false).contains(port)
						&& !ListenerChecks.isOpen(cluster, listener.protocol(), listener.ports().first())) {
					at(Code.SERVICE_PORT_CLOSED, primitive.element().origin(), primitive.id(), port
							+ ", which its configuration names, to " + ListenerChecks.setting(listener.protocol()));
				}
			}
		}
	}

	private void readable(ServerFiles files, CibResource server, Raw file) {
		Origin origin = new Origin.Set(file, Literals.RAW__PATH);
		Optional<String> account = files.account();
		// systemd reads a unit's variables itself.
		if (account.filter("root"::equals).isPresent() || files.values(List.of("EnvironmentFile")).stream()
				.anyMatch(line -> line.value().strip().endsWith(file.getPath()))) {
			return;
		}
		if (account.isPresent()) {
			at(Code.SECRET_UNREADABLE, origin, file.getPath(), server.id(), Arg.of("group", account.get()));
		} else {
			at(Code.NOT_CHECKED, origin, "whether '" + server.id() + "' can read " + file.getPath(),
					"only root may read a file with a secret; add 'owner USER' after 'at file'");
		}
	}

	/** An imported cluster has all of this already. */
	@Check
	public void workThatIsLeftIsNamed(Cluster design) {
		for (CibResource resource : effective(design).manages(ManagedPart.PACKAGES) ? graph(design).resources()
				: List.<CibResource>of()) {
			if (resource.isPrimitive()
					&& PackagedAgents.isMissing(Distribution.of(effective(design).stack().name()), resource.agent())) {
				// That has its own warning.
				continue;
			}
			(resource.isBundle() ? List.of("the image, directories and ports")
					: AgentNeeds.facts(resource.agent(), "yours")).forEach(what -> at(Code.NOT_CHECKED,
							resource.element().origin(), what.replace('_', ' ') + " of '" + resource.id() + "'",
							"the build leaves that to you"));
		}
	}

	private void programs(EffectiveCluster cluster, EffectiveService service, CibResource primitive) {
		Distribution distribution = Distribution.of(cluster.stack().name());
		if (cluster.manages(ManagedPart.PACKAGES) && !NeededPaths.namesPackages(cluster, service)
				&& !PackagedAgents.isMissing(distribution, primitive.agent())) {
			boolean isPackaged = !distribution.packagesFor(primitive.agent()).isEmpty();
			(isPackaged ? primitive.needs().values("bring") : primitive.needs().programs()).forEach(
					program -> at(Code.AGENT_PROGRAM_MISSING, primitive.element().origin(), primitive.id(),
							program.value(), setting(service, "packages", "NAME")));
		}
	}

	static String setting(EffectiveService service, String key, String value) {
		return service.isStated() ? "'setup " + key + "=" + value + "'" : "'" + key + " " + value + "' in its service";
	}

	@Check
	public void agentsHaveTheirParameters(Cluster design) {
		graph(design).resources().stream().filter(CibResource::isPrimitive).forEach(primitive -> primitive.needs()
				.unmet().ifPresent(any -> unlessStopped(Code.AGENT_MISUSED, primitive, primitive.element().origin(),
						primitive.agent(),
						"needs the parameter " + String.join(" or ", any.stream().limit(2).toList()))));
	}
}
