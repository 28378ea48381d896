package org.clusterwright.apply.operate;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.status.PlannedCluster;

/** Reads the list of resources again and again, from one node while that has quorum. For one thread at a time. */
public final class ResourcePoll {
	private static final Duration PATIENCE = Duration.ofSeconds(8);

	private String last = "";

	/** @throws IOException with what each node said, if none has a list */
	public ResourceList read(List<String> nodes, Shells.Work<String, NodeShell> shells, PlannedCluster design)
			throws IOException {
		Optional<ResourceList> withoutQuorum = Optional.empty();
		List<String> failures = new ArrayList<>();
		for (String node : nodes.stream().sorted(Comparator.comparing(name -> !name.equals(last))).toList()) {
			Sections sections = new Sections();
			try {
				String output = shells.on(node).run(sections.function() + ResourceList.SCRIPT, PATIENCE, _ -> { })
						.output();
				Optional<ResourceList> list = ResourceList.of(sections.read(output), design);
				if (list.filter(ResourceList::hasQuorum).isPresent()) {
					last = node;
					return list.get();
				}
				withoutQuorum = withoutQuorum.or(() -> list);
				failures.add(design.manager() + " does not answer on " + node);
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				failures.add(e.getMessage());
			}
		}
		return withoutQuorum.orElseThrow(() -> new Refusal(RefusalCode.NOT_RUNNING, String.join("; ", failures)));
	}
}
