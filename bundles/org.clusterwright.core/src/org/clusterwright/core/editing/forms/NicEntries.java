package org.clusterwright.core.editing.forms;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.NetworkLinks;
import org.clusterwright.core.editing.start.MacTable;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Mac;

/** Asks for the NICs of some nodes: their names, and the MAC addresses that the design lacks. */
final class NicEntries {
	/** With more nodes, the table of MAC addresses is the better place. */
	private static final int MOST_NODES = 3;

	private final String label;
	private final List<String> names;
	private final List<Node> nodes;
	private final Map<Node, String> macs = new LinkedHashMap<>();

	NicEntries(Entries entries, String label, List<String> suggested, List<Node> nodes) {
		this.label = label;
		this.nodes = nodes;
		names = Stream.of(entries.text(label, String.join(", ", suggested), "").split("[\\h,;]+"))
				.filter(name -> !name.isEmpty()).distinct().toList();
		for (Node node : nodes.size() > MOST_NODES ? List.<Node>of() : nodes) {
			List<String> unknown = withoutMac(node);
			if (!unknown.isEmpty()) {
				macs.put(node, entries.optional(macLabel(node), "",
						"Of " + WordList.of(unknown) + " (optional for now)"));
			}
		}
	}

	private static String macLabel(Node node) {
		return "MAC on " + node.getName();
	}

	private List<String> withoutMac(Node node) {
		return names.stream().filter(name -> !EffectiveNic.isNamedBySlot(name)
				&& NetworkLinks.find(node, name).map(Nic::getMac).isEmpty()).toList();
	}

	/** The names, once they are known to be valid and in no bond. */
	List<String> names() {
		Nic sample = DesignFactory.eINSTANCE.createNic();
		for (String name : names) {
			if (!Names.isSafe(sample, name)) {
				throw new RefusedEdit(label + ": '" + name + "' is not the name of a NIC.");
			}
			for (Node node : nodes) {
				NetworkLinks.find(node, name).map(Nic::getBond).ifPresent(bond -> {
					throw new RefusedEdit(label + ": " + name + " of " + node.getName() + " is in " + bond.getName()
							+ ". Enter another name.");
				});
			}
		}
		if (names.isEmpty()) {
			throw new RefusedEdit(label + ": Enter a value.");
		}
		return names;
	}

	/** Gives the NICs the addresses that were entered. */
	void writeMacs() {
		macs.forEach((node, text) -> {
			List<String> unknown = withoutMac(node);
			List<String> found = MacTable.addresses(text);
			if (!text.isEmpty() && found.size() != unknown.size()) {
				throw new RefusedEdit(macLabel(node) + ": Enter one address like 3C:EC:EF:12:34:56 for "
						+ (unknown.size() > 1 ? "each of " : "") + WordList.of(unknown) + ".");
			}
			for (int i = 0; i < found.size(); i++) {
				NetworkLinks.nicOf(node, unknown.get(i)).setMac(Mac.parse(found.get(i)));
			}
		});
	}
}
