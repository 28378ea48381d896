package org.clusterwright.formats.lvm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.formats.NativeToken;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.PercentAmount;
import org.clusterwright.model.design.PercentBase;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.values.Percent;
import org.clusterwright.model.values.Size;

/**
 * A volume group as a file describes it.
 *
 * @param version  the sequence number of its metadata
 * @param settings parameters of the design, in its spelling
 */
record FoundGroup(NativeToken name, long version, List<String> devices, Map<String, String> settings, List<Volume> volumes) {
	static final String CLUSTERED = "clustered";

	/** {@code size} is as in a design (10GiB) or a share as for lvcreate (50%VG). {@code type} is LVM's segment type, unless that is plain. */
	record Volume(NativeToken name, String size, Map<String, String> settings, Optional<String> type) {
		/** Snapshots and thin volumes live inside others. */
		boolean hasOwnSpace() {
			return type.filter(t -> t.equals("snapshot") || t.equals("thin")).isEmpty();
		}

		Amount amount() {
			if (size.equals("100%FREE")) {
				return DesignFactory.eINSTANCE.createRestAmount();
			}
			if (size.contains("%")) {
				PercentAmount share = DesignFactory.eINSTANCE.createPercentAmount();
				share.setPercent(Percent.parse(size.substring(0, size.indexOf('%') + 1)));
				share.setBase(size.endsWith("VG") ? PercentBase.GROUP : PercentBase.FREE);
				return share;
			}
			SizeAmount amount = DesignFactory.eINSTANCE.createSizeAmount();
			amount.setSize(Size.parse(size));
			return amount;
		}
	}

	List<NativeFact> facts() {
		List<NativeFact> facts = new ArrayList<>();
		String group = "volume group " + name.text() + " ";
		facts.add(fact(name, group + "devices", String.join(" ", devices)));
		settings.forEach((key, value) -> facts.add(fact(name, group + key, value)));
		for (Volume volume : volumes) {
			String prefix = "volume " + name.text() + "/" + volume.name.text() + " ";
			facts.add(fact(volume.name, prefix + "size", volume.size));
			volume.settings.forEach((key, value) -> facts.add(fact(volume.name, prefix + key, value)));
			volume.type.ifPresent(type -> facts.add(fact(volume.name, prefix + "type", type)));
		}
		return facts;
	}

	private static NativeFact fact(NativeToken at, String key, String value) {
		return new NativeFact(key, value, at.offset(), at.text().length());
	}
}
