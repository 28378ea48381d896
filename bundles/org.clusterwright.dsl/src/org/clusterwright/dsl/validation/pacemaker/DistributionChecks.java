package org.clusterwright.dsl.validation.pacemaker;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.DroppedConfig;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.stack.pacemaker.PackageNames;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.stack.pacemaker.StatedVersions;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Agents, paths and CIB elements that exist on another distribution, but not on the design's. */
@ForStack(family = StackFamily.PACEMAKER)
public class DistributionChecks extends DslChecks {
	/** Paths that match the pattern, and what the design's distribution has in their place. */
	private record ForeignPath(String pattern, String instead) {
	}

	private static final Map<String, String> SUCCESSORS = Map.of("fence_drac", "fence_idrac or fence_drac5",
			"fence_amt", "fence_amt_ws", "fence_vmware", "fence_vmware_rest");

	@Check
	public void fenceAgentIsPackaged(FenceDevice device) {
		String agent = String.valueOf(device.getAgent());
		// An agent that the catalog does not know has a problem of its own.
		boolean known = effective(device).fencing().devices().stream()
				.anyMatch(d -> d.agent().value().equals(agent) && d.metadata().isPresent());
		if (known && PackagedAgents.isMissing(distribution(device), "stonith:" + agent)) {
			report(Code.NO_EQUIVALENT, device, Literals.FENCE_DEVICE__AGENT, "The package of " + agent,
					"Install the agent from source, or use " + SUCCESSORS.getOrDefault(agent, "another device") + ".");
		}
	}

	@Check
	public void agentsArePackaged(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Set<String> seen = new HashSet<>();
		for (ConfigElement resource : CibTree.view(cluster).resources()) {
			String agent = CibView.agent(resource);
			Effective<String> type = resource.attributes().get("type");
			// The agent of a fence-device statement is checked there.
			boolean declared = cluster.fencing().devices().stream()
					.anyMatch(device -> agent.equals("stonith:" + device.agent().value()));
			if (type != null && !declared && seen.add(agent)) {
				agent(distribution(design), KnownAgents.of(cluster), agent, type.origin());
			}
		}
	}

	private void agent(Distribution distribution, KnownAgents agents, String agent, Origin origin) {
		Optional<String> addOn = PackagedAgents.addOn(distribution, agent);
		boolean known = agents.agent(agent).isPresent() || Stream.of(Distribution.values())
				.anyMatch(any -> PackagedAgents.packageOf(any, agent).isPresent());
		if (addOn.isPresent()) {
			reportSource(Code.AGENT_IN_ADD_ON, origin, agent, addOn.get());
		} else if (!known && CibStatements.isWritten(origin) && agent.matches("ocf:[^:]+:.+|stonith:.+")) {
			meant(agent, origin).ifPresentOrElse(
					meant -> reportSource(Code.AGENT_MISUSED, origin, agent, "is unknown; did you mean " + meant + "?"),
					() -> reportSource(Code.AGENT_UNCHECKED, origin, agent));
		} else if (PackagedAgents.isMissing(distribution, agent)) {
			reportSource(Code.AGENT_NOT_PACKAGED, origin, distribution.title(), agent);
		}
	}

	/** A slip in the name, or a provider that was left out. Vendors do reuse our names under their own provider. */
	private Optional<String> meant(String agent, Origin origin) {
		String type = agent.substring(agent.lastIndexOf(':'));
		return Stream.concat(KnownAgents.of(origin.element()).agents().stream(),
				catalog(origin.element()).fenceAgents().names().stream().map(name -> "stonith:" + name))
				.filter(other -> !other.equals(agent))
				.filter(other -> other.equalsIgnoreCase(agent) || Spelling.distance(other, agent) <= 1
						|| agent.matches("ocf:(?:heartbeat|pacemaker):.*") && other.endsWith(type))
				.min(Comparator.comparing(other -> !other.toLowerCase(Locale.ROOT).endsWith(
						type.toLowerCase(Locale.ROOT))));
	}

	@Check
	public void serversArePackaged(Cluster design) {
		Distribution distribution = distribution(design);
		effective(design).servicePrograms().all().forEach(used -> used.program().packages().stream()
				.filter(name -> PackageNames.on(distribution, name).isEmpty())
				.forEach(name -> reportSource(Code.SERVER_NOT_PACKAGED, used.origin(), distribution.title(), name)));
	}

	@Check
	public void resourcesUseLocalPaths(Cluster design) {
		Distribution distribution = distribution(design);
		for (ConfigElement resource : CibTree.view(effective(design)).resources()) {
			if (!CibView.agent(resource).matches("ocf:heartbeat:(?:pgsql|pgsqlms|mysql|mariadb|galera|apache)")) {
				continue;
			}
			for (Effective<String> path : CibView.parameters(resource).values()) {
				// Debian's server would read this file, but no package has it.
				if (path.value().equals("/etc/my.cnf") && distribution.family() == PackageFamily.DEBIAN
						&& effective(design).manages(ManagedPart.PACKAGES) && Contents.all(effective(design), Raw.class)
								.stream().noneMatch(raw -> path.value().equals(raw.getPath()))) {
					reportSource(Code.FOREIGN_PATH, path.origin(), path.value(), distribution.title(),
							"/etc/mysql/my.cnf");
				}
				instead(distribution, path.value()).ifPresent(local -> reportSource(Code.FOREIGN_PATH,
						path.origin(), path.value(), distribution.title(), local));
			}
		}
	}

	/** Otherwise Valkey starts, and keeps its data on the node's own disk. */
	@Check
	public void valkeyFindsItsData(Cluster design) {
		EffectiveCluster cluster = effective(design);
		if (cluster.servicePrograms().all().stream().noneMatch(used -> used.program().script().equals("valkey"))) {
			return;
		}
		CibTree.view(cluster).resources().stream().map(resource -> CibView.parameters(resource).get("directory"))
				.filter(directory -> directory != null && directory.value().matches("/var/lib/redis/?"))
				.forEach(directory -> reportSource(Code.FOREIGN_PATH, directory.origin(), directory.value(),
						distribution(design).title(), "/var/lib/valkey"));
	}

	@Check
	public void fileHasALocalPath(Raw raw) {
		Distribution distribution = distribution(raw);
		Optional.ofNullable(raw.getPath()).flatMap(path -> instead(distribution, path)).ifPresent(local -> report(
				Code.FOREIGN_PATH, raw, Literals.RAW__PATH, raw.getPath(), distribution.title(), local));
	}

	private static Optional<String> instead(Distribution distribution, String path) {
		if (!distribution.stack().hasSystem()) {
			return Optional.empty();
		}
		List<ForeignPath> foreign = switch (distribution.family()) {
			case EL -> List.of(
					new ForeignPath("/usr/lib/postgresql/.*", distribution.postgresPrograms()),
					new ForeignPath("/(?:etc|var/log)/postgresql/.*", "the data directory"),
					new ForeignPath("/etc/apache2/.*", "/etc/httpd"),
					new ForeignPath("/etc/mysql/.*", "/etc/my.cnf and /etc/my.cnf.d"));
			case DEBIAN -> List.of(
					new ForeignPath("/usr/bin/pg_ctl", distribution.postgresPrograms()),
					new ForeignPath("/etc/httpd/.*", "/etc/apache2"),
					new ForeignPath("/etc/my\\.cnf\\.d/.*", "/etc/mysql"));
		};
		return foreign.stream().filter(f -> path.matches(f.pattern())).map(ForeignPath::instead).findFirst();
	}

	@Check
	public void pacemaker3SupportsTheCib(Cluster design) {
		if (!StatedVersions.of(effective(design)).pacemakerIsBefore("3")) {
			CibTree.view(effective(design)).root().all().forEach(this::checkSupport);
		}
	}

	private void checkSupport(ConfigElement element) {
		String tag = element.tag();
		DroppedConfig.ofElement(tag).ifPresent(dropped -> reportDropped(dropped, element.origin()));
		List<ConfigElement> rules = element.children("rule");
		DroppedConfig.ofRules(tag, rules.size()).ifPresent(dropped -> reportDropped(dropped, rules.getLast().origin()));
		element.attributes().forEach((name, value) -> DroppedConfig.ofAttribute(tag, name, value.value())
				.ifPresent(dropped -> reportDropped(dropped, value.origin())));
	}

	private void reportDropped(DroppedConfig dropped, Origin origin) {
		reportSource(Code.CONFIG_DROPPED, origin, dropped.what(), dropped.instead());
	}

	private void reportSource(Code code, Origin origin, Object... args) {
		if (origin.element() instanceof ConfigEntry entry) {
			report(code, entry, Literals.CONFIG_ENTRY__KEY, args);
		} else {
			reportOrigin(code, origin, args);
		}
	}

	private Distribution distribution(EObject element) {
		return Distribution.of(effective(element).stack().name());
	}
}
