package org.clusterwright.formats.drbd;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.Origin;

/** How a design can express an edit of one statement. Methods throw IllegalArgumentException, with a message for the user, for a bad value. */
sealed interface StatementEdits permits DrbdToDesign, CommonEdits {
	List<DesignChange> change(DrbdLines.Statement was, List<String> is);

	List<DesignChange> remove(DrbdLines.Statement was, Origin origin);

	/** @param behind the design's statement that the new one should follow; asked for when the change is applied */
	List<DesignChange> add(DrbdLines.Statement is, Supplier<Optional<Statement>> behind);
}
