package org.clusterwright.model.stack.rhcs3;

import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.DrbdRaw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.NodeFiles;
import org.clusterwright.model.lines.LineAnchor;
import org.clusterwright.model.stack.linux.AddedCommands;
import org.clusterwright.model.stack.linux.CommandParameters;
import org.clusterwright.model.stack.linux.InterfaceVariables;
import org.clusterwright.model.stack.linux.OwnFiles;
import org.clusterwright.model.stack.linux.RootCommands;
import org.clusterwright.model.stack.linux.StorageGuards;
import org.eclipse.emf.ecore.EObject;

/** The files of a node of EL6. */
final class Files implements NodeFiles {
	private final EffectiveCluster cluster;
	private final ClusterConfRaws raws;

	Files(EffectiveCluster cluster) {
		this.cluster = cluster;
		raws = new ClusterConfRaws(cluster.design());
	}

	@Override
	public Set<String> rawPaths(EObject block) {
		return RawPaths.in(cluster, block);
	}

	@Override
	public boolean canBeWhole(String path) {
		return RawPaths.WHOLE.matcher(path).matches() || OwnFiles.accepts(path);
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
		} else if (OwnFiles.isOwn(raw)) {
			return OwnFiles.rootCommand(raw);
		} else if (DrbdRaw.isForDrbd(raw)) {
			return CommandParameters.inDrbd(raw.getText());
		} else if (ClusterConfRaws.isOurs(raw)) {
			return CommandParameters.inClusterConf(raw.getText());
		} else if (LineAnchor.isOn(raw)) {
			return AddedCommands.first(raw);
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
		return StorageGuards.of(cluster, path);
	}
}
