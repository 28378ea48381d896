package org.clusterwright.formats.firewalls;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.values.IpVersion;

/** /etc/nftables.conf: drops all incoming traffic except SSH, ICMP and the design's ports. Raw text goes at the end of the input chain. */
public final class NftablesConf implements EditableFormat, ImportableFormat {
	private static final NativePath PATH = new NativePath("/etc/nftables.conf");
	private static final String HEAD = """
			#!/usr/sbin/nft -f
			# Replaces only this chain. Containers, guests and other programs keep their rules.
			add table inet filter
			add chain inet filter input
			flush chain inet filter input
			delete chain inet filter input

			table inet filter {
				chain input {
					type filter hook input priority filter; policy drop;
					ct state established,related accept
					iif lo accept
			""";
	/** What comes before the table, today or in the file of an earlier release. */
	private static final Pattern CLEARING = Pattern.compile("flush ruleset|add table inet filter|(add|flush|delete) chain inet filter input");
	private static final String SSH = "tcp dport 22 accept comment \"ssh\"";
	private static final Pattern SSH_RULE = Pattern.compile("(?m)^[ \\t]*+(?:tcp dport (?:22|ssh) )?ip6? saddr (\\{[^}\\n]*}|\\S+) (?:tcp dport (?:22|ssh) )?accept\\b.*");
	private static final String TAIL = "\t}\n}\n";
	/** nft rejects longer ones. */
	private static final int LONGEST_COMMENT = 128;
	private static final Pattern CLIENT = Pattern.compile("ip6? saddr (?<client>\\S+) ip6? daddr (?<address>\\S+) .* accept\\b.*");
	private static final Pattern LISTED = Pattern.compile("(?<protocol>tcp|udp) dport (?<range>[0-9-]+) accept");

	@Override
	public String id() {
		return "nftables";
	}

	/** Without a known cluster subnet the ruleset would cut corosync off, so there is none. */
	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!isGenerated(cluster)) {
			return List.of();
		}
		RawFragments raw = new RawFragments(cluster);
		Origin fixed = new Origin.Default(cluster.design(), "nft(8)");
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			TracedWriter out = head(cluster);
			cluster.firewall().dualStackOpenings(node).stream().filter(o -> !o.purpose().equals("ssh"))
					.collect(Collectors.groupingBy(NftablesConf::ruleKey, LinkedHashMap::new, Collectors.toList())).values().forEach(same -> rule(same, out));
			raw.of(PATH, Optional.of(node)).forEach(r -> RawFragments.lines(r, out));
			files.add(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, out.put(fixed, TAIL).finish(), Optional.of(node)));
		}
		return files;
	}

	static boolean isGenerated(EffectiveCluster cluster) {
		return cluster.firewall().managed().value() && cluster.networks().clusterNetwork().flatMap(EffectiveNetwork::subnet).isPresent();
	}

	/** Even without an address of its own, a bridge would let its guests reach sshd, by link-local IPv6 or the node's other addresses. */
	private static TracedWriter head(EffectiveCluster cluster) {
		Origin fixed = new Origin.Default(cluster.design(), "nft(8)");
		TracedWriter out = new TracedWriter().put(fixed, HEAD);
		for (Effective<String> bridge : cluster.firewall().guestBridges()) {
			Origin origin = Origin.derived(bridge.origin().element(), "the network is unnumbered, so only guests use it");
			out.put(origin, "\t\tiifname \"").put(bridge.map(name -> name.replaceAll("[^\\w.-]", "_"))).line(origin, "\" drop comment \"guests only\"");
		}
		out.line(fixed, "\t\tmeta l4proto { icmp, ipv6-icmp } accept");
		cluster.firewall().sshClients().forEach(client -> out.put(client.map(a -> "\t\t" + match("saddr", a) + SSH + "\n")));
		return cluster.firewall().sshClients().isEmpty() ? out.line(fixed, "\t\t" + SSH) : out;
	}

	/** Ports for the same addresses share a rule, but for DRBD's. Those open to all get one each, which keeps them easy to add and remove. */
	private static List<Object> ruleKey(Opening opening) {
		return opening.source().isEmpty() && opening.destination().isEmpty() ? List.of(opening)
				: List.of(opening.protocol(), opening.source().map(Effective::value), opening.destination().map(Effective::value),
						opening.purpose().equals(Firewall.DRBD));
	}

	private static void rule(List<Opening> openings, TracedWriter out) {
		Opening first = openings.getFirst();
		Origin origin = first.origin();
		out.put(origin, "\t\t");
		first.source().ifPresent(s -> out.put(s.map(a -> match("saddr", a))));
		first.destination().ifPresent(d -> out.put(d.map(a -> match("daddr", a))));
		out.put(origin, first.protocol().name().toLowerCase(Locale.ROOT) + " dport " + (openings.size() > 1 ? "{ " : ""));
		openings.forEach(o -> out.put(origin, o == first ? "" : ", ").put(o.ports().orElseThrow()));
		out.put(origin, (openings.size() > 1 ? " }" : "") + " accept");
		String comment = openings.stream().map(Opening::purpose).filter(p -> !p.equals(Firewall.LISTED)).distinct().collect(Collectors.joining(", ")).replaceAll("[^\\w ,.@-]", "_");
		out.line(origin, comment.isEmpty() ? "" : " comment \"" + comment.substring(0, Math.min(comment.length(), LONGEST_COMMENT)) + "\"");
	}

	private static String match(String side, String address) {
		return (IpVersion.of(address) == IpVersion.V4 ? "ip " : "ip6 ") + side + " " + address.replaceAll("[^\\w.:/-]", "_") + " ";
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(PATH.text()));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return file.text().contains("hook input") || wants(file.path()) && file.text().contains("flush ruleset");
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		return NativeLine.split(text).stream().filter(l -> !l.key().isEmpty() && !CLEARING.matcher(l.key()).matches()).map(l -> new NativeFact("rule " + l.key(), "", l.offset(), l.length())).toList();
	}

	/** A ruleset is either imported in full or not managed at all. */
	@Override
	public boolean leftAlone(NativeFact fact) {
		return true;
	}

	@Override
	public void missing(DesignDraft draft) {
		new RuleImport(this, draft).addNone();
	}

	/** Which ports the design opens anyway is known only after all other formats have finished. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		RuleImport rules = new RuleImport(this, draft);
		String head = head(draft.effective()).finish().text();
		if (files.stream().allMatch(f -> hasOurShape(f.text(), head)
				|| hasOurShape(f.text(), head.replaceFirst("(?s)\n# .*?\n\n", "\nflush ruleset\n\n"))) && !generate(draft.effective()).isEmpty()) {
			rules.read(PATH, files, rule -> ListedPorts.in(rule, LISTED));
		} else {
			rules.leaveUnmanaged();
		}
	}

	/** One chain with one rule on each line. The design's rules come first, which only keeps the meaning if no rule before them drops anything. */
	private static boolean hasOurShape(String text, String head) {
		return text.startsWith(head) && text.endsWith(TAIL) && NativeLine.split(text.substring(head.length(), text.length() - TAIL.length())).stream().map(NativeLine::key)
				.dropWhile(l -> l.isEmpty() || l.contains(" accept")).noneMatch(l -> l.contains(" accept") || l.endsWith("{") || l.startsWith("}"));
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		List<String> clients = SSH_RULE.matcher(edited).results().filter(rule -> rule.group().contains("dport"))
				.flatMap(rule -> Stream.of(rule.group(1).split("[{}, ]+"))).filter(a -> !a.isEmpty()).distinct().toList();
		if (!clients.isEmpty() && edited.lines().noneMatch(l -> l.strip().startsWith("tcp dport 22 accept"))
				&& !clients.equals(cluster.firewall().sshClients().stream().map(Effective::value).toList())) {
			return List.of(NativeChange.of(Place.START, NewClient.ofSsh(cluster, clients), "SSH can only be narrowed to subnets and addresses.", Optional.empty()));
		}
		return new TracedEdits(this, cluster, node, file, edited).changes(d -> d.newLine().filter(l -> d instanceof NativeDiff.Added)
				.flatMap(l -> ListedPorts.in(l.key(), LISTED)).map(p -> p.addition(cluster.design())).or(() -> NewClient.in(d, CLIENT, cluster))
				.orElseGet(() -> TracedEdits.keepRaw(d, node.design(), PATH)));
	}
}
