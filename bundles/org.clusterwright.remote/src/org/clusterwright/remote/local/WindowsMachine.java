package org.clusterwright.remote.local;

import java.util.Optional;

/** Windows 10 and newer. */
final class WindowsMachine implements LocalMachine {
	static final LocalMachine INSTANCE = new WindowsMachine();

	@Override
	public Optional<String> whyNoPractice() {
		return Optional.of("Practice clusters need Linux on x86-64, and this is Windows.");
	}
}
