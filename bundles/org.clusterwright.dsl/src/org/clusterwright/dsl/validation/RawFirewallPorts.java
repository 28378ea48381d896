package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
	private static final Pattern FIREWALLD_SERVICE = Pattern.compile("<service\\s++name=[\"']([\\w-]++)");
	/** The TCP ports of those services of firewalld that a cluster is likely to run. */
	private static final Map<String, String> SERVICES = Map.ofEntries(
			Map.entry("amqp", "5672"),
			Map.entry("amqps", "5671"),
			Map.entry("dns", "53"),
			Map.entry("elasticsearch", "9200 9300"),
			Map.entry("ftp", "21"),
			Map.entry("galera", "3306 4444 4567 4568"),
			Map.entry("http", "80"),
			Map.entry("https", "443"),
			Map.entry("imap", "143"),
			Map.entry("imaps", "993"),
			Map.entry("iscsi-target", "3260"),
			Map.entry("ldap", "389"),
			Map.entry("ldaps", "636"),
			Map.entry("memcache", "11211"),
			Map.entry("mongodb", "27017"),
			Map.entry("mountd", "20048"),
			Map.entry("mqtt", "1883"),
			Map.entry("mssql", "1433"),
			Map.entry("mysql", "3306"),
			Map.entry("nfs", "2049"),
			Map.entry("nfs3", "2049"),
			Map.entry("pop3", "110"),
			Map.entry("pop3s", "995"),
			Map.entry("postgresql", "5432"),
			Map.entry("redis", "6379"),
			Map.entry("redis-sentinel", "26379"),
			Map.entry("rpc-bind", "111"),
			Map.entry("rsyncd", "873"),
			Map.entry("samba", "139 445"),
			Map.entry("smtp", "25"),
			Map.entry("smtp-submission", "587"),
			Map.entry("smtps", "465"),
			Map.entry("squid", "3128"));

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
				for (Matcher service = FIREWALLD_SERVICE.matcher(raw.getText()); service.find();) {
					add(SERVICES.getOrDefault(service.group(1), ""), ports);
				}
			}
		}
		return ports;
	}

	private static void collect(Matcher rules, List<PortRange> ports) {
		while (rules.find()) {
			add(rules.group(1), ports);
		}
	}

	private static void add(String words, List<PortRange> ports) {
		for (String word : words.split("[{}, ]+")) {
			if (ValueType.PORTS.accepts(word)) {
				ports.add(PortRange.parse(word));
			}
		}
	}
}
