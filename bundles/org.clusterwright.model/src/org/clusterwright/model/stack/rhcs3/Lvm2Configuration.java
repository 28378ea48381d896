package org.clusterwright.model.stack.rhcs3;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.stack.linux.LvmFilter;
import org.clusterwright.model.stack.linux.LvmSection;

/** lvm.conf of LVM 2.02 as EL6 has it, with clvmd, and rgmanager's lvm.sh for groups that move. */
final class Lvm2Configuration implements LvmConfiguration {
	private static final String VOLUME_LIST = LvmSection.VOLUME_LIST;

	private final EffectiveCluster cluster;
	private final LvmSection section;
	private final List<Parameter> parameters = new ArrayList<>();

	Lvm2Configuration(EffectiveCluster cluster) {
		this.cluster = cluster;
		this.section = new LvmSection(cluster);
		if (section.design().isEmpty() && cluster.volumes().groups().isEmpty()) {
			return;
		}
		parameters.add(new Parameter("devices/filter", false, true, filter()));
		parameters.add(new Parameter("global/locking_type", true, false, lockingType().map(List::of)));
		if (clustered() || section.number("fallback-to-local-locking").isPresent()) {
			Effective<String> fallback = section.number("fallback-to-local-locking")
					.orElseGet(() -> Effective.derived("0", cluster.design(), "a node outside the cluster must not touch clustered volume groups"));
			parameters.add(new Parameter("global/fallback_to_local_locking", true, false, fallback.map(List::of)));
		}
		section.addTo(parameters);
	}

	@Override
	public List<Parameter> parameters() {
		return List.copyOf(parameters);
	}

	@Override
	public List<Parameter> parameters(EffectiveNode node) {
		if (cluster.volumes().groups().stream().noneMatch(this::failsOver)) {
			return parameters();
		}
		List<Parameter> all = new ArrayList<>(parameters);
		all.removeIf(p -> p.path().equals(VOLUME_LIST));
		all.add(new Parameter(VOLUME_LIST, false, true, volumeList(node)));
		return List.copyOf(all);
	}

	/** Whether rgmanager's lvm.sh moves the group from node to node, with a tag that says whose it is. A clustered group needs no tag. */
	@Override
	public boolean failsOver(EffectiveVolumeGroup group) {
		return !group.local() && !group.clustered().value() && cluster.services().all().stream().flatMap(s -> s.all().stream()).map(cluster.services()::definition)
				.anyMatch(r -> r.type().equals("lvm") && r.parameter("vg-name").filter(p -> p.value().value().equals(group.name().value())).isPresent());
	}

	@Override
	public Optional<Effective<List<String>>> volumeList() {
		return parameters.stream().filter(p -> p.path().equals(VOLUME_LIST)).findFirst().map(Parameter::values);
	}

	/** lvm.sh wants the node's own name in it as a tag, and not the group that it moves. */
	private Effective<List<String>> volumeList(EffectiveNode node) {
		List<String> list = new ArrayList<>();
		volumeList().ifPresentOrElse(w -> list.addAll(w.value()),
				() -> cluster.volumes().groups().stream().filter(g -> !failsOver(g) && g.nodes().contains(node)).forEach(g -> list.add(g.name().value())));
		String tag = "@" + node.hostName().value();
		if (!list.contains(tag)) {
			list.add(tag);
		}
		return Effective.derived(List.copyOf(list), cluster.design(), "the node's own groups, and those that rgmanager has tagged with its name", node.hostName().origin());
	}

	/** Whether a volume group is shared through clvmd. */
	@Override
	public boolean clustered() {
		return cluster.volumes().groups().stream().anyMatch(g -> g.clustered().value());
	}

	/** global/locking_type: 3 is clvmd's. */
	private Effective<String> lockingType() {
		return section.number("locking-type").orElseGet(() -> clustered() ? Effective.derived("3", cluster.design(), "a volume group is clustered, so clvmd locks for all nodes")
				: Effective.derived("1", cluster.design(), "no volume group is clustered, so locking is local"));
	}

	@Override
	public Optional<String> path(String key) {
		return section.path(key);
	}

	@Override
	public Effective<List<String>> filter() {
		return new LvmFilter(cluster, section.design()).filter();
	}

	@Override
	public boolean filterIsClosed() {
		return new LvmFilter(cluster, section.design()).filterIsClosed();
	}

	@Override
	public boolean activatesEverywhere(EffectiveVolumeGroup group) {
		return group.clustered().value() && group.nodes().size() == cluster.nodes().size();
	}

	@Override
	public boolean isTagged(EffectiveVolumeGroup group) {
		return failsOver(group);
	}

	@Override
	public boolean usesDevicesFile() {
		return false;
	}

	@Override
	public String createOptions(EffectiveVolumeGroup group) {
		return group.clustered().value() ? "-c y " : "-c n ";
	}
}
