package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.StartSurvey;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Check;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.Readiness;

/** Stops the work if a node says that it could not start what it is about to get. "Not checked" only warns. */
public record ReadyToStart(StartSurvey survey, Demand demand) implements Action {
	/** How many of the nodes that may get a resource have to be ready. */
	public enum Demand {
		ALL,
		/** Pacemaker's choice is not known. */
		ONE,
		/** The node that has the resources may be about to lose its power. */
		NONE
	}

	private static final String ADVICE = " Repair that first. To go on anyway, use "
			+ AdvisedOption.SKIP.with(Skip.READINESS.word()) + ".";

	/** For an operator's action, which is planned again just before it runs. What is down has nothing to lose. */
	static void require(Impact impact) throws IOException {
		refuseUnreachable(impact);
		Optional<ReadyToStart> check = ofMoves(impact, Demand.ALL);
		if (check.isPresent()) {
			check.get().judgeNow(impact.forecast());
		}
	}

	/** Pacemaker takes a frozen node for a member until its token is lost, and no client check could follow. */
	private static void refuseUnreachable(Impact impact) {
		Draft draft = impact.forecast().draft();
		Set<String> moving = impact.departures().predicted();
		for (String node : draft.state().skips(Skip.CLIENTS) ? List.<String>of() : draft.absentNodes()) {
			String uname = draft.uname(node);
			if (impact.outcome().changes().stream().anyMatch(change -> moving.contains(change.resource())
					&& (change.to().contains(uname) || change.promoted().contains(uname)))) {
				draft.refuse(RefusalCode.UNREACHABLE, "This would move a service to " + node + ", which cannot be "
						+ "reached. If that node is well, use " + AdvisedOption.SKIP.with(Skip.CLIENTS.word()) + ".");
			}
		}
	}

	/** Before a node is emptied. Earlier steps may install what is missing, so the plan does not ask. */
	static void addBeforeMoves(StepBuilder step, Impact impact, Demand demand) {
		ofMoves(impact, demand).ifPresent(step::add);
	}

	private static Optional<ReadyToStart> ofMoves(Impact impact, Demand demand) {
		Map<String, List<String>> targets = arrivals(impact.forecast(), impact.outcome().changes());
		targets.keySet().retainAll(impact.before().running().keySet());
		return of(impact.forecast(), targets, Optional.empty(), demand);
	}

	/**
	 * Before an update stops anything: each node must be fit to get the services.
	 *
	 * @return the warnings that remain, in sentences
	 */
	public static List<String> requireForUpdate(PredictedCluster forecast, List<String> rebooting) throws IOException {
		return require(forecast, rebooting, false);
	}

	/** The same, and each service has to answer. The nodes know its ports even if it listens on none. */
	public static List<String> requireForDrill(PredictedCluster forecast, List<String> rebooting) throws IOException {
		return require(forecast, rebooting, !forecast.draft().isSimulated());
	}

	private static List<String> require(PredictedCluster forecast, List<String> rebooting, boolean needsAnswers)
			throws IOException {
		Draft draft = forecast.draft();
		Optional<ReadyToStart> check = ofRunning(forecast, draft.members());
		if (check.isEmpty()) {
			return List.of();
		}
		ClusterReadiness answers = check.get().judgeNow(forecast);
		answers.nodes().forEach((node, readiness) -> readiness.clients().forEach((top, answer) -> {
			if (needsAnswers && answer.isFlawed()) {
				draft.refuse(RefusalCode.NOT_IN_SERVICE, forecast.live().serviceName(top) + " is faulty already on "
						+ node + ": " + answer.words() + ". So a drill would prove nothing.");
			}
		}));
		List<String> warnings = new ArrayList<>(check.get().survey().warnings(answers));
		for (String node : rebooting) {
			Readiness reboot = answers.on(node).reboot();
			if (reboot.isNotReady()) {
				warnings.add(node + " is not ready for a reboot: " + reboot.words() + ".");
				draft.warn(warnings.getLast());
			}
		}
		return warnings;
	}

	/** While a node that has other programs now is still in standby. */
	static void addBeforeReturn(PredictedCluster forecast, StepBuilder step, String node) {
		ofRunning(forecast, List.of(node)).ifPresent(step::add);
	}

	/** A written procedure cannot know where the resources will go, so it has all these nodes asked. */
	static void addByHand(PredictedCluster forecast, StepBuilder step, List<String> nodes) {
		ofRunning(forecast, nodes).ifPresent(step::add);
	}

	private static Optional<ReadyToStart> ofRunning(PredictedCluster forecast, List<String> nodes) {
		return of(forecast, everywhere(forecast.cib(), nodes), Optional.empty(), Demand.ALL);
	}

	/** Before the design's CIB is loaded, when the nodes have its packages and files. */
	public static void addBeforeLoad(PredictedCluster forecast, StepBuilder step, UnaryOperator<CibElement> load)
			throws IOException {
		CibElement next = load.apply(forecast.cib());
		Draft draft = forecast.draft();
		// Services that this apply has stopped must not stay down for the sake of one.
		if (forecast.isStopped() && !draft.isBuild()
				|| forecast.cib().configuration().all("primitive").anyMatch(CibEdits::isStoppedByApply)) {
			return;
		}
		Demand demand = forecast.isPossible() ? Demand.ALL : Demand.ONE;
		of(forecast, forecast.isPossible() ? arrivals(forecast, forecast.supposing(load))
				: everywhere(next, draft.nodes()), Optional.of(next), demand).ifPresent(step::add);
	}

	/** Before services stop that are to start on the same node again. */
	static void addBeforeRestart(PredictedCluster forecast, StepBuilder step, String node, List<String> ids) {
		Map<String, List<String>> targets = everywhere(forecast.cib(), List.of(node));
		targets.keySet().retainAll(ids);
		of(forecast, targets, Optional.empty(), Demand.ALL).ifPresent(step::add);
	}

	private static Map<String, List<String>> everywhere(CibElement cib, List<String> nodes) {
		Map<String, List<String>> targets = new LinkedHashMap<>();
		cib.configuration().all("primitive").filter(one -> !one.isFenceDevice() && !CibPush.isDisabled(one))
				.forEach(one -> targets.put(one.id(), nodes));
		return targets;
	}

	private static Map<String, List<String>> arrivals(PredictedCluster forecast, List<ResourceChange> changes) {
		Map<String, String> names = new HashMap<>();
		forecast.draft().state().nodes().forEach(node -> names.put(forecast.draft().uname(node), node.name()));
		return StartSurvey.arrivals(changes, uname -> names.getOrDefault(uname, uname));
	}

	/** A rollback is somebody's way out, and is not held up. */
	private static Optional<ReadyToStart> of(PredictedCluster forecast, Map<String, List<String>> targets,
			Optional<CibElement> planned, Demand demand) {
		Draft draft = forecast.draft();
		if (targets.isEmpty() || draft.isRollback()) {
			return Optional.empty();
		} else if (draft.state().skips(Skip.READINESS)) {
			draft.warn("Not checked: whether the nodes could start the resources.");
			return Optional.empty();
		}
		return Optional.of(new ReadyToStart(new StartSurvey(draft.nodes(), targets, planned), demand));
	}

	private ClusterReadiness judgeNow(PredictedCluster forecast) throws IOException {
		ClusterReadiness answers = survey.ask(forecast.shells());
		obstacle(answers, forecast.draft()::warn).ifPresent(why -> forecast.draft().refuse(RefusalCode.NOT_READY, why));
		return answers;
	}

	private Optional<String> obstacle(ClusterReadiness answers, Consumer<String> warn) {
		String obstacles = survey.obstacles(answers);
		if (demand == Demand.ALL && !obstacles.isEmpty() || demand == Demand.ONE && survey.strandsAny(answers)) {
			return Optional.of(obstacles + ADVICE);
		}
		Stream.of(obstacles, survey.doubts(answers)).filter(text -> !text.isEmpty()).forEach(warn);
		return Optional.empty();
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	/** The start that follows settles any doubt, so that is only logged, unless it stands for a refusal. */
	@Override
	public void perform(Site site) throws IOException {
		site.log("Asking the nodes whether they could start the resources");
		Optional<String> obstacle = obstacle(survey.ask(site.shells()), demand == Demand.NONE ? site::warn : site::log);
		if (obstacle.isPresent()) {
			throw new Refusal(RefusalCode.NOT_READY, Check.UNSAFE + obstacle.get());
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		List<String> nodes = survey.targets().values().stream().flatMap(List::stream).distinct().toList();
		String command = "sh " + ReadinessScript.NAME
				+ survey.planned().map(_ -> " --cib " + LiveCib.PATH).orElse("");
		out.run(Action.on(nodes), command).check(List.of(), "no resource is `not ready`");
	}
}
