package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Statement;

/** Typed views of the one list of statements that a block has. Every check calls these, so they are plain loops. */
public final class Statements {
	private Statements() {
	}

	public static <T extends Statement> List<T> all(Block block, Class<T> type) {
		List<T> found = new ArrayList<>();
		for (Statement statement : block.getStatements()) {
			if (type.isInstance(statement)) {
				found.add(type.cast(statement));
			}
		}
		return Collections.unmodifiableList(found);
	}

	public static <T extends Statement> Optional<T> first(Block block, Class<T> type) {
		for (Statement statement : block.getStatements()) {
			if (type.isInstance(statement)) {
				return Optional.of(type.cast(statement));
			}
		}
		return Optional.empty();
	}

	public static Optional<Section> section(Block block, String name) {
		for (Statement statement : block.getStatements()) {
			if (statement instanceof Section section && name.equals(section.getName())) {
				return Optional.of(section);
			}
		}
		return Optional.empty();
	}
}
