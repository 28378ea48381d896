package org.clusterwright.core.bundle.export;

import java.util.Optional;

/** What a package's header says about it; its file name could say anything. */
sealed interface PackageFacts permits RpmFacts, DebFacts {
	String name();

	/** Whether it is built for x86-64 or for any architecture. 32-bit libraries may travel along, but do not satisfy a requirement. */
	boolean isNative();

	/** Why nodes of this major release cannot install it, as in "is for ppc64le". */
	Optional<String> unfit(String major);
}
