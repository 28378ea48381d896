package org.clusterwright.apply.nodes;

import java.io.IOException;
import java.util.Map;

/** The cluster was reached, and the work was refused or has failed there. The message says what to do. */
public class Refusal extends IOException {
	private static final long serialVersionUID = 1L;

	private final RefusalCode code;

	public Refusal(RefusalCode code, String message) {
		super(message);
		this.code = code;
	}

	/** One for all of these sentences, with the code of the first. */
	public static Refusal of(Map<String, RefusalCode> reasons) {
		return new Refusal(reasons.values().iterator().next(), String.join(" ", reasons.keySet()));
	}

	public RefusalCode code() {
		return code;
	}
}
