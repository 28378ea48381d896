package org.clusterwright.apply.walk;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.model.values.Address;

/** The addresses that new network files take from nodes, and those that come in their place. */
public final class AddressMoves {
	private final Map<String, NodeNetwork> before = new LinkedHashMap<>();
	private final Map<String, NodeNetwork> after = new LinkedHashMap<>();

	/** @param files those of all nodes, so that an address that passes from one node to another is seen */
	public AddressMoves(List<FileChange> files) {
		for (String node : FileChange.nodes(files)) {
			List<String> oldTexts = new ArrayList<>();
			List<String> newTexts = new ArrayList<>();
			for (FileChange file : files) {
				if (file.node().equals(node) && file.kind() == FileKind.NETWORK) {
					file.before().ifPresent(oldTexts::add);
					file.after().ifPresent(newTexts::add);
				}
			}
			before.put(node, new NodeNetwork(oldTexts, List.of()));
			after.put(node, new NodeNetwork(newTexts, List.of()));
		}
	}

	/** Each address that the node loses, with its successor if a login can safely move on to one. */
	public Map<Address, Optional<Address>> of(String node) {
		Map<Address, Optional<Address>> moves = new LinkedHashMap<>();
		for (Address old : before.get(node).addresses()) {
			if (!after.get(node).addresses().contains(old)) {
				moves.put(old, successor(node, old).filter(next -> !isExchanged(node, old, next)));
			}
		}
		return moves;
	}

	/** The new address of the same device. If the network has moved to another device, the only new address. */
	private Optional<Address> successor(String node, Address old) {
		List<Address> added = new ArrayList<>(after.get(node).addresses());
		added.removeAll(before.get(node).addresses());
		added.removeIf(address -> address.version() != old.version());
		for (Address address : added) {
			if (after.get(node).device(address).equals(before.get(node).device(old))) {
				return Optional.of(address);
			}
		}
		return added.size() == 1 ? Optional.of(added.getFirst()) : Optional.empty();
	}

	/** A login that tries both addresses could then end up on another node. */
	private boolean isExchanged(String node, Address old, Address next) {
		for (String other : before.keySet()) {
			if (!other.equals(node)
					&& (after.get(other).addresses().contains(old) || before.get(other).addresses().contains(next))) {
				return true;
			}
		}
		return false;
	}
}
