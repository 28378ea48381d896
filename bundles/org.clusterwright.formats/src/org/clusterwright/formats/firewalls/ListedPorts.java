package org.clusterwright.formats.firewalls;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;

/** Ports that are open to anybody, as the firewall section lists them. */
record ListedPorts(String protocol, String range) {
	/** {@code syntax} has the groups {@code protocol} and {@code range}. */
	static Optional<ListedPorts> in(String rule, Pattern syntax) {
		return Optional.of(syntax.matcher(rule)).filter(m -> m.matches() && ValueType.PORTS.accepts(m.group("range")))
				.map(m -> new ListedPorts(m.group("protocol"), m.group("range")));
	}

	void addTo(Cluster design) {
		Section section = Parameters.section(design, "firewall");
		Stream<String> all = Stream.concat(Settings.list(section, "allow-" + protocol).stream().map(Effective::value), Stream.of(range));
		Parameters.set(section, "allow-" + protocol, all.distinct().map(Parameters::text).toList());
	}

	List<DesignChange> addition(Cluster design) {
		return List.of(new DesignChange(Reach.HERE, "firewall: allow-" + protocol + " " + range, () -> addTo(design)));
	}
}
