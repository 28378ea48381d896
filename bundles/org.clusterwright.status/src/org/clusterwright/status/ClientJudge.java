package org.clusterwright.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.text.WordList;
import org.clusterwright.status.Judgement.Thing;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readiness.ClientAnswer;
import org.clusterwright.status.readiness.ClientAnswer.State;
import org.clusterwright.status.readiness.NodeReadiness;

/** Tells how the services answer a client where they run. */
public record ClientJudge(ClusterStatus status) {
	/**
	 * @param service the ID of the resource at the top that has the address
	 * @param node    by the design's name
	 */
	public record Asked(String service, String node, ClientAnswer answer) {
		boolean is(State state) {
			return answer.state() == state;
		}
	}

	/** An answer may be minutes old, so it counts only while the service stays on that node. */
	public List<Asked> asked() {
		List<Asked> asked = new ArrayList<>();
		for (CrmMon.Resource top : status.report().map(CrmMon::resources).orElse(List.of())) {
			List<String> hosts = hosts(top);
			if (hosts.size() == 1 && top.instances().stream().noneMatch(one -> one.isChanging() || one.isFailed())
					&& status.node(hosts.getFirst()).filter(NodeState::answers).isPresent()) {
				String node = hosts.getFirst();
				answer(top.id(), node).ifPresent(answer -> asked.add(new Asked(top.id(), node, answer)));
			}
		}
		return asked;
	}

	/** Of a promotable clone, only the promoted copies count. */
	List<String> hosts(CrmMon.Resource top) {
		return top.instances().stream().filter(one -> one.isActive() && (one.isPromoted() || !top.isPromotable()))
				.flatMap(one -> one.nodes().stream()).map(status.design()::called).distinct().toList();
	}

	/** Whatever the ports say, the failure of a check of the user's stands until that check succeeds. */
	private Optional<ClientAnswer> answer(String top, String node) {
		Optional<ClientAnswer> ofPorts = answerOfPorts(top, node);
		List<String> failed = ClientEvidence.failedChecks(status, node, top);
		if (failed.isEmpty() || ofPorts.filter(ClientAnswer::isFlawed).isPresent()) {
			return ofPorts;
		}
		return Optional.of(new ClientAnswer(State.UNCONFIRMED, WordList.of(failed)));
	}

	/** A failure that a move has recorded there stands until the service answers. */
	private Optional<ClientAnswer> answerOfPorts(String top, String node) {
		NodeReadiness readiness = status.readiness().on(node);
		Optional<ClientAnswer> now = Optional.ofNullable(readiness.clients().get(top));
		Optional<String> day = ClientEvidence.dayOfFailure(status, node, top);
		if (day.isEmpty() || !readiness.problem().isEmpty()
				|| now.filter(one -> !one.isFlawed() && one.state() != State.UNCHECKED).isPresent()) {
			return now;
		}
		return Optional.of(new ClientAnswer(State.UNSERVED,
				now.map(one -> one.words() + "; ").orElse("") + "it has failed a client check on " + day.get()));
	}

	List<String> unserved() {
		return asked().stream().filter(one -> one.is(State.UNSERVED)).map(Asked::service).toList();
	}

	void judge(Judgements found) {
		for (Asked one : asked()) {
			if (!one.is(State.ANSWERS) && !one.is(State.UNCHECKED)) {
				Concern concern = switch (one.answer().state()) {
					case UNSERVED -> Concern.UNSERVED;
					case STARTING -> Concern.UNSERVED_YET;
					case UNREACHED -> Concern.UNREACHED;
					case FILTERED -> Concern.FILTERED;
					case UNCONFIRMED -> Concern.UNCONFIRMED;
					default -> Concern.PORT_UNSERVED;
				};
				found.add(concern, Thing.SERVICE, one.service(), Optional.of(one.node()), "service", one.service(),
						"words", one.answer().words());
			}
		}
	}

	void addReasons(FailoverReasons reasons) {
		List<Asked> asked = asked();
		for (Asked one : asked) {
			if (one.is(State.UNSERVED)) {
				reasons.always(FailoverObstacle.UNSERVED, "resource", one.service());
			} else if (one.is(State.STARTING)) {
				reasons.always(FailoverObstacle.UNSERVED_YET, "resource", one.service());
			} else if (one.is(State.PARTLY)) {
				reasons.always(FailoverObstacle.PORT_UNSERVED, "resource", one.service());
			} else if (one.is(State.UNREACHED)) {
				reasons.always(FailoverObstacle.UNREACHED, "resource", one.service());
			} else if (one.is(State.FILTERED)) {
				reasons.always(FailoverObstacle.FILTERED, "resource", one.service());
			} else if (one.is(State.UNCONFIRMED)) {
				reasons.always(FailoverObstacle.UNCONFIRMED, "resource", one.service());
			}
		}
		List<String> unchecked = asked.stream().filter(one -> one.is(State.UNCHECKED)).map(Asked::service).toList();
		if (!unchecked.isEmpty()) {
			reasons.limit("Not checked by a client: " + FailoverReasons.some(unchecked) + ".");
		}
		List<String> answering = asked.stream().filter(one -> one.is(State.ANSWERS)).map(Asked::service).toList();
		if (!answering.isEmpty()) {
			reasons.note("A client got an answer from " + FailoverReasons.some(answering) + ".");
		}
	}
}
