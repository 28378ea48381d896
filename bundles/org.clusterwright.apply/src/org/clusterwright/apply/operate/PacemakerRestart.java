package org.clusterwright.apply.operate;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.model.text.WordList;

/** Plans a restart. crm_resource disables the resource and enables it again, also if the connection is lost. */
record PacemakerRestart(ActionDraft draft) {
	void plan() throws IOException {
		draft.needQuorum();
		ResourceList list = draft.list();
		// The other groups of a service that branches follow its first.
		ResourceList.Resource resource = draft.subjects().getFirst();
		if (resource.nodes().isEmpty() || resource.is(ResourceList.Mark.UNMANAGED)) {
			throw new Refusal(resource.name() + " is " + resource.stateText() + ", so it cannot be restarted. "
					+ (resource.is(ResourceList.Mark.DISABLED) ? "Enable it."
							: Hindrances.of(list, resource, list.nodes())));
		}
		Prediction stopped = Prediction.start(draft).then(draft,
				List.of(PacemakerCommands.meta(resource.id(), "target-role", Optional.of("Stopped"), false)));
		Prediction started = stopped.then(draft, CibEdits.withConfiguration(stopped.cib(),
				draft.cib().configuration()));
		stopped.addTo(draft, "", list.services().stream().map(ResourceList.Resource::id).toList());
		started.addTo(draft, "Then ", List.of());
		List<String> lost = list.services().stream().filter(service -> !service.nodes().isEmpty() && started.after()
				.resource(service.id()).filter(now -> now.nodes().isEmpty()).isPresent())
				.map(ResourceList.Resource::name).toList();
		if (!lost.isEmpty()) {
			draft.isOutage = true;
			draft.warnings.add("This is an outage: " + WordList.of(lost) + " may not start again.");
		}
		draft.goal(resource.name() + " runs again", resource.id(), now -> now.state() == ResourceList.State.RUNNING
				|| now.state() == resource.state());
		draft.run(draft.speaker(), List.of("crm_resource --restart --resource " + quote(resource.id())));
	}
}
