package org.clusterwright.formats.firewalls;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.Firewall.Opening;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.values.IpVersion;

/** /etc/nftables.conf: drops all incoming traffic except SSH, ICMP and the design's ports. Raw text goes at the end of the input chain. */
public final class NftablesConf implements NativeFormat {
	private static final NativePath PATH = new NativePath("/etc/nftables.conf");
	private static final String HEAD = """
			#!/usr/sbin/nft -f
			flush ruleset

			table inet filter {
				chain input {
					type filter hook input priority filter; policy drop;
					ct state established,related accept
					iif lo accept
					meta l4proto { icmp, ipv6-icmp } accept
					tcp dport 22 accept comment "ssh"
			""";
	private static final String TAIL = "\t}\n}\n";
	/** nft rejects longer ones. */
	private static final int LONGEST_COMMENT = 128;

	@Override
	public String id() {
		return "nftables";
	}

	/** Without a known cluster subnet the ruleset would cut corosync off, so there is none. */
	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (!cluster.firewall().managed().value() || cluster.networks().clusterNetwork().flatMap(EffectiveNetwork::subnet).isEmpty()) {
			return List.of();
		}
		RawFragments raw = new RawFragments(cluster);
		Origin fixed = new Origin.Default(cluster.design(), "nft(8)");
		List<NativeFile> files = new ArrayList<>();
		for (EffectiveNode node : cluster.nodes()) {
			TracedWriter out = new TracedWriter().put(fixed, HEAD);
			cluster.firewall().dualStackOpenings(node).stream().filter(o -> !o.purpose().equals("ssh"))
					.collect(Collectors.groupingBy(NftablesConf::ruleKey, LinkedHashMap::new, Collectors.toList())).values().forEach(same -> rule(same, out));
			raw.of(PATH, Optional.of(node)).forEach(r -> RawFragments.lines(r, out));
			files.add(new NativeFile.Whole(PATH, 0644, NativeSyntax.PLAIN, out.put(fixed, TAIL).finish(), Optional.of(node)));
		}
		return files;
	}

	/** Ports for the same addresses share a rule. Those open to all get one each, which keeps them easy to add and remove. */
	private static List<Object> ruleKey(Opening opening) {
		return opening.source().isEmpty() && opening.destination().isEmpty() ? List.of(opening)
				: List.of(opening.protocol(), opening.source().map(Effective::value), opening.destination().map(Effective::value));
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
}
