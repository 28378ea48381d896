package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.formats.devices.DeviceImport;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.netplan.NetplanConfig;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.NetplanKeys;
import org.clusterwright.model.netplan.NetplanKeys.Shape;
import org.clusterwright.model.netplan.Yaml;

/**
 * Makes a draft generate exactly the imported entries. A key that the files lack is left out, a simple one that all
 * nodes share becomes an option, and the rest becomes raw text.
 */
final class Remainder {
	/** These identify one machine, and must not spread to nodes whose files are unknown. */
	private static final Pattern OF_ONE_NODE = Pattern.compile("addresses|macaddress|ipv6-address-token|.*hostname");

	/** What one node's files say about a key, but the draft does not generate. */
	private record Missing(Node node, List<NetplanEntry> entries) {
		List<String> meaning() {
			return entries.stream().map(entry -> entry.path() + entry.meaning()).toList();
		}
	}

	private final DesignDraft draft;
	private final List<FoundDevices> nodes;
	private final Map<FoundDevices, List<NetplanEntry>> wanted = new HashMap<>();

	Remainder(DesignDraft draft, List<FoundDevices> nodes) {
		this.draft = draft;
		this.nodes = nodes;
	}

	void keep() {
		// Options and raw text only add to a list, so one with a wrong item has to go first.
		leaveOut(true);
		addOptions();
		addRawText();
		leaveOut(false);
	}

	private NodeEntries generated(EffectiveCluster cluster, FoundDevices node) {
		return new NodeEntries(cluster, cluster.node(node.node()).orElseThrow());
	}

	private void leaveOut(boolean items) {
		EffectiveCluster cluster = draft.effective();
		Map<Block, Set<String>> keys = new LinkedHashMap<>();
		for (FoundDevices node : nodes) {
			NodeEntries made = generated(cluster, node);
			made.traced().config().all().stream().filter(entry -> entry.isItem() == items && !entry.key().isEmpty())
					.filter(entry -> items ? !node.config().has(entry) : node.config().at(entry.path()).isEmpty())
					.forEach(entry -> made.device(entry.device()).ifPresent(device -> keys
							.computeIfAbsent(DeviceImport.block(device), _ -> new LinkedHashSet<>()).add(entry.key())));
		}
		keys.forEach((block, own) -> {
			Settings.list(block, "leave-out").stream().map(Effective::value).forEach(own::add);
			Parameters.set(block, "leave-out", own.stream().map(Parameters::text).toList());
		});
		if (!items && !keys.isEmpty()) {
			// What is left out for one node may be needed by another.
			addRawText();
		}
	}

	private List<NetplanEntry> missing(FoundDevices node, NodeEntries made) {
		return wanted.computeIfAbsent(node, this::withPlaceholders).stream()
				.filter(entry -> !made.traced().config().has(entry)).toList();
	}

	private List<NetplanEntry> withPlaceholders(FoundDevices node) {
		return node.config().all().stream().map(entry -> entry.withSecrets((key, value) -> Settings
				.text(draft.value("password", value, entry.device().getLast() + "_" + key)))).toList();
	}

	private void addOptions() {
		EffectiveCluster cluster = draft.effective();
		Map<List<Object>, List<Missing>> byKey = new LinkedHashMap<>();
		Map<List<Object>, EffectiveInterface> devices = new LinkedHashMap<>();
		for (FoundDevices node : nodes) {
			NodeEntries made = generated(cluster, node);
			missing(node, made).stream()
					.collect(Collectors.groupingBy(NetplanEntry::path, LinkedHashMap::new, Collectors.toList()))
					.forEach((path, own) -> made.device(own.getFirst().device()).ifPresent(device -> {
						List<Object> key = List.of(device.design(), device.kind(), path);
						devices.put(key, device);
						byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Missing(node.node(), own));
					}));
		}
		byKey.forEach((key, found) -> {
			EffectiveInterface device = devices.get(key);
			List<NetplanEntry> entries = found.getFirst().entries();
			if (device.kind() == Kind.NIC || isShared(found)
					&& (isComplete() || !OF_ONE_NODE.matcher(entries.getFirst().key()).matches())) {
				optionValues(cluster, device, entries).ifPresent(values -> Parameters.option(
						DeviceImport.block(device), entries.getFirst().key(), values));
			}
		});
	}

	private boolean isShared(List<Missing> found) {
		return found.size() == nodes.size() && found.stream().map(Missing::meaning).distinct().count() == 1;
	}

	private boolean isComplete() {
		return nodes.size() > 1 && nodes.size() == draft.effective().nodes().size();
	}

	/** The values of an option that generates these entries of one key, if an option can. */
	static Optional<List<String>> optionValues(EffectiveCluster cluster, EffectiveInterface device,
			List<NetplanEntry> entries) {
		NetplanEntry first = entries.getFirst();
		Shape shape = NetplanKeys.shape(first.path()).orElse(Shape.MAPPING);
		List<Yaml> parts = shape == Shape.LIST && first.value() instanceof Yaml.Items list ? list.items()
				: entries.stream().map(NetplanEntry::value).toList();
		List<String> values = parts.stream().flatMap(part -> part.text().stream()).toList();
		// The options of a bridged network go to its bridge, not to the VLAN below it.
		boolean fits = values.size() == parts.size() && !(device.kind() == Kind.VLAN && device.bridge().isPresent())
				&& NetplanConfig.path(first.device(), first.key()).equals(first.path())
				&& NetplanDevice.isOption(first.path().getFirst(), first.key())
				&& !(device.kind() == Kind.VLAN && NetplanDevice.isAddressPattern(device.design(), first.key()))
				&& cluster.files().isInterfaceVariable(first.key(), "value")
				&& values.stream().allMatch(value -> value.matches("[\\w.:/*+-]{1,100}")
						&& !NetplanKeys.isSecret(first.path().getLast(), value));
		return Optional.of(values.isEmpty() ? List.of("none") : values).filter(_ -> fits);
	}

	private void addRawText() {
		EffectiveCluster cluster = draft.effective();
		Map<Optional<String>, List<Missing>> byAnchor = new LinkedHashMap<>();
		for (FoundDevices node : nodes) {
			NodeEntries made = generated(cluster, node);
			missing(node, made).stream()
					.collect(Collectors.groupingBy(entry -> anchor(node, made, entry), LinkedHashMap::new,
							Collectors.toList()))
					.forEach((anchor, own) -> byAnchor.computeIfAbsent(anchor, _ -> new ArrayList<>())
							.add(new Missing(node.node(), own)));
		}
		byAnchor.forEach((anchor, found) -> {
			if (isComplete() && isShared(found)) {
				addRawText(draft.design(), anchor, found.getFirst().entries());
			} else {
				found.forEach(own -> addRawText(own.node(), anchor, own.entries()));
			}
		});
	}

	/** The name of the entry's device in the design. A device that has no keys can only be written with its type. */
	private static Optional<String> anchor(FoundDevices node, NodeEntries made, NetplanEntry entry) {
		return made.device(entry.device()).map(device -> device.device().value())
				.filter(_ -> !entry.key().isEmpty() || node.config().all().stream()
						.anyMatch(other -> other.device().equals(entry.device()) && !other.key().isEmpty()));
	}

	private void addRawText(Block owner, Optional<String> anchor, List<NetplanEntry> entries) {
		String text = YamlPrinter.rawText(entries, anchor.isPresent() ? 2 : 0, draft.design());
		if (!text.isBlank()) {
			// The passwords are placeholders already, and a search for more would damage the quoting.
			draft.raw(owner, NetplanDevice.DIRECTORY, anchor, "").setText(text);
		}
	}
}
