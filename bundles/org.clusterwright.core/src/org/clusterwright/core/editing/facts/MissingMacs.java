package org.clusterwright.core.editing.facts;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;

/** The missing MAC addresses of a design as one problem, so that they do not bury the others. */
public record MissingMacs(Finding first, int count) {
	/** Empty if none is missing. */
	public static Optional<MissingMacs> in(List<Finding> findings) {
		List<Finding> missing = findings.stream().filter(finding -> finding.code() == Code.NIC_WITHOUT_MAC).toList();
		return missing.stream().findFirst().map(first -> new MissingMacs(first, missing.size()));
	}

	/** Says what is blocked, without a final period. */
	public String message() {
		return "Export is blocked: " + count + (count == 1 ? " NIC needs" : " NICs need")
				+ " a MAC address, or a predictable name such as eno1";
	}
}
