package org.clusterwright.formats.keyfiles;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.devices.DeviceEdits;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.ConfiguredInterface;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.InterfaceFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.ini.IniLine;
import org.clusterwright.formats.ini.IniParser;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.values.IpVersion;

/** NetworkManager's connection profiles, one for each device. Raw text is appended: a repeated section continues the first, and the last value wins. */
public final class Keyfiles implements EditableFormat, InterfaceFormat {
	static final String DIRECTORY = "/etc/NetworkManager/system-connections";
	static final String EXTENSION = ".nmconnection";

	@Override
	public String id() {
		return "keyfiles";
	}

	@Override
	public List<NativeFile> files(EffectiveCluster cluster, List<EffectiveInterface> further) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			Stream.concat(cluster.interfaces().of(node).stream(), further.stream()).forEach(device -> {
				TracedWriter out = new KeyfilePrinter(cluster, node, device).print();
				raw.append(out, path(device), Optional.of(node));
				// NetworkManager ignores a profile that anybody but root can read.
				files.add(new NativeFile.Whole(path(device), 0600, NativeSyntax.PLAIN, out.finish(), Optional.of(node)));
			});
		}
		return files;
	}

	static NativePath path(EffectiveInterface device) {
		return NativePath.of(DIRECTORY, device.fileSuffix() + EXTENSION);
	}

	@Override
	public boolean wants(String path) {
		return path.endsWith(EXTENSION) && !path.contains("/run/") || path.matches(DIRECTORY + "/[^/.~]+");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(DIRECTORY + "/*"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.text().contains("[connection]") && !Profile.of(file.text()).get("connection.type").isEmpty();
	}

	@Override
	public List<ConfiguredInterface> interfaces(FoundFile file) {
		Profile profile = Profile.of(file.text());
		Optional<String> name = Optional.of(profile.get("connection.interface-name")).filter(n -> !n.isEmpty());
		boolean leased = profile.get("ipv4.method").equals("auto") && profile.get("ipv4.address1").isEmpty()
				&& profile.get("connection.master").isEmpty() && !profile.get("connection.autoconnect").equals("false");
		return List.of(new ConfiguredInterface(name.orElse(profile.get("connection.id")),
				name.filter(n -> profile.get("connection.type").equals("ethernet")), leased));
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new KeyfileImport(files, draft).read();
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		new KeyfileImport(files, draft).finish();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return Profile.of(text).facts();
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		DeviceEdits edits = new DeviceEdits(cluster, node, cluster.interfaces().of(node).stream().filter(d -> path(d).equals(file.path())).findFirst().orElseThrow());
		Map<NativeLine, IniLine> entries = IniParser.entries(edited).stream().collect(Collectors.toMap(IniLine::line, l -> l));
		Set<String> known = IniParser.entries(file.content().text()).stream().map(Profile::key).collect(Collectors.toSet());
		// Section headers come and go with their keys.
		return new TracedEdits(this, cluster, node, file, edited).ignoring(l -> l.key().startsWith("[")).changes(difference -> difference.newLine().map(entries::get)
				.map(l -> ways(edits, Profile.key(l), l.value(), !known.contains(Profile.key(l)))).orElse(List.of()));
	}

	private static List<DesignChange> ways(DeviceEdits edits, String key, String value, boolean isNew) {
		return switch (key) {
			case "ipv4.address1", "ipv6.address1" -> edits.address(value);
			case "ipv4.dns" -> edits.nameServers(value, Set.of(IpVersion.V4));
			case "ipv6.dns" -> edits.nameServers(value, Set.of(IpVersion.V6));
			case "ethernet.mtu" -> edits.mtu(value);
			case "ipv6.method" -> value.matches("auto|dhcp|ignore|link-local") ? edits.option(key, value) : List.of();
			case String k when k.startsWith("bond.") -> edits.bondOption(k.substring("bond.".length()), value);
			case String k when isNew && k.matches("ipv[46]\\.route[0-9]+") && !edits.newRoute(value).isEmpty() -> edits.newRoute(value);
			// An option would give every node the same address.
			case String k when isNew && k.matches("ipv[46]\\.address[0-9]+") ->
				List.of(TracedEdits.keepRaw("[" + k.replace(".", "]\n") + "=" + value + "\n", edits.node().design(), path(edits.device())));
			default -> isNew ? edits.option(key, value) : List.of();
		};
	}
}
