package org.clusterwright.remote.local;

import java.util.Optional;

/** Linux, and systems like it. */
final class PosixMachine implements LocalMachine {
	static final LocalMachine INSTANCE = new PosixMachine();

	@Override
	public Optional<String> whyNoPractice() {
		String system = System.getProperty("os.name");
		String processor = System.getProperty("os.arch");
		// The nodes' seccomp filter has the system call numbers of x86-64.
		return system.equals("Linux") && processor.equals("amd64") ? Optional.empty() : Optional.of(
				"Practice clusters need Linux on x86-64, and this is " + system + " on " + processor + ".");
	}
}
