package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.linux.LvmFilter;
import org.clusterwright.model.stack.linux.LvmSection;

/** lvm.conf of LVM 2.03: lvmlockd for shared volume groups, and a system ID for those that fail over. */
final class LockdConfiguration implements LvmConfiguration {
	private static final String SEARCH = "devices/search_for_devnames";

	private final EffectiveCluster cluster;
	private final LvmSection section;
	private final List<Parameter> parameters = new ArrayList<>();

	LockdConfiguration(EffectiveCluster cluster) {
		this.cluster = cluster;
		this.section = new LvmSection(cluster);
		boolean guestsOnDrbd = cluster.guests().all().stream().anyMatch(g -> !g.replicas().isEmpty());
		if (!usesDevicesFile() && (hasFilter() || guestsOnDrbd || !cluster.volumes().groups().isEmpty())) {
			parameters.add(new Parameter("devices/filter", false, true, filter()));
		}
		if (hasFilter() && hasDevicesFileByDefault()) {
			derive("use-devicesfile", "0", "LVM ignores the filter while it uses a devices file");
		} else if (hasGroupOnDrbd() && hasDevicesFileByDefault() && !usesDevicesFile()) {
			derive("use-devicesfile", "0", "while DRBD is down, LVM would put the backing disk into its devices file");
		}
		if (clustered()) {
			derive("use-lvmlockd", "1", "a volume group is clustered");
		}
		if (cluster.volumes().groups().stream().anyMatch(this::failsOver)) {
			derive("system-id-source", "uname", "a volume group fails over, and its system ID says which node owns it");
		}
		section.addTo(parameters);
		if (hasGroupOnDrbd() && usesDevicesFile() && parameters.stream().noneMatch(p -> p.path().equals(SEARCH))) {
			parameters.add(new Parameter(SEARCH, false, false, Effective.derived(List.of("none"), cluster.design(),
					"while DRBD is down, a search would find the physical volume on the backing disk")));
		}
	}

	/**
	 * The devices file lists a DRBD device by its name alone. While that name is missing, LVM looks for the physical
	 * volume on all other disks and rewrites the entry (device_ids_search in LVM's lib/device/device_id.c).
	 */
	private boolean hasGroupOnDrbd() {
		return cluster.volumes().groups().stream().flatMap(g -> g.physicalVolumes().stream())
				.anyMatch(EffectivePhysicalVolume::isOnDrbd);
	}

	private void derive(String key, String value, String why) {
		Effective<String> effective = section.number(key).orElseGet(() -> Effective.derived(value, cluster.design(), why));
		parameters.add(new Parameter(section.path(key).orElseThrow(), Character.isDigit(value.charAt(0)), false, effective.map(List::of)));
	}

	private boolean hasFilter() {
		return section.design().flatMap(s -> Settings.find(s, "filter")).isPresent();
	}

	private boolean hasDevicesFileByDefault() {
		return cluster.catalog().spec("lvm", "use-devicesfile").flatMap(SettingSpec::defaultText).filter("yes"::equals).isPresent();
	}

	@Override
	public boolean usesDevicesFile() {
		return section.number("use-devicesfile").map(v -> v.value().equals("1"))
				.orElseGet(() -> hasDevicesFileByDefault() && !hasFilter() && !hasGroupOnDrbd());
	}

	@Override
	public List<Parameter> parameters() {
		return List.copyOf(parameters);
	}

	@Override
	public List<Parameter> parameters(EffectiveNode node) {
		return parameters();
	}

	@Override
	public boolean failsOver(EffectiveVolumeGroup group) {
		return !group.local() && !group.clustered().value() && group.nodes().size() > 1;
	}

	@Override
	public boolean activatesEverywhere(EffectiveVolumeGroup group) {
		return false;
	}

	@Override
	public boolean isTagged(EffectiveVolumeGroup group) {
		return false;
	}

	@Override
	public Optional<Effective<List<String>>> volumeList() {
		return parameters.stream().filter(p -> p.path().equals(LvmSection.VOLUME_LIST)).findFirst().map(Parameter::values);
	}

	@Override
	public boolean clustered() {
		return Locking.locksVolumes(cluster);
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
	public String createOptions(EffectiveVolumeGroup group) {
		if (group.clustered().value()) {
			return "--shared ";
		}
		// With lvmlockd, creating any group takes the global lock, which does not exist until a shared group is started.
		return (clustered() ? "--config=global/use_lvmlockd=0 " : "") + (failsOver(group) ? "--setautoactivation=n " : "");
	}
}
