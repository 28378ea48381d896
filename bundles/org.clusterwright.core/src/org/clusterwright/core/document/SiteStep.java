package org.clusterwright.core.document;

import java.util.List;

/**
 * One step of a bundle's next.sh. Its commands may be interrupted, and must do no harm when they run again.
 *
 * @param commands they may be empty, and may call the functions of next.sh
 * @param text     plain text for the person at the node
 */
public record SiteStep(Kind kind, List<String> nodes, String title, String commands, String text) {
	public enum Kind {
		/** Shows the text, and runs the commands. */
		RUN,
		/** Shows the text, and needs a yes to run the commands and reboot. */
		REBOOT,
		/** Shows the text and needs a yes, unless there are commands and they succeed. */
		ASK
	}

	public static SiteStep run(List<String> nodes, String title, String commands) {
		return new SiteStep(Kind.RUN, nodes, title, commands, "");
	}
}
