package org.clusterwright.model.edit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Plugged;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Cidr;
import org.clusterwright.model.values.Counts;
import org.clusterwright.model.values.Mac;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Numbers, names and addresses that a design does not use yet. Looks at one state of a model; make a new one after a change. */
public final class NextFree {
	private static final long DOCUMENTATION_MACS = 0x00005E005300L;
	private static final long GUEST_MACS = 0x525400000000L;
	/** It lasts while the program runs, since an editor finds a chosen quick fix again by its title. */
	private static final String SEED = UUID.randomUUID().toString();
	/** With two nodes, these are the other one-digit IDs. */
	private static final int SPARE_NODES = 7;
	private static final long MASK_24 = 0xFFFFFFL;
	/** RFC 1918. */
	private static final List<Cidr> PRIVATE = List.of(Cidr.parse("10.0.0.0/8"), Cidr.parse("172.16.0.0/12"), Cidr.parse("192.168.0.0/16"));
	/** The last number in a name, with what stands around it. */
	private static final Pattern NUMBERED = Pattern.compile("(.*\\D|)(\\d{1,9})(\\D*)", Pattern.DOTALL);
	private static final Pattern LETTERED = Pattern.compile(".*[-0-9][a-y]");

	private final Cluster cluster;
	private final EffectiveCluster effective;
	private Set<Mac> macs;
	private Set<Address> addresses;

	public NextFree(Cluster cluster) {
		this.cluster = Objects.requireNonNull(cluster);
		this.effective = Stacks.effective(cluster);
	}

	/** The effective values that this looks at. */
	public EffectiveCluster effective() {
		return effective;
	}

	/** The lowest node id. */
	public long nodeId() {
		return nodeId(null);
	}

	/** The lowest node id that no other node has. */
	public long nodeId(Node of) {
		Set<Long> used = effective.nodes().stream().filter(n -> n.design() != of).map(n -> n.id().value()).collect(Collectors.toSet());
		return first(1, used::contains);
	}

	/** A name like the one given with another number: {@code r1} becomes {@code r2}. */
	public String name(EClass kind, String like) {
		return name(like, names(cluster, kind)::contains);
	}

	/** The names of all things of a kind in the design of an element. */
	public static Set<String> names(EObject anywhere, EClass kind) {
		Set<String> names = new HashSet<>();
		EcoreUtil.getRootContainer(anywhere).eAllContents().forEachRemaining(e -> {
			if (kind.isInstance(e) && e instanceof Named named) {
				names.add(named.getName());
			}
		});
		return names;
	}

	/** The next free name of a series: an-node02 after an-node01. A name without a number gets a 2. */
	public static String name(String like, Predicate<String> used) {
		Matcher numbered = NUMBERED.matcher(like);
		return numbered.matches() ? numbered(numbered.group(1), Long.parseLong(numbered.group(2)) + 1, numbered.group(2).length(), numbered.group(3), used) : numbered(like, 2, 1, "", used);
	}

	/** The next free host name. Unlike other names, host names are often lettered: hv-b follows hv-a, and db1b follows db1a. */
	public static String hostName(String like, Set<String> used) {
		if (!LETTERED.matcher(like).matches()) {
			return name(like, used);
		}
		int last = like.length() - 1;
		String next = like.substring(0, last) + (char) (like.charAt(last) + 1);
		return used.contains(next) ? hostName(next, used) : next;
	}

	public static String name(String like, Set<String> used) {
		return name(like, used::contains);
	}

	/** The first of STEM1, STEM2 ... that is free. */
	public static String first(String stem, Set<String> used) {
		return numbered(stem, 1, 1, "", used::contains);
	}

	private static String numbered(String stem, long from, int digits, String end, Predicate<String> used) {
		String form = "%0" + digits + "d";
		return stem + String.format(Locale.ROOT, form, first(from, n -> used.test(stem + String.format(Locale.ROOT, form, n) + end))) + end;
	}

	/** The first host address of a subnet behind the one given, else the first at all. */
	public Optional<Address> address(Cidr subnet, Address behind) {
		return address(subnet, behind.plus(1), addresses());
	}

	/** As {@link #address(Cidr, Address)}, but leaves the addresses of the next nodes free if the subnet has room. */
	public Optional<Address> floatingAddress(Cidr subnet, Address behind) {
		Set<Address> used = new HashSet<>(addresses());
		long last = effective.nodes().stream().mapToLong(n -> n.id().value()).max().orElse(0);
		effective.networks().all().forEach(network -> LongStream.rangeClosed(last + 1, last + SPARE_NODES)
				.forEach(id -> effective.networks().addressOfId(id, network, behind.version()).ifPresent(used::add)));
		return address(subnet, behind.plus(1), used).or(() -> address(subnet, behind));
	}

	/** The first unused host address of a subnet from {@code wanted} upward, else the lowest. */
	public static Optional<Address> address(Cidr subnet, Address wanted, Set<Address> used) {
		return Stream.of(wanted, subnet.network()).flatMap(from -> LongStream.rangeClosed(0, used.size() + 2).mapToObj(from::plus))
				.filter(a -> subnet.isHost(a) && !used.contains(a)).findFirst();
	}

	/** Adds the first {@code count} consecutive unused addresses from {@code wanted} upward to {@code used}, and returns the lowest. */
	public static Address reserve(Address wanted, int count, Set<Address> used) {
		Address first = Stream.iterate(wanted, a -> a.plus(1)).filter(a -> LongStream.range(0, count).mapToObj(a::plus).noneMatch(used::contains)).findFirst().orElseThrow();
		LongStream.range(0, count).mapToObj(first::plus).forEach(used::add);
		return first;
	}

	/** The network whose subnet holds an address. */
	public Optional<EffectiveNetwork> networkOf(Address address) {
		return effective.networks().all().stream().filter(n -> n.subnet(address.version()).filter(s -> s.value().contains(address)).isPresent()).findFirst();
	}

	/** All addresses that anything has, written or not. */
	public Set<Address> addresses() {
		if (addresses == null) {
			addresses = all(EObject.class).flatMap(NextFree::addressesOf).collect(Collectors.toCollection(HashSet::new));
			effective.hostNames().groups().forEach(g -> g.lines().forEach(l -> addresses.add(l.address().value())));
			effective.networks().all().forEach(n -> effective.networks().gateways(n).forEach(g -> addresses.add(g.value())));
			addresses.addAll(effective.services().floatingAddresses().values());
		}
		return addresses;
	}

	private static Stream<Address> addressesOf(EObject element) {
		List<Address> found = new ArrayList<>();
		for (EAttribute attribute : element.eClass().getEAllAttributes()) {
			if (element.eGet(attribute) instanceof Address address) {
				found.add(address);
			}
		}
		return found.stream();
	}

	/** The next hardware address of the same maker behind the one given. */
	public Mac macLike(Mac mac) {
		long bits = bits(mac);
		return mac(bits & ~MASK_24, (bits & MASK_24) + 1);
	}

	/** A sample hardware address for a NIC, in the range that RFC 7042 keeps for documentation. */
	public Mac nicMac() {
		return mac(DOCUMENTATION_MACS, 0);
	}

	/** A random hardware address for a guest, in the range that KVM uses. Two clusters may share a network. */
	public Mac guestMac() {
		return guestMac(SEED);
	}

	/** The same seed and design give the same address. */
	public Mac guestMac(String seed) {
		String subject = seed + " " + cluster.getName() + " " + addresses().stream().map(Address::toString).sorted().toList();
		return mac(GUEST_MACS, UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits() & MASK_24);
	}

	private Mac mac(long base, long from) {
		Set<Mac> used = macs();
		return of(base + first(from, n -> used.contains(of(base + (n & MASK_24))) && n <= MASK_24 * 2) % (MASK_24 + 1));
	}

	private Set<Mac> macs() {
		if (macs == null) {
			macs = new HashSet<>();
			all(Nic.class).map(Nic::getMac).filter(Objects::nonNull).forEach(macs::add);
			all(GuestNic.class).map(GuestNic::getMac).filter(Objects::nonNull).forEach(macs::add);
			effective.guests().all().forEach(g -> g.nics().forEach(n -> macs.add(n.mac().value())));
		}
		return macs;
	}

	private static Mac of(long bits) {
		return Mac.parse(String.format(Locale.ROOT, "%02X:%02X:%02X:%02X:%02X:%02X", bits >> 40 & 255, bits >> 32 & 255, bits >> 24 & 255, bits >> 16 & 255, bits >> 8 & 255, bits & 255));
	}

	private static long bits(Mac mac) {
		return Long.parseLong(mac.text().replace(":", ""), 16);
	}

	/** The lowest outlet of a PDU; absent where all that it says to have are taken. */
	public Optional<Long> outlet(Pdu pdu) {
		Set<String> used = all(Psu.class).filter(p -> p.getPdu() == pdu && p.getOutlet() != null).map(p -> String.valueOf(p.getOutlet())).collect(Collectors.toSet());
		all(FenceCall.class).filter(c -> c.getDevice() != null && c.getDevice().getPdu() == pdu)
				.forEach(c -> c.getParameters().stream().filter(s -> Stacks.catalog(pdu).fenceAgents().words().isPlug(s.getKey())).flatMap(s -> s.getValues().stream()).forEach(v -> used.add(Settings.text(v))));
		return within(first(1, n -> used.contains(String.valueOf(n))), Settings.parsed(pdu, "outlets", Counts::parse));
	}

	/** The lowest port of a switch; absent where all that it says to have are taken. */
	public Optional<Long> port(Switch networkSwitch) {
		Set<String> used = all(Plugged.class).filter(p -> p.getSwitch() == networkSwitch).map(Plugged::getSwitchPort).collect(Collectors.toCollection(HashSet::new));
		Statements.all(networkSwitch, SwitchPort.class).stream().filter(SwitchPort::isUplink).forEach(p -> used.add(p.getName()));
		return within(first(1, n -> used.contains(String.valueOf(n))), Settings.parsed(networkSwitch, "ports", Counts::parse));
	}

	private static Optional<Long> within(long number, Optional<Effective<Long>> count) {
		return Optional.of(number).filter(n -> count.isEmpty() || n <= count.get().value());
	}

	/** The lowest link of a node in a bond. */
	public static long link(Node node, Bond bond) {
		Set<Long> used = Statements.all(node, Nic.class).stream().filter(n -> n.getBond() == bond && n.getLink() != null).map(Nic::getLink).collect(Collectors.toSet());
		return first(1, used::contains);
	}

	/** A stable name for another disk; absent if the stack has none. */
	public Optional<String> stableName() {
		Set<String> used = all(Disk.class).flatMap(d -> Settings.text(d, StableName.KEY).stream()).map(Effective::value)
				.collect(Collectors.toSet());
		return effective.catalog().spec("disk", StableName.KEY)
				.map(spec -> used.contains("data") ? "data" + first(2, n -> used.contains("data" + n)) : "data");
	}

	/** Writes the next free minor and port into a new DRBD resource, so that they stay when another is deleted. */
	public void number(DrbdResource resource) {
		Parameters.set(resource, "minor", String.valueOf(minor()));
		Parameters.set(resource, "port", String.valueOf(drbdPort()));
	}

	/** The lowest DRBD minor number. */
	public long minor() {
		Set<Long> used = effective.replication().resources().stream().flatMap(r -> r.volumes().stream()).map(v -> v.minor().value()).collect(Collectors.toSet());
		return first(effective.replication().first("first-minor"), used::contains);
	}

	/** The lowest TCP port for a DRBD resource, from the first one's upward. */
	public long drbdPort() {
		Set<Long> used = effective.replication().resources().stream().flatMap(r -> r.hosts().stream()).map(h -> h.port().value()).collect(Collectors.toSet());
		return first(effective.replication().first("first-port"), used::contains);
	}

	/** The lowest VLAN on a bond or NIC. */
	public long vlan(String link) {
		Set<Long> used = effective.networks().all().stream().filter(n -> n.link().value().equals(link)).map(n -> n.design().getVlan()).collect(Collectors.toCollection(HashSet::new));
		return first(2, used::contains);
	}

	/** A subnet of the same size that overlaps none, of the same private range. */
	public Optional<Cidr> subnet(Cidr like) {
		if (like.network().isIpv6()) {
			return Optional.empty(); // prefixes are assigned to a site; we cannot pick one
		}
		Cidr range = PRIVATE.stream().filter(p -> p.prefix() <= like.prefix() && p.contains(like.network())).findFirst().orElse(PRIVATE.get(0));
		long step = like.broadcast().bits() - like.network().bits() + 1;
		long size = range.broadcast().bits() - range.network().bits() + 1;
		List<Cidr> used = effective.networks().all().stream().flatMap(n -> n.subnet().stream()).map(Effective::value).toList();
		return LongStream.rangeClosed(1, 512).map(n -> range.network().bits() + Math.floorMod(like.network().bits() - range.network().bits() + n * step, size))
				.mapToObj(b -> new Cidr(new Address(b), like.prefix())).filter(c -> used.stream().noneMatch(c::overlaps)).findFirst();
	}

	/** The device paths of partitions that nothing lies on yet, without those of the operating system. */
	public List<String> partitions() {
		Set<String> used = usedDevices();
		return effective.partitions().common().partitioned().flatMap(d -> d.partitions().stream())
				.filter(p -> p.kind() != org.clusterwright.model.design.PartitionKind.EXTENDED && p.design().getMountPoint() == null && !p.design().isSwap() && !p.design().isBoot())
				.map(p -> p.device()).filter(d -> !used.contains(d))
				.map(effective.partitions().common()::plainPath).toList();
	}

	/** The shared disks without partitions that nothing uses, as devices. */
	public List<String> luns() {
		Set<String> used = usedDevices();
		// File systems of services, quorum disks and SBD name theirs in a parameter.
		all(TextValue.class).map(TextValue::getText).filter(Objects::nonNull).flatMap(t -> Stream.of(t.split("[,; ]"))).forEach(used::add);
		return effective.partitions().common().disks().stream().filter(d -> d.shared().value() && d.partitions().isEmpty()).map(d -> d.device()).filter(d -> !used.contains(d)).toList();
	}

	/** The name itself, unless an element of the kind has it. */
	public static String unused(EObject anywhere, EClass kind, String name) {
		Set<String> taken = names(anywhere, kind);
		return taken.contains(name) ? name(name, taken) : name;
	}

	private Set<String> usedDevices() {
		Set<String> used = new HashSet<>();
		effective.replication().resources().forEach(r -> r.volumes().forEach(v -> v.disks().forEach(d -> d.disk().ifPresent(p -> used.add(p.value())))));
		effective.volumes().groups().forEach(g -> g.physicalVolumes().forEach(p -> used.add(p.device().value())));
		effective.partitions().common().arrays().forEach(a -> a.members().forEach(m -> used.add(m.value())));
		return used;
	}

	/** The address that follows those of the BMCs, else any of the cluster's network. */
	public Optional<Address> bmcAddress() {
		Optional<Cidr> subnet = effective.networks().clusterNetwork().flatMap(EffectiveNetwork::subnet).map(Effective::value);
		Optional<Address> last = all(Bmc.class).map(Bmc::getAddress).filter(Objects::nonNull).filter(a -> subnet.filter(s -> s.contains(a)).isPresent()).max(Address::compareTo);
		return subnet.flatMap(s -> address(s, last.orElse(s.network())));
	}

	private <T extends EObject> Stream<T> all(Class<T> type) {
		Iterable<EObject> contents = cluster::eAllContents;
		return StreamSupport.stream(contents.spliterator(), false).filter(type::isInstance).map(type::cast).toList().stream();
	}

	private static long first(long from, Predicate<Long> used) {
		long n = from;
		while (used.test(n)) {
			n++;
		}
		return n;
	}
}
