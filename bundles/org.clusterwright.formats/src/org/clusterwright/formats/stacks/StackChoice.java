package org.clusterwright.formats.stacks;

import java.util.Optional;

import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.stack.pacemaker.StatedVersions;

/**
 * The stack that an import uses, and why.
 *
 * @param guessed true unless the user or a file names it
 * @param reason  the evidence, as a clause without a final period
 * @param versions what the design has to state, on the stack that knows no system
 */
public record StackChoice(StackName name, boolean guessed, String reason, Optional<ClusterVersions> versions) {
	public StackChoice(StackName name, boolean guessed, String reason) {
		this(name, guessed, reason, Optional.empty());
	}

	/** A CIB that was made from the text of pcs or crmsh, as the design's Pacemaker would have it. */
	public String adapt(String cib) {
		return versions.map(stated -> StatedVersions.adapt(stated, cib)).orElse(cib);
	}

	public static StackChoice chosen(StackName name) {
		return new StackChoice(name, false, "it was chosen");
	}
}
