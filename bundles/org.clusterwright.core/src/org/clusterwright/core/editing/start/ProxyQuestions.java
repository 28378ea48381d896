package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.PortRange;

/** What HAProxy listens on and balances over, and the haproxy.cfg for that. */
record ProxyQuestions(Interview ask, Cluster cluster, Network lan, String suffix) {
	/** An IPv6 address in brackets, or a name or IPv4 address; then perhaps a port. */
	private static final Pattern BACK_END = Pattern.compile("(?:\\[([^]]+)]|([A-Za-z0-9][\\w.-]{0,252}))(?::(.*))?");
	private static final Pattern HTTP_PORTS = Pattern.compile("8[0-9]|3000|3128|800[0-8]|80[89][0-9]|8888");
	private static final int HTTPS = 443;
	private static final int BACK_END_DISTANCE = 101;

	private record BackEnd(String host, boolean isName, Optional<Integer> port) {
	}

	/** HAProxy starts after its address, so that it can bind to it. */
	void build(Service service, ServiceResource ip) {
		Elements.start(ip, "systemd", "haproxy");
		String address = ip.getName().replaceFirst("/.*", "");
		List<Integer> ports = ask.value(id("proxy-ports"), "80", ProxyQuestions::ports, List.of(80));
		// The design has no certificate, so TLS has to pass through to the back ends.
		boolean hasTls = ports.contains(HTTPS);
		// Mode tcp carries any protocol, so it is the safe proposal.
		boolean looksLikeHttp = !ask.peek(id("health-path")).isEmpty()
				|| ports.stream().allMatch(port -> HTTP_PORTS.matcher(port.toString()).matches());
		String mode = looksLikeHttp && !hasTls ? "http" : "tcp";
		boolean isHttp = ask.choice(id("proxy-mode"), mode, List.of("http", "tcp")).equals("http");
		if (isHttp && hasTls) {
			ask.reject(id("proxy-mode"), "Clients use TLS on port 443, and HAProxy has no certificate; choose tcp");
		}
		ask.setAll(service, "tcp-ports", ports.stream().map(String::valueOf).toList(), id("proxy-ports"));
		List<BackEnd> backEnds = ask.value(id("back-ends"), proposal(), ProxyQuestions::backEnds, List.of());
		if (backEnds.stream().anyMatch(each -> each.host().equals(address)
				&& each.port().map(ports::contains).orElse(true))) {
			ask.reject(id("back-ends"), "HAProxy itself listens on " + address + "; enter the servers behind it");
		}
		String balance = ask.choice(id("balance"), "roundrobin", List.of("roundrobin", "leastconn", "source"));
		Optional<String> health = isHttp ? ask.optional(id("health-path"), "", ProxyQuestions::path) : Optional.empty();

		// A client that idles is normal for a database, but not for HTTP.
		String idle = isHttp ? "1m" : "1h";
		List<String> lines = new ArrayList<>(List.of("", "global", "    log /dev/log local0", "    user haproxy",
				"    group haproxy", "", "defaults", "    mode " + (isHttp ? "http" : "tcp"), "    log global",
				"    option " + (isHttp ? "httplog" : "tcplog"), "    timeout connect 5s", "    timeout client " + idle,
				"    timeout server " + idle, "", "frontend clients"));
		ports.forEach(port -> lines.add("    bind " + ServiceAddresses.placeholder(service.getName()) + ":" + port));
		if (isHttp) {
			lines.add("    option forwardfor");
		}
		lines.addAll(List.of("    default_backend servers", "", "backend servers", "    balance " + balance));
		health.ifPresent(path -> lines.add("    option httpchk GET " + path));
		for (int i = 0; i < backEnds.size(); i++) {
			lines.add("    server server" + (i + 1) + " " + server(backEnds.get(i), ports));
		}
		Raw file = ask.put(cluster, MAKE.createRaw(), id("back-ends"));
		file.setPath("/etc/haproxy/haproxy.cfg");
		file.setAnchor(WholeTexts.ANCHOR);
		file.setText(String.join("\n", lines) + "\n");
	}

	/** Without a port, HAProxy connects to the one that the client used, and must be told which to check. */
	private static String server(BackEnd backEnd, List<Integer> ports) {
		Optional<Integer> port = backEnd.port().or(() -> Optional.of(ports.getFirst()).filter(_ -> ports.size() == 1));
		// By default, one name that does not resolve keeps HAProxy from starting, and so from failing over.
		return backEnd.host() + port.map(number -> ":" + number + " check").orElse(" check port " + ports.getFirst())
				+ (backEnd.isName() ? " init-addr libc,none" : "");
	}

	private String proposal() {
		Address first = lan.getSubnet().network().plus(BACK_END_DISTANCE);
		return lan.getSubnet().isHost(first.plus(1)) ? first + ", " + first.plus(1) : "web1, web2";
	}

	private static List<Integer> ports(String text) {
		return required(Interview.words(text).stream().map(ProxyQuestions::port).distinct().toList());
	}

	private static int port(String text) {
		if (!text.matches("[0-9]+") || !ValueType.PORTS.accepts(text)) {
			throw new IllegalArgumentException("'" + text + "' is not a port; use a number from 1 to 65535");
		}
		return PortRange.parse(text).first();
	}

	private static List<BackEnd> backEnds(String text) {
		return required(Interview.words(text).stream().map(ProxyQuestions::backEnd).distinct().toList());
	}

	private static <T> List<T> required(List<T> values) {
		if (values.isEmpty()) {
			throw new IllegalArgumentException("Enter a value");
		}
		return values;
	}

	private static BackEnd backEnd(String text) {
		Matcher parts = BACK_END.matcher(text);
		if (!parts.matches() || text.contains("/") || parts.group(3) != null && parts.group(3).contains(":")) {
			throw new IllegalArgumentException("'" + text + "' is not a server; write HOST, HOST:PORT or [IPV6]:PORT");
		}
		Optional<Integer> port = Optional.ofNullable(parts.group(3)).map(ProxyQuestions::port);
		if (parts.group(1) == null && !parts.group(2).matches("[0-9.]+")) {
			return new BackEnd(parts.group(2), true, port);
		}
		Address address = Address.parseAny(parts.group(1) == null ? parts.group(2) : parts.group(1));
		return new BackEnd(address.isIpv6() ? "[" + address + "]" : address.toString(), false, port);
	}

	private static String path(String text) {
		if (!text.matches("/[\\w./?&=%:+,~-]*")) {
			throw new IllegalArgumentException("Enter a path such as /health, without spaces or quotes");
		}
		return text;
	}

	private String id(String question) {
		return question + suffix;
	}
}
