package org.clusterwright.apply.run;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Design;
import org.clusterwright.status.readers.CrmMon;

/** Explains a lost connection from the nodes that still answer. */
record LostNodes(Shells shells, Design design, List<String> others) {
	private static final Duration PATIENCE = Duration.ofSeconds(20);
	/** corosync has to notice the loss first. */
	private static final int LOOKS = 4;

	/** Sentences about one node. Empty if nobody knows more. */
	String explain(String name) {
		String uname = design.node(name).map(node -> node.uname().value()).orElse(name);
		try {
			for (int look = 1; design.software().hasCib(); look++) {
				Optional<CrmMon> report = shells.onAny(others, CrmMon.COMMAND, PATIENCE)
						.flatMap(result -> CrmMon.read(result.output()));
				Optional<CrmMon.Node> node = report.flatMap(known -> known.node(uname));
				if (node.isEmpty() || !node.get().isOnline() || node.get().isUnclean() || look == LOOKS) {
					return node.map(seen -> sentences(name, seen, report.get())).orElse("");
				}
				shells.pause(Duration.ofSeconds(3));
			}
		} catch (InterruptedIOException e) {
			Thread.currentThread().interrupt();
		}
		return "";
	}

	private static String sentences(String name, CrmMon.Node node, CrmMon report) {
		String state = node.isUnclean() ? "is lost, and has to be fenced"
				: node.isOnline() ? "is a member of the cluster" : "has left the cluster";
		return " The other nodes say that " + name + " " + state + "."
				+ report.fencings().stream().filter(fencing -> fencing.target().equals(node.name())
						&& fencing.status().equals("success")).map(CrmMon.Fencing::completed).max(String::compareTo)
						.map(time -> " It was last fenced at " + time + ".").orElse("")
				+ report.failures().stream().filter(failure -> failure.node().equals(node.name()))
						.map(failure -> " The " + failure.task() + " of " + failure.resource() + " has failed there.")
						.distinct().collect(Collectors.joining())
				+ " See " + command("status") + " before you go on.";
	}
}
