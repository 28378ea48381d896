package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.act.CopyFiles;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.WordList;

/** A guest or a LUN of the running cluster. */
final class DiskUser {

	static final String GUEST_AGENT = "VirtualDomain";

	private final PredictedCluster forecast;
	private final CibElement primitive;
	private final String title;
	private final String node;

	/** @param title begins a sentence */
	DiskUser(PredictedCluster forecast, CibElement primitive, String title) {
		this.forecast = forecast;
		this.primitive = primitive;
		this.title = title;
		node = new ServiceNodes(forecast).of(primitive.topResource().id())
				.orElse(forecast.draft().members().getFirst());
	}

	CibElement primitive() {
		return primitive;
	}

	String title() {
		return title;
	}

	boolean isGuest() {
		return primitive.get("type").equals(GUEST_AGENT);
	}

	/** Where it runs, or else where its storage is ready. */
	String node() {
		return node;
	}

	/** The cluster's members, beginning with that node. */
	List<String> nodeFirst() {
		List<String> nodes = new ArrayList<>(forecast.draft().members());
		nodes.remove(node);
		nodes.addFirst(node);
		return nodes;
	}

	/** Whether an interrupted apply has stopped it, and it has not run since. */
	boolean isHeldByApply() {
		return CibEdits.isStoppedByApply(primitive) && !forecast.runs(primitive.id());
	}

	/**
	 * All of its group stops that is above the storage. Initiators wait for a target that is gone, but they get errors
	 * from one that has lost its LUN.
	 */
	CopyFiles stop() {
		List<String> ids = new ArrayList<>();
		for (CibElement member : primitive.topResource().all("primitive").toList()) {
			if (isStorage(member)) {
				ids.clear();
			} else {
				ids.add(member.id());
			}
			if (member.id().equals(primitive.id())) {
				break;
			}
		}
		return new CopyFiles(forecast, node, Optional.empty(), ids);
	}

	/** Adds its stop and a copy, for which its storage has to stay where it is. */
	void addCopy(StepBuilder step, List<String> checks, String copy, List<String> release) throws IOException {
		List<String> ready = readyStorage();
		stop().add(step, checks, copy, release);
		ready.removeAll(readyStorage());
		if (!ready.isEmpty()) {
			forecast.draft().refuse(RefusalCode.HELD, "Pacemaker would not keep " + WordList.of(ready) + " on " + node
					+ " while " + primitive.id() + " is stopped, so no copy can be made. Check its constraints.");
		}
	}

	/** The storage in its group or colocated with it that is active on its node, and primary if it is DRBD. */
	private List<String> readyStorage() {
		CibElement configuration = forecast.cib().configuration();
		Map<String, CibElement> ids = configuration.byId();
		String top = primitive.topResource().id();
		List<String> holders = new ArrayList<>(List.of(top));
		configuration.all("rsc_colocation").filter(tie -> tie.get("rsc").equals(top)
				&& Scores.parse(tie.get("score")) > 0).forEach(tie -> holders.add(tie.get("with-rsc")));
		List<String> ready = new ArrayList<>();
		for (String holder : holders.stream().filter(ids::containsKey).toList()) {
			ids.get(holder).all("primitive").filter(member -> isStorage(member) && isReady(member))
					.forEach(member -> ready.add(member.id()));
		}
		return ready;
	}

	private boolean isReady(CibElement storage) {
		String uname = forecast.draft().uname(node);
		return forecast.isPossible() && forecast.monitor().filter(now -> storage.get("type").equals("drbd")
				? now.promoted(storage.id()).contains(uname) : now.activeOn(List.of(uname)).contains(storage.id()))
				.isPresent();
	}

	private static boolean isStorage(CibElement member) {
		return !Collections.disjoint(AgentNeeds.facts(member.get("type"), "is"),
				List.of("mount", "volume", "drbd", "locking"));
	}
}
