package org.clusterwright.model.findings;

/**
 * What follows from a design whose files can be generated, and say what it says. Where such a consequence is certain,
 * the problem is an error, called a danger. A running cluster may have it already.
 */
public enum Harm {
	LOSS("loses data"),
	EXPOSURE("exposes data"),
	FAILURE("fails");

	private final String label;

	Harm(String label) {
		this.label = label;
	}

	public String label() {
		return label;
	}
}
