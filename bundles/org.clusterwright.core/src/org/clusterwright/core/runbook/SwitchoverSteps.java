package org.clusterwright.core.runbook;

import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.PrimaryChange;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.stack.Stacks;

/** Takes the place of a move away and back, where that would be two takeovers of a database in a row. */
public record SwitchoverSteps(RunbookCluster site, CibResource database) {
	public static Optional<SwitchoverSteps> of(RunbookCluster site, EffectiveService service) {
		return Stacks.resources(site.cluster())
				.flatMap(graph -> PrimaryChange.causedByMoving(graph, site.manual().id(site, service)))
				.map(clone -> new SwitchoverSteps(site, clone));
	}

	public void write(DocumentBuilder out) {
		String id = ShellWords.quote(database.id());
		CibResource primitive = database.primitives().getFirst();
		String type = primitive.agent().substring(primitive.agent().lastIndexOf(':') + 1);
		out.text("It runs with the primary of " + RichText.value(database.id()) + ", so moving it is a takeover of "
				+ "that database. First make sure that a replica is current.");
		out.run(site.onAny(), "pcs resource ban " + id + " --promoted --wait");
		out.text("Do not move it straight back: the former primary lacks the new writes"
				+ PrimaryChange.workAfter(type, primitive::parameter).map(work -> ", and " + RichText.plain(work))
						.orElse("") + ".");
		out.run("Once the former primary is a current replica, on any node:", "pcs resource clear " + id);
	}
}
