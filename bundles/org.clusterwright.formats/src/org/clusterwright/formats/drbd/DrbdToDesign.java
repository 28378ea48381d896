package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.TracedText;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicaHost;
import org.clusterwright.model.effective.ReplicaVolume;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** How the design says a statement of a resource's file: the inverse of {@link DrbdWriter}. */
final class DrbdToDesign implements StatementEdits {
	private final EffectiveCluster cluster;
	private final ReplicatedResource resource;
	private final TracedText content;
	private final Optional<String> portOfAll;
	private final Map<String, Statement> made = new HashMap<>();

	/** @param portOfAll the port that all hosts have in the edited file, where it is one */
	DrbdToDesign(EffectiveCluster cluster, ReplicatedResource resource, TracedText content, Optional<String> portOfAll) {
		this.portOfAll = portOfAll;
		this.cluster = cluster;
		this.resource = resource;
		this.content = content;
	}

	@Override
	public List<DesignChange> change(DrbdLines.Statement was, List<String> is) {
		Optional<ReplicaHost> host = host(was.section());
		Origin origin = was.words().isEmpty() ? resource.name().origin() : origin(was.words().get(0).offset());
		if (host.isPresent()) {
			return changeHost(host.get(), was, is, origin);
		}
		Optional<ReplicaVolume> volume = resource.volumes().stream().filter(v -> was.section().equals("volume " + v.number())).findFirst();
		if (volume.isPresent()) {
			return changeVolume(volume.get(), was, is, origin);
		}
		if (was.sections().size() == 1) {
			return switch (was.key()) {
				case "device" -> device(resource.volume(), was.values(), is);
				case "disk" -> List.of(commonDisk(was.values().get(0), single(is)));
				case "meta-disk", "protocol" -> values(was.key(), was.values(), is, origin, resource.design());
				default -> option(origin, was.values(), is).map(List::of).orElse(List.of());
			};
		}
		return cluster.replication().dialect().sections().contains(was.section()) ? section(was.section(), was.key(), was.values(), is, origin) : List.of();
	}

	private List<DesignChange> changeVolume(ReplicaVolume volume, DrbdLines.Statement was, List<String> is, Origin origin) {
		if (was.key().equals("disk") && origin.element() instanceof DrbdVolume design) {
			String path = single(is);
			return List.of(new DesignChange(Reach.HERE, title() + ", " + was.section() + ": disk " + path, () -> design.setDisk(spelled(design.getDisk(), path))));
		}
		return switch (was.key()) {
			case "device" -> device(volume, was.values(), is);
			case "meta-disk" -> values(was.key(), was.values(), is, origin, volume.design());
			default -> option(origin, was.values(), is).stream().toList();
		};
	}

	@Override
	public List<DesignChange> remove(DrbdLines.Statement was, Origin origin) {
		Optional<Statement> written = origin instanceof Origin.Set set && (set.element() instanceof Option || set.element() instanceof Setting)
				? Optional.of((Statement) set.element()) : Optional.empty();
		String what = ": remove " + was.key();
		if (written.isPresent()) {
			return List.of(new DesignChange(Reach.HERE, DesignWords.title(written.get()) + what, () -> EcoreUtil.remove(written.get())));
		}
		if (origin.element() instanceof DualPrimary && was.key().equals("allow-two-primaries") && cluster.replication().dialect().sections().contains(was.section())) {
			return List.of(new DesignChange(Reach.HERE, title() + what, () -> Parameters.set(Parameters.section(resource.design(), was.section()), was.key(), "no")));
		}
		return List.of();
	}

	/** What a new line of the file was said with, once its way was gone. */
	Optional<Statement> made(String key) {
		return Optional.ofNullable(made.get(key));
	}

	@Override
	public List<DesignChange> add(DrbdLines.Statement is, Supplier<Optional<Statement>> behind) {
		Optional<ReplicaHost> host = host(is.section());
		String said = is.key() + " " + String.join(" ", is.values());
		if (host.isPresent()) {
			String where = peerTitle(host.get());
			if (is.key().equals("disk")) {
				String path = single(is.values());
				return List.of(new DesignChange(Reach.HERE, where + ": " + said, () -> peer(host.get()).setDisk(spelled(resource.design().getDisk(), path))));
			}
			return is.key().equals("meta-disk") && is.values().size() == 1
					? List.of(new DesignChange(Reach.HERE, where + ": " + said, () -> Parameters.set(peer(host.get()), "meta-disk", is.values().get(0))))
					: List.of(new DesignChange(Reach.HERE, where + ": option " + said, () -> Parameters.option(peer(host.get()), is.key(), is.values())));
		}
		if (is.sections().size() == 1) {
			return is.key().equals("protocol") && is.values().size() == 1 && !cluster.replication().dialect().hasNetProtocol()
					? List.of(new DesignChange(Reach.HERE, title() + ": " + said, () -> Parameters.set(resource.design(), "protocol", is.values().get(0))))
					: List.of(new DesignChange(Reach.HERE, title() + ": option " + said, () -> Parameters.option(resource.design(), is.key(), is.values())));
		}
		if (is.sections().size() != 2 || !cluster.replication().dialect().sections().contains(is.section())) {
			return List.of();
		}
		return written(is.section(), is.key(), is.values(), title() + ", " + is.section() + ": " + said, behind);
	}

	private List<DesignChange> changeHost(ReplicaHost host, DrbdLines.Statement was, List<String> is, Origin origin) {
		String where = peerTitle(host);
		switch (was.key()) {
			case "address" -> {
				return address(host, was, is, where);
			}
			case "node-id" -> {
				String id = single(is);
				return List.of(new DesignChange(Reach.HERE, where + ": node-id " + id, () -> Parameters.set(peer(host), "node-id", id)));
			}
			case "device" -> {
				return device(resource.volume(), was.values(), is);
			}
			case "disk" -> {
				String path = single(is);
				String old = was.values().get(0);
				String said = where + ": disk " + path + " instead of " + old;
				List<DesignChange> ways = new ArrayList<>();
				if (origin instanceof Origin.Set set && set.element() instanceof DrbdResource) {
					ways.add(commonDisk(old, path));
				}
				ways.add(new DesignChange(Reach.HERE, said, () -> {
					DrbdPeer peer = peer(host);
					peer.setDisk(spelled(peer.getDisk() == null ? resource.design().getDisk() : peer.getDisk(), path));
				}));
				return ways;
			}
			case "meta-disk" -> {
				List<DesignChange> ways = new ArrayList<>(setting(origin, was.values(), is).map(List::of).orElse(List.of()));
				ways.add(new DesignChange(Reach.HERE, where + ": meta-disk " + single(is), () -> Parameters.set(peer(host), "meta-disk", single(is))));
				return ways;
			}
			default -> {
				return option(origin, was.values(), is).map(List::of).orElse(List.of());
			}
		}
	}

	private DesignChange commonDisk(String old, String path) {
		DrbdResource design = resource.design();
		return new DesignChange(Reach.HERE, title() + ": disk " + path + " instead of " + old + " on every host", () -> design.setDisk(spelled(design.getDisk(), path)));
	}

	/** Address and port differ each by itself; both are said by one way, since they are one word of the file. */
	private List<DesignChange> address(ReplicaHost host, DrbdLines.Statement was, List<String> is, String where) {
		String[] old = was.values().getLast().split(":", 2);
		String[] now = single(is.stream().dropWhile("ipv4"::equals).toList()).split(":", 2);
		if (now.length != 2 || old[0].startsWith("[")) {
			throw new IllegalArgumentException("it must be an IPv4 address, a colon and a port");
		}
		Address address = Address.parse(now[0]);
		long port = Counts.parse(now[1]);
		int offset = was.words().getLast().offset();
		Origin ofAddress = origin(offset);
		Origin ofPort = origin(offset + old[0].length());
		List<DesignChange> written = new ArrayList<>();
		List<DesignChange> local = new ArrayList<>();
		if (!old[0].equals(now[0])) {
			DesignChange peer = new DesignChange(Reach.HERE, where + ": address " + address + " instead of " + old[0], () -> Parameters.set(peer(host), "address", address.toString()));
			local.add(peer);
			written.add(ofAddress instanceof Origin.Set set && set.element() instanceof NodeAddress node
					? new DesignChange(Reach.HERE, DesignWords.title(node) + ": " + address + " instead of " + old[0], () -> node.setAddress(address)) : peer);
		}
		if (!old[1].equals(now[1])) {
			DesignChange peer = new DesignChange(Reach.HERE, where + ": port " + port + " instead of " + old[1], () -> Parameters.set(peer(host), "port", String.valueOf(port)));
			local.add(peer);
			boolean all = portOfAll.filter(now[1]::equals).isPresent();
			written.add(all ? port(port, old[1]) : setting(ofPort, List.of(old[1]), List.of(now[1])).orElse(peer));
		}
		return List.of(all(written), all(local));
	}

	/** The port of the resource, which the hosts then need not say. */
	private DesignChange port(long port, String old) {
		return new DesignChange(Reach.HERE, title() + ": port " + port + " instead of " + old, () -> {
			Parameters.set(resource.design(), "port", String.valueOf(port));
			for (DrbdPeer peer : Statements.all(resource.design(), DrbdPeer.class)) {
				Settings.find(peer, "port").ifPresent(EcoreUtil::remove);
				if (peer.getStatements().isEmpty() && peer.getDisk() == null) {
					EcoreUtil.remove(peer);
				}
			}
		});
	}

	static DesignChange all(List<DesignChange> ways) {
		return new DesignChange(Reach.HERE, String.join("; ", ways.stream().map(DesignChange::description).toList()), () -> ways.forEach(w -> w.change().run()));
	}

	/** The device with its minor number. Other resources whose number follows from the order keep theirs: it is written where it would move. */
	private List<DesignChange> device(ReplicaVolume volume, List<String> was, List<String> is) {
		if (is.size() == 2 && is.get(0).equals("minor")) {
			return device(volume, was, List.of("/dev/drbd" + is.get(1)));
		}
		boolean named = is.size() == 3 && is.get(1).equals("minor");
		if (is.size() != 1 && !named || !is.get(0).startsWith("/")) {
			throw new IllegalArgumentException("it must be a path, optionally followed by \u2018minor\u2019 and a number");
		}
		String usual = "/dev/drbd";
		boolean number = is.get(0).matches(usual + "[0-9]{1,7}");
		if (!named && !number) {
			throw new IllegalArgumentException("a path other than /dev/drbdN must be followed by \u2018minor\u2019 and a number");
		}
		long minor = Counts.parse(named ? is.get(2) : is.get(0).substring(usual.length()));
		Block block = volume.design();
		return List.of(new DesignChange(Reach.HERE, title() + ": device " + String.join(" ", is) + " instead of " + String.join(" ", was), () -> {
			Map<DrbdResource, Long> minors = new HashMap<>();
			cluster.replication().resources().forEach(r -> minors.put(r.design(), r.volume().minor().value()));
			if (minor != volume.minor().value()) {
				Parameters.set(block, "minor", String.valueOf(minor));
			}
			if (!is.get(0).equals(usual + minor)) {
				Parameters.set(block, "device", is.get(0));
			} else {
				Settings.find(block, "device").ifPresent(EcoreUtil::remove);
			}
			keep(minors);
		}));
	}

	private void keep(Map<DrbdResource, Long> minors) {
		for (int i = 0; i < minors.size(); i++) {
			Optional<ReplicatedResource> moved = Stacks.effective(cluster.design()).replication().resources().stream()
					.filter(r -> r.design() != resource.design() && r.volume().minor().value() != minors.get(r.design()).longValue()).findFirst();
			if (moved.isEmpty()) {
				return;
			}
			Parameters.set(moved.get().volume().design(), "minor", String.valueOf(minors.get(moved.get().design())));
		}
	}

	/** A parameter that a block may override: where it is written, else in the block. */
	private List<DesignChange> values(String key, List<String> was, List<String> is, Origin origin, Block local) {
		Optional<DesignChange> written = setting(origin, was, is).or(() -> option(origin, was, is));
		String value = single(is);
		DesignChange here = new DesignChange(Reach.HERE, DesignWords.title(local) + ": " + key + " " + value + " instead of " + String.join(" ", was), () -> Parameters.set(local, key, value));
		return written.map(w -> List.of(w, here)).orElse(List.of(here));
	}

	private List<DesignChange> section(String section, String key, List<String> was, List<String> is, Origin origin) {
		Optional<DesignChange> option = option(origin, was, is);
		if (option.isPresent()) {
			return List.of(option.get());
		}
		String what = title() + ", " + section + ": " + key + " " + String.join(" ", is) + " instead of " + String.join(" ", was);
		if (!(origin instanceof Origin.Set set) || !(set.element() instanceof Setting setting)) {
			return written(section, key, is, what, Optional::empty);
		}
		if (setting.getValues().stream().anyMatch(SecretValue.class::isInstance)) {
			throw new IllegalArgumentException("it is a secret; change its value in the secrets file");
		}
		List<DesignChange> ways = new ArrayList<>();
		typed(section, key, is).ifPresent(v -> ways.add(new DesignChange(Reach.HERE, what, () -> Parameters.set(setting.getValues(), List.of(v)))));
		ways.add(new DesignChange(Reach.HERE, what + ", as a native option", () -> {
			Section owner = Parameters.section(resource.design(), section);
			Parameters.option(owner, key, is);
			EcoreUtil.remove(setting);
		}));
		return ways;
	}

	/** A new option of a section: in the design's units where they are exact, as DRBD's own words otherwise. */
	private List<DesignChange> written(String section, String key, List<String> values, String what, Supplier<Optional<Statement>> behind) {
		List<DesignChange> ways = new ArrayList<>();
		typed(section, key, values).ifPresent(v -> {
			if (key.equals("rate")) {
				ways.add(new DesignChange(Reach.HERE, what, () -> Parameters.set(resource.design(), key, v)));
			}
			ways.add(new DesignChange(Reach.HERE, what, () -> {
				Section owner = Parameters.section(resource.design(), section);
				Setting setting = DesignFactory.eINSTANCE.createSetting();
				setting.setKey(key);
				setting.getValues().add(Parameters.text(v));
				int at = behind.get().filter(owner.getStatements()::contains).map(b -> owner.getStatements().indexOf(b) + 1).orElse(0);
				owner.getStatements().add(at, setting);
				made.put(DrbdLines.key(List.of("resource " + resource.name().value(), section), key), setting);
			}));
		});
		ways.add(new DesignChange(Reach.HERE, what + ", as a native option", () -> Parameters.option(Parameters.section(resource.design(), section), key, values)));
		return ways;
	}

	private Optional<String> typed(String section, String key, List<String> values) {
		Optional<SettingSpec> spec = cluster.catalog().spec("drbd." + section, key);
		try {
			return spec.map(s -> DrbdUnits.design(cluster.replication().dialect(), section, s, values));
		} catch (IllegalArgumentException e) {
			return Optional.empty(); // as an option it is DRBD's own affair; the rules know what DRBD refuses
		}
	}

	private static Optional<DesignChange> setting(Origin origin, List<String> was, List<String> is) {
		return origin instanceof Origin.Set set && set.element() instanceof Setting setting
				? Optional.of(new DesignChange(Reach.HERE, DesignWords.title(setting) + ": " + String.join(" ", is) + " instead of " + String.join(" ", was), () -> Parameters.set(setting.getValues(), is)))
				: Optional.empty();
	}

	private static Optional<DesignChange> option(Origin origin, List<String> was, List<String> is) {
		return origin instanceof Origin.Set set && set.element() instanceof Option option
				? Optional.of(new DesignChange(Reach.HERE, DesignWords.title(option) + ": " + String.join(" ", is) + " instead of " + String.join(" ", was), () -> Parameters.set(option.getValues(), is)))
				: Optional.empty();
	}

	private Optional<ReplicaHost> host(String section) {
		return resource.hosts().stream().filter(h -> section.equals("on " + h.name().value())).findFirst();
	}

	private DrbdPeer peer(ReplicaHost host) {
		return Statements.all(resource.design(), DrbdPeer.class).stream().filter(p -> p.getNode() == host.node().design()).findFirst().orElseGet(() -> {
			DrbdPeer made = DesignFactory.eINSTANCE.createDrbdPeer();
			made.setNode(host.node().design());
			return Insertions.put(resource.design(), made);
		});
	}

	/** A backing disk without /dev/ where the design leaves it out. */
	private static String spelled(String old, String path) {
		return path.startsWith("/dev/") && old != null && !old.startsWith("/") ? path.substring("/dev/".length()) : path;
	}

	private static String single(List<String> words) {
		if (words.size() != 1) {
			throw new IllegalArgumentException("it must be a single word");
		}
		return words.get(0);
	}

	private Origin origin(int offset) {
		return content.originAt(offset).orElse(resource.name().origin());
	}

	private String title() {
		return "resource " + resource.name().value();
	}

	private String peerTitle(ReplicaHost host) {
		return title() + ", peer " + host.node().name().value();
	}
}
