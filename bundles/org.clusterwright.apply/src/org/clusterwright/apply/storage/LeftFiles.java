package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.LinkedHashSet;
import java.util.Set;

import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.formats.Procedure;

/** The user's consent that a service goes on without the files that a path holds now. No other option gives it. */
final class LeftFiles {

	private final Draft draft;
	private final Set<String> points = new LinkedHashSet<>();

	LeftFiles(Draft draft) {
		this.draft = draft;
	}

	/** Whether the user has named this path. If so, the plan says what that means. */
	boolean isAgreed(String point) {
		if (draft.leftFiles().stream().map(CibMount::plain).noneMatch(point::equals)) {
			return false;
		}
		if (points.add(point)) {
			draft.warn("The files at " + point + " are not copied. The service goes on without them.");
		}
		return true;
	}

	/** @param obstacle sentences that say what would happen, and how to avoid it */
	void refuse(String point, String obstacle) {
		String option = AdvisedOption.LEAVE_FILES.with(quote(point));
		if (draft.isOffline()) {
			points.add(point);
			draft.warn(obstacle + " Move the files yourself while the service is stopped, and give "
					+ Procedure.LOAD_CIB + " the option " + option + ".");
		} else {
			draft.refuse(RefusalCode.FILES_LEFT, obstacle + " To go on without those files, use " + option + ".");
		}
	}

	Risk risk() {
		return points.stream().map(point -> Risk.DATA.unchecked("going on without the files at " + point))
				.reduce(Risk.NONE, Risk::and);
	}
}
