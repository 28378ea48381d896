package org.clusterwright.formats.iptables;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;

/** A line of iptables-save(8) in a normal form: one rule for each port, without counters, comments and redundant matches. */
record FirewallRule(String text) {
	private static final Pattern NOISE = Pattern.compile("^\\[[0-9:]++\\] | \\[[0-9:]++\\]$| -m comment --comment (?:\"[^\"]*+\"|\\S++)"
			+ "| -m (?:tcp|udp|sctp|multiport|state|conntrack)(?= )|(?<!!) --(?:ct)?state NEW(?= )|/32(?= )");
	private static final Pattern PORTS = Pattern.compile("(?<!!) --dports? ([0-9:,]{1,200})(?= )");
	private static final Pattern OPEN_PORT = Pattern.compile("-A INPUT --dport ([0-9:]++) -j ACCEPT -p (tcp|udp)");

	/** Ports open to anybody, and the parameter of the firewall section that lists them. */
	record OpenPorts(String parameter, String range) {
		void addTo(Cluster design) {
			Section section = Parameters.section(design, "firewall");
			Stream<String> all = Stream.concat(Settings.list(section, parameter).stream().map(Effective::value), Stream.of(range));
			Parameters.set(section, parameter, all.distinct().map(Parameters::text).toList());
		}
	}

	static List<FirewallRule> of(String line) {
		String plain = NOISE.matcher(line.strip().replaceAll("\\s+", " ")).replaceAll("").replace("RELATED,ESTABLISHED", "ESTABLISHED,RELATED");
		Matcher ports = PORTS.matcher(plain);
		Stream<String> rules = !ports.find() ? Stream.of(plain)
				: Stream.of(ports.group(1).split(",", -1)).map(p -> plain.substring(0, ports.start()) + " --dport " + p + plain.substring(ports.end()));
		return rules.map(FirewallRule::sorted).toList();
	}

	private static FirewallRule sorted(String rule) {
		List<String> parts = List.of(rule.split("(?<!!) (?=[-!])"));
		return new FirewallRule(Stream.concat(Stream.of(parts.getFirst()), parts.stream().skip(1).sorted()).collect(Collectors.joining(" ")));
	}

	boolean isInput() {
		return text.startsWith("-A INPUT ") || text.startsWith("-I INPUT ");
	}

	boolean accepts() {
		return (text + " ").contains(" -j ACCEPT ");
	}

	Optional<OpenPorts> openPorts() {
		return Optional.of(OPEN_PORT.matcher(text)).filter(Matcher::matches).map(m -> new OpenPorts("allow-" + m.group(2), m.group(1).replace(':', '-')))
				.filter(p -> ValueType.PORTS.accepts(p.range()));
	}
}
