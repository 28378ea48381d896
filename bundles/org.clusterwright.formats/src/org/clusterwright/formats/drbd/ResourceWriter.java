package org.clusterwright.formats.drbd;

import static org.clusterwright.formats.drbd.DrbdWriter.comment;
import static org.clusterwright.formats.drbd.DrbdWriter.entry;
import static org.clusterwright.formats.drbd.DrbdWriter.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.formats.drbd.DrbdTree.Quotes;
import org.clusterwright.formats.drbd.DrbdTree.Word;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.DrbdLayout;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaDisk;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Statements;

/** The volumes, hosts and connections of one resource. */
record ResourceWriter(ReplicatedResource resource, DrbdDialect dialect, Origin form) {
	private static final Pattern CONNECTION = Pattern.compile("(?m)^[ \\t]*+connection\\b");

	/** What all hosts have in common. */
	List<DrbdTree> volumes() {
		return resource.volumes().stream().flatMap(v -> inVolume(v, "", common(v)).stream()).toList();
	}

	private List<DrbdTree> common(ReplicaVolume volume) {
		List<DrbdTree> body = new ArrayList<>();
		if (!has(DrbdLayout.DEVICE_PER_HOST)) {
			body.addAll(comment(form, DrbdComments.DEVICE));
			body.add(device(volume));
		}
		commonDisk(volume).ifPresent(d -> body.add(value("disk", d)));
		if (hasCommonMetaDisk(volume) && !passesMetaDisk(resource.design()) && !volume.disks().isEmpty()) {
			ReplicaDisk first = volume.disks().getFirst();
			body.add(new DrbdTree.Blank(form));
			body.addAll(comment(form, first.metaDisk().value().equals("internal") ? DrbdComments.INTERNAL : DrbdComments.EXTERNAL));
			body.add(metaDisk(first));
		}
		if (volume.design() != resource.design()) {
			Replication.passedThrough(volume.design()).stream().filter(o -> !o.name().equals("device") && !o.name().equals("meta-disk"))
					.forEach(o -> body.add(entry("volume", o)));
		}
		return body;
	}

	/** {@code host} is how the anchors of raw text begin here. */
	private List<DrbdTree> inVolume(ReplicaVolume volume, String host, List<DrbdTree> statements) {
		if (!resource.numbersVolumes()) {
			return statements;
		}
		List<DrbdTree> body = Stream.concat(statements.stream().filter(DrbdTree.Entry.class::isInstance), raw(host + "volume " + volume.number())).toList();
		Origin origin = volume.design() instanceof DrbdVolume written ? new Origin.Set(written, Literals.DRBD_VOLUME__NUMBER) : form;
		return body.isEmpty() ? List.of() : List.of(new DrbdTree.Section(origin, List.of("volume", String.valueOf(volume.number())), body));
	}

	List<DrbdTree> hosts() {
		return resource.hosts().stream().map(this::host).toList();
	}

	private DrbdTree host(ReplicaHost host) {
		String anchor = "on " + host.name().value();
		List<DrbdTree> body = new ArrayList<>();
		resource.volumes().forEach(v -> body.addAll(inVolume(v, anchor + " ", own(v, v.on(host.node()).orElseThrow()))));
		int afterDevice = has(DrbdLayout.DEVICE_PER_HOST) && !resource.numbersVolumes() ? 1 : 0;
		host.address().filter(a -> !connectsPairs()).ifPresent(a -> body.add(afterDevice, new DrbdTree.Entry(a.origin(), "address", address(host))));
		if (hasNodeIds()) {
			body.addFirst(value("node-id", host.nodeId().map(String::valueOf)));
		}
		host.peer().stream().flatMap(p -> Replication.passedThrough(p).stream()).filter(o -> !(hasNodeIds() && o.name().equals("node-id")))
				.forEach(o -> body.add(entry("on", o)));
		raw(anchor).forEach(body::add);
		return new DrbdTree.Section(host.name().origin(), List.of("on", host.name().value()), body);
	}

	private List<DrbdTree> own(ReplicaVolume volume, ReplicaDisk disk) {
		List<DrbdTree> body = new ArrayList<>();
		Optional<DrbdPeer> peer = disk.host().peer();
		if (has(DrbdLayout.DEVICE_PER_HOST)) {
			body.add(device(volume));
		}
		if (disk.host().isDiskless()) {
			body.add(value("disk", Effective.set(ReplicaHost.NO_DISK, peer.orElseThrow(), Literals.DRBD_PEER__DISK)));
		}
		// volume-disks lists a disk for every volume, including those that do not differ.
		disk.disk().filter(d -> commonDisk(volume).filter(c -> c.equals(d) || resource.numbersVolumes() && c.value().equals(d.value())).isEmpty())
				.ifPresent(d -> body.add(value("disk", d)));
		if (!hasCommonMetaDisk(volume) && peer.filter(ResourceWriter::passesMetaDisk).isEmpty() && (!disk.host().isDiskless() || disk.metaDisk().isSet())) {
			body.add(metaDisk(disk));
		}
		return body;
	}

	/** Two hosts are connected implicitly. Raw connections replace the generated ones. */
	List<DrbdTree> connections() {
		List<ReplicaHost> hosts = resource.hosts();
		if (!dialect.hasMesh() || Statements.all(resource.design(), Raw.class).stream().anyMatch(r -> CONNECTION.matcher(String.valueOf(r.getText())).find())) {
			return List.of();
		}
		if (connectsPairs()) {
			return IntStream.range(0, hosts.size()).boxed().flatMap(i -> hosts.stream().skip(i + 1).map(other -> connection(hosts.get(i), other))).toList();
		}
		DrbdTree all = new DrbdTree.Entry(form, "hosts", hosts.stream().map(ResourceWriter::name).toList());
		return hosts.size() > 2 || has(DrbdLayout.MESH) ? List.of(new DrbdTree.Blank(form), section("connection-mesh", List.of(all))) : List.of();
	}

	private DrbdTree connection(ReplicaHost one, ReplicaHost other) {
		List<DrbdTree> ends = Stream.of(one, other).<DrbdTree>map(h -> new DrbdTree.Entry(form, "host",
				Stream.concat(Stream.of(name(h), bare(new Effective<>("address", form))), address(h).stream()).toList())).toList();
		return section("connection", has(DrbdLayout.PATHS) ? List.of(section("path", ends)) : ends);
	}

	private DrbdTree section(String name, List<DrbdTree> body) {
		return new DrbdTree.Section(form, List.of(name), body);
	}

	private List<Word> address(ReplicaHost host) {
		return host.address().map(a -> {
			boolean six = a.value().isIpv6();
			Word address = new Word(Quotes.NEVER, List.of(a.map(ip -> six ? "[" + ip + "]" : ip.toString()), host.port().map(p -> ":" + p)));
			return six || has(DrbdLayout.ADDRESS_FAMILY) ? List.of(bare(a.map(ip -> six ? "ipv6" : "ipv4")), address) : List.of(address);
		}).orElse(List.of());
	}

	private DrbdTree device(ReplicaVolume volume) {
		boolean named = !volume.device().value().equals("/dev/drbd" + volume.minor().value());
		List<Word> words = new ArrayList<>();
		if (named || !has(DrbdLayout.MINOR_ONLY)) {
			words.add(bare(volume.device()));
		}
		if (named || words.isEmpty() || has(DrbdLayout.EXPLICIT_MINOR)) {
			words.addAll(List.of(bare(volume.minor().map(m -> "minor")), bare(volume.minor().map(String::valueOf))));
		}
		return new DrbdTree.Entry(volume.device().origin(), "device", words);
	}

	private DrbdTree metaDisk(ReplicaDisk disk) {
		Word word = new Word(disk.metaDisk().value().contains("[") ? Quotes.NEVER : Quotes.NEEDED, List.of(disk.metaDisk()));
		return new DrbdTree.Entry(disk.metaDisk().origin(), has(DrbdLayout.FLEXIBLE_META_DISK) ? "flexible-meta-disk" : "meta-disk", List.of(word));
	}

	private Optional<Effective<String>> commonDisk(ReplicaVolume volume) {
		return volume.disk().filter(d -> has(DrbdLayout.COMMON_DISK));
	}

	private boolean hasCommonMetaDisk(ReplicaVolume volume) {
		return volume.disks().stream().map(d -> d.metaDisk().value()).distinct().count() <= 1 && !has(DrbdLayout.META_DISK_PER_HOST);
	}

	private boolean hasNodeIds() {
		return dialect.hasMesh() && !(has(DrbdLayout.NO_NODE_IDS) && resource.hosts().size() <= 2);
	}

	private boolean connectsPairs() {
		return dialect.hasMesh() && (has(DrbdLayout.CONNECTIONS) || has(DrbdLayout.PATHS));
	}

	private boolean has(DrbdLayout layout) {
		return layout.appliesTo(resource.design(), dialect);
	}

	private Stream<DrbdTree> raw(String anchor) {
		return Statements.all(resource.design(), Raw.class).stream().filter(r -> anchor.equals(r.getAnchor())).map(DrbdWriter::verbatim);
	}

	private static boolean passesMetaDisk(Block block) {
		return Replication.passedThrough(block).stream().anyMatch(o -> o.name().endsWith("meta-disk"));
	}

	private static Word name(ReplicaHost host) {
		return new Word(Quotes.NAME, List.of(host.name()));
	}

	private static Word bare(Effective<String> text) {
		return new Word(Quotes.NEVER, List.of(text));
	}
}
