package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.StorageEdits;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.design.Amount;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.PartitionKind;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Rate;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The disk for the cluster's data, and DRBD on it. The workload then takes what it needs. */
final class StorageQuestions {
	/** A single node has only its own disk. */
	enum Kind {
		LOCAL, DRBD, SAN, ISCSI, NFS, NONE;

		boolean isShared() {
			return this == SAN || this == ISCSI;
		}
	}

	/** DRBD's quorum needs a third copy; more only cost bandwidth. */
	private static final int QUORUM_COPIES = 3;
	private static final long EXTENDED = 4;
	private static final String GIGABIT = "1000";
	/** A third of the link. On faster ones the disk is the limit. */
	private static final Map<String, String> RATES = Map.of(GIGABIT, "30MiB/s", "2500", "80MiB/s");

	private final Interview ask;
	private final Cluster cluster;
	private final List<Node> nodes;
	/** The disk that the next partition goes on. */
	private Disk disk;
	private final Drbd drbd = MAKE.createDrbd();
	private final Kind kind;
	private final boolean quorum;
	private boolean mesh;
	private boolean haLvm;
	private long used;

	/** With {@code quorum}, every resource must have DRBD's own. */
	StorageQuestions(Interview ask, Cluster cluster, Kind kind, boolean quorum, boolean forServices) {
		this.ask = ask;
		this.cluster = cluster;
		this.kind = kind;
		this.quorum = quorum;
		nodes = Statements.all(cluster, Node.class);
		ask.topic(Question.Topic.STORAGE);
		disk = ask.put(cluster, MAKE.createDisk(), "size", kind.isShared() ? "lun" : "device");
		if (kind.isShared()) {
			describeLun("", "data");
			haLvm = forServices && Stacks.of(cluster).conventions().storageScripts().isEmpty() && ask.choice("lun-use", "fs", List.of("fs", "lvm")).equals("lvm");
		} else if (kind == Kind.NFS || kind == Kind.NONE) {
			withoutDisk();
		} else {
			localDisk(forServices);
		}
		if (isReplicated()) {
			replication();
		}
	}

	boolean isReplicated() {
		return kind == Kind.DRBD;
	}

	boolean isNone() {
		return kind == Kind.NONE;
	}

	boolean isShared() {
		return kind.isShared();
	}

	/** Whether a service's file system is on a volume group that fails over with it. */
	boolean usesHaLvm() {
		return haLvm;
	}

	String lun() {
		return "/dev/" + disk.getName();
	}

	private Size diskSize() {
		return ask.value("size", "1TB", TypedSize::parse, Size.parse("1TB"));
	}

	/** Whether the user creates the devices for the data, so that the design has no disk. */
	boolean hasOwnVolumes() {
		return disk.eContainer() == null;
	}

	private void withoutDisk() {
		EcoreUtil.remove(disk);
		ask.sources.remove(disk);
	}

	boolean isNfs() {
		return kind == Kind.NFS;
	}

	private void localDisk(boolean forServices) {
		String use = ask.choice("disk", "data", forServices ? List.of("data", "uefi", "bios", "volume") : List.of("data", "uefi", "bios"));
		if (use.equals("volume")) {
			withoutDisk();
			return;
		}
		disk.setName(ask.required("device", use.equals("data") ? "sdb" : "sda").replaceFirst("^/dev/(?=.)", ""));
		if (!Names.isSafe(disk, disk.getName())) {
			ask.reject("device", "Enter a whole disk, like sdb" + (forServices ? "; for a logical volume, change the disk layout and enter its path on the next page" : ""));
		}
		Size size = diskSize();
		long sector = Long.parseLong(ask.choice("sector-size", "512", List.of("512", "4096")));
		disk.setSize(size.isMultipleOf(sector) ? size : Size.ofBytes(size.bytes() / Size.MIB * Size.MIB));
		disk.setSectorSize(sector == 512 ? null : sector);
		boolean fitsMsdos = size.bytes() / sector <= 1L << 32;
		disk.setLabel(ask.choice("label", use.equals("bios") && fitsMsdos ? "msdos" : "gpt", List.of("gpt", "msdos")));
		if (!fitsMsdos && isMsdos()) {
			ask.reject("label", "This disk is too large for MBR; choose GPT");
		}
		nameStably("data", "device");
		ownSizes();
		if (use.equals("data")) {
			return;
		}
		if (use.equals("uefi")) {
			Partition efi = partition(StorageEdits.amount(ask.size("efi", "600MiB")), "efi");
			efi.setMountPoint("/boot/efi");
			efi.setTypeCode("ef");
			efi.setFileSystem("vfat");
		} else if (!isMsdos()) {
			partition(StorageEdits.amount(Size.ofBytes(Size.MIB)), "label").setTypeCode("21686148-6449-6e6f-744e-656564454649");
		}
		Partition boot = partition(StorageEdits.amount(ask.size("boot", "1GiB")), "boot");
		boot.setMountPoint("/boot");
		boot.setBoot(isMsdos());
		partition(StorageEdits.amount(ask.size("root", "40GiB")), "root").setMountPoint("/");
		ask.optional("swap", "4GiB", TypedSize::binary).ifPresent(swap -> partition(StorageEdits.amount(swap), "swap").setSwap(true));
	}

	/** Only asked where machines that were read have disks of different sizes. */
	private void ownSizes() {
		if (ask.peek("node.1.size").isEmpty()) {
			return;
		}
		for (Node node : nodes) {
			String id = "node." + node.getNodeId() + ".size";
			ask.row(node.getName());
			ask.optional(id, "", TypedSize::parse).filter(own -> own.bytes() != disk.getSize().bytes())
					.ifPresent(own -> ask.put(node, named(MAKE.createDisk(), disk.getName()), id).setSize(own));
		}
	}

	private void describeLun(String suffix, String usual) {
		if (ask.isVirtual() && kind != Kind.ISCSI) {
			VirtualFenceQuestions.sharedDisk(ask, disk, "shared-disk" + suffix, usual);
			ask.sources.put(disk, List.of("size" + suffix, "shared-disk" + suffix));
		} else {
			disk.setName("mapper/" + ask.required("lun" + suffix, usual));
			ask.set(disk, "wwid", ask.text("wwid" + suffix, ""), "wwid" + suffix);
		}
		disk.setSize(ask.value("size" + suffix, "1TB", TypedSize::parse, Size.parse("1TB")));
	}

	/** Lets the user put what follows on a disk of its own. On a SAN it must have one. */
	void offerOtherDisk() {
		if (isShared()) {
			disk = ask.put(cluster, MAKE.createDisk(), "lun" + QuestionTexts.SECOND, "size" + QuestionTexts.SECOND);
			describeLun(QuestionTexts.SECOND, "data2");
			return;
		}
		String name = hasOwnVolumes() ? "" : ask.text("other-disk", "").replaceFirst("^/dev/(?=.)", "");
		if (!name.isEmpty()) {
			Long sector = disk.getSectorSize();
			disk = ask.put(cluster, named(MAKE.createDisk(), name), "other-disk", "other-size");
			if (!Names.isSafe(disk, name)) {
				ask.reject("other-disk", "Enter a whole disk, like sdc");
			}
			disk.setSize(ask.value("other-size", "1TB", TypedSize::parse, Size.parse("1TB")));
			disk.setSectorSize(sector);
			disk.setLabel("gpt");
			nameStably("data2", "other-disk");
		}
	}

	private void replication() {
		ask.put(cluster, drbd, "storage");
		Catalog catalog = Stacks.catalog(cluster);
		catalog.spec("drbd", "version").ifPresent(spec -> {
			String version = ask.choice("drbd-version", spec.defaultText().orElse(""), quorum ? List.of("9") : List.of("9", "8.4"));
			ask.set(drbd, "version", version, "drbd-version");
			mesh = version.equals("9");
		});
		String rate = ask.required("rate", RATES.getOrDefault(linkSpeed(), "300MiB/s"));
		ask.set(drbd, "rate", rate, "rate");
		// By default DRBD reports each node to LINBIT.
		Parameters.set(drbd, "usage-count", "no");
		if (catalog.spec("drbd", "version").isPresent()) {
			paceResync(rate);
		}
		if (Stacks.of(cluster).conventions().storageScripts().contains("drbd")) {
			// The init script would wait for the peer forever.
			Section startup = Parameters.section(drbd, "startup");
			Parameters.set(startup, "wfc-timeout", "300s");
			Parameters.set(startup, "degr-wfc-timeout", "180s");
		}
	}

	/** By default a resync takes minutes to gain speed, and yields to any client down to 250 KiB/s. */
	private void paceResync(String rate) {
		Section disk = Parameters.section(drbd, "disk");
		Parameters.set(disk, "c-fill-target", "1MiB");
		ask.comments.put(disk, "Without these, a resync crawls while clients write.");
		try {
			long third = Rate.parse(rate).bytesPerSecond() / 3 / Size.MIB;
			if (third > 0) {
				Parameters.set(disk, "c-min-rate", Math.min(third, 1024) + "MiB/s");
			}
		} catch (IllegalArgumentException e) {
			// The rules report the rate itself.
		}
	}

	/** In Mbit/s. The rules compare the resync rate with it, and assume gigabit where it is not set. */
	private String linkSpeed() {
		String speed = ask.isVirtual() ? GIGABIT : ask.choice("speed", GIGABIT, List.of(GIGABIT, "2500", "10000", "25000", "40000", "100000"));
		if (!speed.equals(GIGABIT)) {
			Network network = Statements.all(cluster, Network.class).stream().filter(n -> n.getRoles().contains(NetworkRole.REPLICATION)).findFirst().orElseThrow();
			nodes.stream().flatMap(n -> Statements.all(n, Nic.class).stream())
					.filter(nic -> nic.getBond() == null ? nic.getName().equals(network.getNic()) : nic.getBond() == network.getBond())
					.forEach(nic -> ask.set(nic, "speed", speed, "speed"));
		}
		return speed;
	}

	private boolean isMsdos() {
		return "msdos".equals(disk.getLabel());
	}

	/** Lets the generated files find the disk's partitions whatever the kernel calls it. */
	private void nameStably(String name, String id) {
		if (Stacks.catalog(cluster).spec("disk", StableName.KEY).isPresent()
				&& DeviceNames.dependsOnOrder(disk.getName())) {
			ask.set(disk, StableName.KEY, name, id);
		}
	}

	private Partition partition(Amount amount, String id) {
		long number = Statements.all(disk, Partition.class).size() + 1L;
		Partition partition = ask.put(disk, MAKE.createPartition(), id);
		partition.setNumber(number);
		if (isMsdos() && number == EXTENDED && amount instanceof SizeAmount) {
			partition.setKind(PartitionKind.EXTENDED);
			partition.setAmount(MAKE.createRestAmount());
			return partition(amount, id);
		}
		if (isMsdos()) {
			partition.setKind(number > EXTENDED ? PartitionKind.LOGICAL : PartitionKind.PRIMARY);
		}
		partition.setAmount(amount);
		used += amount instanceof SizeAmount size ? size.getSize().bytes() : 0;
		return partition;
	}

	/** Adds a partition and returns its name without /dev. */
	String allocate(Amount amount, String id) {
		return DeviceNames.partition(Stacks.of(disk), disk.getName(), partition(amount, id).getNumber()).replaceFirst("^/dev/", "");
	}

	/** Divides the rest of the disk into equal partitions of whole GiB. */
	List<String> divide(int parts) {
		long tables = 2L * (parts + EXTENDED) * Size.MIB;
		Size each = Size.ofBytes(Math.max(1, (disk.getSize().bytes() - used - tables) / parts / Size.GIB) * Size.GIB);
		return IntStream.range(0, parts).mapToObj(i -> allocate(StorageEdits.amount(each), "size")).toList();
	}

	/** The nodes that can reach the data of something that normally runs on {@code home}, which comes first. Asks only if there is a choice. */
	List<Node> hosts(String id, Node home) {
		List<Node> all = Elements.from(home, nodes);
		if (!isReplicated() || nodes.size() == (quorum ? QUORUM_COPIES : 2)) {
			return all;
		}
		List<Node> proposal = all.subList(0, mesh ? QUORUM_COPIES : 2);
		List<Node> hosts = ask.value(id, proposal.stream().skip(1).map(Named::getName).collect(Collectors.joining(", ")),
				text -> Stream.concat(Stream.of(home), Interview.words(text).stream().map(this::node)).distinct().toList(), proposal);
		if (hosts.size() < (quorum ? QUORUM_COPIES : 2) || !mesh && hosts.size() > 2) {
			ask.reject(id, "Name " + (quorum ? "at least two nodes" : mesh ? "at least one node" : "exactly one node") + " other than " + home.getName());
			return proposal;
		}
		return hosts;
	}

	private Node node(String name) {
		return nodes.stream().filter(n -> n.getName().equals(name)).findFirst().orElseThrow(() -> new IllegalArgumentException("There is no node '" + name + "'"));
	}

	DrbdResource resource(String name, String device, List<Node> hosts, String id) {
		DrbdResource resource = ask.put(drbd, named(MAKE.createDrbdResource(), name), id);
		resource.setDisk(device);
		// Derived numbers would move when an earlier resource is deleted from the text.
		int position = Statements.all(drbd, DrbdResource.class).size() - 1;
		for (String key : List.of("minor", "port")) {
			long first = Stacks.catalog(cluster).defaultNumber("drbd", "first-" + key);
			Parameters.set(resource, key, String.valueOf(first + position));
		}
		if (nodes.size() > 2) {
			resource.getHosts().addAll(nodes.stream().filter(hosts::contains).toList());
		}
		if (hosts.size() >= QUORUM_COPIES) {
			Section options = Parameters.section(resource, "options");
			Parameters.set(options, "quorum", "majority");
			Parameters.set(options, "on-no-quorum", "io-error");
		}
		return resource;
	}
}
