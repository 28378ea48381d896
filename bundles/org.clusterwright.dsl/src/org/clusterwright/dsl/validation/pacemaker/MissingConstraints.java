package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.constraints.ActionOrder;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.Colocation;
import org.clusterwright.model.constraints.Location;
import org.clusterwright.model.constraints.Ordering;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.constraints.Role;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** A colocation or an order that a CIB needs and lacks. Each resource is told of each other resource once. */
final class MissingConstraints {
	/** A problem, ready to be reported. */
	record Gap(Code code, Severity severity, Origin origin, List<Object> args) {
		Gap(Code code, Origin origin, List<Object> args) {
			this(code, code.severity(), origin, args);
		}
	}

	private final EffectiveCluster cluster;
	private final ResourceGraph graph;
	private final Ties preferred;
	private final Ties mandatory;
	private final ActionOrder order;
	private final AllowedNodes allowed;
	private final Map<List<CibResource>, Colocation> colocations = new HashMap<>();
	private final Map<List<CibResource>, Ordering> orderings = new HashMap<>();
	private final Set<CibResource> placedOtherwise = new HashSet<>();
	private final Set<List<CibResource>> told = new HashSet<>();
	private final List<Gap> gaps = new ArrayList<>();
	private ResourceGraph derived;

	MissingConstraints(EffectiveCluster cluster, Ties mandatory, ActionOrder order, AllowedNodes allowed) {
		this.cluster = cluster;
		this.mandatory = mandatory;
		this.order = order;
		this.allowed = allowed;
		graph = CibTree.graph(cluster);
		preferred = new Ties(graph, 1);
		graph.colocations().forEach(c -> colocations.putIfAbsent(pair(c.dependent(), c.primary()), c));
		graph.orderings().stream().filter(o -> ActionOrder.isUp(o.firstAction()))
				.forEach(o -> orderings.putIfAbsent(pair(o.then(), o.first()), o));
		Set<String> guests = graph.resources().stream().flatMap(resource -> resource.meta("remote-node").stream())
				.collect(Collectors.toSet());
		// What runs inside a guest node waits for the guest's storage, but cannot be on the same node.
		graph.locations().stream().filter(location -> followsRole(location)
				|| location.score() > 0 && location.node().filter(guests::contains).isPresent())
				.forEach(location -> placedOtherwise.add(location.resource().top()));
	}

	List<Gap> find() {
		GuestImageChecks.uses(cluster).forEach(this::storage);
		// Two resources are told of each other once, so what is certain comes first.
		new StorageUses(cluster, graph).all().stream().sorted(Comparator.comparing(StorageUses.Use::evidence))
				.forEach(this::storage);
		graph.orderings().forEach(this::ordered);
		graph.colocations().forEach(this::colocated);
		unusedDrbd();
		return gaps;
	}

	private void storage(StorageUses.Use use) {
		CibResource user = use.user();
		List<CibResource> near = use.providers().stream().filter(provider -> isTied(mandatory, user, provider))
				.toList();
		// A DRBD resource without roles has a problem of its own.
		if (near.stream().anyMatch(provider -> order.waits(user, provider, isDrbd(provider)))
				|| use.providers().stream().anyMatch(provider -> isDrbd(provider) && !Instances.haveRoles(provider))) {
			return;
		}
		List<CibResource> likely = !near.isEmpty() ? near : likely(user, use.providers());
		CibResource provider = likely.getFirst();
		if (!told.add(pair(user, provider))) {
			return;
		}
		Severity severity = use.evidence() == StorageUses.Evidence.CERTAIN && !user.isDisabled() ? Severity.ERROR
				: Severity.WARNING;
		if (user.top() == provider.top()) {
			List<Object> args = new ArrayList<>(List.of(user.id(), provider.id(), use.what().value()));
			args.addAll(CibRepair.behind(user, provider));
			gaps.add(new Gap(Code.GROUP_ORDER, severity, user.element().origin(), args));
			return;
		}
		boolean promoted = isDrbd(provider);
		boolean waits = order.waits(user, provider, promoted);
		CibResource dependent = user.top();
		CibResource primary = Instances.inConstraints(provider);
		List<Object> args = new ArrayList<>(List.of(user.id(),
				use.what().value() + (use.evidence() == StorageUses.Evidence.TEXT
						? " if that text in its configuration is a file's path" : ""),
				!near.isEmpty() ? "is not ordered after" : waits ? "is not colocated with"
						: "is neither colocated with nor ordered after",
				likely.size() > 1 ? "any of " + Wording.list(likely.stream().map(Instances::inConstraints).toList())
						: (promoted ? "the primary of '" : "'") + primary.id() + "'"));
		List<Origin> places = new ArrayList<>();
		boolean canShareANode = !Collections.disjoint(allowed.of(Ties.Unit.of(user, false)),
				allowed.of(Ties.Unit.of(provider, promoted)));
		// An order the other way around would make a cycle of the new one.
		if (likely.size() == 1 && canShareANode && !order.waits(provider, user, false)) {
			args.addAll(repairs(dependent, primary, promoted, near.isEmpty(), !waits, places));
			if (near.isEmpty() && !waits && removed(user, provider).isEmpty()) {
				runsWith(user, provider).ifPresent(args::add);
			}
		} else if (severity == Severity.ERROR) {
			args.add(CibRepair.stop(user));
		}
		removed(user, provider).ifPresent(places::add);
		places.addAll(List.of(use.what().origin(), user.element().origin()));
		if (waits && !promoted && Instances.areSeveral(provider)) {
			// Guides only order after what every node has, such as a network file system. That holds until it fails.
			severity = Purpose.of(provider) == Purpose.MOUNT && !Purpose.isClusterFileSystem(provider) ? Severity.INFO
					: Severity.WARNING;
		}
		gaps.add(new Gap(Code.STORAGE_UNTIED, severity, ResultChecks.blame(places), args));
	}

	/** A {@code vm} can say both constraints in its own block. */
	private Optional<FixArg> runsWith(CibResource user, CibResource mount) {
		if (!(user.element().origin().element() instanceof VmService vm) || vm.getGuest() == null) {
			return Optional.empty();
		}
		return Optional.ofNullable(GuestServices.stores(cluster, vm.getGuest()).get(mount.id()))
				.map(service -> FixArg.of("runs-with", List.of(vm.getGuest().getName(), service)));
	}

	/** Of several providers, those that some constraint already connects with the user. */
	private List<CibResource> likely(CibResource user, List<CibResource> providers) {
		List<CibResource> connected = providers.stream().filter(provider -> orderings.containsKey(pair(user, provider))
				|| colocations.containsKey(pair(user, provider))).toList();
		return connected.isEmpty() ? providers : connected;
	}

	/** Corrects a constraint that is nearly right, or adds one. Adds the place of the former to {@code places}. */
	private List<FixArg> repairs(CibResource dependent, CibResource primary, boolean promoted, boolean colocate,
			boolean wait, List<Origin> places) {
		List<FixArg> repairs = new ArrayList<>();
		Colocation colocation = colocations.get(pair(dependent, primary));
		Ordering ordering = orderings.get(pair(dependent, primary));
		if (colocate && colocation == null) {
			repairs.add(CibRepair.colocation(dependent, primary, promoted));
		} else if (colocate) {
			places.add(colocation.constraint().origin());
			if (colocation.score() > 0 && colocation.primaryRole() != Role.UNPROMOTED && !wait) {
				repairs.add(promoted && colocation.primaryRole() == Role.STARTED
						? CibRepair.attribute(colocation.constraint(), "with-rsc-role", "Promoted")
						: CibRepair.attribute(colocation.constraint(), "score", "INFINITY"));
			}
		}
		if (wait) {
			Optional.ofNullable(ordering).ifPresent(early -> places.add(early.constraint().origin()));
			repairs.add(CibRepair.order(primary, dependent, promoted));
		}
		return repairs;
	}

	private void ordered(Ordering ordering) {
		CibResource first = ordering.first();
		CibResource then = ordering.then();
		boolean promoted = ordering.firstAction().equals("promote") && Instances.haveRoles(first);
		Ties.Unit unit = Ties.Unit.of(first, promoted);
		Colocation existing = colocations.get(pair(then, first));
		boolean deliberate = existing != null && (existing.score() < 0 || existing.primaryRole() == Role.UNPROMOTED)
				|| colocations.containsKey(pair(first, then)) || placedOtherwise.contains(then.top());
		if (!ActionOrder.isUp(ordering.firstAction()) || !ActionOrder.isUp(ordering.thenAction()) || deliberate
				|| ordering.oneOfSeveral() || !ordering.mandatory() && !promoted || Instances.areSeveral(then)
				|| isTied(preferred, then, unit) || !needsSameNode(first, unit, then) || !told.add(pair(then, first))) {
			return;
		}
		List<Origin> places = new ArrayList<>();
		List<Object> args = new ArrayList<>(List.of(then.id(), (promoted ? "the promotion of '" : "'") + first.id()
				+ "'", promoted ? "the promoted instance" : "it"));
		args.addAll(repairs(then, first, promoted, true, false, places));
		removed(then, first).ifPresent(places::add);
		places.add(ordering.constraint().origin());
		gaps.add(new Gap(Code.COLOCATION_MISSING, ResultChecks.blame(places), args));
	}

	/** A client may well wait for a server on another node. Storage and a server's own address only work locally. */
	private boolean needsSameNode(CibResource first, Ties.Unit unit, CibResource then) {
		Set<Purpose> gives = Purpose.in(first);
		Set<Purpose> does = Purpose.in(then);
		Set<Purpose> aroundFirst = preferred.around(unit);
		Set<Purpose> aroundThen = preferred.around(Ties.Unit.of(then, false));
		if (gives.contains(Purpose.DRBD)) {
			return unit.promoted() && !aroundThen.contains(Purpose.DRBD);
		}
		if (gives.contains(Purpose.SERVER)) {
			boolean unreachable = !aroundFirst.contains(Purpose.ADDRESS) && unit.promoted();
			return does.contains(Purpose.ADDRESS) && (unreachable || !aroundThen.contains(Purpose.SERVER));
		}
		if (!unit.isOnOneNode() || !does.contains(Purpose.SERVER) && !does.contains(Purpose.ADDRESS)) {
			return unit.isOnOneNode() && gives.equals(Set.of(Purpose.VOLUME)) && does.contains(Purpose.MOUNT);
		}
		if (gives.contains(Purpose.ADDRESS)) {
			return !aroundFirst.contains(Purpose.SERVER) && !aroundThen.contains(Purpose.ADDRESS);
		}
		return gives.contains(Purpose.MOUNT) || gives.contains(Purpose.VOLUME);
	}

	private void colocated(Colocation colocation) {
		CibResource dependent = colocation.dependent();
		CibResource primary = colocation.primary();
		// SAP's guides leave the order out, so that the address is there before a long takeover ends.
		if (!colocation.isMandatory() || !Instances.haveRoles(primary) || Instances.haveRoles(dependent)
				|| primary.primitives().stream().anyMatch(p -> Purpose.type(p).startsWith("SAP"))) {
			return;
		}
		if (colocation.primaryRole() == Role.STARTED && !Instances.severalArePromoted(primary)
				&& !isTied(preferred, dependent, Ties.Unit.of(primary, true))
				&& !placedOtherwise.contains(dependent.top())
				&& !preferred.around(Ties.Unit.of(primary, true)).contains(Purpose.ADDRESS)
				&& (Purpose.in(dependent).contains(Purpose.ADDRESS) || Purpose.in(primary).contains(Purpose.DRBD))
				&& told.add(pair(dependent, primary))) {
			List<Object> args = new ArrayList<>(List.of(dependent.id(), primary.id(),
					CibRepair.attribute(colocation.constraint(), "with-rsc-role", "Promoted")));
			if (!waitsForPromotion(dependent, primary) && !order.waits(primary, dependent, false)) {
				args.add(CibRepair.order(primary, dependent, true));
			}
			gaps.add(new Gap(Code.COLOCATION_ANY_ROLE, colocation.constraint().origin(), args));
		} else if (colocation.primaryRole() == Role.PROMOTED && !waitsForPromotion(dependent, primary)
				&& !order.waits(primary, dependent, false) && told.add(pair(dependent, primary))) {
			List<Origin> places = new ArrayList<>();
			List<Object> args = new ArrayList<>(List.of(dependent.id(), primary.id()));
			args.addAll(repairs(dependent, primary, true, false, true, places));
			removed(dependent, primary).ifPresent(places::add);
			places.add(colocation.constraint().origin());
			gaps.add(new Gap(Code.ORDER_MISSING, ResultChecks.blame(places), args));
		}
	}

	/** It is enough that the end of a group waits for some part of the clone. */
	private boolean waitsForPromotion(CibResource dependent, CibResource primary) {
		List<CibResource> members = dependent.primitives();
		return members.isEmpty()
				|| primary.top().primitives().stream().anyMatch(part -> order.waits(members.getLast(), part, true))
				|| order.waits(dependent, primary, true);
	}

	/** Without the DRBD and LVM files nothing says what is on DRBD, but a primary that nothing follows is a sign. */
	private void unusedDrbd() {
		Set<CibResource> mentioned = Stream.of(colocations.keySet(), orderings.keySet(), told)
				.flatMap(Set::stream).flatMap(List::stream).collect(Collectors.toSet());
		Set<String> described = cluster.volumes().groups().stream().map(group -> group.name().value())
				.collect(Collectors.toSet());
		Optional<CibResource> loose = graph.resources().stream().filter(r -> r.isPrimitive() && isUnplaced(r, described)
				&& !preferred.around(Ties.Unit.of(r, false)).contains(Purpose.DRBD)).findFirst();
		for (CibResource top : loose.isPresent() ? graph.tops() : List.<CibResource>of()) {
			if (top.isPromotable() && Purpose.in(top).contains(Purpose.DRBD) && !mentioned.contains(top)) {
				add(Code.DRBD_UNFOLLOWED, ResultChecks.blame(List.of(top.element().origin(),
						loose.get().element().origin())), top.id(), loose.get().id());
			}
		}
	}

	/** Storage of which the design does not say what it is on. */
	private static boolean isUnplaced(CibResource primitive, Set<String> describedGroups) {
		return Stream.of("vgname", "volgrpname").flatMap(name -> primitive.parameter(name).stream())
				.anyMatch(group -> !describedGroups.contains(group))
				|| Purpose.of(primitive) == Purpose.MOUNT && primitive.parameter("device")
						.filter(device -> device.matches("(?:-[UL]|UUID=|LABEL=|/dev/disk/by-(?:uuid|label)/).*"))
						.isPresent();
	}

	private boolean isTied(Ties ties, CibResource user, CibResource provider) {
		return user.top() == provider.top() || isTied(ties, user, Ties.Unit.of(provider, isDrbd(provider)));
	}

	/** Two resources that can only run on one and the same node need no colocation. */
	private boolean isTied(Ties ties, CibResource resource, Ties.Unit with) {
		if (ties.keeps(resource, with)) {
			return true;
		}
		List<String> nodes = allowed.of(with);
		return nodes.size() == 1 && nodes.equals(allowed.of(Ties.Unit.of(resource, false)));
	}

	/** The {@code without} statement that took away a generated constraint between the two. */
	private Optional<Origin> removed(CibResource dependent, CibResource primary) {
		if (!CibStatements.isWritten(cluster.design())) {
			return Optional.empty();
		}
		if (derived == null) {
			derived = new ResourceGraph(new CibView(CibTree.derived(cluster)));
		}
		List<String> ids = List.of(dependent.top().id(), primary.top().id());
		Set<String> constraints = Stream.concat(
				derived.colocations().stream().filter(c -> ids.equals(topIds(c.dependent(), c.primary())))
						.map(Colocation::constraint),
				derived.orderings().stream().filter(o -> ids.equals(topIds(o.then(), o.first())))
						.map(Ordering::constraint)).map(ConfigElement::id).collect(Collectors.toSet());
		return constraints.isEmpty() ? Optional.empty()
				: ResultChecks.removal(cluster.design(), ConfigFile.CIB, constraints);
	}

	/** Agents such as pgsql publish each instance's role as a node attribute, for rules to follow. */
	private static boolean followsRole(Location location) {
		return location.constraint().all().flatMap(part -> part.value("attribute").stream())
				.anyMatch(name -> name.matches("(?i).*(?:master|promot|primary|status|state|role|writable).*"));
	}

	private static boolean isDrbd(CibResource primitive) {
		return Purpose.of(primitive) == Purpose.DRBD;
	}

	private static List<CibResource> pair(CibResource dependent, CibResource primary) {
		return List.of(dependent.top(), primary.top());
	}

	private static List<String> topIds(CibResource dependent, CibResource primary) {
		return List.of(dependent.top().id(), primary.top().id());
	}

	private void add(Code code, Origin origin, Object... args) {
		gaps.add(new Gap(code, origin, List.of(args)));
	}
}
