package org.clusterwright.model.stack.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.effective.Statements;

/** Which {@code guest} a stated VirtualDomain resource runs: the one named like its definition, or else like itself. */
public final class StatedGuests {

	static final String AGENT = "ocf:heartbeat:VirtualDomain";
	private static final Pattern DEFINITION = Pattern.compile("(/.*)/([A-Za-z][\\w.-]*)\\.xml");

	private StatedGuests() {
	}

	public static Map<CibResource, Guest> find(Cluster design, ResourceGraph graph) {
		Map<String, Guest> free = new HashMap<>();
		Statements.all(design, Guest.class).forEach(guest -> free.put(guest.getName(), guest));
		Map<CibResource, Guest> found = new HashMap<>();
		domains(graph).forEach(domain -> names(domain).filter(free::containsKey).findFirst()
				.ifPresent(name -> found.put(domain, free.remove(name))));
		return found;
	}

	public static List<CibResource> domains(ResourceGraph graph) {
		return graph.tops().stream().filter(top -> top.agent().equals(AGENT) && top.parameter("config").isPresent())
				.toList();
	}

	/** Its groups are the directory and the name. */
	public static Optional<Matcher> definition(CibResource domain) {
		return domain.parameter("config").map(DEFINITION::matcher).filter(Matcher::matches);
	}

	/** What its guest may be called. */
	public static Stream<String> names(CibResource domain) {
		return Stream.concat(definition(domain).map(file -> file.group(2)).stream(), Stream.of(domain.id()));
	}
}
