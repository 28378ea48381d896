package org.clusterwright.formats.lvm;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Edits of the want(...) lines in the patch for lvm.conf. {@code wanted} are the paths that the edited patch sets. */
record LvmPatchEdits(EffectiveCluster cluster, EffectiveNode node, Set<String> wanted) {
	List<DesignChange> ways(NativeDiff difference) {
		return switch (difference) {
			case NativeDiff.Added a -> set(a.after()).toList();
			// If the path was changed, the next round removes the old setting.
			case NativeDiff.Changed c -> set(c.after()).toList();
			case NativeDiff.Removed r -> setting(r.before()).filter(s -> !wanted.contains(s.path())).flatMap(s -> written(s.path()).stream())
					.map(s -> new DesignChange(Reach.HERE, "remove " + DesignWords.title(s), () -> EcoreUtil.remove(s))).toList();
		};
	}

	/** Neither the spacing of a value nor the remark after it counts. */
	static String normalForm(NativeLine line) {
		return setting(line).findFirst().map(s -> s.path() + " = " + s.value()).orElse(line.key());
	}

	private static Stream<LvmSetting> setting(NativeLine line) {
		return LvmSetting.isPatch(line.source()) ? LvmSetting.all(line.source()).stream() : Stream.empty();
	}

	private Stream<DesignChange> set(NativeLine line) {
		return setting(line).filter(LvmSetting::fitsDesign).map(s -> new DesignChange(Reach.HERE, "lvm section: " + s.path() + " = " + s.value(), () -> write(s)));
	}

	private void write(LvmSetting edited) {
		Section section = Parameters.section(cluster.design(), LvmConf.SECTION);
		Statement statement = edited.statement(cluster);
		written(edited.path()).filter(old -> old.eClass() != statement.eClass()).ifPresent(EcoreUtil::remove);
		if (statement instanceof Option option) {
			Parameters.option(section, option.getKey(), Parameters.texts(option.getValues()));
		} else if (statement instanceof Setting setting) {
			// The design adds each node's own tag. Written down, it would let the other nodes activate this node's groups.
			List<String> values = Parameters.texts(setting.getValues());
			values.remove("@" + node.hostName().value());
			if (!values.isEmpty()) {
				Parameters.set(section, setting.getKey(), values.stream().map(Parameters::text).toList());
			}
		}
	}

	private Optional<EObject> written(String path) {
		return cluster.lvmConfiguration().parameters().stream().filter(p -> p.path().equals(path) && p.values().isSet()).findFirst().map(p -> p.values().origin().element());
	}
}
