package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.WordList;

/**
 * Actions that send services to other nodes, and the wait until clients are served there. If the services do not
 * arrive, it takes the {@link MoveRevert}. What the user cancels stays, to be resumed.
 *
 * @param excused the primitives of which the plan has said that they will not arrive
 */
record Takeover(PredictedCluster forecast, List<Action> parts, MovingServices departures, Set<String> excused,
		Undo undo)
		implements Action {
	/**
	 * What opens the old node again.
	 *
	 * @param commands work on any member
	 * @param then     bookkeeping on the old node
	 * @param result   a sentence that says so
	 */
	record Undo(List<String> commands, List<Action> then, String result) {
		/** The old node was never closed. */
		static final Undo NOTHING = new Undo(List.of(), List.of(), "");
	}

	/** Commands that close the old node until they are undone. */
	static Takeover closing(Impact impact, String node, List<String> commands, Undo undo) {
		Set<String> excused = impact.lost().keySet();
		return new Takeover(impact.forecast(), List.of(new SettleWait(node, commands),
				new Check(List.of(Guards.servicesHaveArrived(impact.before(), excused)))), impact.departures(),
				excused, undo);
	}

	@Override
	public void perform(Site site) throws IOException {
		PolledNodes witnesses = new PolledNodes(site, nodes().getFirst(), forecast.draft().nodes());
		QuickStatus before = witnesses.look();
		try (AwaitClients clients = new AwaitClients(site, forecast, witnesses, before)) {
			clients.learn(departures, excused);
			MoveRevert wayBack = new MoveRevert(site, forecast, witnesses, before, excused, clients);
			move(site, witnesses, before, wayBack);
			wayBack.awaitClients(undo);
		}
	}

	private void move(Site site, PolledNodes witnesses, QuickStatus before, MoveRevert wayBack) throws IOException {
		try {
			for (Action part : parts) {
				if (part instanceof WaitingAction waiting) {
					waiting.perform(site, FailedArrival.watched(before, before));
					follow(site, witnesses, before, wayBack);
				} else {
					part.perform(site);
				}
			}
			if (!site.lostNodes().isEmpty()) {
				throw new IOException(WordList.of(site.lostNodes()) + " has stopped answering");
			}
		} catch (InterruptedIOException canceled) {
			throw canceled;
		} catch (Refusal refusal) {
			throw refusal.code() == RefusalCode.LOCKED ? refusal : wayBack.after(refusal, undo);
		} catch (IOException cut) {
			throw wayBack.afterCut(cut, undo);
		}
	}

	/** Lets Pacemaker try further nodes, and refuses once waiting is of no use. */
	private void follow(Site site, PolledNodes witnesses, QuickStatus before, MoveRevert wayBack) throws IOException {
		Set<String> watched = FailedArrival.watched(before, before);
		for (QuickStatus now = witnesses.look();; now = witnesses.settle(watched)) {
			wayBack.note(now);
			List<FailedArrival> failed = FailedArrival.between(before, now);
			boolean isDisturbed = !failed.isEmpty() || !now.lostSince(before).isEmpty();
			if (!failed.isEmpty() && (undo == Undo.NOTHING || site.clients().isDrill())) {
				throw new Refusal(RefusalCode.FAILED, "a service has failed on its new node.");
			} else if (isDisturbed && undo != Undo.NOTHING && !mayRecover(site, now, failed, wayBack)) {
				throw new Refusal(RefusalCode.NO_TAKEOVER, "not every service has found another node.");
			} else if (!watched.retainAll(FailedArrival.watched(before, now))) {
				return;
			}
		}
	}

	private boolean mayRecover(Site site, QuickStatus now, List<FailedArrival> failed, MoveRevert wayBack)
			throws IOException {
		if (!failed.isEmpty() && now.monitor().online().size() < 3) {
			// The simulator would only prolong the outage.
			return false;
		}
		ClusterMonitor then = new Simulation(site.shells(), now.node(), UnaryOperator.identity()).of(now.cib())
				.monitor();
		return wayBack.missing(then).isEmpty()
				&& failed.stream().noneMatch(one -> then.activeOn(List.of(one.uname())).contains(one.id()));
	}

	@Override
	public Risk risk() {
		return parts.stream().map(Action::risk).reduce(Risk.NONE, Risk::and);
	}

	@Override
	public List<String> nodes() {
		return parts.stream().flatMap(part -> part.nodes().stream()).distinct().toList();
	}

	@Override
	public void describe(DocumentBuilder out) {
		parts.forEach(part -> part.describe(out));
	}
}
