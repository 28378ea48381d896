package org.clusterwright.apply.drift;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.text.WordList;

/** Compares the version that cman runs, and the init scripts that start at boot, with the design. */
record CmanDrift(Draft draft, List<SurveyedNode> nodes, DriftFindings findings) {
	static final String NAME = "cman";
	private static final String BOOT = "chkconfig";
	private static final Pattern VERSION = Pattern.compile("(?m)^Config Version: (\\d{1,18})");

	static Optional<Long> version(SurveyedNode node) {
		return VERSION.matcher(node.answer(NAME).ifKnown().orElse("")).results()
				.map(m -> Long.valueOf(m.group(1))).findFirst();
	}

	void compareVersion() {
		long wanted = draft.cluster().version().value();
		NodeDrift.group(nodes, CmanDrift::version).forEach((version, names) -> {
			if (version.isEmpty()) {
				findings.unchecked("cman does not answer on " + WordList.of(names) + ", so its version is unknown.");
			} else if (version.get() != wanted) {
				findings.add(new Item(Kind.RUNNING, "cman:" + version.get(), "cman runs version " + version.get()
						+ " on " + WordList.of(names) + ", and the design is version " + wanted, "", false,
						version.get() < wanted ? Cause.DESIGN : Cause.CLUSTER, ""),
						List.of("cman " + version.get()));
			}
		});
	}

	/** A line for system.sh. */
	static String bootQuestion(Draft draft, String node) {
		return "ask_chkconfig " + Scripts.words(RunningDrift.bootServices(draft, node).stream()
				.map(BootServices.Service::name).toList()) + "\n";
	}

	/** The nodes must have answered {@link #bootQuestion}. */
	void compareBoot() {
		RunningDrift.compareBoot(draft, nodes, BOOT,
				(node, service) -> Optional.ofNullable(node.pairs(BOOT).get(service)).map("on"::equals), findings);
	}
}
