package org.clusterwright.model.connections;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.IpVersion;
import org.eclipse.emf.ecore.EObject;

/** Looks names up in the finished /etc/hosts of each node, raw text included. */
public final class HostsLookup {
	private static final String PATH = "/etc/hosts";

	private final EffectiveCluster cluster;
	private final Map<String, List<Effective<Address>>> generated = new HashMap<>();
	private final Map<Raw, Map<String, List<Effective<Address>>>> raw = new LinkedHashMap<>();

	private HostsLookup(EffectiveCluster cluster) {
		this.cluster = cluster;
		loopback("localhost-names", "127.0.0.1");
		loopback("localhost6-names", "::1");
		cluster.hostNames().groups().stream().flatMap(group -> group.lines().stream())
				.forEach(line -> line.names().forEach(name -> add(generated, name.value(), line.address())));
		Contents.all(cluster, Raw.class).stream().filter(text -> PATH.equals(text.getPath()) && text.getText() != null)
				.forEach(text -> raw.put(text, read(text)));
	}

	public static HostsLookup of(EffectiveCluster cluster) {
		return cluster.theme(HostsLookup.class, () -> new HostsLookup(cluster));
	}

	/** What any node takes a name for: the first address of each IP version that other nodes can reach. */
	public List<Effective<Address>> onAny(Effective<String> name) {
		Map<Address, Effective<Address>> found = new LinkedHashMap<>();
		// Only raw text makes the nodes' files differ.
		for (EffectiveNode node : cluster.nodes().stream().limit(raw.isEmpty() ? 1 : Long.MAX_VALUE).toList()) {
			Set<IpVersion> versions = EnumSet.noneOf(IpVersion.class);
			for (Effective<Address> address : on(node, name)) {
				if (!isLoopback(address.value()) && versions.add(address.value().version())) {
					found.putIfAbsent(address.value(), name.map(_ -> address.value()));
				}
			}
		}
		return List.copyOf(found.values());
	}

	public static boolean isLoopback(Address address) {
		return address.isIpv6() ? address.high() == 0 && address.bits() == 1 : address.bits() >>> 24 == 127;
	}

	/** An address stands for itself. Empty if the file lacks the name, which DNS may have. */
	public List<Effective<Address>> on(EffectiveNode node, Effective<String> name) {
		Optional<Address> numeric = AddressOwners.address(name.value());
		if (numeric.isPresent()) {
			return List.of(name.map(_ -> numeric.get()));
		}
		Raw whole = raw.isEmpty() ? null : WholeTexts.of(cluster, Optional.of(node.design())).get(PATH);
		Stream<Map<String, List<Effective<Address>>>> parts = whole != null ? Stream.of(raw.get(whole))
				: Stream.concat(Stream.of(generated), raw.keySet().stream().filter(t -> isFor(node, t)).map(raw::get));
		String key = name.value().toLowerCase(Locale.ROOT);
		return parts.flatMap(part -> part.getOrDefault(key, List.of()).stream()).toList();
	}

	/** Whether a statement is the node's own, or for all nodes. */
	public static boolean isFor(EffectiveNode node, EObject statement) {
		EObject owner = statement;
		while (owner != null && !(owner instanceof Node)) {
			owner = owner.eContainer();
		}
		return owner == null || owner == node.design();
	}

	private void loopback(String key, String address) {
		Settings.list(cluster.design(), key)
				.forEach(name -> add(generated, name.value(), name.map(_ -> Address.parseAny(address))));
	}

	private static Map<String, List<Effective<Address>>> read(Raw text) {
		Map<String, List<Effective<Address>>> names = new HashMap<>();
		text.getText().lines().map(line -> line.split("#", 2)[0].strip().split("\\s+"))
				.forEach(words -> AddressOwners.address(words[0]).ifPresent(address -> Stream.of(words).skip(1)
						.forEach(name -> add(names, name, Effective.set(address, text, Literals.RAW__PATH)))));
		return names;
	}

	private static void add(Map<String, List<Effective<Address>>> names, String name, Effective<Address> address) {
		names.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> new ArrayList<>()).add(address);
	}
}
