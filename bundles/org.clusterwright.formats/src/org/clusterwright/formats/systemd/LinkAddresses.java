package org.clusterwright.formats.systemd;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.ifcfg.NetworkStatements;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.keyfiles.Keyfiles;
import org.clusterwright.formats.netplan.NetplanFile;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Mac;

/** The MAC addresses of NICs whose files have none, from {@code ip -d address}. A sosreport has it too. */
public final class LinkAddresses implements ImportableFormat {
	private static final String PATH = "/sos_commands/networking/ip_-d_address";
	private static final String MAC = "([0-9a-f:]{17})";
	/** A device's first line, its address, and its further lines. */
	private static final Pattern DEVICE = Pattern
			.compile("(?m)^\\d+: ([^\\s:@]+).*\\n\\h+link/ether " + MAC + "(.*(?:\\n\\h.*)*+)");
	/** A bond gives its ports its own address. */
	private static final Pattern PERMANENT = Pattern.compile("\\b(?:perm_hwaddr|permaddr) " + MAC);

	/** What a network file would gain with a MAC address. */
	private final List<String> matchingKeys;

	/** @param network the format of the nodes' network files */
	public LinkAddresses(ImportableFormat network) {
		matchingKeys = switch (network) {
			case NetplanFile _ -> List.of("match", "set-name");
			case Keyfiles _ -> List.of("ethernet.mac-address");
			default -> List.of();
		};
	}

	@Override
	public String id() {
		return "link-addresses";
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.command(PATH, "ip -d address"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return DEVICE.matcher(file.text()).find();
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return DEVICE.matcher(text).results().map(device -> new NativeFact(device.group(1), address(device),
				device.start(2), device.group(2).length())).toList();
	}

	private static String address(MatchResult device) {
		return PERMANENT.matcher(device.group(3)).results().map(found -> found.group(1)).findFirst()
				.orElse(device.group(2));
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	/** Which NICs the design has is known only at the end. */
	@Override
	public void complete(List<FoundFile> files, DesignDraft draft) {
		for (Node node : Statements.all(draft.design(), Node.class)) {
			files.stream().filter(file -> file.node().filter(node.getName()::equals).isPresent())
					.flatMap(file -> facts(file.path(), file.text()).stream())
					.forEach(fact -> NetworkStatements.findNic(node, fact.key()).filter(nic -> nic.getMac() == null)
							.ifPresent(nic -> NativeValues.parsed(fact.value().toUpperCase(Locale.ROOT), Mac::parse)
									.ifPresent(mac -> describe(nic, mac))));
		}
	}

	/** The files stay as they are: nothing ties the NIC's name to the address. */
	private void describe(Nic nic, Mac mac) {
		nic.setMac(mac);
		Parameters.set(nic, "as-written", "yes");
		if (!matchingKeys.isEmpty()) {
			Parameters.set(nic, "leave-out", Stream.concat(Settings.list(nic, "leave-out").stream()
					.map(Effective::value), matchingKeys.stream()).distinct().map(Parameters::text).toList());
		}
	}
}
