package org.clusterwright.core.runbook.monitoring;

import static org.clusterwright.core.runbook.monitoring.Quoting.anyOf;
import static org.clusterwright.core.runbook.monitoring.Quoting.string;
import static org.clusterwright.core.runbook.monitoring.Quoting.template;
import static org.clusterwright.core.runbook.monitoring.Series.count;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterwright.core.runbook.Headings;
import org.clusterwright.core.runbook.pacemaker.LostRedundancy;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.text.WordList;

/** The alerts about the resources of the finished CIB. */
record ResourceAlerts(ResourceGraph graph, HealthyState healthy, Series series, Coverage out) {
	/** The constraints that a move, a ban or DRBD's fence handler adds. */
	private static final String TEMPORARY = "cli-ban-.*|cli-prefer-.*|drbd-fence-by-handler-.*";

	void add() {
		List<String> stopped = new ArrayList<>();
		List<String> hidden = new ArrayList<>();
		for (CibResource top : graph.tops()) {
			List<CibResource> wanted = top.primitives().stream().filter(healthy::shouldRun).toList();
			if (!isReported(top)) {
				hidden.add(top.id());
			} else if (wanted.isEmpty()) {
				stopped.add(top.id());
			} else if (top.isClone()) {
				instances(wanted.getFirst());
			} else {
				single(top, wanted);
			}
		}
		if (!stopped.isEmpty()) {
			out.gaps().add("Only failures are watched of " + WordList.of(stopped)
					+ ", which the design does not start.");
		}
		if (!hidden.isEmpty()) {
			out.gaps().add("Only failures are watched of " + WordList.of(hidden)
					+ ": the exporter does not report what runs in a cloned group or a bundle.");
		}
		failures();
		leftovers();
	}

	/** Whether the exporter has the state of what is in an outermost resource. */
	static boolean isReported(CibResource top) {
		return top.isPrimitive() || top.isGroup()
				|| top.isClone() && top.children().stream().allMatch(CibResource::isPrimitive);
	}

	private void single(CibResource top, List<CibResource> members) {
		String running = "count by (resource) (" + series.of(Series.RUNNING,
				"resource=~" + anyOf(members.stream().map(CibResource::id).toList())) + ")";
		String expression = series.whileKnown(count(running) + " < " + members.size());
		Map<String, String> labels = Map.of("resource", top.id());
		if (members.stream().allMatch(CibResource::isFenceDevice)) {
			// Its only node may be the one that is out for planned work.
			out.warning("ClusterFenceDeviceDown", 5, expression + " unless on () " + series.of(Series.STANDBY), labels,
					"The fence device " + template(top.id()) + " is not running", Headings.FENCING);
		} else {
			out.critical("ClusterServiceDown", 2, expression, labels, template(top.id()) + (members.size() == 1
					? " is not running" : " has {{ $value }} of " + members.size() + " resources running"),
					Headings.SERVICE);
		}
	}

	private void instances(CibResource primitive) {
		String id = template(primitive.top().id());
		Map<String, String> labels = Map.of("resource", primitive.top().id());
		// The instances of a globally unique clone have their numbers in their names.
		String matcher = "resource=~" + string(Quoting.pattern(primitive.id()) + "(:[0-9]+)?");
		String running = count("count by (resource, node) (" + series.of(Series.RUNNING, matcher) + ")");
		List<String> nodes = healthy.nodes(primitive);
		out.critical("ClusterServiceDown", 2, series.whileKnown(running + " < 1"), labels, id + " runs on no node",
				Headings.SERVICE);
		if (nodes.isEmpty()) {
			out.gaps().add("The instances of " + primitive.top().id() + " are not counted: the CIB alone does not "
					+ "decide where they run.");
		} else if (nodes.size() > 1) {
			out.warning("ClusterInstanceMissing", 5, fewer(running, nodes.size(), nodes), labels,
					id + " has {{ $value }} of " + nodes.size() + " instances running", Headings.SERVICE);
		}
		if (primitive.isPromotable()) {
			promotion(primitive, count(series.of(Series.RUNNING, matcher, "role=~\"promoted|master\"")), labels);
		}
	}

	private void promotion(CibResource primitive, String promoted, Map<String, String> labels) {
		CibResource clone = primitive.top();
		String id = template(clone.id());
		boolean isDrbd = primitive.agent().equals(DrbdAlerts.AGENT);
		String section = isDrbd ? LostRedundancy.UNPROMOTED : Headings.SERVICE;
		List<String> nodes = healthy.nodes(primitive);
		int wanted = nodes.isEmpty() ? 1 : healthy.promoted(primitive);
		if (wanted > 0) {
			out.critical("ClusterNotPromoted", 2, series.whileKnown(promoted + " < 1"), labels,
					id + " is promoted on no node", section);
		}
		if (wanted > 1) {
			out.warning("ClusterPromotionMissing", 5, fewer(promoted, wanted, nodes), labels,
					id + " is promoted on {{ $value }} of " + wanted + " nodes", section);
		}
		String most = clone.meta("promoted-max").or(() -> clone.meta("master-max"))
				.filter(text -> text.matches("[0-9]{1,9}")).orElse("1");
		out.critical("ClusterPromotedTooOften", 1, promoted + " > " + Integer.parseInt(most), labels,
				id + " is promoted on {{ $value }} nodes, but at most " + most + " may be",
				isDrbd ? Headings.SPLIT : Headings.FENCING);
	}

	/** Some but not all are there. A node in standby runs nothing, and has an alert of its own. */
	private String fewer(String count, int wanted, List<String> nodes) {
		return "(" + count + " > 0) < " + wanted + " - " + series.inStandby(nodes.stream().distinct().toList());
	}

	private void failures() {
		out.warning("ClusterResourceFailed", 1, "max by (resource, node) (" + series.trusted(series.of(
				"ha_cluster_pacemaker_fail_count") + " > 0") + ")", Map.of(),
				"{{ $labels.resource }} has failed on {{ $labels.node }}", Headings.SERVICE);
	}

	private void leftovers() {
		List<CibResource> primitives = graph.resources().stream().filter(CibResource::isPrimitive).toList();
		List<String> unmanaged = primitives.stream().filter(each -> !healthy.isManaged(each)).map(CibResource::id)
				.toList();
		// The exporter's own metric for maintenance mode is newer than 1.3.1.
		out.warning("ClusterResourcesUnmanaged", NodeAlerts.PLANNED_MINUTES, "count(count by (resource) ("
				+ series.trusted(series.of(Series.RESOURCES, "managed=\"false\"" + except("resource", unmanaged)))
				+ "))", Map.of(), "{{ $value }} resources are still unmanaged or in maintenance, and do not fail over",
				LostRedundancy.SWITCHED_OFF);
		List<String> designed = graph.locations().stream().map(location -> location.constraint().id())
				.filter(id -> id.matches(TEMPORARY)).distinct().toList();
		out.warning("ClusterConstraintLeftOver", NodeAlerts.PLANNED_MINUTES, "count by (resource, constraint) ("
				+ series.trusted(series.of("ha_cluster_pacemaker_location_constraints",
						"constraint=~" + string(TEMPORARY) + except("constraint", designed))) + ")", Map.of(),
				"{{ $labels.constraint }} still limits where {{ $labels.resource }} may run",
				LostRedundancy.SWITCHED_OFF);
	}

	private static String except(String label, List<String> values) {
		return values.isEmpty() ? "" : "," + label + "!~" + anyOf(values);
	}
}
