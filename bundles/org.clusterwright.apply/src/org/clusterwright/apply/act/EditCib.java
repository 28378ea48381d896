package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.MonitorAgents;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.text.WordList;

/**
 * Edits the CIB with an operator's commands. The very commands that are shown are first run on a copy of the live CIB,
 * and crm_simulate takes it from there. For one edit, which may be tried out and dropped.
 */
public final class EditCib {
	private final PredictedCluster forecast;
	private final String speaker;
	private final List<String> lines = new ArrayList<>();
	private final List<String> wayBack = new ArrayList<>();
	/** The states that the cluster passes through, each compared with the one before the edit. */
	private final List<Impact> impacts = new ArrayList<>();
	private CibElement cib;
	private Optional<String> constraint = Optional.empty();

	/** @param speaker a node where Pacemaker answers */
	public EditCib(PredictedCluster forecast, String speaker) {
		this.forecast = forecast;
		this.speaker = speaker;
		cib = forecast.cib();
	}

	public Impact run(List<CibCommand> commands) throws IOException {
		runAtOnce(commands);
		return suppose(cib);
	}

	/** Runs commands that are predicted together with what follows. */
	public void runAtOnce(List<CibCommand> commands) throws IOException {
		commands.forEach(command -> lines.add(command.line));
		commands.forEach(command -> command.wayBack.ifPresent(wayBack::add));
		if (!commands.isEmpty()) {
			cib = onCopy(commands);
		}
	}

	/** Runs a move or ban whose constraint lasts only until the cluster has settled. */
	public Impact runBriefly(CibCommand command, String id) throws IOException {
		constraint = Optional.of(id);
		Impact impact = run(List.of(command.expiring()));
		lines.add(CibPush.SETTLE);
		return impact;
	}

	/** What follows once the constraint of {@link #runBriefly} is gone. */
	public Impact release() throws IOException {
		return suppose(onCopy(List.of(CibCommand.deleteConstraint(constraint.orElseThrow()))));
	}

	/**
	 * @param options of each cleanup
	 * @param cleaned the CIB without those failures. On a copy, the command does nothing.
	 */
	public Impact cleanUp(List<String> options, CibElement cleaned) throws IOException {
		options.forEach(option -> lines.add("crm_resource --cleanup" + option));
		return suppose(cleaned);
	}

	/** The CIB as the commands so far would leave it. */
	public CibElement cib() {
		return cib;
	}

	/** Deletes the fencer's finished attempts on a node, the successful ones too. The CIB stays as it is. */
	public void forgetFencing(String uname) {
		lines.add("stonith_admin --cleanup --history " + quote(uname));
	}

	/** Returns the stop and the start. crm_resource enables the resource again also if the connection is lost. */
	public List<Impact> restart(String id) throws IOException {
		lines.add("crm_resource --restart --resource " + quote(id));
		Impact stopped = suppose(onCopy(List.of(CibCommand.meta(id, "target-role", Optional.of("Stopped"), false))));
		// The stop is what the user asks for.
		impacts.clear();
		return List.of(stopped,
				suppose(CibEdits.withConfiguration(stopped.outcome().after(), forecast.cib().configuration().copy())));
	}

	Impact suppose(CibElement edited) throws IOException {
		impacts.add(new Impact(forecast, forecast.monitor().orElseThrow(),
				new Simulation(forecast.shells(), speaker, UnaryOperator.identity()).of(edited)));
		cib = impacts.getLast().outcome().after();
		return impacts.getLast();
	}

	private CibElement onCopy(List<CibCommand> commands) throws IOException {
		NodeShell.Result result = forecast.shells().query(speaker, Scripts.WORK_DIRECTORY + Scripts.print(cib.xml())
				+ " > \"$work/cib\" || exit 1\nCIB_file=$work/cib; export CIB_file\n" + commands.stream()
						.map(command -> command.line + " > /dev/null &&\n").collect(Collectors.joining())
				+ "cat \"$CIB_file\"");
		return CibElement.parse(result.output()).orElseThrow(() -> new Refusal(RefusalCode.FAILED,
				"On a copy of the CIB, the command fails: " + result.lastWords()));
	}

	/** Refuses if a node says that it could not start what the edit would stop first. */
	public void requireReadiness() throws IOException {
		ReadyToStart.require(impacts.getFirst());
	}

	/** @param meant the primitives that the user wants to stop */
	public void add(StepBuilder step, String node, Collection<String> meant) {
		impacts.forEach(impact -> impact.guardPromotions(step));
		impacts.forEach(impact -> impact.guardStoppedCopies(step));
		impacts.forEach(impact -> AttachCopy.guardStarts(impact, step));
		add(step, node, meant, MonitorAgents.dampening(forecast.cib(), impacts.getLast().outcome().changes())
				.map(time -> List.of(CibPush.SETTLE, "sleep " + time.toSeconds())).orElse(List.of()));
	}

	/** Without a look at the copies, for a user who has chosen one. */
	void add(StepBuilder step, String node, Collection<String> meant, List<String> more) {
		Draft draft = forecast.draft();
		impacts.forEach(impact -> warnOfLoss(draft, impact.askConsent(step, meant::contains)));
		List<String> all = Stream.concat(lines.stream(), more.stream()).toList();
		List<String> others = draft.state().witnesses().filter(other -> other.monitor().isPresent())
				.map(SurveyedNode::name).filter(other -> !other.equals(node)).toList();
		if (constraint.isPresent()) {
			step.add(takeover(new TemporaryConstraint(node, all, constraint.get(), others)));
		} else if (!wayBack.isEmpty()) {
			step.add(Takeover.closing(impacts.getLast(), node, all,
					new Takeover.Undo(wayBack, List.of(), "The ban that you asked for has been cleared.")));
		} else if (impacts.getLast().movesAny()) {
			step.add(takeover(new SettleWait(node, all)));
		} else {
			step.add(new ShellActions.Run(Risk.SERVICES, List.of(node), String.join("\n", all)));
		}
	}

	private Takeover takeover(WaitingAction action) {
		// A service that goes back once its constraint is gone must not be tried while it is about to leave.
		boolean goesBack = constraint.isPresent() && impacts.size() > 1 && impacts.getLast().movesAny();
		return new Takeover(forecast, goesBack ? List.of(action, new SettleWait(action.nodes().getFirst()))
				: List.of(action),
				MovingServices.of(impacts.stream().flatMap(impact -> impact.outcome().changes().stream())
						.toList()), impacts.getLast().lost().keySet(), Takeover.Undo.NOTHING);
	}

	static void warnOfLoss(Draft draft, List<String> services) {
		if (!services.isEmpty()) {
			draft.warn("This is an outage: " + WordList.of(services) + " will not be in service anywhere.");
		}
	}

	/** For the time of an apply. Loading the design ends it. */
	public static void addMaintenance(PredictedCluster forecast, StepBuilder step) {
		List<String> members = forecast.draft().members();
		step.add(Marks.set(members, Marks.MAINTENANCE))
				.run(Risk.SERVICES, members.subList(0, 1), "crm_attribute --name " + LiveCib.MAINTENANCE_MODE
				+ " --update true");
		forecast.setOwnProperty(LiveCib.MAINTENANCE_MODE, Marks.MAINTENANCE);
	}

	/** Removes a node that has left. */
	public static void addForget(PredictedCluster forecast, StepBuilder step, String uname) {
		step.requires(Guards.isNoMember(uname))
				.run(Risk.QUORUM, forecast.draft().members().subList(0, 1),
				"crm_node --force --remove " + quote(uname));
		forecast.note(cib -> CibEdits.withoutNode(cib, uname));
	}
}
