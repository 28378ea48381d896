package org.clusterwright.remote.local;

import java.io.File;
import java.util.Optional;

/** What differs between the systems that this program runs on. */
public interface LocalMachine {
	/** The machine that runs this program. */
	static LocalMachine current() {
		return File.separatorChar == '/' ? PosixMachine.INSTANCE : WindowsMachine.INSTANCE;
	}

	/** Why no practice cluster can run here, whatever is installed, as a sentence. Does no I/O. */
	Optional<String> whyNoPractice();
}
