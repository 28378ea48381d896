package org.clusterwright.model.stack.pacemaker;

import java.util.Comparator;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Origin;

/** Writes what means nothing to Pacemaker as pcs does, so that an imported CIB needs few overrides to stay as it is. */
final class PcsStyle {
	static final SettingSpec SETTING = SettingSpec.of(CibStyle.KEY, ValueType.word("plain", "pcs", "crm"),
			"Whose IDs the CIB gets where the design gives none. With pcs, generated pairs and operations are also"
					+ " sorted. An import uses it to keep a CIB as it was", "Clusterwright").orElse("plain");
	static final SettingSpec DEFAULTS = SettingSpec.of(CibStatements.DEFAULTS, ValueType.FLAG,
			"Whether the CIB gets properties, resources for storage, and monitors and bans for fence devices that the"
					+ " design does not ask for. An import says no", "Clusterwright").orElse("yes");

	private PcsStyle() {
	}

	static void apply(CibDraft cib) {
		if (CibStyle.of(cib.cluster.design()) != CibStyle.PCS) {
			return;
		}
		cib.resources.all().filter(e -> e.tag().matches("instance_attributes|meta_attributes|operations"))
				.filter(list -> cib.addsDefaults || !hasWrittenHosts(list)).toList()
				.forEach(list -> list.children().sort(Comparator.comparing(child -> child.value("name").orElse(""))));
		for (ConfigElement constraint : cib.constraints.children()) {
			if (constraint.child("rule").isEmpty()) {
				constraint.set("id", cib.id(CibStyle.PCS.usualId(constraint, cib.constraints)));
			}
		}
	}

	/** Then all parameters of a fence device are in the text, in their order. */
	private static boolean hasWrittenHosts(ConfigElement set) {
		return set.children().stream().anyMatch(pair -> pair.origin() instanceof Origin.Set
				&& pair.value("name").orElse("").matches("pcmk_host_(list|map)"));
	}
}
