package org.clusterwright.formats.ifcfg;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveInterface.Kind;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.IpVersion;

/** A device from another format, restated in ifcfg variables, so that a single importer works out NICs, bonds and networks for all formats. */
public final class DeviceDescription {
	private final FoundFile file;
	private final String name;
	private final StringBuilder text = new StringBuilder();

	/** {@code label} is that of the device's network. */
	public DeviceDescription(FoundFile file, String name, Kind kind, Optional<String> label) {
		this.file = file;
		this.name = name;
		label.ifPresent(l -> text.append("# ").append(ShellWords.comment(l)).append(" - Bond\n"));
		set("TYPE", kind == Kind.NIC ? "ethernet" : kind.name());
	}

	public FoundFile file() {
		return file;
	}

	public String name() {
		return name;
	}

	/** Ignores null, and values that no statement could hold. */
	public DeviceDescription set(String variable, String value) {
		if (value != null && value.matches("[\\w .,:/=+-]+")) {
			text.append(variable).append("=\"").append(value).append("\"\n");
		}
		return this;
	}

	/** An address with its prefix length, and the gateway or null. */
	public void address(String address, String gateway) {
		String[] parts = address.split("/");
		if (IpVersion.of(address) == IpVersion.V6) {
			set("IPV6INIT", "yes").set("IPV6ADDR", address).set("IPV6_DEFAULTGW", gateway);
		} else if (parts.length == 2) {
			set("IPADDR", parts[0]).set("NETMASK", parts[1]).set("GATEWAY", gateway);
		}
	}

	public void nameServers(String list) {
		String[] servers = list.split("[ ;]+");
		IntStream.range(0, Math.min(3, servers.length)).forEach(i -> set("DNS" + (i + 1), servers[i]));
	}

	/** Adds the devices of each node to the draft. */
	public static void read(Map<Node, List<DeviceDescription>> nodes, DesignDraft draft) {
		new IfcfgImport(draft).read(found(nodes));
		// The order of the options only matters in an ifcfg file.
		Statements.all(draft.design(), Bonds.class).stream()
				.filter(b -> Settings.find(b, "mode").isPresent() && Settings.find(b, "miimon").or(() -> Settings.find(b, "arp-interval")).isPresent())
				.forEach(b -> Parameters.unset(b, "as-written"));
	}

	/** Must wait until the networks have their roles. */
	public static void addIpv6(Map<Node, List<DeviceDescription>> nodes, DesignDraft draft) {
		NetworkImport.addIpv6(draft, found(nodes));
	}

	/** Merges bonds with the same parameters into one statement. */
	public static void mergeBonds(DesignDraft draft) {
		BondImport.merge(draft);
	}

	private static Map<Node, List<FoundDevice>> found(Map<Node, List<DeviceDescription>> nodes) {
		Map<Node, List<FoundDevice>> found = new LinkedHashMap<>();
		nodes.forEach((node, devices) -> found.put(node, devices.stream().map(d -> new FoundDevice(d.name, d.name, ShellVariables.of(d.text.toString()), d.file)).toList()));
		return found;
	}
}
