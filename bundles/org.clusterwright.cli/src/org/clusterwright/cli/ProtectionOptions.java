package org.clusterwright.cli;

import java.util.Optional;

/** The options by which new and import state a design's protection. A design that states none is protected. */
final class ProtectionOptions {
	private static final String ON = "--protect";
	private static final String OFF = "--no-protect";

	private ProtectionOptions() {
	}

	/** The value to write; empty for none. */
	static Optional<String> value(Arguments arguments) throws UsageException {
		if (arguments.has(ON) && arguments.has(OFF)) {
			throw new UsageException("give only one of " + ON + " and " + OFF);
		}
		if (arguments.has(OFF)) {
			return Optional.of("no");
		}
		return arguments.has(ON) ? Optional.of("yes") : Optional.empty();
	}

	static void addTo(Syntax syntax) {
		syntax.flag("--no-protect", "write \"protect no\": apply --yes may then delete a service, or undo another's "
						+ "change")
				.flag("--protect", "write \"protect yes\", which is the default");
	}
}
