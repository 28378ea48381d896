package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DatabaseReplica;
import org.clusterwright.status.readers.InService;

/**
 * Brings services back that have not arrived on their new node: it keeps each off the node where it has failed, opens
 * the old node, clears the failure and waits. For one move, from just before its first command.
 */
final class MoveRevert {
	/** An agent may need a few monitors to choose a primary, and Pacemaker is idle meanwhile. */
	static final Duration PROMOTION = Duration.ofSeconds(90);
	private static final Duration PAUSE = Duration.ofMillis(300);
	private static final int QUICK_LOOKS = 15;

	private final Site site;
	private final PredictedCluster forecast;
	private final PolledNodes witnesses;
	private final QuickStatus before;
	private final Set<String> excused;
	private final MoveRevertReport report;
	private final AwaitClients clients;
	/** By resource and node. They are kept, since a fencing erases them from the CIB. */
	private final Map<List<String>, FailedArrival> failed = new LinkedHashMap<>();
	/** Those of them of which Pacemaker knows nothing, since only a client has noticed. */
	private final Set<FailedArrival> rejected = new HashSet<>();
	private final Set<String> older = new HashSet<>();
	private final Set<String> bans = new HashSet<>();
	private final Set<List<String>> cleared = new HashSet<>();
	/** Those of the rejected that answer, and go back for another's sake. Their bans are only for the way. */
	private final Set<FailedArrival> recalled = new HashSet<>();
	private boolean undoesInAnyCase;
	private QuickStatus now;

	MoveRevert(Site site, PredictedCluster forecast, PolledNodes witnesses, QuickStatus before, Set<String> excused,
			AwaitClients clients) {
		this.clients = clients;
		this.site = site;
		this.forecast = forecast;
		this.witnesses = witnesses;
		this.before = before;
		this.excused = excused;
		report = new MoveRevertReport(site, forecast, before);
	}

	void note(QuickStatus seen) {
		now = seen;
		report.note(seen, missing(seen.monitor()));
		FailedArrival.between(before, seen).forEach(one -> failed.putIfAbsent(List.of(one.id(), one.uname()), one));
	}

	/** For when Pacemaker is content. Fails, after the way back if that can help, unless the services answer. */
	void awaitClients(Takeover.Undo undo) throws IOException {
		try {
			clients.await(this, undo);
		} catch (ServiceFailure failure) {
			throw hasRejected() || undoesInAnyCase ? after(failure, undo) : failure;
		}
	}

	/** @param id of a resource that has started on the node, and does not serve its clients */
	FailedArrival reject(String id, String uname) {
		CrmMon.Resource top = before.monitor().report().resources().stream()
				.filter(resource -> resource.ids().contains(id)).findFirst().orElseThrow();
		FailedArrival arrival = new FailedArrival(new CrmMon.Failure("", id, "start", uname, "", Map.of()), top);
		rejected.add(arrival);
		failed.putIfAbsent(List.of(id, uname), arrival);
		return arrival;
	}

	/** @param id of a resource that serves its clients on the node, while another service no longer does */
	void recall(String id, String uname) {
		recalled.add(reject(id, uname));
	}

	/** For a failure that no moved service has to answer for. */
	void undoInAnyCase() {
		undoesInAnyCase = true;
	}

	void noteServed(String top, boolean isServed) {
		report.noteServed(top, isServed);
	}

	boolean hasRejected() {
		return !rejected.isEmpty();
	}

	/** A service that is back has answered only now. */
	void noteAnswer(String top) {
		report.noteAnswer(top);
	}

	/** The resources at the top of which a part was in service, and is not. */
	Set<String> missing(ClusterMonitor monitor) {
		Map<String, String> lost = InService.lost(before.monitor().report().resources(), monitor.report().resources(),
				Set.copyOf(monitor.troubled()));
		lost.keySet().removeAll(excused);
		return new LinkedHashSet<>(lost.values());
	}

	/** The node that ran the commands is gone, but they may have worked. */
	IOException afterCut(IOException cut, Takeover.Undo undo) throws InterruptedIOException {
		try {
			note(witnesses.lookAfterLoss(report::called));
			note(witnesses.settle(List.of()));
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			return cut;
		}
		return missing(now.monitor()).isEmpty() && failed.isEmpty() ? cut
				: after(new Refusal(RefusalCode.FAILED, cut.getMessage()), undo);
	}

	/** Returns the refusal with all that has been done about it. */
	Refusal after(Refusal refusal, Takeover.Undo undo) throws InterruptedIOException {
		String first = refusal.getMessage().replaceFirst("\\.?$", ".");
		try {
			note(witnesses.look());
			if (failed.isEmpty() && undo == Takeover.Undo.NOTHING) {
				return refusal;
			}
			site.log("Going back");
			reopen(undo);
			await();
			for (Action action : undo.then()) {
				if (now.lostSince(before).stream().map(report::called).noneMatch(action.nodes()::contains)) {
					action.perform(site);
				}
			}
			List<FailedArrival> ofPacemaker = failed.values().stream().filter(one -> !rejected.contains(one)).toList();
			ofPacemaker.forEach(clients::noteFailure);
			List<String> lines = awaitReturn(undo);
			return new Refusal(refusal.code(), first + report.text(ofPacemaker, witnesses.nodes(), lines));
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException second) {
			return new Refusal(refusal.code(), first + " Going back has failed too: " + second.getMessage()
					+ report.changes());
		}
	}

	/** A service that was still on its way may turn out to fail too, and then has to go back as well. */
	private List<String> awaitReturn(Takeover.Undo undo) throws IOException {
		List<String> lines = new ArrayList<>();
		while (true) {
			int known = rejected.size();
			lines.addAll(clients.awaitReturn(this, undo));
			if (rejected.size() == known) {
				break;
			}
			await();
		}
		for (FailedArrival one : recalled) {
			String ban = CibCommand.banId(one.top().id(), one.uname());
			if (undo != Takeover.Undo.NOTHING || staysAwayWithout(ban, one)) {
				run(List.of(CibCommand.deleteConstraint(ban).line));
				report.unbanned(one);
			}
		}
		lines.addAll(clients.askHarmedAgain());
		return lines.stream().distinct().toList();
	}

	/** With nothing undone, whatever has sent a service to that node may do so again. */
	private boolean staysAwayWithout(String ban, FailedArrival one) throws IOException {
		CibElement cib = witnesses.look().cib().copy();
		cib.all("rsc_location").filter(constraint -> constraint.id().equals(ban)).toList().forEach(CibElement::remove);
		return !new Simulation(site.shells(), now.node(), UnaryOperator.identity()).of(cib).monitor()
				.activeOn(List.of(one.uname())).contains(one.id());
	}

	private void reopen(Takeover.Undo undo) throws IOException {
		if (!DatabaseReplica.ids(before.monitor().report()).stream()
				.allMatch(id -> before.monitor().promoted(id).equals(now.monitor().promoted(id)))
				&& failed.values().stream().noneMatch(FailedArrival::keepsItsFailure)) {
			// A promotion that is under way decides which copy has the newest data.
			note(witnesses.settle(List.of()));
		}
		List<String> commands = new ArrayList<>(undo.commands());
		for (OlderCopy copy : OlderCopy.between(before, now)) {
			String id = CibCommand.banId(copy.top(), copy.uname());
			String delete = CibCommand.deleteConstraint(id).line;
			if (!commands.remove(delete)) {
				run(List.of(delete, CibCommand.ban(forecast.draft().cluster(), copy.top(), copy.uname(), true).line));
			}
			older.add(copy.primitive().id());
			report.changed(copy.sentences(report.called(copy.uname())));
		}
		// The failures still close their nodes, so the bans can wait.
		if (!commands.isEmpty()) {
			run(commands);
			report.changed(undo.result());
		}
	}

	private void keepOff() throws IOException {
		for (FailedArrival one : failed.values()) {
			String top = one.top().id();
			String id = CibCommand.banId(top, one.uname());
			if (!one.keepsItsFailure() && bans.add(id)) {
				// An expired ban may have that ID.
				run(List.of(CibCommand.deleteConstraint(id).line, CibCommand.banAfterFailure(top, one.uname()).line));
				report.sentBack(one);
			}
		}
	}

	/** Other services may still be on their way, and fail in turn. */
	private void await() throws IOException {
		long deadline = site.nanoTime() + PROMOTION.toNanos();
		while (true) {
			// A cleanup interrupts the transition, so one that the service does not wait for comes last.
			for (int look = 0; look < QUICK_LOOKS && !clearStopped(FailedArrival::closesAllNodes); look++) {
				site.pause(PAUSE);
				note(witnesses.look());
			}
			int done = cleared.size();
			Set<String> watched = FailedArrival.watched(before, now);
			failed.values().forEach(one -> watched.remove(one.id()));
			note(witnesses.settle(watched));
			clearStopped(_ -> true);
			if (cleared.size() > done || !FailedArrival.watched(before, now).containsAll(watched)) {
				continue;
			} else if (!awaitsPromotion() || site.nanoTime() - deadline > 0) {
				return;
			}
			site.pause(Duration.ofSeconds(1));
		}
	}

	/** A copy that was stopped has to catch up before it is promoted, and its services wait for that. */
	private boolean awaitsPromotion() {
		return !missing(now.monitor()).isEmpty() && before.monitor().running().keySet().stream().anyMatch(
				id -> !older.contains(id) && !before.monitor().promoted(id).equals(now.monitor().promoted(id)));
	}

	/**
	 * Without its history, Pacemaker would neither stop a resource that has half started, nor fence for it.
	 *
	 * @return whether no failure is left that may still be cleared
	 */
	private boolean clearStopped(Predicate<FailedArrival> isDue) throws IOException {
		keepOff();
		boolean isDone = true;
		for (FailedArrival one : FailedArrival.between(before, now)) {
			if (!isDue.test(one) || one.keepsItsFailure() || now.lostSince(before).contains(one.uname())) {
				continue;
			}
			boolean hasNeverRun = one.lacksAgent() && one.failure().task().equals("stop");
			if (now.isActive(one.id(), one.uname()) && !hasNeverRun) {
				isDone = false;
			} else if (cleared.add(List.of(one.id(), one.uname()))) {
				// Without --force, it would clear the failures of the whole group.
				run(List.of("crm_resource --cleanup --resource " + quote(one.id()) + " --node " + quote(one.uname())
						+ " --force"));
			}
		}
		return isDone;
	}

	private void run(List<String> commands) throws IOException {
		new ShellActions.Run(Risk.SERVICES, List.of(now.node()), String.join("\n", commands)).perform(site);
	}
}
