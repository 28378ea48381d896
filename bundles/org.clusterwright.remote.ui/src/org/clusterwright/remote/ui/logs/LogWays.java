package org.clusterwright.remote.ui.logs;

import java.util.List;
import java.util.Optional;
import org.clusterwright.model.findings.Place;
import org.clusterwright.status.logs.LogEvent;
import org.eclipse.ui.IViewSite;

/** What the panel needs of the workbench: where logs come from, and where they lead to. */
interface LogWays {
	IViewSite getViewSite();

	/** Follows all nodes of the open design. */
	void followNodes();

	void openFiles();

	void openFolder();

	void paste();

	/** Begins with nothing again. */
	void closeAll();

	/** Where the open design speaks of what an event happened to. */
	Optional<Place> inDesign(LogEvent.Subject subject);

	/** The open design, if it has no errors and the logs of these hosts are from its cluster. */
	Optional<Findings.Design> design(List<String> hosts);

	/** Shows a place of the open design. */
	void reveal(Place place);

	/** Brings the logs to the front. */
	void activate();
}
