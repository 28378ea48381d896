package org.clusterwright.core.imports.machines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.formats.osrelease.OsRelease;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.values.Address;

/** What one machine said about itself. */
public final class Machine {
	private final String host;
	private final Map<String, List<String>> facts = new HashMap<>();
	private final MachineNetwork network;
	private final List<FoundDisk> disks;

	/**
	 * @param host what the user calls it
	 * @param answer the lines of machine.sh; those that cannot be read are ignored
	 */
	public Machine(String host, String answer) {
		this.host = host;
		answer.lines().map(line -> line.replaceAll("\\p{C}", " ").split(" ", 2)).filter(words -> words.length == 2)
				.forEach(words -> facts.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(words[1].strip()));
		network = new MachineNetwork(this::all);
		disks = FoundDisk.read(all("disk"), all("udev"));
	}

	public String host() {
		return host;
	}

	private List<String> all(String tag) {
		return facts.getOrDefault(tag, List.of());
	}

	private Optional<String> first(String tag) {
		return all(tag).stream().findFirst();
	}

	/** With its domain, if it has one. Absent if the installer's placeholder was kept. */
	Optional<String> name() {
		Optional<String> name = first("name").filter(own -> own.matches("[A-Za-z0-9][\\w.-]*"))
				.filter(own -> !own.matches("localhost(\\..*)?"));
		return name.map(own -> first("full-name").filter(full -> full.startsWith(own + ".")).orElse(own)
				.replaceFirst("\\.localdomain$", ""));
	}

	private OsRelease release() {
		return OsRelease.read(String.join("\n", all("os")));
	}

	Optional<StackName> stack() {
		return release().stack(first("redhat").orElse(""));
	}

	String system() {
		return Optional.of(release().title()).filter(title -> !title.isEmpty()).or(() -> first("redhat"))
				.orElse("an unknown system");
	}

	/** As systemd-detect-virt names it. */
	Optional<String> hypervisor() {
		return first("virtual");
	}

	/** The file that makes it a node of a cluster. */
	Optional<String> membership() {
		return first("member");
	}

	boolean usesCloudInit() {
		return first("cloud-init").isPresent();
	}

	List<String> nameServers() {
		return all("dns").stream().filter(server -> !server.startsWith("127.")
				&& Address.read(server).filter(address -> !address.isIpv6()).isPresent()).distinct().limit(3).toList();
	}

	Optional<String> initiator() {
		return first("initiator");
	}

	/** The words of each iSCSI session: the target, the address, the port, and the CHAP user if there is one. */
	List<List<String>> sessions() {
		return all("session").stream().map(line -> List.of(line.split(" "))).filter(words -> words.size() > 2).toList();
	}

	MachineNetwork network() {
		return network;
	}

	List<FoundDisk> disks() {
		return disks;
	}
}
