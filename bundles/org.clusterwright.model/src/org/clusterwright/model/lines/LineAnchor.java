package org.clusterwright.model.lines;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;

/**
 * Where raw text goes among the lines of a generated file, as in {@code raw PATH at "after: [ipv4] > method=*"}.
 *
 * @param steps the lines that open the blocks around a line, and then that line; none for the file as a whole
 */
public record LineAnchor(Side side, List<String> steps) {
	static final String SEPARATOR = " > ";
	private static final String END_OF_FILE = "end of file";

	/** On which side of its line the text goes. */
	public enum Side {
		AFTER("after: "), BEFORE("before: "), END("end of: ");

		private final String prefix;

		Side(String prefix) {
			this.prefix = prefix;
		}
	}

	/** Empty for all other raw text, which the formats write themselves. */
	public static Optional<LineAnchor> of(Raw raw) {
		String anchor = raw.getAnchor();
		if (anchor == null || raw.getPath() == null || raw.getText() == null
				|| !(raw.eContainer() instanceof Cluster || raw.eContainer() instanceof Node)) {
			return Optional.empty();
		} else if (anchor.equals(END_OF_FILE)) {
			return Optional.of(new LineAnchor(Side.END, List.of()));
		}
		for (Side side : Side.values()) {
			if (anchor.startsWith(side.prefix)) {
				String[] steps = anchor.substring(side.prefix.length()).split(SEPARATOR, -1);
				return Optional.of(new LineAnchor(side, List.of(steps)));
			}
		}
		return Optional.empty();
	}

	public static boolean isOn(Raw raw) {
		return of(raw).isPresent();
	}

	/** The text as whole lines, without the line break after its opening quotes. */
	public static String lines(Raw raw) {
		String text = raw.getText().substring(raw.getText().startsWith("\n") ? 1 : 0);
		return text.endsWith("\n") ? text : text + "\n";
	}

	/** YAML means nothing without the keys above it. Generated files indent each level by two blanks. */
	public static String withYamlParents(Raw raw) {
		List<String> steps = of(raw).map(LineAnchor::steps).orElse(List.of());
		int indent = LineTree.indent(LineTree.firstSetting(raw.getText()));
		StringBuilder text = new StringBuilder();
		for (int level = 0; level < steps.size() && 2 * level < indent; level++) {
			text.append("  ".repeat(level)).append(steps.get(level).replace('*', '0')).append('\n');
		}
		return text + raw.getText();
	}

	@Override
	public String toString() {
		return steps.isEmpty() ? END_OF_FILE : side.prefix + String.join(SEPARATOR, steps);
	}
}
