package org.clusterwright.dsl.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.values.IpVersion;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** Whether the design's haproxy.cfg still fits its addresses and ports. */
public class ProxyChecks extends DslChecks {
	private static final String CONFIGURATION = "/etc/haproxy/haproxy.cfg";
	/** An address or none, and one port. HAProxy's other forms are not judged. */
	private static final Pattern ENDPOINT = Pattern
			.compile("(?:ipv[46]@)?\\[?([0-9.]{7,15}|\\*?|\\p{XDigit}{0,4}:[\\p{XDigit}:]{1,38})]?:([0-9]{1,5})");
	/** What does not speak HTTP, by its port in /etc/services. */
	private static final Map<String, String> OTHER_PROTOCOLS = Map.ofEntries(Map.entry("21", "FTP"),
			Map.entry("25", "SMTP"), Map.entry("53", "DNS"), Map.entry("110", "POP3"), Map.entry("143", "IMAP"),
			Map.entry("389", "LDAP"), Map.entry("445", "SMB"), Map.entry("465", "SMTP"), Map.entry("587", "SMTP"),
			Map.entry("636", "LDAP"), Map.entry("993", "IMAP"), Map.entry("995", "POP3"),
			Map.entry("1433", "SQL Server"), Map.entry("2049", "NFS"), Map.entry("3260", "iSCSI"),
			Map.entry("3306", "MariaDB and MySQL"), Map.entry("3389", "RDP"), Map.entry("5432", "PostgreSQL"),
			Map.entry("5672", "AMQP"), Map.entry("6379", "Redis"));
	private static final int HTTPS = 443;
	private static final int MOST_REPORTS = 20;

	@Check
	public void fitsTheDesign(Raw raw) {
		if (!CONFIGURATION.equals(raw.getPath()) || raw.getText() == null) {
			return;
		}
		ProxyText text = new ProxyText(ServiceAddresses.expand(raw, raw.getText()));
		backends(raw, text);
		modes(raw, text);
		EffectiveCluster cluster = effective(raw);
		List<?> own = cluster.servicePrograms().all().stream().filter(used -> used.program().script().equals("haproxy"))
				.flatMap(used -> used.addresses().stream()).map(Effective::value).distinct().toList();
		// Otherwise HAProxy may run on every node, and bind to addresses that are elsewhere.
		if (own.isEmpty()) {
			return;
		}
		Set<String> addresses = new HashSet<>();
		cluster.services().floatingAddresses().values().forEach(address -> addresses.add(address.toString()));
		cluster.networks().all().forEach(network -> cluster.nodes().forEach(node -> cluster.networks()
				.addresses(node, network).forEach(address -> addresses.add(address.value().toString()))));
		for (ProxyText.Line line : text.lines().stream().filter(each -> each.keyword().equals("bind")).toList()) {
			Stream.of(line.words().get(1).split(",")).map(ENDPOINT::matcher).filter(Matcher::matches)
					.filter(endpoint -> fault(cluster, addresses, line, endpoint).isPresent()).findFirst()
					.ifPresent(endpoint -> report(Code.PROXY_BIND, raw, Literals.RAW__PATH, line.text(),
							fault(cluster, addresses, line, endpoint).orElseThrow(), FixArg.of("floating", own),
							FixArg.of("old", Stream.of(endpoint.group(1))
									.filter(old -> !addresses.contains(old) && !old.matches("(0|127)\\..*|.*:.*"))
									.toList())));
		}
	}

	private static Optional<String> fault(EffectiveCluster cluster, Set<String> addresses, ProxyText.Line line,
			Matcher endpoint) {
		String address = AddressOwners.address(endpoint.group(1)).map(String::valueOf).orElse(endpoint.group(1));
		int port = Integer.parseInt(endpoint.group(2));
		Optional<String> daemon = cluster.stack().portOwner(port);
		if (daemon.isPresent()) {
			return Optional.of("that is the port of " + daemon.get() + "; choose another");
		} else if (address.startsWith("127.") || address.equals("::1")) {
			return Optional.empty();
		} else if (!address.matches("\\*?|::|0\\.0\\.0\\.0") && !addresses.contains(address)) {
			return Optional.of("no service or node has that address");
		} else if (isClosed(cluster, address, port)) {
			return Optional.of("the firewall does not open that port; add it to the service's tcp-ports");
		} else if (port == HTTPS && line.mode().equals("http") && !line.words().contains("ssl")) {
			return Optional.of("it expects plain HTTP there; add 'ssl crt FILE', or use 'mode tcp'");
		}
		return Optional.empty();
	}

	private void modes(Raw raw, ProxyText text) {
		Set<String> reported = new HashSet<>();
		for (ProxyText.Line line : text.lines()) {
			int place = line.keyword().equals("server") ? 2 : 1;
			if (!line.mode().equals("http") || !line.keyword().matches("bind|server") || line.words().size() <= place) {
				continue;
			}
			for (String endpoint : line.words().get(place).split(",")) {
				String port = endpoint.substring(endpoint.lastIndexOf(':') + 1);
				if (OTHER_PROTOCOLS.containsKey(port) && reported.add(port)) {
					report(Code.PROXY_MODE, raw, Literals.RAW__PATH, port, OTHER_PROTOCOLS.get(port));
				}
			}
		}
	}

	/** A name with a variable or a sample expression is only known when HAProxy runs. */
	private void backends(Raw raw, ProxyText text) {
		text.lines().stream().filter(line -> line.keyword().matches("default_backend|use_backend"))
				.filter(line -> line.words().get(1).matches("[\\w.:-]{1,100}"))
				.filter(line -> !text.backends().contains(line.words().get(1))).limit(MOST_REPORTS)
				.forEach(line -> report(Code.PROXY_BACKEND, raw, Literals.RAW__PATH, line.text(),
						Spelling.nearest(line.words().get(1), text.backends(), 1).stream()
								.map(name -> "did you mean '" + name + "'?").findFirst().orElse("add it"),
						FixArg.of("backend", line.words().subList(1, 2)),
						FixArg.of("instead", Spelling.nearestOrAny(line.words().get(1), text.backends(), 1))));
	}

	private static boolean isClosed(EffectiveCluster cluster, String address, int port) {
		IpVersion version = address.contains(":") && !address.equals("::") ? IpVersion.V6 : IpVersion.V4;
		return cluster.firewall().managed().value() && !cluster.firewall().isOpen(port, version);
	}
}
