package org.clusterwright.apply.drift;

import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.SbdSettings;

/** Writes a node's SBD settings into a design. Its file and its disks share the timeout, so they are taken together. */
final class SbdAdoption {
	private SbdAdoption() {
	}

	static boolean takes(EffectiveCluster cluster, String path) {
		return SbdSettings.FILES.contains(path) && SbdSettings.of(cluster).section().isPresent();
	}

	static Optional<String> text(ClusterLanguage language, String design, SbdState node) {
		return new ClusterEditor(language).edit(design, root -> take(root, node)) instanceof EditResult.Edited edited
				? Optional.of(Replacement.apply(design, edited.replacements())) : Optional.empty();
	}

	private static void take(Cluster design, SbdState node) {
		Section section = Parameters.section(design, SbdSettings.SECTION);
		// Each value may derive the next ones.
		Supplier<SbdSettings> now = () -> SbdSettings.of(Stacks.effective(design));
		if (now.get().ownsHeaders() && !node.headers().isEmpty()) {
			SbdHeader header = node.headers().getFirst();
			if (now.get().timeout().value() != header.watchdog()) {
				Parameters.set(section, "timeout", header.watchdog() + "s");
			}
			if (now.get().msgwait().value() != header.msgwait()) {
				Parameters.set(section, "msgwait", header.msgwait() + "s");
			}
		}
		for (SbdVariable variable : now.get().variables().keySet()) {
			String value = variable.in(node.file());
			if (!now.get().value(variable).value().equals(value)) {
				Parameters.set(section, variable.key(),
						SbdSettings.words(value).stream().map(Parameters::text).toList());
			}
		}
	}
}
