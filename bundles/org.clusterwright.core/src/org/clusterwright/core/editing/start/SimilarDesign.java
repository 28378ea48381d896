package org.clusterwright.core.editing.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Bonding;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Networks;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Size;

/**
 * Answers for a second cluster like an existing one at the same site: the same networks, fence devices and disks, with the next free names, addresses and outlets.
 * What identifies a machine (MAC addresses, WWIDs) and what the wizard does not ask about is not taken.
 */
public final class SimilarDesign {
	private final Map<String, String> answers = new HashMap<>();
	private final Cluster design;
	private final EffectiveCluster cluster;
	private final Set<Address> taken;
	private final int count;

	private SimilarDesign(Cluster design) {
		this.design = design;
		NextFree free = new NextFree(design);
		cluster = free.effective();
		taken = new HashSet<>(free.addresses());
		cluster.nodes().forEach(node -> cluster.networks().all().forEach(n -> cluster.networks().address(node, n).ifPresent(a -> taken.add(a.value()))));
		count = Math.clamp(cluster.nodes().size(), 2, NewDesign.MOST_NODES);
	}

	/** Absent if the text could not be read whole or has no nodes. */
	public static Optional<Map<String, String>> answers(ParsedDesign source) {
		return source.root().filter(r -> source.isWhole() && Statements.first(r, Node.class).isPresent()).map(r -> new SimilarDesign(r).collect());
	}

	private Map<String, String> collect() {
		put("name", NextFree.name(design.getName(), Set.of()));
		put("stack", cluster.stack().name());
		put("domain", cluster.domain().map(Effective::value).orElse(""));
		copyAll(design, "ntp", "ntp");
		copy(design, "timezone", "timezone");
		Statements.section(design, "alerts").ifPresent(alerts -> {
			copyAll(alerts, "mail", "mail");
			copy(alerts, "relay", "relay");
		});
		put("nodes", count);
		Set<String> names = cluster.nodes().stream().map(n -> n.name().value()).collect(Collectors.toSet());
		put("node.1.name", NextFree.hostName(cluster.nodes().getLast().name().value(), names));
		networks();
		fencing();
		storage();
		workload();
		if (cluster.catalog().spec("network", NetworkOwner.KEY).isPresent()
				&& cluster.nodes().stream().allMatch(cluster.hypervisors()::isVirtual)) {
			SimilarMachines.adapt(cluster, answers);
		}
		return Map.copyOf(answers);
	}

	private void put(String id, Object value) {
		if (value != null) {
			answers.put(id, value.toString());
		}
	}

	private void copy(Block block, String key, String id) {
		Settings.text(block, key).ifPresent(v -> put(id, v.value()));
	}

	private void copyAll(Block block, String key, String id) {
		put(id, Settings.list(block, key).stream().map(Effective::value).collect(Collectors.joining(", ")));
	}

	private <T> List<T> all(Class<T> type) {
		List<T> found = new ArrayList<>();
		design.eAllContents().forEachRemaining(e -> Optional.of(e).filter(type::isInstance).map(type::cast).ifPresent(found::add));
		return found;
	}

	private void networks() {
		Networks networks = cluster.networks();
		List<EffectiveNetwork> numbered = networks.all().stream().filter(n -> n.subnet().isPresent()).toList();
		Map<EffectiveNetwork, String> names = new LinkedHashMap<>();
		numbered.stream().min(Comparator.comparing((EffectiveNetwork n) -> networks.gateway(n).isEmpty()).thenComparing(n -> n.design().getRoles().size())).ifPresent(lan -> {
			names.put(lan, NetworkQuestions.LAN);
			put("gateway", networks.gateway(lan).map(g -> g.value().toString()).orElse(""));
			copyAll(lan.design(), "dns", "dns");
		});
		Stream.of(networks.clusterNetwork(), networks.replicationNetwork()).flatMap(Optional::stream).filter(numbered::contains)
				.forEach(n -> names.putIfAbsent(n, names.size() == 1 ? NetworkQuestions.CLUSTER : NetworkQuestions.STORAGE));
		put("networks", Math.max(1, names.size()));
		names.keySet().stream().skip(1).filter(networks::isDirect).map(names::get).reduce((a, b) -> "both").ifPresent(direct -> put("direct", direct));
		numbered.stream().filter(n -> all(Bmc.class).stream().anyMatch(b -> n.subnet().orElseThrow().value().contains(b.getAddress()))).findFirst()
				.map(n -> names.computeIfAbsent(n, k -> NetworkQuestions.MANAGEMENT)).filter(n -> !n.equals(NetworkQuestions.STORAGE)).ifPresent(n -> put("management", n));
		networks.clusterNetwork().ifPresent(n -> put("first-link", names.get(n)));
		put("second-link", networks.withRole(NetworkRole.RING1).map(names::get).orElse("none"));
		Map<String, String> owners = new HashMap<>();
		names.forEach((network, name) -> network(network, name, Optional.ofNullable(owners.putIfAbsent(network.link().value(), name))));
		all(Bonds.class).stream().findFirst().flatMap(b -> Settings.text(b, "mode")).map(Effective::value)
				.ifPresent(mode -> put("bond-mode", mode.matches("[0-6]") ? Bonding.MODES.get(Integer.parseInt(mode)) : mode));
	}

	private void network(EffectiveNetwork network, String name, Optional<String> sharedWith) {
		String id = "net." + name;
		put(id + ".subnet", network.subnet().orElseThrow().value());
		put(id + ".vlan", network.design().getVlan());
		put(id + ".on", sharedWith.orElse(network.design().getBond() == null ? NetworkQuestions.NIC : NetworkQuestions.BOND));
		copy(network.design(), "mtu", id + ".mtu");
		if (cluster.nodes().stream().allMatch(cluster.hypervisors()::isVirtual)) {
			put(id + ".by", NetworkOwner.of(network.design()).word());
		}
		EffectiveNode last = cluster.nodes().getLast();
		cluster.networks().address(last, network).ifPresent(a -> put(id + ".first", NextFree.reserve(a.value(), count, taken)));
		List<EffectiveNic> nics = cluster.hardware().nics(last).stream().filter(n -> n.networks().contains(network)).toList();
		nics.forEach(nic -> put("nic." + name + (nics.indexOf(nic) + 1) + ".name", nic.design().getName()));
		if (network.design().getRoles().contains(NetworkRole.REPLICATION)) {
			nics.forEach(nic -> copy(nic.design(), "speed", "speed"));
		}
	}

	private void fencing() {
		all(Bmc.class).stream().map(Bmc::getAddress).max(Address::compareTo).ifPresent(a -> put("node.1.bmc", NextFree.reserve(a, count, taken)));
		List<FenceDevice> pdus = all(FenceDevice.class).stream().filter(d -> d.getPdu() != null).limit(2).toList();
		put("bmc", "none");
		all(FenceDevice.class).stream().filter(d -> d.getPdu() == null).findFirst().ifPresent(device -> {
			put("bmc", device.getAgent());
			copyUser(device, "bmc-user");
			copy(device, "cipher", "bmc-cipher");
			Settings.text(device, "privlvl").filter(level -> level.value().equalsIgnoreCase("operator")).ifPresent(level -> put("bmc-role", "operator"));
		});
		put("pdus", pdus.size());
		for (int i = 1; i <= pdus.size(); i++) {
			FenceDevice device = pdus.get(i - 1);
			put("pdu." + i + ".name", device.getPdu().getName());
			put("pdu." + i + ".address", device.getPdu().getAddress());
			put("pdu." + i + ".agent", device.getAgent());
			copyUser(device, "pdu." + i + ".user");
			OptionalLong highest = all(Psu.class).stream().filter(p -> p.getPdu() == device.getPdu() && p.getOutlet() != null).mapToLong(Psu::getOutlet).max();
			for (int node = 1; node <= NewDesign.MOST_NODES; node++) {
				// A guessed outlet could be one of the old cluster's.
				put("node." + node + "." + i + ".outlet", highest.isPresent() ? highest.getAsLong() + node : "");
			}
		}
	}

	private void copyUser(FenceDevice device, String id) {
		copy(device, "login", id);
		copy(device, Stacks.fenceWords(design).user(), id);
	}

	private void storage() {
		put("storage", !all(Drbd.class).isEmpty() ? "drbd" : cluster.iscsi().all().isEmpty() ? "san" : "iscsi");
		all(IscsiTarget.class).stream().limit(1).forEach(target -> {
			copy(target, IscsiTargets.IQN, "san-target");
			copyAll(target, IscsiTargets.PORTALS, "portals");
		});
		for (Drbd drbd : all(Drbd.class)) {
			copy(drbd, "rate", "rate");
			copy(drbd, "version", "drbd-version");
		}
		all(Disk.class).reversed().stream().findFirst().ifPresent(disk -> {
			long sector = Objects.requireNonNullElse(disk.getSectorSize(), 512L);
			put("device", disk.getName());
			put("size", disk.getSectors() == null ? disk.getSize() : Size.ofBytes(disk.getSectors() * sector));
			put("sector-size", sector);
			put("label", disk.getLabel());
			Map<String, String> questions = Map.of("/", "root", "/boot", "boot", "/boot/efi", "efi");
			for (Partition partition : Statements.all(disk, Partition.class)) {
				String id = partition.isSwap() ? "swap" : questions.get(String.valueOf(partition.getMountPoint()));
				if (id != null && partition.getAmount() instanceof SizeAmount amount) {
					put(id, amount.getSize());
					put("disk", answers.containsKey("efi") ? "uefi" : "bios");
				}
			}
		});
	}

	private void workload() {
		String started = all(ServiceResource.class).stream().map(r -> r.getType() + " " + r.getName()).collect(Collectors.joining(" "));
		Map<Template, String> signs = new TreeMap<>(Map.of(Template.NFS, "nfs", Template.POSTGRESQL, "postgres|pgsql", Template.MARIADB, "mysql|mariadb",
				Template.APACHE, "apache|httpd", Template.HAPROXY, "haproxy", Template.ISCSI, "iSCSITarget"));
		Template workload = signs.keySet().stream().filter(t -> Pattern.compile(signs.get(t)).matcher(started).find()).findFirst()
				.or(() -> Optional.of(Template.SERVICE).filter(t -> isAddressAndUnit()))
				.orElse(all(GuestDisk.class).stream().anyMatch(d -> d.getResource() != null) ? Template.GUESTS : Template.GFS2);
		Optional<String> arbiter = Statements.section(design, "qdevice").flatMap(s -> Settings.text(s, "host")).map(Effective::value);
		put("workload", workload.id());
		put("template", (arbiter.isPresent() ? Template.QNETD : workload).id());
		arbiter.ifPresent(name -> put("qnetd", all(Host.class).stream().filter(h -> name.equals(h.getName())).map(h -> h.getAddress().toString()).findFirst().orElse(name)));
		cluster.services().floatingAddresses().values().stream().filter(a -> !a.isIpv6()).max(Address::compareTo).ifPresent(a -> put("address", NextFree.reserve(a, 1, taken)));
	}

	private boolean isAddressAndUnit() {
		List<String> types = all(ServiceResource.class).stream().map(ServiceResource::getType).toList();
		return all(GuestDisk.class).isEmpty() && all(Partition.class).isEmpty() && types.contains("ip")
				&& Set.of("ip", "systemd", "script").containsAll(types);
	}
}
