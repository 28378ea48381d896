package org.clusterwright.formats.lvm;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.StorageTools;

/**
 * A volume group that several nodes reach and one at a time may use. Later a service sees to that; before, a node that works on the group takes it first, and gives it back,
 * so that the service finds it free wherever it starts.
 */
public final class SoleUse {
	private final EffectiveVolumeGroup group;
	private final boolean tagged;
	private final String tag;
	private final List<String> resources;
	private final boolean alone;

	public SoleUse(EffectiveCluster cluster, EffectiveVolumeGroup group) {
		this.group = group;
		this.tag = tag(group);
		this.tagged = cluster.lvmConfiguration().isTagged(group);
		this.resources = group.physicalVolumes().stream().flatMap(p -> p.resource().stream()).flatMap(r -> cluster.replication().resource(r).stream())
				.filter(r -> !cluster.replication().isDualPrimary(r)).map(r -> ShellWords.quote(r.name().value())).distinct().toList();
		this.alone = !resources.isEmpty() || !group.local() && !group.clustered().value() && group.nodes().size() > 1;
	}

	/** A shell word for the node's name in the cluster: the tag that its volume_list accepts and that rgmanager writes. */
	static String tag(EffectiveVolumeGroup group) {
		String others = group.nodes().stream().filter(n -> !n.uname().value().equals(n.hostName().value()))
				.map(n -> "(" + ShellWords.quote(n.uname().value()) + ") echo " + ShellWords.quote(n.hostName().value()) + " ;; ").collect(Collectors.joining());
		return others.isEmpty() ? "\"$(uname -n)\"" : "\"$(case $(uname -n) in " + others + "(*) uname -n ;; esac)\"";
	}

	/** Whether the group must be taken and given back at all. */
	public boolean isNeeded() {
		return alone;
	}

	/** Whether the other nodes cannot even see the group meanwhile: DRBD lets nobody read a secondary. */
	public boolean isHidden() {
		return !resources.isEmpty();
	}

	/** Before the group is made. */
	public List<String> open() {
		return resources.stream().map(r -> "drbdadm primary " + r).toList();
	}

	/** Before its volumes are used. */
	public List<String> take() {
		List<String> lines = new ArrayList<>(open());
		if (tagged) {
			lines.add("vgchange --addtag " + tag + " " + name());
		}
		if (alone) {
			lines.add("vgchange -ay " + name());
		}
		return lines;
	}

	public List<String> giveBack() {
		List<String> lines = new ArrayList<>();
		if (alone) {
			lines.add("vgchange -an " + name());
		}
		if (tagged) {
			lines.add("vgchange --deltag " + tag + " " + name());
		}
		resources.forEach(r -> lines.add("drbdadm secondary " + r));
		return lines;
	}

	private String name() {
		return ShellWords.quote(group.name().value());
	}

	/** Has the script run itself between taking the groups and giving them back, however it ends. A group that is in use stays as it is: LVM and DRBD refuse to let go of it. Needs {@link ChosenGroups}. */
	public static void during(StepScript script, EffectiveCluster cluster, List<EffectiveVolumeGroup> groups, Origin fixed) {
		List<SoleUse> all = groups.stream().map(g -> new SoleUse(cluster, g)).filter(SoleUse::isNeeded).toList();
		if (all.isEmpty()) {
			return;
		}
		StorageTools tools = cluster.stack().storageTools();
		script.line("# One node at a time may use " + String.join(", ", all.stream().map(u -> ShellWords.comment(u.group.name().value())).toList())
				+ ": this one while the script runs, then the one where the service starts.");
		script.line("if [ -z \"${CLUSTERWRIGHT_HOLDS:-}\" ]; then");
		all.forEach(u -> ChosenGroups.only(script, "\t", u.group, () -> u.take(script, tools, fixed)));
		script.line("\tstatus=0").line("\tCLUSTERWRIGHT_HOLDS=yes sh \"$0\" \"$@\" || status=$?");
		all.forEach(u -> ChosenGroups.only(script, "\t", u.group, () -> u.giveBack(script, fixed)));
		script.line("\ttrap - EXIT").line("\texit \"$status\"").line("fi");
	}

	private void take(StepScript script, StorageTools tools, Origin fixed) {
		for (String resource : resources) {
			script.line("\t\tdrbdadm primary " + resource + " || die \"DRBD resource\" " + resource
					+ " \"cannot become primary here. Start drbd on both of its nodes (" + tools.startDrbd() + "), and stop the service that uses it (" + tools.stopService() + ")\"");
		}
		if (tagged) {
			script.line("\t\tif vgs " + name() + " >/dev/null 2>&1; then");
			script.line("\t\t\towner=$(vgs --noheadings -o vg_tags " + name() + " | tr -d ' ')");
			script.line("\t\t\t[ -z \"$owner\" ] || [ \"$owner\" = " + tag + " ] || die " + name() + " \"has the tag $owner: another node uses it. Stop the service there first (clusvcadm -d SERVICE)\"");
			script.line("\t\t\tvgchange --addtag " + tag + " " + name()).line("\t\tfi");
		}
		script.out().put(fixed, "\t\t! vgs ").put(group.name().origin(), name()).put(fixed, " >/dev/null 2>&1 || vgchange -ay ").put(group.name().origin(), name())
				.line(fixed, "");
	}

	private void giveBack(StepScript script, Origin fixed) {
		script.out().put(fixed, "\t\t! vgs ").put(group.name().origin(), name()).put(fixed, " >/dev/null 2>&1 || " + (tagged ? "{ " : "") + "vgchange -an ").put(group.name().origin(), name())
				.line(fixed, (tagged ? " && vgchange --deltag " + tag + " " + name() + "; }" : "") + " || say \"It is in use here, and stays active.\"");
		resources.forEach(r -> script.line("\t\tdrbdadm secondary " + r + " || say \"It is in use here, and stays primary.\""));
	}
}
