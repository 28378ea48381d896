package org.clusterwright.remote.ui.cluster;

import java.util.stream.Collectors;
import org.clusterwright.model.text.VisibleText;

/** What a host has said: control characters are shown and do nothing. */
final class HostText {
	private HostText() {
	}

	static String plain(String said) {
		return said.lines().map(VisibleText::of).collect(Collectors.joining("\n"));
	}

	/** For labels, where an ampersand would make a shortcut. */
	static String label(String said) {
		return plain(said).replace("&", "&&");
	}
}
