package org.clusterwright.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.why.Blocker;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.readiness.Readiness;

/** An explanation as lines, for the command line and the desktop. */
public final class WhyText {
	private static final int MOST_CAUSES = 8;
	private static final int MOST_LINKS = 4;

	private WhyText() {
	}

	/** @param commands gives the one that cures a cause */
	public static List<String> lines(Explanation why, Function<Blocker, Optional<String>> commands) {
		List<String> lines = new ArrayList<>(List.of(why.state()));
		Map<String, List<String>> advised = new HashMap<>();
		for (Explanation.Chain chain : why.chains().stream().limit(MOST_CAUSES).toList()) {
			List<String> links = chain.links();
			Optional<String> command = commands.apply(chain.cause());
			lines.addAll(List.of("", "Not on " + FailoverReasons.some(chain.nodes()) + ":"));
			(links.size() <= MOST_LINKS ? links : List.of(links.getFirst(), "(" + (links.size() - 2) + " more steps)",
					links.getLast())).forEach(link -> lines.add("  " + link + ", and"));
			lines.add("  " + chain.cause().says() + ".");
			List<String> earlier = advised.putIfAbsent(chain.cause().advice() + command, chain.nodes());
			if (earlier != null) {
				lines.add("  To do: The same as " + (earlier.equals(chain.nodes()) ? "above"
						: "for " + FailoverReasons.some(earlier)) + ".");
			} else {
				lines.add("  To do: " + chain.cause().advice());
				command.ifPresent(words -> lines.add("    " + words));
			}
		}
		if (why.chains().size() > MOST_CAUSES) {
			lines.addAll(List.of("", why.chains().size() - MOST_CAUSES + " more causes; ask about one node."));
		}
		if (!why.afterward().isEmpty()) {
			lines.addAll(List.of("", "It also depends on what agents report once they run: "
					+ FailoverReasons.some(why.afterward().stream().map(Blocker::element).distinct().toList()) + "."));
		}
		if (!why.doubt().isEmpty()) {
			lines.addAll(List.of("", why.doubt()));
		}
		return lines.stream().map(VisibleText::of).toList();
	}

	/** A sentence for each node that says that it could not start a resource. */
	public static List<String> notReady(ClusterStatus status, String id) {
		List<String> sentences = new ArrayList<>();
		status.readiness().nodes().forEach((node, answers) -> answers.of(id).filter(Readiness::isNotReady)
				.ifPresent(answer -> sentences
						.add("But " + node + " is not ready to start it: " + answer.words() + ".")));
		return sentences;
	}

	/** Why a cluster cannot be asked, as a clause. */
	public static String unanswered(ClusterStatus status) {
		return status.knowsServices() && status.pacemaker().isEmpty()
				? "only Pacemaker can be asked why; see the status"
				: "no node has shown its CIB" + status.causes().stream().findFirst()
						.map(cause -> " (" + cause.says() + ")").orElse("") + "; see the status";
	}
}
