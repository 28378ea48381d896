package org.clusterwright.formats.netboot;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.ifcfg.NetworkStatements;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/** /etc/modprobe.d/bonding.conf: starting a bond loads its driver. There is none without bonds. */
public final class BondingAliases implements EditableFormat, ImportableFormat {
	private static final NativePath PATH = new NativePath("/etc/modprobe.d/bonding.conf");
	private static final Pattern ALIAS = Pattern.compile("alias (?!netdev-)([A-Za-z0-9][\\w-]{0,14}) bonding");
	private static final Pattern ABOUT_BONDS = Pattern.compile("(?m)^[ \\t]*+(?:alias[ \\t]++\\S++|options|install)[ \\t]++bond(?:ing|[0-9]++)\\b");
	private static final int MOST_BONDS = 64;

	@Override
	public String id() {
		return "bonding";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		RawFragments raw = new RawFragments(cluster);
		if (cluster.bonding().all().isEmpty() && !raw.has(PATH)) {
			return List.of();
		}
		return raw.files(PATH, NativeSyntax.PLAIN,
				out -> cluster.bonding().all().forEach(b -> out.line(b.name().origin(), "alias " + b.name().value() + " bonding")));
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).changes(d -> TracedEdits.keepRaw(d, cluster.design(), PATH));
	}

	@Override
	public boolean wants(String path) {
		return path.startsWith("/etc/modprobe.") && path.endsWith(".conf") || path.endsWith("/bonding.conf");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files("/etc/modprobe.d/*.conf"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return ABOUT_BONDS.matcher(file.text()).find();
	}

	private static String normalised(NativeLine line) {
		return line.key().replaceAll("\\s+", " ");
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return NativeLine.split(text).stream().filter(l -> !l.key().isEmpty()).map(l -> new NativeFact(normalised(l), "", l.offset(), l.length())).toList();
	}

	/** The design replaces only bonding.conf, all of whose lines are imported. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		List<FoundFile> replaced = files.stream().filter(f -> f.alone() || f.fileName().equals("bonding.conf")).toList();
		RawLines raw = new RawLines(draft, PATH, replaced);
		for (FoundFile file : replaced) {
			List<NativeLine> lines = NativeLine.split(file.text());
			for (NativeLine line : lines) {
				Matcher alias = ALIAS.matcher(normalised(line));
				if (alias.matches() && (file.alone() && lines.size() <= MOST_BONDS || NetworkStatements.findBond(draft.design(), alias.group(1)).isPresent())) {
					NetworkStatements.bond(draft.design(), alias.group(1));
				} else if (!line.source().isBlank()) {
					raw.add(file, line.source());
				}
			}
		}
		raw.keep();
	}
}
