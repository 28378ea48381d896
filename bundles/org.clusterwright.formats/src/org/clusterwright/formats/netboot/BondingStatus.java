package org.clusterwright.formats.netboot;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.NativeValues;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.ifcfg.NetworkStatements;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveBond;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Mac;

/** /proc/net/bonding/BOND. Nothing generates it, but it knows the permanent MAC addresses that ifcfg files often lack. */
public final class BondingStatus implements ImportableFormat {
	private static final String SLAVE = "Slave Interface: ";
	private static final String ADDRESS = "Permanent HW addr: ";
	private static final Pattern BOND = Pattern.compile("bond[0-9]{1,4}");
	private static final int MOST_SLAVES = 64;

	private record Slave(String name, Mac mac, NativeLine line) {
	}

	@Override
	public String id() {
		return "bonding-status";
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			for (EffectiveBond bond : cluster.bonding().all()) {
				TracedWriter out = new TracedWriter();
				cluster.hardware().members(node, bond)
						.forEach(n -> n.mac().ifPresent(m -> out.line(m.origin(), SLAVE + n.name().value() + "\n" + ADDRESS + m.value().lowerCase())));
				if (out.length() > 0) {
					files.add(new NativeFile.Whole(NativePath.of("/proc/net/bonding", bond.name().value()), 0644, NativeSyntax.PLAIN, out.finish(), Optional.of(node)));
				}
			}
		}
		return files;
	}

	@Override
	public boolean wants(String path) {
		return path.replace('-', '/').contains("/proc/net/bonding/");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files("/proc/net/bonding/*"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.text().contains(SLAVE) && file.text().contains(ADDRESS);
	}

	private static List<Slave> slaves(String text) {
		List<Slave> slaves = new ArrayList<>();
		String current = "";
		for (NativeLine line : NativeLine.split(text)) {
			String name = current;
			if (line.key().startsWith(SLAVE)) {
				current = line.key().substring(SLAVE.length());
			} else if (line.key().startsWith(ADDRESS) && NetworkStatements.isDeviceName(name) && slaves.size() < MOST_SLAVES) {
				NativeValues.parsed(line.key().substring(ADDRESS.length()), Mac::parse).ifPresent(mac -> slaves.add(new Slave(name, mac, line)));
			}
		}
		return slaves;
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return slaves(text).stream().map(s -> new NativeFact(s.name() + " MAC address", s.mac().lowerCase(), s.line().offset(), s.line().length())).toList();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		for (FoundFile file : files) {
			List<Slave> slaves = slaves(file.text());
			owner(file, slaves, draft).ifPresent(node -> slaves.forEach(slave -> nic(node, slave, file, draft)
					.ifPresent(nic -> PersistentNetRules.takes(nic, slave.mac(), file, slave.line(), draft))));
		}
	}

	/** A MAC address that is already known identifies the node better than the place of the file. */
	private static Optional<Node> owner(FoundFile file, List<Slave> slaves, DesignDraft draft) {
		List<Node> nodes = Statements.all(draft.design(), Node.class);
		return nodes.stream().filter(n -> Statements.all(n, Nic.class).stream().anyMatch(c -> slaves.stream().anyMatch(s -> s.mac().equals(c.getMac())))).findFirst()
				.or(() -> file.node().isPresent() || nodes.size() < 2 ? Optional.of(draft.nodeOf(file)) : Optional.empty());
	}

	private static Optional<Nic> nic(Node node, Slave slave, FoundFile file, DesignDraft draft) {
		Optional<Nic> known = NetworkStatements.findNic(node, slave.name());
		if (known.isPresent() || !file.alone()) {
			return known;
		}
		Nic nic = NetworkStatements.nic(node, slave.name());
		BOND.matcher(file.fileName()).results().findFirst().ifPresent(b -> NetworkStatements.enslave(nic, NetworkStatements.bond(draft.design(), b.group()), 1));
		return Optional.of(nic);
	}
}
