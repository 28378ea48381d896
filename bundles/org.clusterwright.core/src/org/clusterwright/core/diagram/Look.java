package org.clusterwright.core.diagram;

/**
 * How a thing of a diagram looks while its real state is known: colour alone must say it from afar.
 *
 * @param done percent of the box that is filled as for {@code ACTIVE}; the rest looks {@code PLAIN}. Only with {@code FILLING}
 */
public record Look(Tone tone, int done) {
	/** What colours say. */
	public enum Tone {
		/** As in the design, but without its marks. */
		PLAIN,
		/** It runs here, or is in use: green, because the colours of guests and DRBD are too close to those of trouble. */
		ACTIVE,
		/** It is not here, or nobody knows. */
		FAINT,
		/** It works, and something about it is not as it should be. */
		TROUBLED,
		/** It is down. */
		DOWN,
		/** It becomes active. */
		FILLING
	}

	public static final Look PLAIN = new Look(Tone.PLAIN, 0);

	public Look {
		done = Math.clamp(done, 0, 100);
	}

	public Look(Tone tone) {
		this(tone, 0);
	}
}
