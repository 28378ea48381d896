package org.clusterwright.dsl.validation;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Spelling;
import org.eclipse.emf.ecore.EClass;

/** The field's words for the classes of the model, for messages. */
public final class Wording {
	private static final Pattern NEXT_WORD = Pattern.compile("(?<=[a-z])(?=[A-Z])");
	private static final Map<EClass, String> KINDS = new ConcurrentHashMap<>();

	private Wording() {
	}

	/** "a", "a and b", "a, b and c". */
	public static String list(Collection<?> things) {
		return WordList.of(things);
	}

	/** The nodes' names, each once. */
	public static String nodes(Collection<EffectiveNode> nodes) {
		return list(names(nodes));
	}

	/** The nodes' names, each once, in the order given. */
	public static List<String> names(Collection<EffectiveNode> nodes) {
		return nodes.stream().map(n -> n.name().value()).distinct().toList();
	}

	/** Resources, each given as "TYPE NAME", nested as a design writes them: "start fs a { start ip b }". */
	public static String nested(List<String> resources) {
		return "start " + String.join(" { start ", resources) + " }".repeat(resources.size() - 1);
	}

	/** "fence device" for FenceDevice, "DRBD resource" for DrbdResource. */
	public static String kind(EClass type) {
		return switch (type.getName()) {
			case "Bmc" -> "BMC";
			case "IscsiTarget" -> "iSCSI target";
			case "Nic" -> "NIC";
			case "Pdu" -> "PDU";
			case "Psu" -> "PSU";
			case "DrbdResource" -> "DRBD resource";
			case "DrbdPeer" -> "DRBD peer";
			case "DrbdVolume" -> "DRBD volume";
			case "Setting" -> "parameter";
			case "VmService" -> "vm";
			default -> KINDS.computeIfAbsent(type, t -> NEXT_WORD.matcher(t.getName()).replaceAll(" ").toLowerCase(Locale.ROOT));
		};
	}

	/** What a user calls a kind of block: "totem", "the volume group", "the lvm resource". */
	public static String block(Block block) {
		return switch (block) {
			case Section section -> String.valueOf(section.getName());
			case ServiceResource resource -> "the " + resource.getType() + " resource";
			case ResourceDefinition resource -> "the " + resource.getType() + " resource";
			default -> "the " + kind(block.eClass());
		};
	}

	/** The end of a message that names the nearest of some words; empty if none is near. */
	public static String didYouMean(String written, Collection<String> words) {
		return Spelling.nearest(written, words, 1).stream().findFirst().map(word -> "; did you mean " + word + "?").orElse("");
	}
}
