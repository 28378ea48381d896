package org.clusterwright.core.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.ifcfg.NetworkStatements;
import org.clusterwright.formats.imports.ConfiguredInterface;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.guesses.ImportGuess;

/**
 * The networks on which the nodes get their addresses by DHCP. Only a finished draft shows them, but the readers need
 * them, so the files are read a second time.
 */
final class LeasedNetworks {
	static final LeasedNetworks NONE = new LeasedNetworks("", Map.of(), List.of(), Set.of());

	private final String format;
	private final Map<FoundFile, List<ConfiguredInterface>> interfaces;
	private final List<LeasedSubnets.Subnet> subnets;
	/** The names of the files that stay on the nodes as they are. */
	private final Set<String> kept;

	private LeasedNetworks(String format, Map<FoundFile, List<ConfiguredInterface>> interfaces,
			List<LeasedSubnets.Subnet> subnets, Set<String> kept) {
		this.format = format;
		this.interfaces = interfaces;
		this.subnets = subnets;
		this.kept = kept;
	}

	/** Absent unless an interface uses DHCP and the cluster has addresses in no known subnet. */
	static Optional<LeasedNetworks> in(DesignDraft finished, Map<ImportableFormat, List<FoundFile>> read) {
		for (ImportableFormat format : read.keySet()) {
			Map<FoundFile, List<ConfiguredInterface>> interfaces = new LinkedHashMap<>();
			read.get(format).forEach(file -> interfaces.put(file, format.interfaces(file)));
			List<LeasedSubnets.Subnet> subnets = interfaces.values().stream().flatMap(List::stream)
					.anyMatch(ConfiguredInterface::isLeased) ? LeasedSubnets.of(finished) : List.of();
			if (!subnets.isEmpty()) {
				boolean all = Statements.first(finished.design(), Network.class).isEmpty();
				Set<String> kept = interfaces.keySet().stream().filter(file -> all || standsAlone(file, interfaces))
						.map(FoundFile::name).collect(Collectors.toSet());
				return Optional.of(new LeasedNetworks(format.id(), interfaces, subnets, kept));
			}
		}
		return Optional.empty();
	}

	/** Whether a file has only NICs with DHCP, which the node's other files do not build on. */
	private static boolean standsAlone(FoundFile file, Map<FoundFile, List<ConfiguredInterface>> interfaces) {
		List<ConfiguredInterface> own = interfaces.get(file);
		return !own.isEmpty() && own.stream().allMatch(found -> found.isLeased() && found.nic().isPresent()
				&& interfaces.keySet().stream().filter(other -> other != file && other.node().equals(file.node()))
						.noneMatch(other -> mentions(other, found.id())));
	}

	private static boolean mentions(FoundFile file, String id) {
		return Pattern.compile("(?<![\\w-])" + Pattern.quote(id) + "(?![\\w-])").matcher(file.text()).find();
	}

	/** The files that a format is to turn into statements. */
	List<FoundFile> modeled(ImportableFormat reader, List<FoundFile> files) {
		return isOf(reader) ? files.stream().filter(file -> !keeps(file)).toList() : files;
	}

	/** Whether the file stays on its node as it is. */
	boolean keeps(FoundFile file) {
		return kept.contains(file.name());
	}

	private boolean isOf(ImportableFormat reader) {
		return reader.id().equals(format);
	}

	/** Call it after each format has read its files. */
	void add(ImportableFormat reader, DesignDraft draft) {
		if (!isOf(reader)) {
			return;
		}
		for (FoundFile file : interfaces.keySet().stream().filter(this::keeps).toList()) {
			draft.nodeOf(file);
			reader.facts(file.path(), file.text()).forEach(fact -> draft.leaveAlone(file, fact.offset(),
					"the network is left to DHCP, so this file stays on the node as it is"));
		}
		subnets.forEach(subnet -> add(subnet, draft));
	}

	private void add(LeasedSubnets.Subnet subnet, DesignDraft draft) {
		Network network = DesignFactory.eINSTANCE.createNetwork();
		List<Network> others = Statements.all(draft.design(), Network.class);
		network.setName(Stream.iterate(1, i -> i + 1).map(i -> i == 1 ? "lan" : "lan" + i)
				.filter(name -> others.stream().map(Network::getName).noneMatch(name::equals)).findFirst()
				.orElseThrow());
		network.setSubnet(subnet.cidr());
		onlyNic().ifPresent(network::setNic);
		subnet.roles().stream().filter(role -> others.stream().noneMatch(other -> other.getRoles().contains(role)))
				.forEach(network.getRoles()::add);
		Insertions.put(draft.design(), network);
		Parameters.set(network, NetworkOwner.KEY, NetworkOwner.DHCP.word());
		subnet.addresses().forEach((name, address) -> draft.node(name).ifPresent(node -> {
			NodeAddress statement = Insertions.put(node, DesignFactory.eINSTANCE.createNodeAddress());
			statement.setNetwork(network);
			statement.setAddress(address);
		}));
		FoundFile file = interfaces.keySet().stream()
				.filter(each -> interfaces.get(each).stream().anyMatch(ConfiguredInterface::isLeased)).findFirst()
				.orElseThrow();
		if (subnet.isGuess()) {
			ImportGuess.ADDRESSES.addTo(draft.design());
		}
		draft.note(file, 0, 0, subnet.isGuess() ? ImportNote.Kind.MISSING : ImportNote.Kind.ADDED,
				"the cluster uses addresses in " + subnet.cidr() + " that no file configures, so the network "
						+ network.getName() + " is left to DHCP"
						+ (subnet.isGuess() ? "; its prefix length is a guess, so check it with ip addr" : ""));
	}

	/** No file tells which of several NICs has which lease. A NIC that the design generates must not be named. */
	private Optional<String> onlyNic() {
		List<Optional<String>> nics = interfaces.entrySet().stream().flatMap(file -> file.getValue().stream()
				.filter(ConfiguredInterface::isLeased)
				.map(found -> found.nic().filter(_ -> keeps(file.getKey())))).distinct().toList();
		return nics.size() == 1 && subnets.size() == 1 ? nics.getFirst().filter(NetworkStatements::isDeviceName)
				: Optional.empty();
	}
}
