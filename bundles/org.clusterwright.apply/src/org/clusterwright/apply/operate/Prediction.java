package org.clusterwright.apply.operate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.text.WordList;

/**
 * What Pacemaker would do. The very commands that are shown are run on a copy of the live CIB, and crm_simulate takes
 * it from there.
 *
 * @param cib with the status that it has when the cluster is done
 */
record Prediction(CibElement cib, List<ResourceChange> changes, ResourceList before, ResourceList after) {
	/** The cluster as it is. */
	static Prediction start(ActionDraft draft) throws Refusal {
		return new Prediction(draft.cib(), List.of(), draft.list(), draft.list());
	}

	/** @param commands they must change nothing but the CIB */
	Prediction then(ActionDraft draft, List<String> commands) throws IOException {
		String edited = onCopy(draft, cib, String.join(" > /dev/null &&\n", commands)
				+ " > /dev/null &&\ncat \"$CIB_file\"");
		return then(draft, CibElement.parse(edited).orElseThrow(() -> new Refusal("The edited CIB cannot be read.")));
	}

	Prediction then(ActionDraft draft, CibElement edited) throws IOException {
		Simulation.Outcome outcome = new Simulation(draft.shells, draft.speaker(),
				id -> ResourceList.nameOf(id, draft.planned)).of(edited);
		ResourceList list = PacemakerResources.read(onCopy(draft, outcome.after(), ClusterMonitor.COMMAND),
				outcome.after().xml(), draft.planned)
				.orElseThrow(() -> new Refusal("The result of crm_simulate cannot be read."));
		return new Prediction(outcome.after(), outcome.changes().stream().map(c -> named(draft, c)).toList(), after,
				list);
	}

	static ResourceChange named(ActionDraft draft, ResourceChange change) {
		return new ResourceChange(change.kind(), change.resource(), change.service(), change.isFenceDevice(),
				change.from().stream().map(draft.planned::called).toList(),
				change.to().stream().map(draft.planned::called).toList(),
				change.promoted().stream().map(draft.planned::called).toList());
	}

	private static String onCopy(ActionDraft draft, CibElement cib, String script) throws IOException {
		NodeShell.Result result = draft.shells.query(draft.speaker(), Scripts.WORK_DIRECTORY + Scripts.print(cib.xml())
				+ " > \"$work/cib\" || exit 1\nCIB_file=$work/cib; export CIB_file\n" + script);
		if (!result.isOk()) {
			throw new Refusal("On a copy of the CIB, the command fails: " + Passwords.masked(result.lastWords()));
		}
		return result.output();
	}

	/** @param meant the resources at the top that the user wants to stop */
	void addTo(ActionDraft draft, String prefix, List<String> meant) {
		draft.changes.addAll(changes);
		draft.predicted = Optional.of(after);
		sentences().forEach(sentence -> draft.effects.add(prefix + sentence));
		List<String> lost = before.services().stream()
				.filter(r -> !meant.contains(r.id()) && r.withMembers().anyMatch(this::stops)).map(Resource::name)
				.toList();
		if (!lost.isEmpty()) {
			draft.warnings.add("This is an outage: " + WordList.of(lost) + " will not run anywhere.");
		}
		draft.isOutage |= !lost.isEmpty() || changes.stream().anyMatch(c -> c.kind() == ResourceChange.Kind.FENCE);
	}

	private boolean stops(Resource resource) {
		return !resource.nodes().isEmpty() && after.resource(resource.id()).filter(r -> r.nodes().isEmpty())
				.isPresent();
	}

	/** One for all resources of a service that do the same. */
	private List<String> sentences() {
		Map<String, List<ResourceChange>> groups = new LinkedHashMap<>();
		changes.stream().filter(c -> c.kind() != ResourceChange.Kind.DEMOTE && c.kind() != ResourceChange.Kind.PROMOTE)
				.sorted((a, b) -> Boolean.compare(a.isFenceDevice(), b.isFenceDevice()))
				.forEach(c -> groups.computeIfAbsent(c.service() + " " + verb(c), key -> new ArrayList<>()).add(c));
		List<String> sentences = new ArrayList<>();
		for (List<ResourceChange> group : groups.values()) {
			ResourceChange first = group.getFirst();
			List<String> ids = group.stream().map(ResourceChange::resource).toList();
			boolean isWhole = before.resource(first.resource()).map(before::top)
					.filter(top -> top.members().size() > ids.size()).isEmpty();
			sentences.add((first.isFenceDevice() ? "The fence device " : "") + first.service()
					+ (isWhole ? "" : " (only " + WordList.of(ids) + ")") + " " + verb(first) + ".");
		}
		for (Resource clone : after.services()) {
			List<String> old = before.resource(clone.id()).map(Resource::promoted).orElse(List.of());
			if (clone.is(Mark.PROMOTABLE) && !old.equals(clone.promoted())) {
				sentences.add(clone.name() + " is promoted on "
						+ (clone.promoted().isEmpty() ? "no node" : WordList.of(clone.promoted()))
						+ (old.isEmpty() ? "." : ", instead of " + WordList.of(old) + "."));
			}
		}
		return sentences;
	}

	static String verb(ResourceChange change) {
		String from = WordList.of(change.from());
		String to = WordList.of(change.to());
		return switch (change.kind()) {
		case STOP -> "stops on " + from;
		case START -> "starts on " + to;
		case RESTART -> "restarts on " + to;
		case MOVE -> "stops on " + from + " and starts on " + to;
		case MIGRATE -> "migrates live from " + from + " to " + to;
		case RELOAD -> "reloads on " + to;
		case DEMOTE -> "is demoted on " + from;
		case PROMOTE -> "is promoted on " + to;
		case FENCE -> "is fenced";
		};
	}
}
