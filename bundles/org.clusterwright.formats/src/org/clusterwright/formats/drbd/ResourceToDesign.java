package org.clusterwright.formats.drbd;

import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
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
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.DrbdLayout;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;

/** Imports one resource with all its numbers and addresses; {@link DerivedValues} then removes those that follow anyway. */
final class ResourceToDesign {
	private static final Pattern ADDRESS = Pattern.compile("(ipv4 )?((?:[0-9]{1,3}\\.){3}[0-9]{1,3}):([0-9]{1,5})");
	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,100}");
	private static final Pattern HOST = Pattern.compile("on " + NAME);
	private static final Set<String> UNSUPPORTED = Set.of("volume", "floating", "stacked-on-top-of");
	private static final String META_DISK = "meta-disk";

	private final DesignDraft draft;
	private final DrbdSource source;
	private final OptionsToDesign options;
	private final Section section;
	private final List<Section> hosts;
	private final DrbdResource resource = DesignFactory.eINSTANCE.createDrbdResource();
	private final Set<DrbdLayout> layout = EnumSet.noneOf(DrbdLayout.class);
	private final Set<String> remarks = new LinkedHashSet<>();

	ResourceToDesign(DesignDraft draft, DrbdSource source, Section section) {
		this.draft = draft;
		this.source = source;
		this.options = new OptionsToDesign(draft, source);
		this.section = section;
		this.hosts = section.sections().stream().filter(s -> s.key().equals("on")).toList();
	}

	/** Why the language cannot describe the resource; absent if it can. */
	Optional<String> obstacle() {
		Optional<Section> unsupported = Stream.concat(section.sections().stream().filter(s -> UNSUPPORTED.contains(s.key())), hosts.stream().flatMap(h -> h.sections().stream()))
				.findFirst();
		if (unsupported.isPresent()) {
			return Optional.of("the language has no " + unsupported.get().key() + " sections for DRBD 8.3");
		} else if (hosts.size() != 2 || !hosts.stream().allMatch(h -> h.words().size() == 2 && HOST.matcher(h.name()).matches())) {
			return Optional.of("it does not connect exactly two hosts");
		} else if (!hosts.stream().allMatch(h -> ADDRESS.matcher(h.value("address").orElse("")).matches())) {
			return Optional.of("a host has no IPv4 address");
		}
		boolean plain = section.words().size() == 2 && NAME.matcher(name()).matches()
				&& Stream.concat(Stream.of(section), hosts.stream()).flatMap(s -> s.entries().stream()).allMatch(OptionsToDesign::isPlain);
		return plain ? Optional.empty() : Optional.of("a name or value has characters that a design cannot hold");
	}

	private String name() {
		return section.words().get(1).unquoted();
	}

	DrbdResource resource() {
		return resource;
	}

	/** The comments on lines that have no statement of their own in a design, each with what it is about. */
	Set<String> remarks() {
		return remarks;
	}

	void addTo(Drbd drbd, DrbdHosts nodes) {
		resource.setName(name());
		drbd.getStatements().add(resource);
		label();
		if (!new DrbdFiles(drbd).of(resource).equals(source.path())) {
			Parameters.set(resource, DrbdFiles.KEY, source.path());
		}
		section.entries().forEach(e -> entry(resource, e));
		List<String> known = draft.effective().stack().drbd().sections();
		for (Section inner : section.sections()) {
			if (known.contains(inner.name())) {
				options.section(resource, inner);
			} else if (!inner.key().equals("on")) {
				options.raw(resource, Optional.empty(), inner);
			}
		}
		hosts.forEach(host -> host(host, nodes));
		OptionsToDesign.shorten(draft, resource);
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
		Node node = nodes.find(name, ADDRESS.matcher(host.value("address").orElseThrow()).replaceFirst("$2"));
		DrbdPeer peer = DesignFactory.eINSTANCE.createDrbdPeer();
		peer.setNode(node);
		resource.getHosts().add(node);
		Insertions.put(resource, peer);
		Parameters.set(peer, "uname", name);
		remark(host.name(), host);
		host.entries().forEach(e -> entry(peer, e));
	}

	private void entry(Block block, Entry entry) {
		boolean ofHost = block != resource;
		note(DrbdLayout.META_DISK_PER_HOST, ofHost && entry.key().endsWith(META_DISK));
		switch (entry.key()) {
			case "device" -> device(entry.value(), ofHost);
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

	private void device(String value, boolean ofHost) {
		Matcher device = DrbdMeaning.DEVICE.matcher(value);
		if (device.matches()) {
			long minor = DrbdMeaning.minor(device);
			boolean usual = ("/dev/drbd" + minor).equals(device.group(3));
			Parameters.set(resource, "minor", String.valueOf(minor));
			if (device.group(3) != null && !usual) {
				Parameters.set(resource, "device", device.group(3));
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
		return hosts.get(0).value(key).equals(hosts.get(1).value(key));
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
