package org.clusterwright.formats.netplan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.ConfiguredInterface;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.netplan.NetplanConfig;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanEntry;
import org.clusterwright.model.netplan.NetplanKeys;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.model.stack.pacemaker.FloatingNetworks;
import org.clusterwright.model.stack.pacemaker.Netplan;

/** One netplan file with all devices of a node, and the file that keeps cloud-init from writing another. */
public final class NetplanFile implements EditableFormat, ImportableFormat {
	/** Netplan warns about a file that others can read. */
	private static final int MODE = 0600;
	/** The name that cloud-init itself suggests, so that a node on which it is off already does not change. */
	static final NativePath CLOUD_INIT = new NativePath("/etc/cloud/cloud.cfg.d/99-disable-network-config.cfg");
	/** The command that moves away all netplan files but the bundle's. It fails outside the bundle's directory. */
	public static final String SET_ASIDE = "ls files/etc/netplan && mkdir -p /etc/netplan.before-cluster && "
			+ "for file in /etc/netplan/*.yaml; "
			+ "do [ -e \"files$file\" ] || mv --backup=numbered \"$file\" /etc/netplan.before-cluster; done";
	static final NativePath DIRECTORY = new NativePath(NetplanDevice.DIRECTORY);

	private static final Pattern TOP = Pattern.compile("(?m)^\\h*+(?:---\\h++)?\\{?\\h*+[\"']?network[\"']?\\h*+:");
	private static final Pattern KEY = Pattern.compile("[\\s{,][\"']?(?:version|renderer|ethernets|bonds|bridges|vlans"
			+ "|wifis|tunnels|vrfs|modems|dummy-devices|virtual-ethernets|nm-devices|openvswitch)[\"']?\\h*+:");

	@Override
	public String id() {
		return "netplan";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		Map<EffectiveNetwork, Effective<String>> floating = FloatingNetworks.of(cluster);
		Origin fixed = new Origin.Default(cluster.design(), "netplan(5)");
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			NodeEntries own = new NodeEntries(cluster, node, floating);
			TracedConfig traced = own.traced();
			List<NetplanEntry> entries = traced.config().all();
			if (entries.size() > 1) {
				TracedWriter out = new TracedWriter().line(fixed, "network:");
				new YamlPrinter(traced, out).print(entries, 0, "  ");
				files.add(new NativeFile.Whole(path(cluster), MODE, NativeSyntax.YAML, out.finish(),
						Optional.of(node)));
				if (cluster.networks().all().stream().noneMatch(network -> NetworkOwner.isExternal(network.design()))) {
					files.add(cloudInit(cluster, node));
				}
			}
			files.addAll(NetworkdDropIns.of(own));
		}
		cluster.networks().all().stream()
				.filter(network -> NetworkOwner.isExternal(network.design()) && floating.containsKey(network))
				.findFirst().ifPresent(network -> files.add(NetworkdDropIns.keepAddresses(network)));
		return files;
	}

	private static NativeFile cloudInit(EffectiveCluster cluster, EffectiveNode node) {
		Origin origin = Origin.derived(cluster.design(), "cloud-init would write a netplan file of its own at boot");
		return new NativeFile.Whole(CLOUD_INIT, 0644, NativeSyntax.YAML,
				new TracedWriter().line(origin, "network: {config: disabled}").finish(), Optional.of(node));
	}

	/** It sorts after the files of the installer and of cloud-init, so its values win while those are still there. */
	static NativePath path(EffectiveCluster cluster) {
		String usual = "90-" + cluster.name().value().replaceAll("[^\\w-]|^$", "_") + ".yaml";
		return Settings.text(cluster.design(), Netplan.FILE).map(Effective::value)
				.filter(Netplan.FILES.asMatchPredicate()).map(NativePath::new)
				.orElseGet(() -> NativePath.of(NetplanDevice.DIRECTORY, usual));
	}

	@Override
	public boolean edits(NativePath path) {
		return wants(path.text());
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new NetplanEdits(new NodeEntries(cluster, node), file.content().text(), edited).changes();
	}

	@Override
	public boolean wants(String path) {
		return path.matches("/etc/netplan/[^/.][^/]*\\.yaml");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(DIRECTORY + "/*.yaml"));
	}

	/** In /etc/netplan even a damaged file counts, so that its fault is reported. */
	@Override
	public boolean recognises(FoundFile file) {
		return wants(file.path()) && !file.text().isBlank() || isNetplan(file.text());
	}

	private static boolean isNetplan(String text) {
		return TOP.matcher(text).find() && KEY.matcher(text).find();
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		return generate(cluster).stream().filter(file -> edits(file.path())).toList();
	}

	@Override
	public List<ConfiguredInterface> interfaces(FoundFile file) {
		NetplanConfig config = NetplanConfig.of(NetplanText.ofFile(file.text()).entries());
		Set<List<String>> fixed = config.all().stream().filter(entry -> entry.isOfDevice()
				&& entry.key().equals("addresses") && !entry.meaning().contains(":")).map(NetplanEntry::device)
				.collect(Collectors.toSet());
		return config.all().stream().filter(NetplanEntry::isOfDevice).map(NetplanEntry::device).distinct()
				.filter(path -> !path.getLast().equals("lo"))
				.map(path -> new ConfiguredInterface(path.getLast(), nicName(config, path),
						config.text(path, "dhcp4").equals(Optional.of("true")) && !fixed.contains(path)))
				.toList();
	}

	private static Optional<String> nicName(NetplanConfig config, List<String> path) {
		boolean matched = Stream.of("match.macaddress", "match.driver")
				.anyMatch(key -> config.text(path, key).isPresent());
		return config.text(path, "set-name").or(() -> config.text(path, "match.name"))
				.or(() -> Optional.of(path.getLast()).filter(_ -> !matched))
				.filter(_ -> path.getFirst().equals(NetplanKeys.ETHERNETS));
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new NetplanImport(files, draft).read();
	}

	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		new NetplanImport(files, draft).finish();
	}

	@Override
	public void complete(List<FoundFile> files, DesignDraft draft) {
		new NetplanImport(files, draft).complete();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return NetplanText.ofFile(text).entries().stream().map(NetplanFile::fact).toList();
	}

	/** A password is the fact's value, and its key says so, which keeps it out of reports. */
	private static NativeFact fact(NetplanEntry entry) {
		List<String> secrets = new ArrayList<>();
		String value = entry.withSecrets((_, secret) -> {
			secrets.add(secret);
			return "hidden";
		}).meaning();
		String key = String.join(" ", entry.path()) + (entry.isItem() ? " " + value : "");
		if (!secrets.isEmpty()) {
			return new NativeFact(key + " password", String.join(" ", secrets), entry.offset(), entry.length());
		}
		return new NativeFact(key, entry.isItem() || value.equals("{}") ? "" : entry.value().text().orElse(value),
				entry.offset(), entry.length());
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return fact.key().equals("version");
	}

	@Override
	public boolean isAddition(NativeFact fact) {
		return !leftAlone(fact);
	}

	@Override
	public String precedence(FoundFile used, FoundFile other) {
		return used.node().equals(other.node()) ? "netplan reads it later"
				: ImportableFormat.super.precedence(used, other);
	}
}
