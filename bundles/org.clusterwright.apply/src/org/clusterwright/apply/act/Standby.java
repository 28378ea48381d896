package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.ReadyToStart.Demand;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Hold;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.IdleServices;
import org.clusterwright.apply.guard.ServicesRemain;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.text.WordList;

/** Empties a node. If its services do not arrive elsewhere, they get it back. */
public record Standby(PredictedCluster forecast, String name, String uname) {
	/** How long it lasts. */
	enum Term {
		/** Until it is ended, so that a node which starts the cluster at boot gets no service too early. */
		LASTING(""),
		/** Until Pacemaker stops. A lasting one would stay in the node's own CIB, and be there if it starts alone. */
		UNTIL_RESTART("--lifetime reboot ");

		private final String option;

		Term(String option) {
			this.option = option;
		}
	}

	/** The command that sets or ends a lasting standby. */
	static String lasting(String uname, String option) {
		return command(uname, Term.LASTING, option);
	}

	private String command(Term term, String option) {
		return command(uname, term, option);
	}

	private static String command(String uname, Term term, String option) {
		return "crm_attribute --node " + quote(uname) + " --name standby " + term.option + option;
	}

	/** Whether the node is in a standby that somebody else has set, which stays. */
	public boolean isOperators() {
		return forecast.live().operatorHas(Hold.Kind.STANDBY, uname);
	}

	/** Whether the node is in a standby that ends with its Pacemaker. */
	public boolean isUntilRestart() {
		return forecast.live().live().section("status").children("node_state")
				.filter(state -> state.get("uname").equals(uname)).flatMap(state -> state.all("nvpair"))
				.anyMatch(pair -> pair.get("name").equals("standby") && CibElement.isTrue(pair.get("value")));
	}

	private boolean isMarked() {
		return forecast.draft().state().node(name).filter(node -> node.hasMark(Marks.STANDBY)).isPresent();
	}

	/**
	 * An operator's own. The node stays in the cluster and has its copies back at once, so the operator may agree to
	 * stopping the last current one.
	 */
	public Impact addForOperator(StepBuilder step, String speaker) throws IOException {
		Draft draft = forecast.draft();
		Impact impact = new EditCib(forecast, speaker).suppose(CibEdits.withStandby(forecast.cib(), uname, true));
		EditCib.warnOfLoss(draft, impact.askConsent(step, _ -> false));
		impact.guardPromotions(step);
		ReadyToStart.require(impact);
		impact.askConsentForCopies(step, name);
		disown(step);
		step.add(Takeover.closing(impact, speaker, List.of(command(Term.LASTING, "--update on")),
				undo(Term.LASTING, List.of())));
		return impact;
	}

	/** Once an operator has set or ended the standby, it is no longer that of an unfinished job. */
	public void disown(StepBuilder step) {
		if (isMarked()) {
			step.add(Marks.clear(List.of(name), Marks.STANDBY));
		}
	}

	/** @param then must hold too once the node is empty */
	void addBeforeStop(StepBuilder step, Term term, List<Precondition> then) throws IOException {
		Draft draft = forecast.draft();
		List<String> node = List.of(name);
		List<Precondition> afterward = new ArrayList<>(then);
		Optional<Impact> impact = Impact.of(forecast, cib -> CibEdits.withStandby(cib, uname, true));
		if (impact.isPresent()) {
			announce(step, impact.get());
			// A stop for good is how a UPS empties a node, and one unfit resource must not hold the others there.
			ReadyToStart.addBeforeMoves(step, impact.get(), term == Term.UNTIL_RESTART ? Demand.NONE : Demand.ALL);
			impact.get().guardPromotions(step, term == Term.UNTIL_RESTART);
			step.requires(new ServicesRemain(forecast.shells(), uname, impact.get().lost().keySet(),
					term == Term.UNTIL_RESTART));
			draft.state().quorateMonitor().ifPresent(now -> afterward
					.add(Guards.servicesHaveArrived(now, now.lostBy(impact.get().outcome().monitor()).keySet())));
		} else if (forecast.cib().configuration().all("primitive")
				.anyMatch(resource -> !Impact.isSupport(forecast.live(), resource))) {
			step.mayRestart();
			if (draft.isOffline() && draft.members().size() > 1) {
				ReadyToStart.addByHand(forecast, step,
						draft.members().stream().filter(other -> !other.equals(name)).toList());
			}
		}
		List<Action> actions = new ArrayList<>(begin(term));
		actions.addAll(List.of(new SettleWait(name), new Check(afterward)));
		if (draft.isOffline() && draft.members().size() > 1) {
			actions.add(new ArrivalByHand(node, command(term, "--delete")));
		}
		if (draft.isOut(name)) {
			// It may be half changed, and is no place to go back to.
			actions.forEach(step::add);
		} else {
			step.add(new Takeover(forecast, actions, term == Term.LASTING ? MovingServices.from(uname)
					: MovingServices.URGENT,
					impact.map(known -> known.lost().keySet()).orElse(Set.of()),
					undo(term, List.of(Marks.clear(node, Marks.STANDBY)))));
		}
	}

	/** A procedure has no status to compare with. A node is also empty if its services have failed elsewhere. */
	private record ArrivalByHand(List<String> nodes, String undo) implements Action {
		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void perform(Site site) {
			throw new IllegalStateException("only a procedure has this check");
		}

		@Override
		public void describe(DocumentBuilder out) {
			out.run(Action.on(nodes), "crm_mon -1 --inactive");
			out.check(List.of(), "each service that may run elsewhere runs on another node, and answers its clients");
			out.text("If one has failed to take over, do not stop the cluster here. End the standby with "
					+ RichText.value(undo) + ", repair the other node, and repeat this step.");
		}
	}

	List<Action> begin(Term term) {
		List<String> node = List.of(name);
		List<Action> actions = new ArrayList<>(List.of(Marks.set(node, Marks.STANDBY),
				new ShellActions.Run(Risk.SERVICES, node, command(term, "--update on"))));
		if (term == Term.UNTIL_RESTART) {
			actions.add(new Check(List.of(Guards.standbyHasBegun(List.of(uname)))));
		}
		return actions;
	}

	private void announce(StepBuilder step, Impact impact) throws IOException {
		step.causes(impact.noticed());
		Set<String> stranded = new LinkedHashSet<>(impact.askConsent(step, _ -> false));
		Optional<ClusterMonitor> now = forecast.draft().state().quorateMonitor();
		if (isMarked() && now.isPresent()) {
			// Interrupted work has emptied the node, so the simulator shows no stop for what has not arrived.
			new IdleServices(forecast.live(), now.get()).find(forecast).stream().filter(idle -> !idle.isExplained())
					.forEach(idle -> stranded.add(idle.service()));
		}
		if (!stranded.isEmpty()) {
			step.outage().interrupts(stranded).note("No other node can run " + WordList.of(stranded) + " meanwhile.");
		}
	}

	private Takeover.Undo undo(Term term, List<Action> then) {
		return new Takeover.Undo(List.of(command(term, "--delete")), then,
				"The standby of " + name + " has been ended.");
	}

	/** Deletes the lasting standby that interrupted work may have left, once something else keeps the node empty. */
	void addDropLasting(StepBuilder step, String speaker) {
		if (isMarked()) {
			step.run(Risk.SERVICES, List.of(speaker), command(Term.LASTING, "--delete"));
		}
	}

	/** Ends what this plan or an interrupted one has set. The caller clears the mark. */
	public void addEnd(StepBuilder step) {
		if (isMarked()) {
			AttachCopy.guardStart(forecast, step, name);
		}
		boolean endsBoth = isUntilRestart() && (isMarked() || forecast.draft().state().hasMark(Marks.STOPPED));
		if (endsBoth) {
			step.run(Risk.SERVICES, List.of(name), command(Term.UNTIL_RESTART, "--delete"));
			forecast.note(this::withoutTransient);
		}
		if (!isOperators()) {
			step.run(Risk.SERVICES, List.of(name), command(Term.LASTING, "--delete"));
			forecast.note(cib -> CibEdits.withStandby(cib, uname, false));
		}
	}

	private CibElement withoutTransient(CibElement cib) {
		CibElement copy = cib.copy();
		copy.all("node_state").filter(state -> state.get("uname").equals(uname)).flatMap(state -> state.all("nvpair"))
				.filter(pair -> pair.get("name").equals("standby")).toList().forEach(CibElement::remove);
		return copy;
	}
}
