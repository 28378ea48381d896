package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.validation.Check;

/** What DRBD 8.4 and 9 add: volumes, more than two hosts, quorum, and handlers that talk to Pacemaker. */
@ForStack(family = StackFamily.PACEMAKER)
public class DrbdVersionChecks extends DslChecks {
	private static final Pattern SCRIPT = Pattern.compile("crm-(?:un)?fence-peer(?:\\.9)?\\.sh|obliterate[\\w.-]*|rhcs_fence");

	@Check
	public void parameterExistsInThisVersion(Setting setting) {
		if (setting.getKey() != null && EcoreUtil2.getContainerOfType(setting, Drbd.class) != null && setting.eContainer() instanceof Block block
				&& effective(setting).replication().dialect().predates(setting.getKey()) && catalog(block).spec(block, setting.getKey()).isPresent()) {
			report(Code.DRBD_VERSION, setting, Literals.SETTING__KEY, setting.getKey());
		}
	}

	@Check
	public void resourceIsSound(DrbdResource design) {
		EffectiveCluster cluster = effective(design);
		cluster.replication().resource(design).ifPresent(resource -> {
			volumes(resource);
			if (cluster.replication().dialect().hasMesh()) {
				mesh(cluster, resource);
				quorum(cluster.replication(), resource);
			}
		});
	}

	private void volumes(ReplicatedResource resource) {
		Set<Long> numbers = new HashSet<>();
		for (ReplicaVolume volume : resource.volumes()) {
			if (!numbers.add(volume.number()) || volume.number() > 65534) {
				report(Code.BAD_VALUE, volume.design(), Literals.DRBD_VOLUME__NUMBER, Arg.of("parameter", "volume"), "each volume needs its own number, from 0 to 65534");
			}
		}
	}

	private void mesh(EffectiveCluster cluster, ReplicatedResource resource) {
		Map<Long, String> ids = new HashMap<>();
		for (ReplicaHost host : resource.hosts()) {
			String other = ids.putIfAbsent(host.nodeId().value(), host.node().name().value());
			if (other != null) {
				report(Code.DRBD_NODE_ID, resource.design(), Literals.NAMED__NAME, other, host.node().name().value(), host.nodeId().value());
			}
		}
		int peers = resource.volume().copies().size() - 1;
		if (resource.maxPeers().value() < peers) {
			reportValue(Code.BAD_VALUE, Severity.ERROR, resource.maxPeers(), resource.design(), Arg.of("parameter", "max-peers"),
					"resource " + resource.name().value() + " needs at least " + peers);
		}
		cluster.volumes().groups().stream().filter(g -> g.clustered().value() && g.nodes().size() > 2)
				.filter(g -> g.physicalVolumes().stream().anyMatch(p -> p.design().getResource() == resource.design()))
				.forEach(g -> report(Code.DRBD_MANY_PRIMARIES, resource.design(), Literals.NAMED__NAME, g.name().value(), g.nodes().size()));
	}

	private void quorum(Replication replication, ReplicatedResource resource) {
		int hosts = resource.hosts().size();
		String quorum = replication.option(resource, "options", "quorum").orElseThrow().value();
		int needed = switch (quorum) {
			case "majority" -> hosts / 2 + 1;
			case "all" -> hosts;
			default -> quorum.matches("[0-9]{1,2}") ? Integer.parseInt(quorum) : 0;
		};
		if (hosts > 0 && needed >= hosts) {
			reportValue(Code.DRBD_QUORUM, needed > hosts ? Severity.ERROR : Severity.WARNING, resource.name(), resource.design(), resource.name().value(), needed, hosts);
		}
	}

	@Check
	public void handlersSuitTheVersion(Drbd drbd) {
		Replication replication = effective(drbd).replication();
		if (replication.design().orElse(null) != drbd) {
			return;
		}
		List<String> names = replication.dialect().handlers();
		List<String> scripts = names.stream().map(n -> replication.defaultHandler(n).orElseThrow()).toList();
		Stream.concat(Stream.of(replication.common()), replication.resources().stream().map(ReplicatedResource::options)).flatMap(o -> o.in("handlers").stream())
				.forEach(h -> SCRIPT.matcher(h.text().value()).results().map(MatchResult::group).filter(s -> scripts.stream().noneMatch(own -> own.endsWith(s))).limit(1)
						.forEach(s -> reportValue(Code.DRBD_HANDLER, Severity.ERROR, h.text(), drbd, Arg.of("handler", h.name()), s + " does not work with DRBD "
								+ replication.dialect().version() + " and Pacemaker; use " + scripts.get(s.contains("unfence") ? 1 : 0))));
		replication.resources().stream().filter(r -> runs(replication, r, "fence-peer", "crm-fence-peer"))
				.filter(r -> Stream.of("unfence-peer", "after-resync-target").noneMatch(h -> runs(replication, r, h, "crm-unfence-peer")))
				.forEach(r -> report(Code.DRBD_NEVER_UNFENCED, r.design(), Literals.NAMED__NAME, r.name().value(), scripts.getLast(), names.getLast()));
	}

	@Check
	public void packagedFencePeerIsWrapped(Drbd drbd) {
		EffectiveCluster cluster = effective(drbd);
		Replication replication = cluster.replication();
		if (replication.design().orElse(null) != drbd || !cluster.stack().wrapsFencePeer()) {
			return;
		}
		String packaged = replication.dialect().packagedFencePeer().orElseThrow();
		// /lib is a link to /usr/lib.
		String withoutUsr = packaged.substring("/usr".length());
		Stream.concat(Stream.of(replication.common()), replication.resources().stream().map(r -> r.options()))
				.flatMap(options -> options.find("handlers", "fence-peer").stream())
				.filter(handler -> handler.text().value().contains(withoutUsr))
				.forEach(handler -> reportValue(Code.FENCE_PEER_UNWRAPPED, Severity.WARNING, handler.text(), drbd,
						cluster.stack().programs().system(), packaged, replication.fencePeer()));
	}

	private static boolean runs(Replication replication, ReplicatedResource resource, String handler, String script) {
		return replication.option(resource, "handlers", handler).filter(h -> h.value().contains(script)).isPresent();
	}
}
