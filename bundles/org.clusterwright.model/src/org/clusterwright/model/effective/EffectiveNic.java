package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.values.Mac;

/** A NIC of a node. {@code link} is its number in its bond; {@code networks} are those that its bond, or it itself, carries. */
public record EffectiveNic(Nic design, Effective<String> name, Optional<Effective<Mac>> mac, Optional<EffectiveBond> bond, Optional<Effective<Long>> link,
		List<EffectiveNetwork> networks) {
	public EffectiveNic {
		networks = List.copyOf(networks);
	}

	/** Whether biosdevname or systemd takes this name from the card's slot (em1, p2p1, eno1, enp3s0), so that it is stable without a MAC address. */
	public static boolean isNamedBySlot(String name) {
		return name.matches("(?:em|p[0-9]+p)[0-9]+(?:_[0-9]+)?|en(?:[opsPX][0-9]|x[0-9a-f])[0-9a-z]*");
	}
}
