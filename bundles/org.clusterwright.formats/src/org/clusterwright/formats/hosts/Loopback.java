package org.clusterwright.formats.hosts;

import java.util.List;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.HostNames;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;

/** A loopback line of /etc/hosts: the names that it has on EL6, and the parameter that changes them. */
record Loopback(String address, String parameter, List<String> usual) {
	static final List<Loopback> ALL = List.of(
			new Loopback("127.0.0.1", "localhost-names", List.of("localhost", "localhost.localdomain", "localhost4", "localhost4.localdomain4")),
			new Loopback("::1", "localhost6-names", List.of("localhost", "localhost.localdomain", "localhost6", "localhost6.localdomain6")));

	void print(Cluster design, TracedWriter out) {
		List<Effective<String>> written = Settings.list(design, parameter);
		Origin origin = written.isEmpty() ? new Origin.Default(design, "hosts(5): the local host") : written.getFirst().origin();
		List<String> names = written.isEmpty() ? usual : written.stream().map(Effective::value).filter(n -> !n.equals(HostNames.NONE)).toList();
		if (!names.isEmpty()) {
			out.line(origin, address + " ".repeat(Math.max(0, 12 - address.length())) + String.join(" ", names));
		}
	}
}
