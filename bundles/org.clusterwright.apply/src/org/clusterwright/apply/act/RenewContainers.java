package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.agents.ParameterKind;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.text.WordList;

/**
 * With "reuse", an agent starts the container that its node has, whatever the parameters say now. So that container is
 * stopped and set aside before they change. Until the design is loaded, the next plan finds the same work.
 */
public final class RenewContainers {
	private final PredictedCluster forecast;
	private final String speaker;
	private final List<CibResource> reused;
	/** As the cluster has them. */
	private final List<CibResource> outdated = new ArrayList<>();

	/** @param speaker the node that edits the CIB */
	public RenewContainers(PredictedCluster forecast, String speaker) {
		this.forecast = forecast;
		this.speaker = speaker;
		reused = containers(forecast.live().design()).stream()
				.filter(wanted -> wanted.parameter("reuse").filter(CibResource::isTrue).isPresent()).toList();
		Map<List<String>, Map<String, String>> wanted = new HashMap<>();
		reused.forEach(container -> wanted.put(List.of(container.agent(), name(container)), recipe(container)));
		for (CibResource old : reused.isEmpty() ? List.<CibResource>of() : containers(forecast.cib())) {
			if (!wanted.getOrDefault(List.of(old.agent(), name(old)), recipe(old)).equals(recipe(old))) {
				outdated.add(old);
			}
		}
	}

	private static List<CibResource> containers(CibElement cib) {
		// Most clusters have none, and need no graph.
		if (cib.configuration().all().stream()
				.allMatch(one -> AgentNeeds.facts(one.get("type"), "creation").isEmpty())) {
			return List.of();
		}
		return cib.graph().resources().stream().filter(one -> ContainerOptions.of(one.needs()).isPresent()).toList();
	}

	private static String name(CibResource container) {
		return container.parameter("name").orElse(container.id());
	}

	private static Map<String, String> recipe(CibResource container) {
		Map<String, String> values = new HashMap<>();
		ParameterKind.CREATION.of(container.needs()).forEach((key, value) -> values.put(key, value.value()));
		return values;
	}

	/** A changed file restarts nothing, but here even a restart would not help. */
	public void warnOfUnreadFiles() {
		Draft draft = forecast.draft();
		for (CibResource container : reused) {
			for (Effective<String> path : new ContainerOptions(container.needs()).option("env-file")) {
				if (outdated.stream().noneMatch(old -> name(old).equals(name(container))) && draft.allFiles().stream()
						.anyMatch(file -> file.path().equals(path.value()) && file.before().isPresent())) {
					draft.warn(container.id() + " has 'reuse', so its container keeps the old values of " + path.value()
							+ ", even after a restart. To get a new container, also change its options, as with "
							+ "\"--label revision=2\".");
				}
			}
		}
	}

	/** Before the design is loaded, which ends the stop. Returns what Pacemaker stops. */
	public List<ResourceChange> add(StepBuilder step) throws IOException {
		if (outdated.isEmpty()) {
			return List.of();
		}
		Draft draft = forecast.draft();
		List<String> ids = outdated.stream().map(CibResource::id).toList();
		step.note("With 'reuse', " + WordList.of(ids) + " would start the old container again, so that is renamed to "
				+ "NAME-old-DATE on every node. The new one has none of the files that were written inside it, or to "
				+ "its anonymous volumes. Remove the old one when you no longer need it.");
		if (!draft.absentNodes().isEmpty()) {
			draft.warn("The old container of " + WordList.of(ids) + " stays on " + WordList.of(draft.absentNodes())
					+ ". Rename or remove it before you start the cluster there.");
		}
		for (String engine : outdated.stream().map(old -> old.needs().type()).distinct().toList()) {
			step.require(draft.members(), "{ ! command -v %1$s || %1$s ps; } > /dev/null".formatted(engine),
					"Start " + engine + " there, so that its old container can be set aside.");
		}
		Action rename = new ShellActions.Run(Risk.DATA, draft.members(),
				outdated.stream().map(RenewContainers::setAside).collect(Collectors.joining("\n")));
		if (forecast.isStopped()) {
			step.add(rename);
			return List.of();
		}
		List<ResourceChange> stops = CibPush.add(forecast, step, speaker, cib -> CibEdits.withStopped(cib, ids),
				byHand(ids, Optional.of("Stopped")), ids);
		if (forecast.isPossible() && ids.stream().anyMatch(forecast::runs)) {
			draft.refuse(RefusalCode.HELD, "Pacemaker would not stop " + WordList.of(ids) + ", so the old container "
					+ "would stay. End maintenance mode or manage it again first, and add no node in the same change.");
		}
		CibPush start = new CibPush(speaker, forecast, CibEdits::withoutStops,
				new CibPush.Expected(List.of(), Optional.empty(), List.of(), Set.of()), "");
		step.add(new RevertibleActions(List.of(rename), List.of(start),
				"It has been started again, with its old settings."));
		return stops;
	}

	/** The agent would lose sight of a container that is renamed while it runs. */
	private static String setAside(CibResource container) {
		String engine = container.needs().type();
		// The instances of a globally unique clone have numbers.
		boolean isNumbered = container.parameter("name").isEmpty()
				&& container.meta("globally-unique").filter(CibResource::isTrue).isPresent();
		String pattern = quote(name(container).replace(".", "[.]") + (isNumbered ? "-[0-9]+" : ""));
		return ("( command -v %1$s > /dev/null || exit 0; "
				+ "all=$(%1$s ps --all --format '{{.Names}}') && up=$(%1$s ps --format '{{.Names}}') || exit; "
				+ "if echo \"$up\" | grep -Ex -e %2$s; then echo 'That container still runs.' >&2; exit 1; fi; "
				+ "for name in $(echo \"$all\" | grep -Ex -e %2$s); do "
				+ "%1$s rename \"$name\" \"$name-old-$(date +%%Y%%m%%d-%%H%%M%%S)\" || exit; done )")
				.formatted(engine, pattern);
	}

	/** After the design is loaded. A person's stop outlasts that. */
	public void addStartByHand(StepBuilder step) {
		Map<String, CibElement> wanted = forecast.live().design().byId();
		List<String> ids = outdated.stream().map(CibResource::id)
				.filter(id -> wanted.containsKey(id) && !CibPush.isDisabled(wanted.get(id))).toList();
		if (forecast.draft().isOffline() && !forecast.isStopped() && !ids.isEmpty()) {
			step.run(Risk.SERVICES, List.of(speaker), byHand(ids, Optional.empty()), CibPush.SETTLE);
		}
	}

	private static String byHand(List<String> ids, Optional<String> role) {
		return ids.stream().map(id -> CibCommand.meta(id, "target-role", role, true).line)
				.collect(Collectors.joining("\n"));
	}
}
