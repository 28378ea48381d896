package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.eclipse.emf.ecore.EObject;

/** Which services need which DRBD clones with one primary. All are named by their IDs in the CIB. */
final class ReplicaUsers {

	/**
	 * @param needed  all its clones, also those below its leaders
	 * @param own     those that no leader needs
	 * @param leaders the services that it runs with, directly or not
	 */
	record User(String id, Set<String> needed, Set<String> own, List<String> leaders) {
	}

	private final DraftTies ties;
	private final Map<String, Block> services = new LinkedHashMap<>();
	private final Map<String, Set<String>> needed = new HashMap<>();
	private final Map<String, Set<String>> dependents = new HashMap<>();
	private final List<User> tied = new ArrayList<>();
	private final List<User> withSeveralLeaders = new ArrayList<>();
	private final Map<String, List<String>> leaders = new HashMap<>();

	ReplicaUsers(CibDraft cib, DraftTies ties) {
		this.ties = ties;
		for (ConfigElement top : cib.resources.children()) {
			service(top.origin().element()).ifPresent(service -> services.put(top.id(), service));
		}
		for (String id : services.keySet()) {
			Set<String> primaries = ties.primaries(id);
			primaries.forEach(primary -> dependents.computeIfAbsent(primary, _ -> new HashSet<>()).add(id));
			leaders.put(id, primaries.stream().filter(other -> services.containsKey(other) && !isClone(other))
					.toList());
			primaries.removeIf(primary -> !isReplica(primary));
			needed.put(id, primaries);
		}
		services.forEach((id, service) -> {
			if (isClone(id) || !Settings.flag(service, CibStatements.PROMOTE_TOGETHER).map(Effective::value)
					.orElse(cib.addsDefaults)) {
				return;
			}
			if (!needed.get(id).isEmpty()) {
				tied.add(user(id));
			}
			if (independentLeaders(id).stream().map(services::get).distinct().count() > 1) {
				withSeveralLeaders.add(user(id));
			}
		});
		if (!tied.isEmpty()) {
			ties.written().forEach(this::addWritten);
		}
	}

	private static Optional<Block> service(EObject source) {
		for (EObject owner = source; owner != null; owner = owner.eContainer()) {
			if (owner instanceof Service || owner instanceof VmService) {
				return Optional.of((Block) owner);
			}
		}
		return Optional.empty();
	}

	private User user(String id) {
		Set<String> own = new LinkedHashSet<>(needed.get(id));
		leaders.get(id).forEach(leader -> own.removeAll(needed.get(leader)));
		return new User(id, needed.get(id), own, leaders.get(id));
	}

	/** What the user has colocated with a clone must not stop for a generated tie either. */
	private void addWritten(ConfigElement constraint) {
		String dependent = DraftTies.value(constraint, "rsc");
		if (!constraint.tag().equals("rsc_colocation") || isReplica(dependent)
				|| DraftTies.value(constraint, "score").startsWith("-")) {
			return;
		}
		dependents.forEach((primary, users) -> {
			if (DraftTies.has(constraint, "with-rsc", primary) && isReplica(primary)) {
				users.add(dependent);
			} else if (DraftTies.hasInASet(constraint, primary) && isReplica(primary)) {
				users.add(constraint.id());
			}
		});
	}

	/** Those on DRBD that want to be promoted together. */
	List<User> tied() {
		return tied;
	}

	/** Those with several {@link #independentLeaders}, with or without DRBD, that want them together. */
	List<User> withSeveralLeaders() {
		return withSeveralLeaders;
	}

	/** The leaders of a service that follow nothing themselves. The parts of its own service are none. */
	List<String> independentLeaders(String id) {
		return leaders.get(id).stream()
				.filter(leader -> leaders.get(leader).isEmpty() && services.get(leader) != services.get(id)).toList();
	}

	/** The groups or other resources of the same service. */
	List<String> partsOf(String id) {
		return services.keySet().stream().filter(other -> services.get(other) == services.get(id)).toList();
	}

	Set<String> neededBy(String service) {
		return needed.get(service);
	}

	/** The services that stop without a clone, or without another service. */
	Set<String> dependents(String id) {
		return dependents.getOrDefault(id, Set.of());
	}

	private boolean isClone(String id) {
		return ties.top(id).orElseThrow().tag().equals("clone");
	}

	private boolean isReplica(String id) {
		Optional<ConfigElement> top = ties.top(id);
		if (top.flatMap(one -> one.child("primitive")).map(CibView::agent).filter("ocf:linbit:drbd"::equals)
				.isEmpty()) {
			return false;
		}
		return Stream.of("promoted-max", "master-max").map(CibView.meta(top.get())::get)
				.allMatch(most -> most == null || most.value().equals("1"));
	}
}
