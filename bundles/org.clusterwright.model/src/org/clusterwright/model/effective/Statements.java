package org.clusterwright.model.effective;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Statement;
import org.eclipse.emf.common.util.BasicEList;

/** Typed views of the one list of statements that a block has. Every check calls these, so they are plain loops. */
public final class Statements {
	private static final Object[] NONE = {};

	private Statements() {
	}

	public static <T extends Statement> List<T> all(Block block, Class<T> type) {
		List<T> found = null;
		for (Object statement : array(block)) {
			if (type.isInstance(statement)) {
				found = found == null ? new ArrayList<>() : found;
				found.add(type.cast(statement));
			}
		}
		return found == null ? Collections.emptyList() : Collections.unmodifiableList(found);
	}

	public static <T extends Statement> Optional<T> first(Block block, Class<T> type) {
		for (Object statement : array(block)) {
			if (type.isInstance(statement)) {
				return Optional.of(type.cast(statement));
			}
		}
		return Optional.empty();
	}

	public static Optional<Section> section(Block block, String name) {
		for (Object statement : array(block)) {
			if (statement instanceof Section section && name.equals(section.getName())) {
				return Optional.of(section);
			}
		}
		return Optional.empty();
	}

	/** The list's own array, which may end in nulls and must not be changed. EMF's iterator takes several times as long. */
	static Object[] array(Block block) {
		Object[] data = ((BasicEList<?>) block.getStatements()).data();
		return data == null ? NONE : data;
	}
}
