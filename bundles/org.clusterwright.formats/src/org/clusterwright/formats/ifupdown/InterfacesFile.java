package org.clusterwright.formats.ifupdown;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.devices.DeviceEdits;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.ConfiguredInterface;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.InterfaceFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.values.IpVersion;

/** Debian's interfaces(5). The file lies in interfaces.d unless the design takes over the main one; raw text always names the main one. */
public final class InterfacesFile implements EditableFormat, InterfaceFormat {
	static final NativePath MAIN = new NativePath("/etc/network/interfaces");
	static final String DIRECTORY = MAIN + ".d";
	static final String PARAMETER = "interfaces-file";
	private static final Pattern STANZA = Pattern.compile("(?m)^[ \\t]*+iface[ \\t]++\\S++[ \\t]++inet");

	@Override
	public String id() {
		return "interfaces";
	}

	static NativePath path(EffectiveCluster cluster) {
		// source-directory skips names with other characters.
		return Settings.parsed(cluster.design(), PARAMETER, NativePath::new).map(Effective::value)
				.orElseGet(() -> NativePath.of(DIRECTORY, cluster.name().value().replaceAll("[^\\w-]|^$", "_")));
	}

	@Override
	public List<NativeFile> files(EffectiveCluster cluster, List<EffectiveInterface> further) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			TracedText text = print(cluster, node, Stream.concat(cluster.interfaces().of(node).stream(), further.stream()).toList(), raw.of(MAIN, Optional.of(node)));
			if (!text.text().isEmpty()) {
				files.add(new NativeFile.Whole(path(cluster), 0644, NativeSyntax.PLAIN, text, Optional.of(node)));
			}
		}
		return files;
	}

	private static TracedText print(EffectiveCluster cluster, EffectiveNode node, List<EffectiveInterface> devices, List<Raw> raws) {
		Origin fixed = new Origin.Default(cluster.design(), "interfaces(5)");
		TracedWriter out = new TracedWriter();
		if (path(cluster).equals(MAIN)) {
			out.line(fixed, "auto lo\niface lo inet loopback");
		}
		List<EffectiveNetwork> networks = cluster.networks().all();
		Set<EffectiveNetwork> titled = new HashSet<>();
		// ifup works from the top. The sort is stable, so a device still follows those below it.
		for (EffectiveInterface device : devices.stream().sorted(Comparator.comparing(d -> firstNetwork(cluster, d).map(networks::indexOf).orElse(networks.size()))).toList()) {
			new StanzaPrinter(cluster, node, device).print(raws, out, () -> {
				out.put(fixed, out.length() == 0 ? "" : "\n");
				firstNetwork(cluster, device).filter(titled::add).ifPresent(n -> out.line(n.label().origin(), "# " + ShellWords.comment(n.label().value()).replace('\\', '/')));
			});
		}
		raws.stream().filter(r -> r.getAnchor() == null).forEach(r -> RawFragments.lines(r, out.put(fixed, out.length() == 0 ? "" : "\n")));
		return out.finish();
	}

	private static Optional<EffectiveNetwork> firstNetwork(EffectiveCluster cluster, EffectiveInterface device) {
		return device.design() instanceof Network network ? cluster.networks().of(network)
				: device.nic().map(EffectiveNic::networks).orElseGet(() -> device.bond().orElseThrow().networks()).stream().findFirst();
	}

	@Override
	public boolean wants(String path) {
		return path.equals(MAIN.text()) || path.startsWith(DIRECTORY + "/") && !path.matches(".*(?:~|\\.(?:bak|old|orig|dpkg-\\w+))");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(MAIN.text()), Probe.files(DIRECTORY + "/*"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return STANZA.matcher(file.text()).find();
	}

	@Override
	public List<ConfiguredInterface> interfaces(FoundFile file) {
		return StanzaOption.in(file.text()).stream().filter(option -> !option.device().matches("|lo"))
				.collect(Collectors.groupingBy(StanzaOption::device, LinkedHashMap::new, Collectors.toList()))
				.entrySet().stream().map(device -> found(device.getKey(), device.getValue())).toList();
	}

	private static ConfiguredInterface found(String name, List<StanzaOption> options) {
		boolean plain = !name.contains(".") && options.stream().noneMatch(o -> o.key().matches("(bond|bridge|vlan).*"));
		List<String> methods = options.stream().filter(option -> option.key().equals(StanzaPrinter.METHOD))
				.map(StanzaOption::value).toList();
		return new ConfiguredInterface(name, Optional.of(name).filter(n -> plain), methods.equals(List.of("dhcp")));
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new InterfacesImport(files, draft).read();
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		new InterfacesImport(files, draft).finish();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return StanzaOption.in(text).stream().map(StanzaOption::fact).toList();
	}

	/** What the main file keeps, and the empty stanzas of ports. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return fact.key().matches("(?:lo|source|source-directory) .*|\\S+ auto") || fact.value().equals("manual");
	}

	@Override
	public boolean isAddition(NativeFact fact) {
		return !leftAlone(fact) && !fact.key().endsWith(" vlan-raw-device");
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		Map<NativeLine, StanzaOption> options = StanzaOption.in(edited).stream().collect(Collectors.toMap(StanzaOption::line, o -> o, (a, b) -> a));
		return new TracedEdits(this, cluster, node, file, edited).changes(difference -> difference.newLine().map(options::get)
				.map(option -> cluster.interfaces().of(node).stream().filter(d -> d.device().value().equals(option.device())).findFirst()
						.map(d -> ways(new DeviceEdits(cluster, node, d), option, difference instanceof NativeDiff.Added))
						.orElseGet(() -> TracedEdits.keepRaw(difference, node.design(), MAIN)))
				.orElse(List.of()));
	}

	private static List<DesignChange> ways(DeviceEdits edits, StanzaOption option, boolean isNew) {
		String value = option.value();
		return switch (option.key()) {
			case "address", "inet6.address" -> edits.address(value);
			case "gateway", "inet6.gateway" -> edits.gateway(value);
			case "dns-nameservers" -> edits.nameServers(value, Set.of(IpVersion.values()));
			case "mtu" -> edits.mtu(value);
			case "bond-slaves", StanzaPrinter.AUTO, StanzaPrinter.METHOD -> List.of();
			case String key when key.startsWith("bond-") -> edits.bondOption(NodeStanzas.driverName(key), value);
			case String key when isNew -> option.route().map(edits::newRoute).orElseGet(() -> passedThrough(edits, option));
			default -> List.of();
		};
	}

	private static List<DesignChange> passedThrough(DeviceEdits edits, StanzaOption option) {
		Node node = edits.node().design();
		DesignChange keep = new DesignChange(Reach.RAW, DesignWords.title(node) + ": keep \u201c" + option.line().shown() + "\u201d as raw text for " + option.device(), () -> {
			Raw raw = Insertions.put(node, DesignFactory.eINSTANCE.createRaw());
			raw.setPath(MAIN.text());
			raw.setAnchor((option.key().startsWith(StanzaPrinter.INET6) ? StanzaPrinter.INET6 : "") + option.device());
			raw.setText("\n" + option.line().source());
		});
		return Stream.concat(edits.option(option.key(), option.value()).stream(), Stream.of(keep)).toList();
	}

	/** Whether the design's stanzas go into /etc/network/interfaces itself, in place of the installer's. */
	public static boolean replacesMainFile(EffectiveCluster cluster) {
		return path(cluster).equals(MAIN);
	}
}
