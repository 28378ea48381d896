package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.formats.Procedure;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.cib.CibOwnership;

/** How a written procedure calls the bundle's load step, so that it makes the same merge as the plan. */
record LoadCommand(Design from, Design to, boolean isWayBack) {
	static final String SCRIPT = "sh steps/" + Procedure.LOAD_CIB;

	String replace() {
		return SCRIPT + " --replace" + base();
	}

	/** @param ended the holds that must be gone, each as HOLDER:NAME */
	String check(List<String> ended) {
		return SCRIPT + " --check" + base() + list("--ended", ended);
	}

	private String base() {
		if (!from.manages(ManagedPart.RESOURCES)) {
			return "";
		}
		List<String> stillOwned = clustersNames(to);
		return (isWayBack ? " --undo " : " --since ") + from.cluster().version().value() + list("--cluster-owned",
				clustersNames(from).stream().filter(name -> !stillOwned.contains(name)).toList());
	}

	private static List<String> clustersNames(Design design) {
		CibOwnership ownership = LiveCib.ownership(design);
		return Stream.concat(ownership.clustersNames().stream(), ownership.presumedNames().stream()).toList();
	}

	private static String list(String option, List<String> words) {
		return words.isEmpty() ? "" : " " + option + " " + quote(String.join(",", words));
	}
}
