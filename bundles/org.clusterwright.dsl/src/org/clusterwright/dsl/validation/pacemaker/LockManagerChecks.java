package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.clusterwright.model.text.WordList;
import org.eclipse.xtext.validation.Check;

/** GFS2 and shared volume groups on a distribution that has no lock manager. */
@ForStack(family = StackFamily.PACEMAKER)
public class LockManagerChecks extends DslChecks {
	private static final String ONE_MOUNT = "Use XFS on one node at a time ('fs xfs' and 'start fs'), and share it "
			+ "through NFS if all nodes need it";
	private static final String ONE_OWNER = "Let one service activate the whole group with 'start lvm', or give "
			+ "each guest a DRBD resource of its own";

	@Check
	public void storageNeedsNoLockManager(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Distribution distribution = Distribution.of(cluster.stack().name());
		if (!distribution.has(Trait.NO_LOCK_MANAGER)) {
			return;
		}
		if (!Locking.isImplied(cluster)) {
			checkCib(cluster, distribution);
			return;
		}
		for (EffectiveVolumeGroup group : cluster.volumes().groups()) {
			if (group.clustered().value()) {
				report(group.name(), "The shared volume group '" + group.name().value() + "'", distribution, ONE_OWNER);
			}
		}
		cluster.volumes().all().stream().filter(volume -> volume.gfs2().isPresent()).forEach(volume -> report(
				volume.name(), "GFS2 on '" + volume.name().value() + "'", distribution, ONE_MOUNT));
		cluster.services().defined().stream().filter(resource -> resource.type().equals("clusterfs"))
				.forEach(resource -> report(resource.name(), "The cluster file system '" + resource.name().value()
						+ "'", distribution, ONE_MOUNT));
	}

	/** An imported design has these as plain agents. */
	private void checkCib(EffectiveCluster cluster, Distribution distribution) {
		for (ConfigElement resource : CibTree.view(cluster).resources()) {
			Effective<String> type = resource.attributes().get("type");
			Effective<String> fileSystem = CibView.parameters(resource).get("fstype");
			String agent = CibView.agent(resource);
			if (agent.equals("ocf:heartbeat:lvmlockd")) {
				report(type, "lvmlockd", distribution, ONE_OWNER);
			} else if (agent.equals("ocf:pacemaker:controld")) {
				report(type, "The agent controld", distribution, ONE_MOUNT);
			} else if (fileSystem != null && fileSystem.value().equals("gfs2")) {
				report(fileSystem, "GFS2", distribution, ONE_MOUNT);
			}
		}
	}

	private void report(Effective<String> where, String what, Distribution distribution, String instead) {
		List<StackName> others = Stream.of(Distribution.values()).filter(other -> !other.has(Trait.NO_LOCK_MANAGER))
				.map(Distribution::stack).filter(StackName::hasSystem).toList();
		Object[] args = { what, distribution.title(), instead, WordList.of(others) };
		if (where.origin().element() instanceof ConfigEntry entry) {
			report(Code.NO_LOCK_MANAGER, entry, Literals.CONFIG_ENTRY__KEY, args);
		} else {
			reportOrigin(Code.NO_LOCK_MANAGER, where.origin(), args);
		}
	}
}
