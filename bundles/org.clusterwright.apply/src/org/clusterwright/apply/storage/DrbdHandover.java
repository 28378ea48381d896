package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;

/**
 * Has Pacemaker promote a DRBD resource on a service's node before the service depends on it. In a single edit, the
 * service would stop until the agent had set a score, and then follow whichever node was first.
 */
final class DrbdHandover {

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	/** @param role Promoted, as this Pacemaker calls it */
	private record Promotion(String id, String agent, String role, String node) {
	}

	private final PredictedCluster forecast;
	private final Draft draft;
	/** By the name of the DRBD resource. */
	private final Map<String, Promotion> promotions = new LinkedHashMap<>();

	/** @param copyNodes by a service's resource in the design, the node that fills its new file system */
	DrbdHandover(PredictedCluster forecast, Map<String, String> copyNodes) {
		this.forecast = forecast;
		draft = forecast.draft();
		if (!forecast.isPossible() || !forecast.ownProperties().isEmpty() || !draft.newNodes().isEmpty()
				|| forecast.live().holdsInForce().stream().anyMatch(hold -> hold.subject().equals("cluster"))) {
			return;
		}
		CibElement design = forecast.live().design();
		Map<String, CibElement> ids = design.byId();
		DrbdCopies.agents(design).forEach((agent, resource) -> {
			CibElement clone = ids.get(agent).topResource();
			if (isFree(clone, resource)) {
				for (CibElement tie : tiesTo(design, clone.id()).filter(ServiceNodes::isWithPromoted).toList()) {
					Optional.ofNullable(copyNodes.get(tie.get("rsc"))).or(() -> nodeOf(tie.get("rsc"), ids))
							.filter(node -> !CibEdits.isBanned(design, clone.id(), draft.uname(node)))
							.ifPresent(node -> promotions.putIfAbsent(resource,
									new Promotion(clone.id(), agent, tie.get("with-rsc-role"), node)));
				}
			}
		});
	}

	private Optional<String> nodeOf(String id, Map<String, CibElement> ids) {
		boolean isClone = ids.containsKey(id) && ids.get(id).tag().matches("clone|master");
		return isClone ? Optional.empty() : new ServiceNodes(forecast).of(id);
	}

	/** Whether it has one primary, which nothing follows yet. One that only gets another ID is not new. */
	private boolean isFree(CibElement clone, String resource) {
		CibElement live = forecast.cib();
		boolean isDual = clone.pairs("meta_attributes")
				.anyMatch(pair -> pair.get("name").matches("(promoted|master)-max") && !pair.get("value").equals("1"));
		boolean isKnown = live.configuration().byId().containsKey(clone.id());
		return !isDual && !CibPush.isDisabled(clone) && isKnown == DrbdCopies.agents(live).containsValue(resource)
				&& tiesTo(live, clone.id()).findAny().isEmpty()
				&& live.configuration().all("resource_ref").noneMatch(member -> member.id().equals(clone.id()));
	}

	private static Stream<CibElement> tiesTo(CibElement cib, String clone) {
		return cib.configuration().all("rsc_colocation")
				.filter(tie -> tie.get("with-rsc").equals(clone) && !tie.get("score").startsWith("-"));
	}

	/** Empty if the plan leaves that to the loading of the design. */
	Optional<String> nodeOf(String resource) {
		return Optional.ofNullable(promotions.get(resource)).map(Promotion::node);
	}

	void addSteps() throws IOException {
		for (Map.Entry<String, Promotion> entry : promotions.entrySet()) {
			Promotion promotion = entry.getValue();
			String uname = draft.uname(promotion.node());
			StepBuilder step = draft.step(StepKind.RESOURCES,
					"Promote the DRBD resource " + entry.getKey() + " on " + promotion.node());
			step.show(CibDifference.between(forecast.cib(), edited(forecast.cib(), promotion),
					forecast.live().secrets()), LiveCib.PATH);
			if (!forecast.runs(promotion.agent())) {
				forecast.note(cib -> withScores(cib, promotion.agent()));
			}
			// No client misses a resource that nothing follows.
			step.causes(CibPush.add(forecast, step, promotion.node(), cib -> edited(cib, promotion), "", List.of())
					.stream().filter(change -> !change.resource().equals(promotion.agent())).toList());
			if (!forecast.monitor().orElseThrow().promoted(promotion.agent()).contains(uname)) {
				draft.refuse(RefusalCode.HELD, "Pacemaker would not promote " + promotion.id() + " on "
						+ promotion.node() + ", where its service is. Check its constraints and failures.");
			}
			step.await(List.of(promotion.node()), CibCommand.LOCATE + quote(promotion.id())
					+ " | grep -Fq -e " + quote(": " + uname + " Promoted") + " -e " + quote(": " + uname + " Master"),
					entry.getKey() + " is promoted", PATIENCE);
		}
	}

	/** The simulator runs no agent. All copies of a new resource are current. */
	private CibElement withScores(CibElement cib, String agent) {
		CibElement scored = cib;
		for (String uname : draft.unames(draft.members())) {
			Map<String, String> scores = new HashMap<>(CibEdits.promotionScores(cib, uname::equals));
			scores.put("master-" + agent, "10000");
			scored = CibEdits.withPromotionScores(scored, uname, scores);
		}
		return scored;
	}

	private CibElement edited(CibElement cib, Promotion promotion) {
		CibElement own = forecast.live().design().copy();
		own.configuration().section("resources").children().stream()
				.filter(resource -> !resource.id().equals(promotion.id())).toList().forEach(CibElement::remove);
		own.configuration().section("constraints").children().stream()
				.filter(constraint -> !constraint.get("rsc").equals(promotion.id()) || constraint.get("node").isEmpty())
				.toList().forEach(CibElement::remove);
		return CibEdits.withPromotionOnlyOn(CibEdits.withResourcesOf(cib, own), promotion.id(), promotion.role(),
				draft.uname(promotion.node()));
	}
}
