package org.clusterwright.formats.netboot;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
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
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.ifcfg.NetworkStatements;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNic;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Mac;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** udev's rules that give each NIC its name by its hardware address, so that a cable leads where the design says after every boot. */
public final class PersistentNetRules implements EditableFormat, ImportableFormat {
	private static final NativePath PATH = new NativePath("/etc/udev/rules.d/70-persistent-net.rules");
	private static final Pattern GENERATED_COMMENT = Pattern.compile("[\\w-]+, [\\w-]+ link [0-9]+|PCI device 0x\\S+ \\(.*\\)");
	private static final int MOST_LINES = 1_000;

	@Override
	public String id() {
		return "persistent-net";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		boolean undescribed = new RawFragments(cluster).leavesToTheNodes(PATH) && cluster.nodes().stream().allMatch(n -> cluster.hardware().nics(n).isEmpty());
		return undescribed ? List.of() : compared(cluster);
	}

	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			TracedWriter out = new TracedWriter();
			out.line(new Origin.Default(node.design(), "udev(7): names of NICs by their hardware addresses"), "# Persistent NIC names, by MAC address.");
			cluster.hardware().nics(node).forEach(n -> n.mac().ifPresent(mac -> rule(n, mac, out)));
			raw.append(out, PATH, Optional.of(node));
			files.add(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, out.finish(), Optional.of(node)));
		}
		return files;
	}

	/** The names are safe (see the rules), so that no value can end its quotes. */
	private static void rule(EffectiveNic nic, Effective<Mac> mac, TracedWriter out) {
		Origin line = nic.name().origin();
		out.put(line, "\n# " + nic.name().value());
		nic.bond().ifPresent(b -> out.put(b.name().origin(), ", " + b.name().value()));
		nic.link().ifPresent(l -> out.put(l.origin(), " link " + l.value()));
		out.put(line, "\nSUBSYSTEM==\"net\", ACTION==\"add\", DRIVERS==\"?*\", ATTR{address}==\"").put(mac.origin(), mac.value().lowerCase());
		out.put(line, "\", ATTR{type}==\"1\", KERNEL==\"eth*\", NAME=\"").put(nic.name()).put(line, "\"\n");
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).comparing(NamingRule::normalForm).changes(difference -> switch (difference) {
			case NativeDiff.Added added -> NamingRule.of(added.after()).filter(r -> NetworkStatements.findNic(node.design(), r.name()).isEmpty())
					.map(r -> List.of(addition(node.design(), r))).orElseGet(() -> TracedEdits.keepRaw(added, node.design(), PATH));
			case NativeDiff.Removed removed -> NamingRule.of(removed.before()).flatMap(r -> NetworkStatements.findNic(node.design(), r.name()))
					.map(nic -> new DesignChange(Reach.HERE, "remove " + DesignWords.title(nic), () -> EcoreUtil.remove(nic))).stream().toList();
			// Swapping two names moves the cards; the names keep their places in the bonds.
			case NativeDiff.Changed changed -> NamingRule.of(changed.after()).flatMap(r -> NetworkStatements.findNic(node.design(), r.name())
					.map(nic -> new DesignChange(Reach.HERE, DesignWords.title(nic) + ": mac " + r.mac(), () -> nic.setMac(r.mac())))).stream().toList();
		});
	}

	private static DesignChange addition(Node node, NamingRule rule) {
		return new DesignChange(Reach.HERE, "node " + node.getName() + ": add NIC " + rule.name(), () -> NetworkStatements.nic(node, rule.name()).setMac(rule.mac()));
	}

	@Override
	public boolean wants(String path) {
		return path.endsWith("/70-persistent-net.rules");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return wants(file.path()) || file.text().contains("SUBSYSTEM==\"net\"");
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return NativeLine.split(text).stream().filter(l -> !l.key().isEmpty())
				.map(l -> new NativeFact("udev rule " + NamingRule.normalForm(l), "", l.offset(), l.length())).toList();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		RawLines raw = new RawLines(draft, PATH, files);
		for (FoundFile file : files) {
			Node node = draft.nodeOf(file);
			List<NativeLine> lines = NativeLine.split(file.text());
			// If there are ifcfg files, a rule without one is usually left over from a replaced card.
			boolean creates = Statements.all(node, Nic.class).isEmpty() && lines.size() <= MOST_LINES;
			for (int i = 0; i < lines.size(); i++) {
				NativeLine line = lines.get(i);
				Optional<NamingRule> rule = NamingRule.of(line);
				Optional<Nic> nic = rule.flatMap(r -> creates ? Optional.of(NetworkStatements.nic(node, r.name())) : NetworkStatements.findNic(node, r.name()));
				if (nic.isPresent() && takes(nic.get(), rule.get().mac(), file, line, draft)) {
					draft.comment(nic.get(), RawLines.commentsAbove(lines, i).stream()
							.filter(c -> !c.equals(rule.get().name()) && !GENERATED_COMMENT.matcher(c).matches()).toList());
				} else if (!line.key().isEmpty()) {
					raw.addCommented(file, lines, i);
				}
			}
		}
		raw.keepAtNodes();
	}

	/** Gives the NIC the address that a line reports, unless it already has another. */
	static boolean takes(Nic nic, Mac mac, FoundFile file, NativeLine line, DesignDraft draft) {
		if (nic.getMac() == null) {
			nic.setMac(Mac.parse(mac.upperCase()));
		} else if (!nic.getMac().equals(mac)) {
			draft.note(file, line.offset(), line.length(), ImportNote.Kind.CONTRADICTED, nic.getName() + " has the MAC address " + mac + " here but " + nic.getMac()
					+ " in its ifcfg file or first udev rule, which the design uses");
		}
		return nic.getMac().equals(mac);
	}
}
