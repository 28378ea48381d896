package org.clusterwright.model.effective;

import java.util.Optional;
import org.clusterwright.model.design.Block;

/**
 * A network interface of a node as the operating system knows it. {@code title} says in words what it is. {@code network} is the one whose address
 * it holds; {@code bridge} is the bridge it is put into. {@code mtu} is in bytes.
 * {@code design} is the statement that makes it: a NIC, a block of bonds, or the network of a VLAN or bridge.
 */
public record EffectiveInterface(Kind kind, Effective<String> device, Effective<String> title, Optional<EffectiveNic> nic, Optional<EffectiveBond> bond,
		Optional<EffectiveNetwork> network, Optional<Effective<String>> bridge, Optional<Effective<Long>> mtu, Block design) {
	public enum Kind {
		NIC, BOND, VLAN, BRIDGE
	}

	/** The block with the parameters of this interface's own file; a bridge need not have one. */
	public Optional<? extends Block> parameters() {
		return kind == Kind.BRIDGE ? Statements.section(design, "bridge") : Optional.of(design);
	}

	/** What the names of its files end in: the device name, unless the design says otherwise. */
	public String fileSuffix() {
		return parameters().flatMap(b -> Settings.text(b, "file-suffix")).orElse(device).value();
	}
}
