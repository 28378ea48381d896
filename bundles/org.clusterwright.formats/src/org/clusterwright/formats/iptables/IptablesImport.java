package org.clusterwright.formats.iptables;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.clusterwright.formats.AwkWords;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Statements;

/**
 * Imports what a firewall lets in beyond the stock rules and the cluster's own ports. The design only patches the file, so every other rule stays on
 * the node. That includes rules behind one that may reject packets: moving them into the design's block could open a closed port.
 */
final class IptablesImport {
	/** What the firewall of a fresh EL6 lets in. */
	private static final String STOCK = """
			-A INPUT -m state --state ESTABLISHED,RELATED -j ACCEPT
			-A INPUT -p icmp -j ACCEPT
			-A INPUT -i lo -j ACCEPT
			-A INPUT -m state --state NEW -m tcp -p tcp --dport 22 -j ACCEPT
			""";
	private static final int MOST_PORTS = 200;

	private final DesignDraft draft;
	private final EffectiveCluster cluster;

	IptablesImport(DesignDraft draft) {
		this.draft = draft;
		this.cluster = draft.effective();
	}

	void read(List<FoundFile> files) {
		Map<FoundFile, Map<Integer, List<FirewallRule>>> wanted = new LinkedHashMap<>();
		files.forEach(f -> wanted.put(f, ownRules(f)));
		Set<FirewallRule> ports = wanted.get(files.getFirst()).values().stream().flatMap(List::stream).filter(r -> r.openPorts().isPresent()).limit(MOST_PORTS)
				.collect(Collectors.toCollection(LinkedHashSet::new));
		wanted.values().forEach(rules -> ports.retainAll(rules.values().stream().flatMap(List::stream).collect(Collectors.toSet())));
		ports.forEach(r -> r.openPorts().orElseThrow().addTo(draft.design()));
		RawLines raw = new RawLines(draft, IptablesPatch.TARGET, files);
		Set<String> comments = new LinkedHashSet<>();
		wanted.forEach((file, rules) -> {
			List<NativeLine> lines = AwkWords.lines(file.text().replace(IptablesPatch.BEGINNING, "").replace(IptablesPatch.ENDING, ""));
			rules.forEach((index, own) -> {
				if (ports.containsAll(own)) {
					RawLines.commentsAbove(lines, index).forEach(c -> comments.add(own.getFirst().openPorts().orElseThrow().range() + ": " + c));
				} else {
					raw.addCommented(file, lines, index);
				}
			});
		});
		raw.keep();
		Statements.section(draft.design(), "firewall").ifPresent(s -> draft.comment(s, List.copyOf(comments)));
	}

	/** The rules to import, by the index of their line. The patch replaces its own block, so everything in that is imported. */
	private Map<Integer, List<FirewallRule>> ownRules(FoundFile file) {
		Set<FirewallRule> known = known(file);
		Map<Integer, List<FirewallRule>> found = new LinkedHashMap<>();
		List<NativeLine> lines = AwkWords.lines(file.text());
		boolean filter = true;
		boolean open = true;
		boolean ours = AwkWords.isPatch(file.text());
		for (int i = 0; i < lines.size(); i++) {
			NativeLine line = lines.get(i);
			filter = line.key().startsWith("*") ? line.key().equals("*filter") : filter;
			ours = line.source().startsWith(IptablesPatch.BEGINNING) || ours && !line.source().startsWith(IptablesPatch.ENDING) && !line.key().equals("COMMIT");
			List<FirewallRule> rules = FirewallRule.of(line.key());
			boolean input = filter && rules.getFirst().isInput();
			open &= !input || rules.getFirst().accepts();
			if ((ours && !line.key().isEmpty() || input && open) && !known.containsAll(rules)) {
				found.put(i, rules.stream().filter(r -> !known.contains(r)).toList());
			}
		}
		return found;
	}

	private Set<FirewallRule> known(FoundFile file) {
		Optional<EffectiveNode> node = file.node().flatMap(draft::node).flatMap(cluster::node).or(() -> cluster.nodes().stream().findFirst());
		TracedWriter out = new TracedWriter();
		IptablesPatch.openings(cluster, node).forEach(o -> IptablesPatch.rule(o, UnaryOperator.identity(), out).line(o.origin(), ""));
		return (STOCK + out.finish().text()).lines().flatMap(l -> FirewallRule.of(l).stream()).collect(Collectors.toSet());
	}
}
