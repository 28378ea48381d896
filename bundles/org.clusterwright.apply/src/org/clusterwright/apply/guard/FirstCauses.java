package org.clusterwright.apply.guard;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.guard.IdleServices.Idle;
import org.clusterwright.apply.guard.IdleServices.Symptom;

/** Tells the idle services that have a cause of their own from those that only wait for one of them. */
public record FirstCauses(List<Idle> idle) {
	/** One for each distinct cause, with the names of the services that follow from it. */
	public List<String> lines() {
		List<Idle> roots = roots();
		Map<String, List<Idle>> byCause = new LinkedHashMap<>();
		roots.forEach(root -> byCause.computeIfAbsent(root.cause().text(), _ -> new ArrayList<>()).add(root));
		List<String> lines = new ArrayList<>();
		byCause.forEach((cause, own) -> {
			List<Symptom> followers = idle.stream().filter(one -> !roots.contains(one)
					&& own.stream().anyMatch(root -> one.needed().contains(root.top()))).map(Idle::symptom).toList();
			lines.add(Symptom.clause(own.stream().map(Idle::symptom).toList()) + cause
					+ (followers.isEmpty() ? "" : " As a result, " + Symptom.clause(followers) + "."));
		});
		return lines;
	}

	/** Whether the cluster may still bring one of them up by itself. */
	public boolean mayPass() {
		return roots().stream().anyMatch(root -> root.cause().mayPass());
	}

	private List<Idle> roots() {
		return idle.stream().filter(one -> one.cause().isOwn() || idle.stream().noneMatch(other -> follows(one, other)))
				.toList();
	}

	/** Of two that need each other, as the members of a set do, one that runs or has failed comes first. */
	private static boolean follows(Idle one, Idle other) {
		return one.needed().contains(other.top()) && (!other.needed().contains(one.top()) || other.cause().isOwn()
				|| other.symptom().runs() && !one.symptom().runs());
	}
}
