package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.InterfaceFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNode;

/** The ifcfg files of EL6's network scripts, one for each interface. */
public final class Ifcfg implements EditableFormat, InterfaceFormat {
	static final String DIRECTORY = "/etc/sysconfig/network-scripts";
	private static final Pattern VARIABLE = Pattern.compile("(?m)^[ \\t]*+(?:export )?(?:DEVICE|DEVICETYPE|ONBOOT|BOOTPROTO|TYPE|HWADDR|IPADDR\\w*+|IPV6ADDR"
			+ "|STARTMODE|MASTER|BRIDGE|BONDING_OPTS|VLAN|NM_CONTROLLED|ESSID)=");
	/** Backups, which the network scripts skip. */
	static final Pattern BACKUP = Pattern.compile(".*(?:~|\\.(?:bak|old|orig|rpmnew|rpmorig|rpmsave))");

	@Override
	public String id() {
		return "ifcfg";
	}

	@Override
	public List<NativeFile> files(EffectiveCluster cluster, List<EffectiveInterface> further) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			IfcfgPrinter printer = new IfcfgPrinter(cluster, node);
			Set<String> names = new HashSet<>();
			for (EffectiveInterface device : Stream.concat(cluster.interfaces().of(node).stream(), further.stream()).toList()) {
				// Two devices with one file are an error, but such a design can still be compared.
				if (names.add(device.fileSuffix())) {
					TracedWriter out = new TracedWriter();
					printer.print(device, out);
					raw.append(out, path(device), Optional.of(node));
					files.add(new NativeFile.Whole(path(device), 0644, NativeSyntax.IFCFG, out.finish(), Optional.of(node)));
				}
			}
		}
		return files;
	}

	private static NativePath path(EffectiveInterface device) {
		return NativePath.of(DIRECTORY, "ifcfg-" + device.fileSuffix());
	}

	@Override
	public boolean edits(NativePath path) {
		return path.text().startsWith(DIRECTORY + "/ifcfg-");
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return cluster.interfaces().of(node).stream().filter(d -> file.path().equals(path(d))).findFirst()
				.map(d -> new IfcfgEdits(cluster, node, file, d, edited).changes()).orElse(List.of());
	}

	@Override
	public boolean wants(String path) {
		// system-config-network keeps copies of the files in /etc/sysconfig/networking.
		return path.startsWith("/ifcfg-", path.lastIndexOf('/')) && !BACKUP.matcher(path).matches() && !path.contains("/sysconfig/networking/");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(DIRECTORY + "/ifcfg-*"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.fileName().startsWith("ifcfg-") || VARIABLE.matcher(file.text()).find();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		new IfcfgImport(draft).read(devices(files, draft));
	}

	/** By now udev's rules and the bonding driver have supplied the MAC addresses that the files lack. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		Map<Node, List<FoundDevice>> devices = devices(files, draft);
		NetworkImport.addIpv6(draft, devices);
		new IfcfgDifferences(draft).settle(devices);
	}

	/** If several files describe one device, the one named after it comes first. */
	private static Map<Node, List<FoundDevice>> devices(List<FoundFile> files, DesignDraft draft) {
		Set<List<Object>> seen = new HashSet<>();
		Map<Node, List<FoundDevice>> devices = new LinkedHashMap<>();
		files.stream().map(FoundDevice::of).filter(d -> files.size() == 1 || !d.suffix().equals("lo"))
				.sorted(Comparator.comparing(d -> !d.name().equals(d.suffix()))).forEach(device -> {
					Node node = draft.nodeOf(device.file());
					if (seen.add(List.of(node, device.suffix()))) {
						devices.computeIfAbsent(node, k -> new ArrayList<>()).add(device);
					}
				});
		return devices;
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		ShellVariables variables = ShellVariables.of(text);
		return variables.facts(FoundDevice.suffix(path.substring(path.lastIndexOf('/') + 1), variables));
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return fact.key().startsWith("lo ");
	}
}
