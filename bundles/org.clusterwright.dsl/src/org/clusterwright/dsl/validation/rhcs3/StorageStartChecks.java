package org.clusterwright.dsl.validation.rhcs3;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.ResourceOrderChecks;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageStart;
import org.clusterwright.model.effective.StorageStart.Part;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Who starts DRBD, the locks of shared volume groups and shared file systems: on each node a service that stays there, before the services and guests that need them. */
@ForStack(family = StackFamily.RHCS)
public class StorageStartChecks extends DslChecks {
	/** What a service or guest needs on a node. */
	private record Need(EffectiveNode node, EffectiveService user, Part part) {
	}

	@Check
	public void storageStaysOnItsNode(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<FailoverDomain> said = new HashSet<>();
		for (EffectiveService service : effective.services().all()) {
			Set<Part> parts = effective.storageStart().startedForOthers(service);
			if (parts.isEmpty() || service.nodes().size() < 2) {
				continue;
			}
			FailoverDomain domain = ((Service) service.design()).getDomain();
			boolean oneMember = effective.services().domains().stream().anyMatch(d -> d.design() == domain && d.nodes().size() == 1);
			if (!oneMember || said.add(domain)) {
				report(Code.STORAGE_SERVICE_MOVES, oneMember ? domain : service.design(), domain == null || oneMember ? Literals.NAMED__NAME : Literals.SERVICE__DOMAIN,
						service.name().value(), Wording.list(parts), Wording.nodes(service.nodes()));
			}
		}
	}

	/**
	 * A DRBD resource with one Primary is Secondary until somebody promotes it. A fragment of the author's may do so, or a script that is not known to start a daemon.
	 */
	@Check
	public void replicasArePromoted(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		StorageStart storage = effective.storageStart();
		for (EffectiveService service : effective.services().all()) {
			Set<Part> started = storage.startedBy(service);
			boolean byAuthor = !Statements.all(service.design(), Raw.class).isEmpty() || started.stream().anyMatch(p -> mayPromote(effective, p));
			for (EffectiveResource resource : service.inStartOrder()) {
				Optional<Part> missing = storage.needs(resource).stream().filter(p -> p.type().equals("drbd") && !started.contains(p)).findFirst();
				if (missing.isEmpty()) {
					continue;
				}
				if (ResourceOrderChecks.replicaAround(effective, service, resource).isEmpty() && !byAuthor && !startsPrimary(effective, missing.get().name())) {
					report(Code.NEVER_PRIMARY, resource.design(), Literals.NAMED__NAME, resource.text(), Arg.of("resource", missing.get().name()));
					break;
				}
			}
		}
	}

	private static boolean mayPromote(EffectiveCluster cluster, Part part) {
		return part.type().equals("script") && !cluster.storageStart().daemons().contains(part) && cluster.catalog().resourceAgents().program(part.name()).packages().isEmpty();
	}

	private static boolean startsPrimary(EffectiveCluster cluster, String resource) {
		return cluster.replication().resources().stream().anyMatch(r -> r.name().value().equals(resource) && cluster.replication().option(r, "startup", "become-primary-on").isPresent());
	}

	@Check
	public void storageIsStarted(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		StorageStart storage = effective.storageStart();
		List<EffectiveService> services = effective.services().all();
		Map<EffectiveNode, Set<Part>> atBoot = new IdentityHashMap<>();
		Map<EffectiveNode, Set<Part>> byServices = new IdentityHashMap<>();
		effective.nodes().forEach(n -> byServices.put(n, new HashSet<>()));
		// One that can move has a finding of its own, and counts for all its nodes here.
		for (EffectiveService service : services) {
			Set<Part> forOthers = storage.startedForOthers(service);
			service.nodes().forEach(n -> byServices.get(n).addAll(forOthers));
		}
		Set<EffectiveService> twice = startedTwice(services, storage);
		Set<Part> somewhere = services.stream().flatMap(s -> storage.startedBy(s).stream()).collect(Collectors.toSet());
		List<Need> forgotten = new ArrayList<>();
		List<Need> byHand = new ArrayList<>();
		List<Need> races = new ArrayList<>();
		for (EffectiveService user : services) {
			List<EffectiveNode> nodes = storage.neededBy(user).isEmpty() ? List.of() : storage.reachedFrom(user).stream().filter(user.nodes()::contains).toList();
			for (Part part : storage.neededBy(user)) {
				for (EffectiveNode node : nodes) {
					if (!atBoot.computeIfAbsent(node, storage::startedAtBoot).contains(part)) {
						(byServices.get(node).contains(part) ? races : somewhere.contains(part) ? forgotten : byHand).add(new Need(node, user, part));
					}
				}
			}
		}
		if (twice.isEmpty()) {
			reportForgotten(services, storage, forgotten);
		}
		reportByHand(effective, byHand);
		if (forgotten.isEmpty() && byHand.isEmpty()) {
			reportRaces(races.stream().filter(n -> startsByItself(n.user()) && !waits(n.user(), services, storage)).toList());
		}
	}

	/** Two services that start one daemon and can be on one node: where one stops, the other has lost it. Returns those with storage in them, which lack on other nodes. */
	private Set<EffectiveService> startedTwice(List<EffectiveService> services, StorageStart storage) {
		Set<EffectiveService> twice = new LinkedHashSet<>();
		List<EffectiveService> starters = services.stream().filter(s -> !storage.startedBy(s).isEmpty()).toList();
		Set<Part> seen = new HashSet<>();
		for (int i = 0; i < starters.size(); i++) {
			EffectiveService service = starters.get(i);
			boolean sharesNothing = Collections.disjoint(seen, storage.startedBy(service));
			seen.addAll(storage.startedBy(service));
			if (sharesNothing) {
				continue;
			}
			for (EffectiveService other : starters.subList(0, i)) {
				Set<Part> both = storage.startedBy(service).stream().filter(p -> p.type().equals("script") && storage.startedBy(other).contains(p)).collect(Collectors.toCollection(LinkedHashSet::new));
				List<EffectiveNode> nodes = service.nodes().stream().filter(other.nodes()::contains).toList();
				boolean shared = !storage.startedForOthers(service).isEmpty();
				if (both.isEmpty() || nodes.isEmpty() || shared && (service.nodes().size() > 1 || other.nodes().size() > 1)) {
					continue; // storage that can move has a finding of its own
				}
				report(shared ? Code.STORAGE_SERVICE_TWICE : Code.SCRIPT_SHARED, service.design(), Literals.NAMED__NAME, service.name().value(), other.name().value(), Wording.list(both), Wording.nodes(nodes));
				if (shared) {
					twice.add(service);
				}
				break;
			}
		}
		return twice;
	}

	/** Some nodes have a service that starts the storage, others lack it, or have one that does not start all. */
	private void reportForgotten(List<EffectiveService> services, StorageStart storage, List<Need> needs) {
		Map<EffectiveService, List<Need>> places = new LinkedHashMap<>();
		Set<Part> parts = parts(needs);
		EffectiveService pattern = services.stream().max(Comparator.comparingLong(s -> parts.stream().filter(storage.startedBy(s)::contains).count())).orElse(null);
		for (Need need : needs) {
			EffectiveService own = services.stream().filter(s -> s.nodes().equals(List.of(need.node())) && !storage.startedForOthers(s).isEmpty()).findFirst().orElse(pattern);
			places.computeIfAbsent(own, k -> new ArrayList<>()).add(need);
		}
		places.forEach((place, all) -> {
			List<Need> ofOthers = all.stream().filter(n -> n.user() != place).toList();
			List<String> names = Wording.names(all.stream().map(Need::node).toList());
			String nodes = Wording.list(names);
			String cure = place == pattern ? "add a service like this one for " + nodes
					: "do it here, as '" + pattern.name().value() + "' does";
			report(Code.NODE_WITHOUT_STORAGE, place.design(), Literals.NAMED__NAME, Wording.list(parts(all)), nodes,
					users(ofOthers.isEmpty() ? all : ofOthers), cure,
					FixArg.of("copyFor", place == pattern ? names : List.of()));
		});
	}

	/** No service starts the storage anywhere. Said at the storage. */
	private void reportByHand(EffectiveCluster cluster, List<Need> needs) {
		Set<Part> parts = parts(needs);
		parts.removeIf(p -> p.type().equals("clusterfs")); // gfs2-unmounted says that
		// What starts storage that the design does not describe is unknown.
		parts.removeIf(p -> cluster.replication().resources().isEmpty() && !p.equals(cluster.storageStart().volumeLocks()));
		if (!parts.isEmpty()) {
			Optional<EffectiveVolumeGroup> group = cluster.volumes().groups().stream().filter(g -> parts.contains(cluster.storageStart().volumeLocks()) && g.clustered().value()).findFirst();
			EObject place = group.<EObject>map(EffectiveVolumeGroup::design).orElseGet(() -> cluster.replication().resources().get(0).design());
			report(Code.STORAGE_BY_HAND, place, Literals.NAMED__NAME, Wording.list(parts), users(needs),
					FixArg.of("scripts", parts.stream().map(Part::name).toList()));
		}
	}

	/** One finding for all: the cure is the same and is offered for all at once. */
	private void reportRaces(List<Need> needs) {
		if (!needs.isEmpty()) {
			EffectiveService first = needs.get(0).user();
			report(Code.VM_BEFORE_STORAGE, first.design(),
					first.isVm() ? Literals.VM_SERVICE__GUEST : Literals.NAMED__NAME,
					users(needs), Wording.list(parts(needs)),
					FixArg.of("services", needs.stream().map(n -> n.user().name().value()).distinct().toList()));
		}
	}

	private static boolean startsByItself(EffectiveService service) {
		return Settings.flag(service.design(), "autostart").map(Effective::value).orElse(true);
	}

	/** A service that depends on the one that starts its storage waits for it. */
	private static boolean waits(EffectiveService service, List<EffectiveService> services, StorageStart storage) {
		Optional<String> depend = service.parameter("depend").map(p -> p.value().value());
		return depend.isPresent() && services.stream().anyMatch(s -> depend.get().equals(s.id()) && storage.startedBy(s).containsAll(storage.neededBy(service)));
	}

	private static Set<Part> parts(List<Need> needs) {
		return needs.stream().map(Need::part).sorted(Comparator.comparingInt(p -> p.equals(StorageStart.DRBD) ? 0 : p.type().equals("script") ? 1 : 2))
				.collect(Collectors.toCollection(LinkedHashSet::new));
	}

	private static String users(List<Need> needs) {
		return Wording.list(needs.stream().map(n -> "'" + n.user().name().value() + "'").collect(Collectors.toCollection(LinkedHashSet::new)));
	}
}
