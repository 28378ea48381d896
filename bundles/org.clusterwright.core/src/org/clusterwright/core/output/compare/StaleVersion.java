package org.clusterwright.core.output.compare;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.ClusterFile;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;

/**
 * A configuration of the cluster that changed, but whose version is not higher than that of the one written last: a running cluster does not take it.
 *
 * @param written the version of the file written last
 */
public record StaleVersion(long written) {
	/** To be asked before the files are written anew. */
	public static Optional<StaleVersion> of(Plan plan, WrittenPlace place) {
		WrittenTree tree = new WrittenTree(place);
		return plan.trees().stream().flatMap(t -> of(t, tree).stream()).findFirst();
	}

	private static Optional<StaleVersion> of(NodeTree node, WrittenTree tree) {
		ClusterFile known = Stacks.of(node.node().design()).configuration();
		Optional<NativeFile> file = node.file(known.path());
		if (file.isEmpty()) {
			return Optional.empty();
		}
		try {
			String now = file.get().content().text();
			Optional<String> before = tree.shown(node.name(), file.get());
			return before.filter(b -> !content(known, b).equals(content(known, now)) && version(known, b) >= version(known, now)).map(b -> new StaleVersion(version(known, b)));
		} catch (IOException e) {
			// What cannot be read is told when it is to be replaced.
			return Optional.empty();
		}
	}

	private static String content(ClusterFile known, String text) {
		return known.comment().matcher(known.version().matcher(text).replaceFirst("")).replaceAll("");
	}

	private static long version(ClusterFile known, String text) {
		Matcher version = known.version().matcher(text);
		return version.find() ? Long.parseLong(version.group(1)) : 0;
	}

	/** @param place where the design says its version */
	public Finding finding(Place place) {
		return new Finding(Code.VERSION_NOT_RAISED, Code.VERSION_NOT_RAISED.severity(), place, List.of(String.valueOf(written), String.valueOf(written + 1)));
	}
}
