package org.clusterwright.apply.walk;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.model.values.Address;

/** The addresses that new network files take from nodes, and those that come in their place. */
public final class AddressMoves {
	private final Map<String, NodeNetwork> before = new LinkedHashMap<>();
	private final Map<String, NodeNetwork> after = new LinkedHashMap<>();

	/**
	 * @param files   those of all nodes, so that an address that passes from one node to another is seen
	 * @param running the version of a file with which its node may have booted
	 */
	public AddressMoves(List<FileChange> files, Function<FileChange, Optional<String>> running) {
		for (String node : FileChange.nodes(files)) {
			List<String> oldTexts = new ArrayList<>();
			List<String> newTexts = new ArrayList<>();
			for (FileChange file : files) {
				if (file.node().equals(node) && file.kind() == FileKind.NETWORK) {
					running.apply(file).ifPresent(oldTexts::add);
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
		for (Address old : only(before.get(node), after.get(node))) {
			moves.put(old, successor(node, old).filter(next -> !isExchanged(node, old, next)));
		}
		return moves;
	}

	private static List<Address> only(NodeNetwork one, NodeNetwork other) {
		List<Address> addresses = new ArrayList<>(one.addresses());
		addresses.removeAll(other.addresses());
		return addresses;
	}

	/** It is clear only if the node, or else the address's device, loses one address and gains one. */
	private Optional<Address> successor(String node, Address old) {
		List<Address> lost = only(before.get(node), after.get(node));
		List<Address> gained = only(after.get(node), before.get(node));
		lost.removeIf(address -> address.version() != old.version());
		gained.removeIf(address -> address.version() != old.version());
		if (lost.size() > 1 || gained.size() > 1) {
			String device = before.get(node).device(old);
			lost.removeIf(address -> !before.get(node).device(address).equals(device));
			gained.removeIf(address -> !after.get(node).device(address).equals(device));
		}
		return lost.size() == 1 && gained.size() == 1 ? Optional.of(gained.getFirst()) : Optional.empty();
	}

	/** The other node would then answer at one of the two. */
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
