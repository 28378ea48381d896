package org.clusterwright.formats.drbd;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.drbd.DrbdFileTree.Entry;
import org.clusterwright.formats.drbd.DrbdFileTree.Section;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.HashComments;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.DrbdLayout;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;

/** Imports one resource with all its numbers and addresses; {@link DerivedValues} then removes those that follow anyway. */
final class ResourceToDesign {
	private static final Pattern ADDRESS = Pattern.compile("(?:(ipv4 )|ipv6 \\[)?((?:[0-9]{1,3}\\.){3}[0-9]{1,3}|[0-9a-fA-F:]+(?=]))]?:([0-9]{1,5})");
	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,100}");
	private static final Pattern HOST = Pattern.compile("on " + NAME);
	private static final Set<String> UNSUPPORTED = Set.of("floating", "stacked-on-top-of");
	private static final Pattern VOLUME = Pattern.compile("volume (?:0|[1-9][0-9]{0,4})");
	private static final int MOST_VOLUMES = 256;
	private static final String META_DISK = "meta-disk";

	private final DesignDraft draft;
	private final DrbdSource source;
	private final OptionsToDesign options;
	private final Section section;
	private final List<Section> hosts;
	private final DrbdDialect dialect;
	private final FoundConnections connections;
	private final List<String> volumes;
	private final DrbdResource resource = DesignFactory.eINSTANCE.createDrbdResource();
	private final Set<DrbdLayout> layout = EnumSet.noneOf(DrbdLayout.class);
	private final Set<String> remarks = new LinkedHashSet<>();

	ResourceToDesign(OptionsToDesign options, Section section) {
		this.draft = options.draft();
		this.source = options.source();
		this.dialect = options.dialect();
		this.options = options;
		this.section = section;
		List<Section> found = section.sections().stream().filter(s -> s.key().equals("on")).toList();
		this.connections = new FoundConnections(section, found.stream().map(ResourceToDesign::name).toList());
		this.hosts = connections.mesh().map(order -> found.stream().sorted(Comparator.comparing(h -> order.indexOf(name(h)))).toList()).orElse(found);
		this.volumes = Stream.concat(Stream.of(section), found.stream()).flatMap(s -> s.sections().stream()).filter(s -> s.key().equals("volume"))
				.map(Section::name).distinct().toList();
	}

	/** Why the language cannot describe the resource; absent if it can. */
	Optional<String> obstacle() {
		Optional<Section> unsupported = section.sections().stream().filter(s -> UNSUPPORTED.contains(s.key())).findFirst();
		if (unsupported.isPresent()) {
			return Optional.of("the language has no " + unsupported.get().key() + " sections");
		} else if (!volumes.isEmpty() && !dialect.volumes()) {
			return Optional.of("the language has no volume sections for DRBD " + dialect.version());
		} else if (hosts.size() < 2 || hosts.size() > dialect.hosts() || !hosts.stream().allMatch(h -> h.words().size() == 2 && HOST.matcher(h.name()).matches())) {
			return Optional.of("it does not connect " + (dialect.hasMesh() ? "2 to " + dialect.hosts() : "exactly two") + " hosts");
		} else if (!hosts.stream().map(this::addressOf).allMatch(a -> ADDRESS.matcher(a).matches() && Stacks.catalog(draft.design()).spec("drbdpeer", "address")
				.orElseThrow().type().accepts(ADDRESS.matcher(a).replaceFirst("$2")))) {
			return Optional.of("a host has no IPv4 address");
		} else if (volumes.size() > MOST_VOLUMES || !volumes.stream().allMatch(v -> VOLUME.matcher(v).matches() && firstDisk(v).isPresent())) {
			return Optional.of("a volume has no number or no disk, or there are too many");
		}
		Optional<String> outsider = new DrbdHosts(draft).outsider(addresses());
		if (outsider.isPresent()) {
			return Optional.of(outsider.get() + " is no member of the cluster");
		}
		boolean plain = section.words().size() == 2 && NAME.matcher(name(section)).matches()
				&& Stream.concat(Stream.of(section), hosts.stream()).flatMap(s -> Stream.concat(Stream.of(s), s.sections().stream().filter(this::isVolume)))
						.flatMap(s -> s.entries().stream()).allMatch(OptionsToDesign::isPlain);
		return plain ? Optional.empty() : Optional.of("a name or value has characters that a design cannot hold");
	}

	private Map<String, String> addresses() {
		Map<String, String> addresses = new LinkedHashMap<>();
		hosts.forEach(host -> addresses.put(name(host), ADDRESS.matcher(addressOf(host)).replaceFirst("$2")));
		return addresses;
	}

	private static String name(Section section) {
		return section.words().getLast().unquoted();
	}

	private String addressOf(Section host) {
		return host.value("address").or(() -> connections.address(name(host))).orElse("");
	}

	private boolean isVolume(Section inner) {
		return inner.key().equals("volume");
	}

	private static Optional<String> value(Section owner, String volume, String key) {
		return owner.sections().stream().filter(s -> s.name().equals(volume)).findFirst().flatMap(s -> s.value(key));
	}

	private Optional<String> firstDisk(String volume) {
		return Stream.concat(Stream.of(section), hosts.stream()).flatMap(s -> value(s, volume, "disk").stream()).filter(d -> d.startsWith("/")).findFirst();
	}

	DrbdResource resource() {
		return resource;
	}

	/** The comments on lines that have no statement of their own in a design, each with what it is about. */
	Set<String> remarks() {
		return remarks;
	}

	void addTo(Drbd drbd, DrbdHosts nodes) {
		resource.setName(name(section));
		drbd.getStatements().add(resource);
		label();
		if (!new DrbdFiles(drbd).of(resource).equals(source.path())) {
			Parameters.set(resource, DrbdFiles.KEY, source.path());
		}
		section.entries().forEach(e -> entry(resource, e));
		List<String> known = dialect.sections();
		boolean addressed = hosts.stream().anyMatch(h -> h.value("address").isPresent());
		boolean generated = dialect.hasMesh() && (addressed ? connections.mesh().isPresent() : connections.arePairs());
		note(DrbdLayout.MESH, generated && addressed && hosts.size() == 2);
		note(connections.hasPaths() ? DrbdLayout.PATHS : DrbdLayout.CONNECTIONS, !addressed);
		note(DrbdLayout.NO_NODE_IDS, dialect.hasMesh() && hosts.getFirst().value("node-id").isEmpty());
		volumes.forEach(this::volume);
		for (Section inner : section.sections()) {
			if (known.contains(inner.name())) {
				options.section(resource, inner);
			} else if (generated && FoundConnections.isOne(inner)) {
				remark(inner.key(), inner);
			} else if (!inner.key().equals("on") && !isVolume(inner)) {
				options.raw(resource, Optional.empty(), inner);
			}
		}
		nodes.assign(addresses(), source.file());
		hosts.forEach(host -> host(host, nodes));
		OptionsToDesign.shorten(draft, resource);
		dialect.layout().forEach(usual -> note(usual.opposite(), !layout.remove(usual)));
		layout.removeIf(l -> l == DrbdLayout.IMPLICIT_MINOR && layout.contains(DrbdLayout.MINOR_ONLY));
		if (!layout.isEmpty()) {
			Parameters.set(resource, DrbdLayout.KEY, layout.stream().map(l -> Parameters.text(l.word())).toList());
		}
	}

	/** Whether the design generates the statements that were read, word for word. */
	boolean comesBack(Replication replication) {
		String text = DrbdPrinter.print(new DrbdWriter(draft.design(), replication).resource(replication.resource(resource).orElseThrow())).text();
		return DrbdMeaning.statements(new DrbdParser().read(text).tree().get(0)).equals(DrbdMeaning.statements(section));
	}

	/** A single line of comment above a resource says what it is for. */
	private void label() {
		List<String> comments = source.comments(section);
		if (comments.size() == 1 && HashComments.above(section.words().get(0)).containsAll(comments) && !comments.get(0).contains(Secrets.MARK)) {
			resource.setLabel(ShellWords.comment(comments.get(0)));
		} else {
			draft.comment(resource, comments);
		}
	}

	private void host(Section host, DrbdHosts nodes) {
		String name = host.words().get(1).unquoted();
		Node node = nodes.find(name, ADDRESS.matcher(addressOf(host)).replaceFirst("$2"));
		DrbdPeer peer = DesignFactory.eINSTANCE.createDrbdPeer();
		peer.setNode(node);
		resource.getHosts().add(node);
		Insertions.put(resource, peer);
		Parameters.set(peer, "uname", name);
		remark(host.name(), host);
		host.entries().forEach(e -> entry(peer, e));
		address(peer, addressOf(host));
		host.sections().stream().filter(s -> !isVolume(s)).forEach(s -> options.raw(resource, Optional.of(host.name()), s));
		List<String> usual = volumes.stream().map(v -> firstDisk(v).orElseThrow()).toList();
		List<String> own = volumes.stream().map(v -> value(host, v, "disk").or(() -> firstDisk(v)).orElseThrow()).toList();
		if (!own.equals(usual) && (own.size() == 1 || own.contains(ReplicaHost.NO_DISK))) {
			peer.setDisk(own.getFirst());
		} else if (!own.equals(usual)) {
			Parameters.set(peer, "volume-disks", own.stream().map(Parameters::text).toList());
		}
		volumes.stream().findFirst().flatMap(v -> value(host, v, META_DISK).filter(m -> !Optional.of(m).equals(value(hosts.getFirst(), v, META_DISK)) || isDiskless(peer)))
				.or(() -> host.value(META_DISK).filter(m -> isDiskless(peer))).ifPresent(m -> Parameters.set(peer, META_DISK, m));
	}

	private static boolean isDiskless(DrbdPeer peer) {
		return ReplicaHost.NO_DISK.equals(peer.getDisk());
	}

	private void volume(String name) {
		DrbdVolume volume = DesignFactory.eINSTANCE.createDrbdVolume();
		volume.setNumber(Long.valueOf(name.substring("volume ".length())));
		volume.setDisk(firstDisk(name).orElseThrow());
		Insertions.put(resource, volume);
		for (Section owner : Stream.concat(Stream.of(section), hosts.stream()).toList()) {
			for (Section found : owner.sections().stream().filter(s -> s.name().equals(name)).toList()) {
				remark(name, found);
				found.body().forEach(piece -> inVolume(volume, owner, piece));
			}
		}
	}

	private void inVolume(DrbdVolume volume, Section owner, DrbdFileTree piece) {
		boolean ofHost = owner != section;
		switch (piece) {
			case Entry e when e.key().equals("device") -> device(volume, e.value(), ofHost);
			case Entry e when e.key().equals("disk") -> note(DrbdLayout.COMMON_DISK, !ofHost);
			case Entry e when e.key().endsWith(META_DISK) -> {
				note(DrbdLayout.META_DISK_PER_HOST, ofHost);
				note(DrbdLayout.FLEXIBLE_META_DISK, !e.key().equals(META_DISK));
				if (!e.value().equals("internal") && (!ofHost || owner == hosts.getFirst())) {
					Parameters.set(volume, META_DISK, e.value());
				}
			}
			default -> {
				options.raw(resource, Optional.of((ofHost ? owner.name() + " " : "") + "volume " + volume.getNumber()), piece);
				return;
			}
		}
		remark(piece.key(), piece);
	}

	private void entry(Block block, Entry entry) {
		boolean ofHost = block != resource;
		note(DrbdLayout.META_DISK_PER_HOST, ofHost && entry.key().endsWith(META_DISK));
		switch (entry.key()) {
			case "device" -> device(resource, entry.value(), ofHost);
			case "disk" -> disk(block, entry.value().replaceFirst("^/dev/(?=[a-z]+[0-9]*$)", ""));
			case "address" -> address(block, entry.value());
			case META_DISK -> {
				if (!entry.value().equals("internal")) {
					Parameters.set(isAlike(META_DISK) ? resource : block, META_DISK, entry.value());
				}
			}
			default -> {
				options.entry(block, entry);
				return;
			}
		}
		remark(entry.key(), entry);
	}

	private void disk(Block block, String disk) {
		note(DrbdLayout.COMMON_DISK, block == resource);
		if (block instanceof DrbdPeer peer && (!isAlike("disk") || layout.contains(DrbdLayout.COMMON_DISK))) {
			peer.setDisk(disk);
		} else {
			resource.setDisk(disk);
		}
	}

	private void device(Block volume, String value, boolean ofHost) {
		Matcher device = DrbdMeaning.DEVICE.matcher(value);
		if (device.matches()) {
			long minor = DrbdMeaning.minor(device);
			boolean usual = ("/dev/drbd" + minor).equals(device.group(3));
			Parameters.set(volume, "minor", String.valueOf(minor));
			if (device.group(3) != null && !usual) {
				Parameters.set(volume, "device", device.group(3));
			}
			note(DrbdLayout.DEVICE_PER_HOST, ofHost);
			note(DrbdLayout.EXPLICIT_MINOR, usual);
			note(DrbdLayout.MINOR_ONLY, value.startsWith("minor"));
		}
	}

	/** The first host's port is the resource's. */
	private void address(Block peer, String value) {
		Matcher address = ADDRESS.matcher(value);
		if (address.matches()) {
			note(DrbdLayout.ADDRESS_FAMILY, address.group(1) != null);
			Parameters.set(peer, "address", address.group(2));
			boolean differs = Settings.text(resource, "port").filter(p -> !p.value().equals(address.group(3))).isPresent();
			Parameters.set(differs ? peer : resource, "port", address.group(3));
		}
	}

	private boolean isAlike(String key) {
		return hosts.stream().map(h -> h.value(key)).distinct().count() == 1;
	}

	private void note(DrbdLayout way, boolean used) {
		if (used) {
			layout.add(way);
		}
	}

	private void remark(String subject, DrbdFileTree piece) {
		List<String> comments = source.comments(piece);
		if (!comments.isEmpty()) {
			remarks.add(subject + ": " + String.join("\n  ", comments));
		}
	}
}
