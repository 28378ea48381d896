package org.clusterwright.model.effective;

import org.clusterwright.model.design.Statement;

/**
 * A value that follows from the design, and that an override replaces with another in a generated file.
 *
 * @param override        an option, raw text, or an entry of a {@code configure} block
 * @param subject         how a message names the value, such as "ip of vip"
 * @param hidden          what the forms, diagrams and documents show
 * @param isContradiction false where the override only tunes what is derived, as another score does
 * @param giveWay         changes the design so that the file has the hidden value
 */
public record HiddenValue(Statement override, String subject, Effective<String> hidden, boolean isContradiction,
		Runnable giveWay) {
}
