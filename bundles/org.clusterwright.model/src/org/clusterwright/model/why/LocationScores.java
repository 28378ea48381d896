package org.clusterwright.model.why;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibOwnership;
import org.clusterwright.model.cib.ValueOwner;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.RemoteNode;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.placement.Rules;
import org.clusterwright.model.text.WordList;

/** What the location constraints give a resource on a node. */
final class LocationScores {
	/** @param test the rule; the constraint itself if it has none */
	record Entry(Location location, ConfigElement test, int score) {
		String id() {
			return location.constraint().id();
		}

		List<String> attributes() {
			return test.all().flatMap(part -> part.value("attribute").or(() -> part.value("score-attribute")).stream())
					.filter(name -> !name.matches("#(uname|id|kind)")).distinct().toList();
		}
	}

	private final CibStatus status;
	private final Map<CibResource, List<Location>> locations;

	LocationScores(CibStatus status) {
		this.status = status;
		locations = status.graph.locations().stream().collect(Collectors.groupingBy(Location::resource));
	}

	private Stream<Location> on(CibResource resource) {
		return CibStatus.lineage(resource).stream().flatMap(outer -> locations.getOrDefault(outer, List.of()).stream());
	}

	/** With those of what is around it. */
	List<Entry> of(CibResource resource, String node, boolean toPromote) {
		List<Entry> found = new ArrayList<>();
		on(resource).forEach(location -> {
			if (location.node().filter(node::equalsIgnoreCase).isPresent()
					&& toPromote == (location.role() == Role.PROMOTED)) {
				found.add(new Entry(location, location.constraint(), location.score()));
			}
			location.rules().stream().map(status.graph::referred)
					.filter(rule -> toPromote == (Role.of(rule.value("role").orElse("")) == Role.PROMOTED))
					.filter(rule -> holds(rule, location.resource(), node)).forEach(rule -> found.add(new Entry(
							location, rule, rule.value("score").or(() -> rule.value("score-attribute")
									.flatMap(name -> status.scheduler.attribute(node, name))).map(Scores::parse)
									.orElse(-Scores.INFINITY))));
		});
		return found;
	}

	/** A rule is not blamed if it reads a parameter that is not here, or a part of what its pattern has matched. */
	private boolean holds(ConfigElement rule, CibResource resource, String node) {
		return rule.all().noneMatch(part -> part.value("attribute").or(() -> part.value("score-attribute")).orElse("")
				.contains("%") || part.value("value-source").orElse("").equals("param")
						&& part.value("value").flatMap(resource::parameter).isEmpty())
				&& Rules.holds(status.graph, rule, resource,
						name -> status.scheduler.attribute(node, name).orElse(null), status.dates::holds);
	}

	static int sum(List<Entry> entries) {
		return entries.stream().mapToInt(Entry::score).reduce(0, Scores::add);
	}

	/** The setting by which the node would have to be named, and is not. */
	Optional<String> lacksAdmission(CibResource resource, String node) {
		Predicate<Location> isExclusive = location -> location.constraint().value("resource-discovery").orElse("")
				.equals("exclusive");
		List<Entry> entries = of(resource, node, false);
		if (on(resource).anyMatch(isExclusive) && entries.stream().map(Entry::location).noneMatch(isExclusive)) {
			return Optional.of("resource-discovery=exclusive");
		}
		return Optional.of("symmetric-cluster=false").filter(_ -> !status.scheduler.isSymmetric()
				&& entries.stream().allMatch(entry -> entry.score() < 0)
				&& status.graph.implied().node(resource.id()).flatMap(RemoteNode::container).isEmpty());
	}

	Blocker blocker(Entry entry, String node, boolean toPromote) {
		BlockKind kind = entry.id().startsWith("drbd-fence-by-handler") ? drbdBan(entry, node)
				: CibOwnership.isBanAfterFailure(entry.id(), entry.test().value("resource-discovery").orElse(""),
						entry.test().value("role").orElse("")) ? BlockKind.BAN_AFTER_FAILURE
				: CibOwnership.ofConstraint(entry.id()) == ValueOwner.OPERATOR ? BlockKind.BAN
				: entry.test().all().anyMatch(part -> status.dates.holds(part).orElse(false)) ? BlockKind.DATE
				: entry.attributes().isEmpty() ? BlockKind.LOCATION : BlockKind.ATTRIBUTE;
		String name = status.called.apply(node);
		return Blocker.of(kind, entry.location().resource().id(), name).with(entry.id(),
				(toPromote ? "from being promoted on " : "off ") + name
						+ (kind == BlockKind.DATE ? " at " + status.dates.now().truncatedTo(ChronoUnit.MINUTES) : "")
						+ (entry.attributes().isEmpty() ? "" : ", where " + values(entry.attributes(), node))
						+ " (" + entry.id() + ")");
	}

	/** The agent gives its best score only to a primary, or to a current copy that knows the disks of all its peers. */
	private BlockKind drbdBan(Entry entry, String node) {
		for (CibResource agent : entry.location().resource().primitives()) {
			List<String> scores = List.of(agent.parameter("adjust_master_score").orElse("0 10 1000 10000").split(" +"));
			String best = scores.getLast();
			if (scores.indexOf(best) == scores.size() - 1
					&& status.scheduler.attribute(node, "master-" + agent.id()).filter(best::equals).isPresent()) {
				return BlockKind.LEFTOVER_BAN;
			}
		}
		return BlockKind.LOCKED_OUT;
	}

	String values(List<String> attributes, String node) {
		return WordList.of(attributes.stream()
				.map(name -> name + " is " + status.scheduler.attribute(node, name).orElse("not set")).toList());
	}
}
