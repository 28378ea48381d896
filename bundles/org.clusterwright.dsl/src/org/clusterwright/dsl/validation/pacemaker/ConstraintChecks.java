package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ActionOrder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.failure.PinnedFollowers;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.validation.Check;

/** Constraints of the finished CIB that are missing, have no effect or cannot all be met. */
@ForStack(family = StackFamily.PACEMAKER)
public class ConstraintChecks extends ResultChecks {
	@Check
	public void constraintsFitTogether(Cluster design) {
		ResourceGraph graph = graph(design);
		Ties ties = new Ties(graph, Scores.INFINITY);
		ActionOrder order = new ActionOrder(graph);
		AllowedNodes allowed = new AllowedNodes(graph);
		new MissingConstraints(effective(design), ties, order, allowed).find()
				.forEach(gap -> at(gap.code(), gap.severity(), gap.origin(), gap.args().toArray()));
		order.cycles().forEach(this::cycle);
		graph.colocations().forEach(colocation -> apart(colocation, ties));
		if (CibStatements.isWritten(design) && !allowed.all().isEmpty()) {
			nowhere(graph, ties, allowed);
		}
	}

	/** A cycle of {@code depend} alone is an error, which {@link CibChecks} reports. */
	private void cycle(List<Ordering> cycle) {
		List<Origin> origins = cycle.reversed().stream().map(ordering -> ordering.constraint().origin()).toList();
		if (!origins.stream().allMatch(origin -> origin.element() instanceof Setting setting
				&& "depend".equals(setting.getKey()))) {
			at(Code.ORDER_CYCLE, cycle.stream().allMatch(Ordering::mandatory) ? Severity.ERROR : Severity.WARNING,
					blame(origins),
					Wording.list(cycle.stream().flatMap(o -> Stream.of(o.first(), o.then())).distinct().toList()),
					Wording.list(cycle.stream().map(ordering -> ordering.constraint().id()).distinct().toList()));
		}
	}

	private void apart(Colocation colocation, Ties ties) {
		Ties.Unit dependent = Ties.dependent(colocation);
		Ties.Unit primary = Ties.primary(colocation);
		if (colocation.score() == -Scores.INFINITY && colocation.dependentRole() != Role.UNPROMOTED
				&& colocation.primaryRole() != Role.UNPROMOTED && dependent.isOnOneNode() && primary.isOnOneNode()
				&& colocation.constraint().value("node-attribute").isEmpty() && ties.together(dependent, primary)) {
			at(Code.CONSTRAINTS_CONFLICT, colocation.constraint().origin(), colocation.dependent().id(),
					colocation.primary().id(), dependent.top() == primary.top()
							? "they are both in '" + primary.top().id() + "'" : "other colocations keep them together");
		}
	}

	/** Resources that must share a node need one that allows them all. */
	private void nowhere(ResourceGraph graph, Ties ties, AllowedNodes allowed) {
		Map<Ties.Unit, List<String>> left = new HashMap<>();
		boolean bySite = graph.colocations().stream().anyMatch(c -> c.constraint().value("node-attribute").isPresent());
		for (CibResource top : graph.tops()) {
			Ties.Unit unit = Ties.Unit.of(top, true);
			if (Purpose.in(top).contains(Purpose.FENCING) || top.meta("target-role")
					.filter("Stopped"::equalsIgnoreCase).isPresent()) {
				continue;
			}
			List<String> own = allowed.of(unit);
			List<ConfigElement> bans = allowed.bans(unit);
			Origin origin = blame(Stream.concat(bans.reversed().stream(), Stream.of(top.element()))
					.map(ConfigElement::origin).toList());
			if (own.isEmpty()) {
				at(Code.RESOURCE_NOWHERE, origin, top.id(), unit.promoted() ? "be promoted" : "run", bans.isEmpty()
						? "symmetric-cluster is false, and no location constraint allows a node"
						: "it is banned from every node it could use", CibRepair.stop(top));
			} else if (unit.isOnOneNode() && !bySite) {
				List<String> before = left.getOrDefault(ties.leader(unit), own);
				List<String> shared = before.stream().filter(own::contains).toList();
				if (shared.isEmpty() && !before.isEmpty()) {
					at(Code.RESOURCE_NOWHERE, origin, top.id(), unit.promoted() ? "be promoted" : "run",
							"it is limited to " + Wording.list(own) + ", and the resources it is colocated with to "
									+ Wording.list(before), CibRepair.stop(top));
				}
				left.put(ties.leader(unit), shared);
			}
		}
	}

	@Check
	public void rolesExist(Cluster design) {
		ResourceGraph graph = graph(design);
		for (Colocation colocation : graph.colocations()) {
			role(colocation, colocation.dependent(), colocation.dependentRole(), "rsc-role");
			role(colocation, colocation.primary(), colocation.primaryRole(), "with-rsc-role");
		}
		for (Ordering ordering : graph.orderings()) {
			action(ordering, ordering.first(), ordering.firstAction(), "first-action");
			action(ordering, ordering.then(), ordering.thenAction(), "then-action");
		}
		for (Location location : graph.locations()) {
			boolean promoted = location.role() == Role.PROMOTED || location.rules().stream()
					.anyMatch(rule -> Role.of(rule.value("role").orElse("")) == Role.PROMOTED);
			if (promoted && lacksRoles(location.resource()) && location.constraint().value("rsc").isPresent()) {
				at(Code.ROLE_NEVER_TAKEN, origin(location.constraint(), "role"), location.constraint().id(),
						location.resource().id(), "its Promoted role", "", CibRepair.none());
			}
		}
	}

	private void role(Colocation colocation, CibResource resource, Role role, String attribute) {
		if (role == Role.STARTED || !lacksRoles(resource)) {
			return;
		}
		ConfigElement constraint = colocation.constraint();
		boolean dependent = attribute.equals("rsc-role");
		CibResource other = dependent ? colocation.primary() : colocation.dependent();
		boolean swapped = Instances.haveRoles(other)
				&& (dependent ? colocation.primaryRole() : colocation.dependentRole()) == Role.STARTED;
		String name = role == Role.PROMOTED ? "Promoted" : "Unpromoted";
		List<String> moved = !swapped || constraint.child("resource_set").isPresent() ? List.of()
				: List.of("colocation", constraint.id(), dependent ? "with-rsc-role" : "rsc-role", name);
		at(Code.ROLE_NEVER_TAKEN, origin(constraint, attribute), constraint.id(), resource.id(),
				"its " + name + " role", swapped ? "; the role belongs to '" + other.id() + "'" : "",
				Instances.haveRoles(other) ? CibRepair.attribute(constraint, attribute, "Started") : CibRepair.none(),
				FixArg.of("also", moved));
	}

	private void action(Ordering ordering, CibResource resource, String action, String attribute) {
		if (!action.equals("promote") && !action.equals("demote") || !lacksRoles(resource)) {
			return;
		}
		ConfigElement constraint = ordering.constraint();
		boolean then = attribute.equals("then-action");
		boolean inherited = then && constraint.value(attribute).isEmpty() && constraint.value("then").isPresent();
		// With the actions the wrong way around, changing one of them would hide half of the mistake.
		boolean safe = then && Instances.haveRoles(ordering.first()) && ordering.firstAction().equals(action);
		at(Code.ROLE_NEVER_TAKEN, origin(constraint, attribute), constraint.id(), resource.id(),
				"its " + action + " action", inherited ? "; without then-action, first-action applies to both" : "",
				safe ? CibRepair.attribute(constraint, attribute, action.equals("promote") ? "start" : "stop")
						: CibRepair.none());
	}

	/** If it should have roles, that is the problem to report. */
	private static boolean lacksRoles(CibResource resource) {
		return !Instances.haveRoles(resource)
				&& resource.top().primitives().stream().noneMatch(CloneChecks::isMeantToBePromoted);
	}

	/** A clone that must follow one resource runs on that resource's node only. */
	@Check
	public void replicasRunEverywhere(Cluster design) {
		for (Colocation colocation : graph(design).colocations()) {
			if (colocation.isMandatory() && colocation.dependent().isPromotable()
					&& !Ties.dependent(colocation).promoted() && colocation.dependentRole() == Role.STARTED
					&& Instances.areSeveral(colocation.dependent()) && Ties.primary(colocation).isOnOneNode()
					&& colocation.constraint().value("node-attribute").isEmpty()) {
				at(Code.CLONE_CONFINED, colocation.constraint().origin(), colocation.dependent().id(),
						colocation.primary().id());
			}
		}
	}

	@Check
	public void followersCanLeave(Cluster design) {
		for (PinnedFollowers.Pinned pinned : PinnedFollowers.of(effective(design), graph(design))) {
			at(Code.FOLLOWER_PINNED, pinned.follower().element().origin(), pinned.follower().id(), pinned.leader().id(),
					pinned.node());
		}
	}

	@Check
	public void drbdIsUsed(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Set<CibResource> followed = graph(design).colocations().stream().map(tie -> tie.primary().top())
				.collect(Collectors.toSet());
		for (CibResource agent : cluster.services().all().isEmpty() ? List.<CibResource>of() : graph(design)
				.resources()) {
			if (Purpose.of(agent) == Purpose.DRBD && !followed.contains(agent.top())
					&& agent.top().element().origin().element() instanceof DrbdResource resource
					&& EcoreUtil.UsageCrossReferencer.find(resource, design).isEmpty()) {
				report(Code.DRBD_UNUSED, resource, Literals.NAMED__NAME, resource.getName());
			}
		}
	}
}
