package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.ServerFiles;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Companions;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Whether a service finds its data after a failover. */
public class ServiceDataChecks extends DslChecks {
	/** A container takes these from the node that it runs on. */
	private static final String OF_THE_NODE = "/(dev|etc|lib|proc|run|sys|tmp|usr|var/log|var/run)(/.*)?";

	@Check
	public void dataMovesWithItsService(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveService service : cluster.services().all()) {
			List<EffectiveResource> resources = service.all().stream().map(cluster.services()::definition).toList();
			List<String> own = resources.stream().flatMap(r -> r.parameter("mountpoint").stream())
					.map(p -> p.value().value()).toList();
			// A service that mounts nothing gets its data in a way that the design does not show.
			if (own.isEmpty() || service.nodes().size() < 2) {
				continue;
			}
			Stream<String> shared = cluster.volumes().all().stream().filter(v -> v.gfs2().isPresent())
					.flatMap(v -> v.mount().stream()).map(m -> m.point().value());
			List<String> mounts = Stream.concat(own.stream(), shared).map(m -> m.replaceFirst("/*$", "/")).toList();
			Stream<Effective<String>> written = resources.stream()
					.filter(r -> r.parameter("fsid").filter(id -> id.value().value().matches("0|root")).isEmpty())
					.flatMap(r -> r.type().equals("nfsexport") ? r.parameter("path").map(Parameter::value).stream()
							: cluster.stack().agentNeeds(cluster, r).stream().flatMap(agent -> kept(cluster, agent)));
			Stream.concat(written, usualData(cluster, service, resources))
					.filter(path -> mounts.stream().noneMatch((path.value() + "/")::startsWith))
					.filter(path -> cluster.services().agents(service).stream()
					.noneMatch(a -> a.provides(path.value())))
					.filter(path -> !isMountedByCompanion(cluster, service, path.value()))
					.forEach(path -> reportOrigin(Code.DATA_STAYS_BEHIND, path.origin(), Arg.of("path", path.value()),
							service.name().value(), Arg.of("mount", own.getFirst())));
		}
	}

	private static Stream<Effective<String>> kept(EffectiveCluster cluster, AgentNeeds agent) {
		Stream<Effective<String>> volumes = ContainerOptions.of(agent).stream().flatMap(one -> one.volumes().stream())
				.filter(volume -> !volume.isReadOnly() && !volume.source().value().matches(OF_THE_NODE))
				.map(ContainerOptions.Volume::source);
		Stream<Effective<String>> configured = agent.dataDirectories().isEmpty() ? Stream.empty()
				: new ServerFiles(cluster, agent).directories().stream();
		return Stream.of(agent.paths("keeps").stream(), agent.dataDirectories().stream().filter(Effective::isSet),
				configured, volumes).flatMap(paths -> paths);
	}

	/** Where the databases keep their data if no resource says otherwise. A configuration of the user's own may. */
	private static Stream<Effective<String>> usualData(EffectiveCluster cluster, EffectiveService service,
			List<EffectiveResource> resources) {
		if (Stream.of("pgdata", "datadir", "config-file")
				.anyMatch(key -> resources.stream().anyMatch(r -> r.parameter(key).isPresent()))
				|| resources.stream().flatMap(r -> r.parameters().stream())
						.anyMatch(p -> p.key().endsWith("-options") && p.value().value().matches(".*(-D|--datadir).*"))
				|| Statements.all(cluster.design(), Raw.class).stream()
						.map(raw -> String.valueOf(raw.getPath()))
						.anyMatch(path -> path.matches(".*(my\\.cnf|mysql|mariadb|postgresql).*"))) {
			return Stream.empty();
		}
		Conventions conventions = cluster.stack().conventions();
		String postgres = conventions.postgresql().parameters()
				.getOrDefault("pgdata", conventions.postgresql().directory() + "/data");
		Map<String, String> usual = Map.of("postgresql", postgres,
				conventions.mariadb().name(), conventions.mariadb().directory());
		return cluster.servicePrograms().of(service).stream().filter(u -> usual.containsKey(u.program().script()))
				.map(u -> new Effective<>(usual.get(u.program().script()), u.origin()));
	}

	private static boolean isMountedByCompanion(EffectiveCluster cluster, EffectiveService service, String path) {
		return cluster.services().all().stream().anyMatch(other -> other.all().stream()
				.flatMap(resource -> cluster.services().definition(resource).parameter("mountpoint").stream())
				.anyMatch(point -> (path + "/").startsWith(point.value().value().replaceFirst("/*$", "/")))
				&& Companions.in(cluster).areTied(service, other));
	}
}
