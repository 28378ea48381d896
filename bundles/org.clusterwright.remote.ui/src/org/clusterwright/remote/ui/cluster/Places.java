package org.clusterwright.remote.ui.cluster;

import org.clusterwright.status.live.Place;

/** How everything that shows a running cluster says which one it is. */
public final class Places {
	private Places() {
	}

	/** In capitals: nobody may take one for the other. */
	public static String name(Place place) {
		return switch (place) {
			case SITE -> Messages.place_site;
			case PRACTICE -> Messages.place_practice;
		};
	}
}
