package org.clusterwright.apply.walk;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.state.FirewallRules;
import org.clusterwright.apply.state.HostsFile;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;

/** One node at some point of a plan: its files, and what has been read from them. */
final class WalkedNode {
	/** A host of a DRBD resource. */
	record DrbdEnd(String host, Address address, int port) {
	}

	private static final Pattern DRBD_WORD = Pattern.compile("\\b(?:resource\\s+\"?(?<resource>[^\\s\"{]+)\"?\\s*\\{"
			+ "|on\\s+\"?(?<host>[^\\s\"{]+)\"?\\s*\\{"
			+ "|address\\s+(?:ipv[46]\\s+)?\\[?(?<address>[0-9a-fA-F.:]+?)]?:(?<port>\\d{1,5})\\s*;)");

	private final EffectiveNode designed;
	private final List<Cidr> external;
	private final Map<FileKind, Map<String, String>> disk;
	private final NodeNetwork firstNetwork;
	private final NodeNetwork lastNetwork;
	private NodeNetwork network;
	private Optional<FirewallRules> firewall;
	private HostsFile hosts;
	private Map<String, List<DrbdEnd>> drbd;
	private CmapSettings corosync;
	private HostsFile corosyncHosts;
	private boolean isMember;

	/** As the survey has found it. Of a pending file, the older version counts. */
	WalkedNode(Draft draft, String name) {
		designed = draft.design().node(name).orElseThrow();
		external = new ArrayList<>(externalSubnets(draft.cluster()));
		draft.previous().ifPresent(old -> external.addAll(externalSubnets(old.cluster())));
		disk = new EnumMap<>(FileKind.class);
		SurveyedNode state = draft.node(name);
		state.paths().forEach(path -> put(path, state.activeFile(path)));
		boot();
		firstNetwork = network;
		lastNetwork = new NodeNetwork(draft.design().files(name).stream()
				.filter(file -> FileKind.of(file.pathOnNode()) == FileKind.NETWORK).map(NativeFile::content)
				.map(content -> content.text()).toList(), external);
		isMember = draft.members().contains(name);
	}

	private WalkedNode(WalkedNode beforeReboot) {
		designed = beforeReboot.designed;
		external = beforeReboot.external;
		disk = beforeReboot.disk;
		firstNetwork = beforeReboot.firstNetwork;
		lastNetwork = beforeReboot.lastNetwork;
		drbd = beforeReboot.drbd;
		boot();
	}

	private static List<Cidr> externalSubnets(EffectiveCluster cluster) {
		return cluster.networks().all().stream().filter(network -> NetworkOwner.isExternal(network.design()))
				.flatMap(network -> cluster.subnets().all(network).stream()).map(Effective::value).toList();
	}

	private void put(String path, Optional<String> text) {
		disk.computeIfAbsent(FileKind.of(path), _ -> new TreeMap<>()).compute(path, (_, _) -> text.orElse(null));
	}

	private Map<String, String> files(FileKind kind) {
		return disk.getOrDefault(kind, Map.of());
	}

	void write(String path, Optional<String> text) {
		put(path, text);
		switch (FileKind.of(path)) {
			case HOSTS -> hosts = HostsFile.parse(text.orElse(""));
			case DRBD -> drbd = null;
			default -> {
				// The others take effect only when they are read.
			}
		}
	}

	void read(FileKind kind) {
		switch (kind) {
			case NETWORK -> network = new NodeNetwork(files(kind).values(), external);
			case FIREWALL -> firewall = Optional.of(files(kind)).filter(found -> !found.isEmpty())
					.map(found -> new FirewallRules(found.values()));
			case HOSTS -> hosts = HostsFile.parse(files(kind).getOrDefault(HostsFile.PATH, ""));
			case COROSYNC -> {
				corosync = CmapSettings.parse(files(kind).getOrDefault(CmapSettings.PATH, ""));
				corosyncHosts = hosts;
			}
			default -> {
				// No connection depends on the others.
			}
		}
	}

	void boot() {
		List.of(FileKind.NETWORK, FileKind.FIREWALL, FileKind.HOSTS, FileKind.COROSYNC).forEach(this::read);
	}

	void setMember(boolean runsCluster) {
		isMember = runsCluster;
		read(FileKind.COROSYNC);
	}

	/** A view of this node after a reboot. It shares the disk, and is only to be read. */
	WalkedNode rebooted() {
		return new WalkedNode(this);
	}

	EffectiveNode designed() {
		return designed;
	}

	String name() {
		return designed.name().value();
	}

	boolean isMember() {
		return isMember;
	}

	NodeNetwork network() {
		return network;
	}

	/** Empty if the design does not manage it. */
	Optional<FirewallRules> firewall() {
		return firewall;
	}

	HostsFile hosts() {
		return hosts;
	}

	CmapSettings corosync() {
		return corosync;
	}

	/** corosync looks a name up only when it reads its file. Empty if it is not set, or not in /etc/hosts. */
	Optional<Address> corosyncAddress(String key) {
		return corosyncHosts.resolve(corosync.get(key));
	}

	/** No gateway is trusted to route a subnet that the change gives to the node, or takes from it. */
	boolean reaches(Address target) {
		return network.isNear(target) || network.hasRouteTo(target) || network.hasGateway(target.version())
				&& firstNetwork.source(target).isEmpty() && lastNetwork.source(target).isEmpty();
	}

	/** The hosts of each resource. */
	Map<String, List<DrbdEnd>> drbd() {
		if (drbd == null) {
			drbd = new TreeMap<>();
			files(FileKind.DRBD).values().forEach(this::readDrbd);
		}
		return drbd;
	}

	private void readDrbd(String file) {
		Matcher word = DRBD_WORD.matcher(file.replaceAll("#.*", ""));
		String resource = "";
		String host = "";
		while (word.find()) {
			if (word.group("resource") != null) {
				resource = word.group("resource");
			} else if (word.group("host") != null) {
				host = word.group("host");
			} else {
				Optional<Address> address = AddressOwners.address(word.group("address"));
				if (address.isPresent() && !host.isEmpty() && ValueType.PORTS.accepts(word.group("port"))) {
					drbd.computeIfAbsent(resource, _ -> new ArrayList<>())
							.add(new DrbdEnd(host, address.get(), Integer.parseInt(word.group("port"))));
				}
				host = "";
			}
		}
	}
}
