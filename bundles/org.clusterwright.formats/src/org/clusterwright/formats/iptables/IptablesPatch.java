package org.clusterwright.formats.iptables;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.AwkWords;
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
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.IpVersion;

/**
 * Opens the cluster's ports in /etc/sysconfig/iptables. EL6 has no way to include a file there, so this is a patch: a marked block before the first
 * rule that turns packets away.
 */
public final class IptablesPatch implements EditableFormat, ImportableFormat {
	static final String BEGINNING = "# BEGIN clusterwright";
	static final String ENDING = "# END clusterwright";
	private static final Pattern RULES = Pattern.compile("(?m)^(?:\\*(?:filter|nat|mangle)\\b|(?:\\tprint \")?-A INPUT )");
	static final NativePath TARGET = new NativePath("/etc/sysconfig/iptables");
	private static final NativePath IPV6_TARGET = new NativePath("/etc/sysconfig/ip6tables");

	/** Puts lines of block() where they belong; what an earlier run wrote goes first, so that running it again changes nothing. */
	private static final String PROGRAM = """
			# The target of an unconditional rule in the chain, or an empty string.
			function target(text, chain,    part, count) {
				count = split(text, part, " ")
				return count >= 4 && part[1] == "-A" && part[2] == chain && part[3] == "-j" ? part[4] : ""
			}

			# Whether this INPUT rule can reject packets, directly or through another chain.
			function stops(text,    to) {
				if (text ~ /^-A INPUT .*-j REJECT( |$)/) return 1
				to = target(text, "INPUT")
				return to == "DROP" || to == "REJECT" || (to in closed)
			}

			BEGIN {
				BEGINNING = "# BEGIN clusterwright"
				ENDING = "# END clusterwright"
				lines = n = place = 0
				table = ""
			}

			{
				sub(/\\r$/, "")
				line[++lines] = $0
			}

			END {
				for (i = 1; i <= lines; i++) {
					if (line[i] == BEGINNING) {
						for (j = i + 1; j <= lines && line[j] !~ /^(COMMIT|\\*)/ && line[j] != BEGINNING && line[j] != ENDING; j++);
						if (j <= lines && line[j] == ENDING) i = j
					} else if (line[i] != ENDING && line[i] !~ /--comment "clusterwright: /) {
						kept[++n] = line[i]
					}
				}
				for (i = 1; i <= n; i++) {
					rule[i] = kept[i]
					sub(/^\\[[0-9]+:[0-9]+\\][ \\t]+/, "", rule[i])
					gsub(/[ \\t]+/, " ", rule[i])
					sub(/ $/, "", rule[i])
					if (rule[i] ~ /^-A [^ ]+ -j (REJECT|DROP)( |$)/) {
						split(rule[i], word, " ")
						closed[word[2]] = 1
					}
				}
				for (i = 1; i <= n && !place; i++) {
					if (rule[i] ~ /^\\*/) {
						if (table == "*filter") place = i
						table = rule[i]
					} else if (table == "*filter" && (rule[i] == "COMMIT" || stops(rule[i]))) {
						place = i
					}
				}
				unfinished = !place && table == "*filter"
				for (i = 1; i <= n; i++) {
					if (i == place) block()
					print kept[i]
				}
				if (!place) {
					if (!unfinished) {
						print "*filter"
						print ":INPUT ACCEPT [0:0]"
						print ":FORWARD ACCEPT [0:0]"
						print ":OUTPUT ACCEPT [0:0]"
					}
					block()
					print "COMMIT"
				}
			}
			""";

	@Override
	public String id() {
		return "iptables";
	}

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!cluster.firewall().managed().value()) {
			return List.of();
		}
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			files.add(new NativeFile.Patch(TARGET, patch(cluster, TARGET, openings(cluster, Optional.of(node)), raw.of(TARGET, Optional.of(node))), Optional.of(node)));
		}
		if (cluster.networks().usesIpv6() || !cluster.firewall().ipv6Openings().isEmpty()) {
			files.add(new NativeFile.Patch(IPV6_TARGET, patch(cluster, IPV6_TARGET, cluster.firewall().ipv6Openings(), List.of()), Optional.empty()));
		}
		return files;
	}

	private static TracedText patch(EffectiveCluster cluster, NativePath target, List<Opening> openings, List<Raw> raws) {
		Origin fixed = new Origin.Default(cluster.design(), "iptables-restore(8): EL6's firewall has one file");
		TracedWriter out = new TracedWriter();
		out.put(fixed, """
				# Opens the cluster's ports in %s, before the first INPUT rule that rejects packets.
				# An empty file becomes a filter table that accepts everything. Running it again changes nothing: awk -f THIS < FILE > NEW

				function block() {
					print BEGINNING
				""".formatted(target.text()));
		openings.forEach(o -> rule(o, AwkWords::escape, out.put(o.origin(), "\tprint \"")).line(o.origin(), "\""));
		for (Raw text : raws) {
			text.getText().lines().filter(l -> !l.isBlank()).forEach(l -> out.line(RawFragments.origin(text), "\tprint " + AwkWords.quote(l)));
		}
		out.put(fixed, "\tprint ENDING\n}\n\n" + PROGRAM);
		return out.finish();
	}

	static TracedWriter rule(Opening opening, UnaryOperator<String> escape, TracedWriter out) {
		out.put(opening.origin(), "-A INPUT");
		opening.source().ifPresent(s -> out.put(opening.origin(), " -s ").put(s.origin(), escape.apply(s.value())));
		opening.destination().ifPresent(d -> out.put(opening.origin(), " -d ").put(d.origin(), escape.apply(d.value())));
		out.put(opening.origin(), switch (opening.protocol()) {
			case TCP -> " -p tcp -m tcp";
			case UDP -> " -p udp -m udp";
			case SCTP -> " -p sctp -m sctp";
			case IGMP -> " -p igmp";
			case MULTICAST -> " -m addrtype --dst-type MULTICAST";
		});
		opening.ports().ifPresent(p -> out.put(opening.origin(), " --dport ").put(p.origin(), p.value().toString().replace('-', ':')));
		return out.put(opening.origin(), " -m comment --comment " + escape.apply("\"clusterwright: " + opening.purpose() + "\"") + " -j ACCEPT");
	}

	static List<Opening> openings(EffectiveCluster cluster, Optional<EffectiveNode> node) {
		return node.map(cluster.firewall()::openings).orElseGet(() -> cluster.firewall().forClients(IpVersion.V4)).stream().filter(o -> !o.isFromIpv6()).toList();
	}

	/** The rules of the patch, without the node's own around them. */
	@Override
	public List<NativeFile> compared(EffectiveCluster cluster) {
		RawFragments raw = new RawFragments(cluster);
		List<NativeFile> files = new ArrayList<>();
		for (Optional<EffectiveNode> node : cluster.nodes().isEmpty() ? raw.versions(TARGET) : cluster.nodes().stream().map(Optional::of).toList()) {
			TracedWriter out = new TracedWriter();
			openings(cluster, node).forEach(o -> rule(o, UnaryOperator.identity(), out).line(o.origin(), ""));
			raw.append(out, TARGET, node);
			if (out.length() > 0 && cluster.firewall().managed().value()) {
				files.add(new NativeFile.Whole(TARGET, 0600, NativeSyntax.PLAIN, out.finish(), node));
			}
		}
		return files;
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		return new TracedEdits(this, cluster, node, file, edited).comparing(l -> FirewallRule.of(AwkWords.unwrapped(l)).toString())
				.changes(d -> d instanceof NativeDiff.Added added ? addition(AwkWords.unwrapped(added.after()), cluster.design(), node.design()) : List.of());
	}

	private static List<DesignChange> addition(String rule, Cluster design, Node node) {
		Optional<FirewallRule.OpenPorts> ports = Optional.of(FirewallRule.of(rule)).filter(r -> r.size() == 1).flatMap(r -> r.getFirst().openPorts());
		Stream<DesignChange> listed = ports.stream().map(p -> new DesignChange(Reach.HERE, "firewall: " + p.parameter() + " " + p.range(), () -> p.addTo(design)));
		return Stream.concat(listed, Stream.of(rule).filter(r -> r.matches("-[AI] .*")).map(r -> TracedEdits.keepRaw(r + "\n", node, TARGET))).toList();
	}

	@Override
	public boolean wants(String path) {
		return path.equals(TARGET.text()) || path.equals("/etc/iptables") || path.equals(NativeFile.Patch.pathFor(TARGET).text());
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(TARGET.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return RULES.matcher(file.text()).find() && !file.fileName().contains("ip6tables");
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		List<NativeFact> facts = new ArrayList<>();
		String table = "filter";
		for (NativeLine line : AwkWords.lines(text)) {
			if (line.key().startsWith("*")) {
				table = line.shown().substring(1);
			} else if (!line.key().isEmpty() && !line.key().equals("COMMIT")) {
				for (FirewallRule rule : FirewallRule.of(line.key())) {
					facts.add(new NativeFact(table + " " + rule.text(), "", line.offset(), line.length()));
				}
			}
		}
		return facts;
	}

	/** The patch removes nothing of the node's own. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	/** Which ports the design opens anyway is only known once all other formats have finished. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		new IptablesImport(draft).read(files);
	}
}
