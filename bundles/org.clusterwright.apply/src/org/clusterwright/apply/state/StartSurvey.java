package org.clusterwright.apply.state;

import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.ReadinessCheck;

/**
 * Asks nodes whether they could start resources.
 *
 * @param asked   all that answer, since those which run a resource tell what it needs
 * @param targets for each primitive, the nodes that are to start it
 * @param planned the configuration to judge, if that is not the live one
 */
public record StartSurvey(List<String> asked, Map<String, List<String>> targets, Optional<CibElement> planned) {
	private static final int MOST_SENTENCES = 4;

	public ClusterReadiness ask(Shells shells) throws InterruptedIOException {
		Map<String, ReadinessCheck.Exchange> nodes = new LinkedHashMap<>();
		for (String node : asked) {
			nodes.put(node, request -> shells.query(node, ReadinessScript.answering(request)).output());
		}
		try (ReadinessCheck check = new ReadinessCheck()) {
			planned.ifPresent(cib -> check.judgePlanned(cib.configuration().xml()));
			check.askOnly(targets.keySet());
			return check.finish(nodes, shells.mask());
		}
	}

	/** In sentences; empty if no target is known to be not ready. */
	public String obstacles(ClusterReadiness answers) {
		return sentences(answers, Readiness::isNotReady, "%s is not ready to start %s: %s.");
	}

	public String doubts(ClusterReadiness answers) {
		Predicate<Readiness> isOpen = answer -> answer.state() == Readiness.State.NOT_CHECKED
				&& !answer.remarks().stream().allMatch(remark -> remark.is(Readiness.Gap.STAYS));
		Predicate<Readiness> lacks = answer -> answer.has(Readiness.Gap.LACKS) || answer.has(Readiness.Gap.EXPIRES);
		List<String> parts = new ArrayList<>();
		parts.add(sentences(answers, isOpen.and(lacks), "On %s, %s may not work: %s."));
		parts.add(sentences(answers, isOpen.and(lacks.negate()), "Not checked: whether %s could start %s (%s)."));
		for (String node : targets.values().stream().flatMap(List::stream).distinct().toList()) {
			Readiness lacking = answers.on(node).machine().only(Readiness.Gap.LACKS);
			if (!lacking.remarks().isEmpty()) {
				parts.add(node + " lacks something that the active node has: " + lacking.words() + ".");
			}
		}
		return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
	}

	/** A sentence for each sign that a start may fail. What only a start could show is none, nor a mere difference. */
	public List<String> warnings(ClusterReadiness answers) {
		Map<List<String>, List<String>> causes = new LinkedHashMap<>();
		targets.forEach((id, nodes) -> {
			for (String node : nodes) {
				for (String words : warningWords(answers.on(node).of(id).stream())) {
					causes.computeIfAbsent(List.of(node, words), _ -> new ArrayList<>()).add(id);
				}
			}
		});
		List<String> warnings = new ArrayList<>();
		causes.forEach((cause, ids) -> warnings.add("On " + cause.getFirst() + ", " + WordList.of(ids)
				+ " may not work: " + cause.getLast() + "."));
		for (String node : targets.values().stream().flatMap(List::stream).distinct().toList()) {
			warningWords(Stream.of(answers.on(node).machine().only(Readiness.Gap.LACKS)))
					.forEach(words -> warnings.add(node + " lacks something that the active node has: " + words + "."));
		}
		return warnings;
	}

	private static List<String> warningWords(Stream<Readiness> answers) {
		return answers.flatMap(answer -> answer.remarks().stream())
				.filter(remark -> !remark.is(Readiness.Gap.UNASKED) && !remark.is(Readiness.Gap.DIFFERS)
						&& !remark.is(Readiness.Gap.STAYS))
				.map(Readiness.Remark::words).distinct().toList();
	}

	/** Whether there is a resource for which all targets that may get it are not ready. */
	public boolean strandsAny(ClusterReadiness answers) {
		return targets.keySet().stream().map(id -> targets.get(id).stream()
				.flatMap(node -> answers.on(node).of(id).stream()).map(Readiness::isNotReady).distinct().toList())
				.anyMatch(List.of(true)::equals);
	}

	private String sentences(ClusterReadiness answers, Predicate<Readiness> counts, String form) {
		Map<List<String>, List<String>> causes = new LinkedHashMap<>();
		targets.forEach((id, nodes) -> {
			for (String node : nodes) {
				answers.on(node).of(id).filter(counts).ifPresent(answer -> causes
						.computeIfAbsent(List.of(node, answer.words()), _ -> new ArrayList<>()).add(id));
			}
		});
		return causes.keySet().stream().limit(MOST_SENTENCES)
				.map(cause -> form.formatted(cause.getFirst(), WordList.of(causes.get(cause)), cause.getLast()))
				.collect(Collectors.joining(" "))
				+ (causes.size() > MOST_SENTENCES ? " There are " + (causes.size() - MOST_SENTENCES) + " more." : "");
	}

	/** The nodes on which each primitive starts, by the design's names. Fence devices work without a start. */
	public static Map<String, List<String>> arrivals(List<ResourceChange> changes, UnaryOperator<String> called) {
		Map<String, List<String>> targets = new LinkedHashMap<>();
		for (ResourceChange change : changes) {
			if (!change.isFenceDevice() && !change.to().isEmpty() && change.kind() != ResourceChange.Kind.PROMOTE) {
				targets.put(change.resource(), change.to().stream().map(called).toList());
			}
		}
		return targets;
	}
}
