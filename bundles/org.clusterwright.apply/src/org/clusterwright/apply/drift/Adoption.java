package org.clusterwright.apply.drift;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.secrets.CheckCommand;

/**
 * A design that has taken over changes made on its cluster.
 *
 * @param text    the design afterwards; the caller saves it
 * @param adopted the items that it has taken over
 * @param left    what it has not and why, in sentences
 */
public record Adoption(String text, List<Drift.Item> adopted, List<String> left) {
	private static final int CONTEXT_LINES = 2;

	public Adoption {
		adopted = List.copyOf(adopted);
		left = List.copyOf(left);
	}

	/** Where the design has changed too, the cluster's version of a chosen item replaces the design's. */
	public static Adoption of(ClusterLanguage language, Draft.Inputs survey, Collection<Drift.Item> chosen)
			throws IOException {
		return new Adopter(language, survey, false).adopt(chosen);
	}

	/** What changes in the design, without the passwords that it may have written out. */
	public String diff(ClusterLanguage language, Design design) {
		String before = CheckCommand.hiddenIn(design.textWithoutPasswords());
		String after = CheckCommand.hiddenIn(Design.of(language.validate(text)).orElseThrow().textWithoutPasswords());
		StringBuilder diff = new StringBuilder();
		for (List<TextLines.Line> hunk : TextLines.hunks(TextLines.compare(before, after), CONTEXT_LINES)) {
			diff.append("@@ line ").append(hunk.getFirst().number()).append('\n');
			hunk.forEach(line -> diff.append(switch (line.kind()) {
				case SAME -> ' ';
				case ADDED -> '+';
				case REMOVED -> '-';
			}).append(line.text().stripTrailing()).append('\n'));
		}
		return diff.toString();
	}

	/** The record's own form would print the design, which may have passwords written out. */
	@Override
	public String toString() {
		return adopted.stream().map(Drift.Item::id).toList() + " adopted, " + left + " left";
	}
}
