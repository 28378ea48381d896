package org.clusterwright.model.stack.rhcs3;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.NodeFiles;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.stack.linux.CommandParameters;
import org.clusterwright.model.stack.linux.InterfaceVariables;
import org.clusterwright.model.stack.linux.RootCommands;
import org.eclipse.emf.ecore.EObject;

/** The files of a node of EL6. */
final class Files implements NodeFiles {
	private static final String DRBD = "/etc/drbd.d/";

	private final EffectiveCluster cluster;
	private final ClusterConfRaws raws;
	private final List<String> mountPoints;

	Files(EffectiveCluster cluster) {
		this.cluster = cluster;
		raws = new ClusterConfRaws(cluster.design());
		mountPoints = cluster.volumes().all().stream().filter(v -> v.gfs2().isPresent()).flatMap(v -> v.mount().stream()).map(m -> m.point().value()).distinct().toList();
	}

	@Override
	public Set<String> rawPaths(EObject block) {
		return RawPaths.in(cluster, block);
	}

	@Override
	public boolean canBeWhole(String path) {
		return RawPaths.WHOLE.matcher(path).matches();
	}

	@Override
	public boolean isMentioned(String name) {
		return raws.mention(name);
	}

	@Override
	public Optional<String> rootCommand(Raw raw) {
		if (raw.getText() == null) {
			return Optional.empty();
		} else if (raw.eContainer() instanceof Guest) {
			return CommandParameters.inGuest(raw.getText());
		} else if (DrbdRaw.isForDrbd(raw)) {
			return CommandParameters.inDrbd(raw.getText());
		} else if (ClusterConfRaws.isOurs(raw)) {
			return CommandParameters.inClusterConf(raw.getText());
		}
		return raw.getPath() == null ? Optional.empty() : RootCommands.first(raw.getPath(), raw.getText());
	}

	@Override
	public Optional<String> rootCommand(EObject block, String parameter, String value) {
		boolean handler = block instanceof Section section && "handlers".equals(section.getName());
		return handler ? CommandParameters.shell(value) : CommandParameters.command(parameter, value);
	}

	@Override
	public boolean isInterfaceVariable(String name, String value) {
		return InterfaceVariables.isHarmless(name, value);
	}

	@Override
	public Optional<String> guard(String path) {
		if (path.equals(cluster.stack().configuration().path())) {
			return Optional.of("cluster");
		}
		if (path.equals("/etc/drbd.conf") || path.startsWith(DRBD)) {
			return Optional.of(drbd(path));
		}
		if (path.startsWith("/etc/lvm/")) {
			return Optional.of("lvm");
		}
		return mountPoints.stream().filter(p -> path.startsWith(p.endsWith("/") ? p : p + "/")).findFirst().map(p -> "mount:" + p);
	}

	private String drbd(String path) {
		List<ReplicatedResource> inside = cluster.replication().resources().stream().filter(r -> r.file().equals(path)).toList();
		boolean shared = path.equals(DrbdFiles.MAIN) || cluster.replication().design().filter(d -> new DrbdFiles(d).common().equals(path)).isPresent();
		return inside.size() == 1 && !shared ? "drbd:" + inside.get(0).name().value() : "drbd";
	}
}
