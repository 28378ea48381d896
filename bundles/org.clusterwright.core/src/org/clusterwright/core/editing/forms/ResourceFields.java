package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.ResourceRows;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.EffectiveCluster;

/**
 * Chooses the parameters of a resource or fence device that get a field of their own: those that it needs, those that
 * are usual for it, and those that it sets. The others are left to a table.
 */
public final class ResourceFields {
	/** Beyond this many fields, a parameter that is merely set stays in the table. */
	private static final int MOST_FIELDS = 10;
	private static final Set<String> PARAMETER_SECTIONS = Set.of("", "params", "option");
	private static final List<String> FENCE_LABELS = List.of("Agent", "Address", "User", "Password", "SNMP community");
	private static final Map<String, String> TIMES = Map.of(
			"start-timeout", "Start timeout", "op start.timeout", "Start timeout",
			"stop-timeout", "Stop timeout", "op stop.timeout", "Stop timeout",
			"monitor-interval", "Check every", "op monitor.interval", "Check every");
	/** Only the names that would not read well as they are. */
	private static final Map<String, String> LABELS = Map.ofEntries(
			label("ip", "Address"), label("ipaddr", "Address"), label("cidr-netmask", "Prefix length"),
			label("nic", "Interface"), label("monitor-link", "Watch the link"),
			label("username", "User"), label("login", "User"), label("passwd", "Password"),
			label("community", "SNMP community"), label("lanplus", "IPMI 2.0 (lanplus)"), label("ipport", "TCP port"),
			label("ssl", "SSL"), label("ssh", "SSH"), label("pcmk-host-list", "Fences nodes"),
			label("pcmk-host-map", "Plugs of nodes"), label("pcmk-delay-max", "Random delay"),
			label("mountpoint", "Mount point"), label("fstype", "File system type"), label("fsid", "File system ID"),
			label("clientspec", "Clients"), label("nfs-shared-infodir", "State directory"),
			label("pgdata", "Data directory"), label("datadir", "Data directory"), label("configfile", "Config file"),
			label("vg-name", "Volume group"), label("vgname", "Volume group"), label("lv-name", "Logical volume"),
			label("lvname", "Logical volume"), label("drbd-resource", "DRBD resource"), label("iqn", "IQN"),
			label("target-iqn", "Target IQN"), label("lun", "LUN"));

	private final Block resource;
	private final List<ParameterRow> rows;
	private final boolean namesAgent;

	public ResourceFields(EffectiveCluster cluster, Block resource) {
		this.resource = resource;
		rows = ResourceRows.all(cluster, resource);
		namesAgent = ResourceRows.pacemakerAgent(cluster, resource).isPresent();
	}

	private static Map.Entry<String, String> label(String key, String label) {
		return Map.entry(key, label);
	}

	public Block resource() {
		return resource;
	}

	public List<ParameterRow> rows() {
		return rows;
	}

	public Optional<ParameterRow> row(String id) {
		return rows.stream().filter(row -> row.id().equals(id)).findFirst();
	}

	/** What the field of a row is called, without a colon. */
	public static String label(ParameterRow row) {
		if (TIMES.containsKey(row.id())) {
			return TIMES.get(row.id());
		}
		String key = row.key().replace('_', '-');
		String words = key.replace('-', ' ');
		String plain = words.isEmpty() ? "" : Character.toUpperCase(words.charAt(0)) + words.substring(1);
		return LABELS.getOrDefault(key, plain);
	}

	/** The fields of a form that has just been opened, from the top down. */
	public List<ParameterRow> fields() {
		Set<String> set = new HashSet<>();
		int room = MOST_FIELDS - fields(set).size();
		for (ParameterRow row : rows) {
			if (set.size() < room && isParameter(row) && isWritten(row) && !isEssential(row)) {
				set.add(row.id());
			}
		}
		return fields(set);
	}

	/** The needed and usual rows and those with the given IDs, from the top down. No two have the same label. */
	public List<ParameterRow> fields(Set<String> further) {
		List<ParameterRow> fields = new ArrayList<>();
		Set<String> labels = new HashSet<>();
		// Of a parameter's old and new name, the one that the design uses gets the field.
		for (ParameterRow row : rows.stream().sorted(Comparator.comparing(one -> !isWritten(one))).toList()) {
			if ((isEssential(row) || further.contains(row.id())) && labels.add(label(row))) {
				fields.add(row);
			}
		}
		fields.sort(Comparator.comparingInt(this::rank).thenComparingInt(rows::indexOf));
		return fields;
	}

	private int rank(ParameterRow row) {
		if (isFenceDevice() && FENCE_LABELS.contains(label(row))) {
			return FENCE_LABELS.indexOf(label(row));
		}
		return FENCE_LABELS.size() + (TIMES.containsKey(row.id()) ? 1 : 0);
	}

	private boolean isEssential(ParameterRow row) {
		if (TIMES.containsKey(row.id())) {
			return !isFenceDevice();
		}
		return isParameter(row) && (row.common() || isFenceDevice() && FENCE_LABELS.contains(label(row)));
	}

	private boolean isParameter(ParameterRow row) {
		return PARAMETER_SECTIONS.contains(row.section()) && !row.key().equals("monitor-timeout")
				&& !isKind(row) && !isName(row);
	}

	private boolean isFenceDevice() {
		return resource instanceof FenceDevice
				|| resource instanceof ResourceStatement stated && FormArea.isFenceDevice(stated);
	}

	private boolean isWritten(ParameterRow row) {
		return row.property().written(resource).isPresent();
	}

	/** The design's word for the kind of resource, such as fs, matters little once the form names the agent. */
	private boolean isKind(ParameterRow row) {
		return namesAgent && row.id().equals("agent");
	}

	/** Whether the field of the resource's name shows the row's value. */
	public boolean isName(ParameterRow row) {
		return resource instanceof ServiceResource && switch (FormFields.nameLabel(resource)) {
			case "Unit" -> row.id().equals("unit");
			case "DRBD resource" -> row.id().equals("resource");
			default -> false;
		};
	}

	/** All rows, for the table. Only those that the design sets are common, and so in view at once. */
	public List<ParameterRow> table() {
		List<ParameterRow> table = new ArrayList<>();
		for (ParameterRow row : rows) {
			if (isKind(row)) {
				table.add(new ParameterRow("", "kind", row.property(), false));
			} else {
				table.add(new ParameterRow(row.section(), row.key(), row.property(), isWritten(row)));
			}
		}
		return table;
	}
}
