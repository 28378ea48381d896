package org.clusterwright.dsl.validation;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.EffectiveNode;
import org.eclipse.emf.ecore.EClass;

/** The field's words for the classes of the model, for messages. */
public final class Wording {
	private static final Pattern NEXT_WORD = Pattern.compile("(?<=[a-z])(?=[A-Z])");

	private Wording() {
	}

	/** "a", "a and b", "a, b and c". */
	public static String list(Collection<?> things) {
		List<String> words = things.stream().map(String::valueOf).toList();
		return words.size() < 2 ? String.join("", words) : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.get(words.size() - 1);
	}

	/** The nodes' names, each once. */
	public static String nodes(Collection<EffectiveNode> nodes) {
		return list(nodes.stream().map(n -> n.name().value()).distinct().toList());
	}

	/** "fence device" for FenceDevice, "DRBD resource" for DrbdResource. */
	public static String kind(EClass type) {
		return switch (type.getName()) {
			case "Bmc" -> "BMC";
			case "Nic" -> "NIC";
			case "Pdu" -> "PDU";
			case "Psu" -> "PSU";
			case "DrbdResource" -> "DRBD resource";
			case "DrbdPeer" -> "DRBD peer";
			case "DrbdVolume" -> "DRBD volume";
			case "Setting" -> "parameter";
			case "VmService" -> "vm";
			default -> NEXT_WORD.matcher(type.getName()).replaceAll(" ").toLowerCase(Locale.ROOT);
		};
	}
}
