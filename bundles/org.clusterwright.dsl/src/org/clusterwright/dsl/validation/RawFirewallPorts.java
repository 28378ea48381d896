package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.PortRange;

/** The TCP ports that the user's raw text opens in nftables or firewalld. */
final class RawFirewallPorts {
	private static final Pattern NFT_RULE = Pattern
			.compile("(?m)^[^#\\n]*?\\btcp dport (\\{[^}\\n]*+}|[0-9-]++)[^#\\n]*\\baccept\\b");
	private static final Pattern FIREWALLD_PORT = Pattern
			.compile("<port (?=[^>]*protocol=[\"']tcp)[^>]*\\bport=[\"']([0-9-]++)");

	private RawFirewallPorts() {
	}

	static List<PortRange> of(EffectiveCluster cluster) {
		List<PortRange> ports = new ArrayList<>();
		List<Raw> texts = new ArrayList<>(Statements.all(cluster.design(), Raw.class));
		cluster.nodes().forEach(node -> texts.addAll(Statements.all(node.design(), Raw.class)));
		for (Raw raw : texts) {
			if (raw.getPath() == null || raw.getText() == null) {
				continue;
			}
			if (raw.getPath().equals("/etc/nftables.conf")) {
				collect(NFT_RULE.matcher(raw.getText()), ports);
			} else if (raw.getPath().startsWith("/etc/firewalld/")) {
				collect(FIREWALLD_PORT.matcher(raw.getText()), ports);
			}
		}
		return ports;
	}

	private static void collect(Matcher rules, List<PortRange> ports) {
		while (rules.find()) {
			for (String word : rules.group(1).split("[{}, ]+")) {
				if (ValueType.PORTS.accepts(word)) {
					ports.add(PortRange.parse(word));
				}
			}
		}
	}
}
