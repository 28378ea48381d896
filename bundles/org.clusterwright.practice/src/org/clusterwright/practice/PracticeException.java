package org.clusterwright.practice;

import java.io.IOException;

/** Why a design cannot be practiced, or a practice cluster cannot do what was asked. The message is for the user. */
public class PracticeException extends IOException {
	private static final long serialVersionUID = 1L;

	public PracticeException(String message) {
		super(message);
	}
}
