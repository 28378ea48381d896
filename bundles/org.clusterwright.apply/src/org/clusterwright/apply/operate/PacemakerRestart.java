package org.clusterwright.apply.operate;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.act.EditCib;
import org.clusterwright.apply.act.Impact;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;

/** Plans a restart. */
record PacemakerRestart(ActionDraft draft) {
	void plan() throws IOException {
		draft.needQuorum();
		// The other groups of a service that branches follow its first.
		ResourceList.Resource resource = draft.subjects().getFirst();
		if (resource.nodes().isEmpty() || resource.is(ResourceList.Mark.UNMANAGED)) {
			throw new Refusal(RefusalCode.NOT_IN_SERVICE,
					resource.name() + " is " + resource.stateText() + ", so it cannot be restarted. "
					+ (resource.is(ResourceList.Mark.DISABLED) ? "Enable it."
							: draft.why(draft.cib(), resource, Optional.empty())));
		}
		EditCib edit = draft.edit();
		List<Impact> stages = edit.restart(resource.id());
		ActionPrediction stopped = ActionPrediction.of(draft, stages.getFirst());
		stopped.addTo(draft, "");
		stopped.then(draft, stages.getLast()).addTo(draft, "Then ");
		draft.goal(resource.name() + " runs again", resource.id(), now -> now.state() == ResourceList.State.RUNNING
				|| now.state() == resource.state());
		edit.requireReadiness();
		edit.add(draft.step(), draft.speaker(), List.of());
	}
}
