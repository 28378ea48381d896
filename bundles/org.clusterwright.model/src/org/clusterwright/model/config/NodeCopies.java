package org.clusterwright.model.config;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;

/** The settings in which the nodes' copies of corosync.conf may differ, and the {@code on NODE} blocks that say so. */
public final class NodeCopies {
	public static final String WORD = "on";

	private static final Set<String> LOCAL_SECTIONS = Set.of("logging", "system", "resources", "uidgid", "qb");
	private static final String NODE_ID = "nodeid";
	private static final String BIND_ADDRESS = "bindnetaddr";

	private NodeCopies() {
	}

	static boolean isBlock(ConfigEntry entry) {
		return WORD.equals(entry.getKey()) && entry.eContainer() instanceof Configure block
				&& ConfigFile.COROSYNC.word().equals(block.getName());
	}

	public static List<ConfigEntry> blocks(Cluster design) {
		return ConfigFile.COROSYNC.block(design).stream()
				.flatMap(block -> Statements.all(block, ConfigEntry.class).stream()).filter(NodeCopies::isBlock)
				.toList();
	}

	public static String nodeName(ConfigEntry block) {
		return block.getValues().stream().map(Settings::text).collect(Collectors.joining(", "));
	}

	public static Optional<ConfigEntry> block(Cluster design, EffectiveNode node) {
		return blocks(design).stream().filter(block -> nodeName(block).equals(node.uname().value())).findFirst();
	}

	/** Whether a key, with dots between its sections, concerns only the node that has it. */
	public static boolean isLocal(String key) {
		return LOCAL_SECTIONS.contains(key.replaceFirst("\\..*", "")) || key.equals("totem." + NODE_ID)
				|| key.endsWith("." + BIND_ADDRESS);
	}

	/** Gives {@code tree} the local settings of {@code other}, and returns it. */
	public static ConfigElement takeLocal(ConfigElement tree, ConfigElement other) {
		tree.children().removeIf(section -> LOCAL_SECTIONS.contains(section.tag()));
		other.children().stream().filter(section -> LOCAL_SECTIONS.contains(section.tag()))
				.forEach(tree.children()::add);
		tree.child("totem").ifPresent(totem -> other.child("totem").ifPresent(others -> {
			take(totem, others, NODE_ID);
			for (ConfigElement link : totem.children("interface")) {
				others.children("interface").stream().filter(same -> number(same).equals(number(link))).findFirst()
						.ifPresent(same -> take(link, same, BIND_ADDRESS));
			}
		}));
		return tree;
	}

	private static String number(ConfigElement link) {
		return link.value("linknumber").or(() -> link.value("ringnumber")).orElse("0");
	}

	private static void take(ConfigElement section, ConfigElement other, String key) {
		section.attributes().compute(key, (_, _) -> other.attributes().get(key));
	}
}
