package org.clusterwright.formats.lvm;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.effective.EffectiveCluster;

/** Edits of the sizes and options of vgcreate and lvcreate in the step that creates the volumes. */
record LvmCommandEdits(EffectiveCluster cluster) {
	List<DesignChange> ways(NativeDiff difference) {
		return difference instanceof NativeDiff.Changed c ? command(c.before()).flatMap(was -> command(c.after()).flatMap(is -> way(was, is))).stream().toList() : List.of();
	}

	/** Neither the order of the options nor the unit of a size counts. */
	static String normalForm(NativeLine line) {
		return command(line).map(c -> new TreeMap<>(c.settings()) + " " + c.operands()).orElse(line.key());
	}

	private static Optional<LvmCommand> command(NativeLine line) {
		return LvmCommand.of(new TableLine(0, line.source()));
	}

	private Optional<DesignChange> way(LvmCommand was, LvmCommand is) {
		String group = was.operands().get(0);
		if (!was.operands().equals(is.operands()) || was.settings().equals(is.settings())) {
			return Optional.empty();
		}
		if (was.createsGroup()) {
			return cluster.volumes().groups().stream().filter(g -> g.name().value().equals(group)).findFirst()
					.map(g -> change(g.design(), is, () -> CommandOptions.update(g.design(), was.settings(), is.settings())));
		}
		Optional<FoundGroup.Volume> old = was.volume();
		return is.volume().filter(now -> old.isPresent() && now.name().text().equals(old.get().name().text())).flatMap(
				now -> cluster.volumes().at("/dev/" + group + "/" + now.name().text()).map(v -> change(v.design(), is, () -> update(v.design(), old.get(), now))));
	}

	private static void update(LogicalVolume volume, FoundGroup.Volume was, FoundGroup.Volume is) {
		if (!was.size().equals(is.size())) {
			volume.setAmount(is.amount());
		}
		CommandOptions.update(volume, was.settings(), is.settings());
	}

	private static DesignChange change(Block block, LvmCommand command, Runnable change) {
		return new DesignChange(Reach.HERE, DesignWords.title(block) + ": " + command.line().text(), change);
	}
}
