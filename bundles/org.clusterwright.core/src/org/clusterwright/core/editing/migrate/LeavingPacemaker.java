package org.clusterwright.core.editing.migrate;

import java.util.stream.Stream;

import org.clusterwright.core.editing.migrate.MigrationNote.Kind;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** From a Pacemaker stack. */
final class LeavingPacemaker implements Departure {
	private final StackName stack;

	LeavingPacemaker(StackName stack) {
		this.stack = stack;
	}

	@Override
	public void translate(Cluster design, Notes notes) {
		if (Stacks.of(design).versions(Stacks.effective(design)).orElseThrow().corosyncIsBefore("3")) {
			Statements.section(design, "totem").flatMap(totem -> Settings.find(totem, "transport")).ifPresent(transport -> {
				notes.add(Kind.EDIT, transport, "transport", "Removed: in corosync 3 only knet, the default, encrypts and has several links.");
				EcoreUtil.remove(transport);
			});
		}
		Stream.of(ClusterVersions.PACEMAKER_KEY, ClusterVersions.COROSYNC_KEY).flatMap(key -> Settings.find(design, key).stream()).forEach(version -> {
			notes.add(Kind.EDIT, version, version.getKey(), "Removed: the new stack has its own versions.");
			EcoreUtil.remove(version);
		});
	}

	@Override
	public void explain(EffectiveCluster before, EffectiveCluster after, Notes notes) {
		if (before.stack().versions(before).orElseThrow().corosyncIsBefore("3")) {
			notes.add(Kind.CHANGE, before.design(), "corosync", "Corosync 3 uses knet. Its links replace redundant rings, and each node needs a name and a nodeid: "
					+ "remove rrp_mode, bindnetaddr and such 'without' lines from the 'configure corosync' block.");
		}
	}

	/** An unknown system may not have pcs. */
	@Override
	public String disable(EffectiveService service) {
		if (!stack.hasSystem()) {
			return "crm_resource --resource " + ShellWords.quote(service.name().value())
					+ " --meta --set-parameter target-role --parameter-value Stopped && crm_resource --wait";
		}
		return "pcs resource disable " + ShellWords.quote(service.name().value()) + " --wait";
	}
}
