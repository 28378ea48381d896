package org.clusterwright.core.diagram;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.editing.constraints.ConstraintRow;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.Stacks;

/**
 * Which parts of the CIB a box of the constraints diagram stands for. Its element does not tell: one statement can
 * generate many parts, and one tag can merge many statements. So each line of its tooltip carries an ID.
 */
public final class ConstraintBoxes {
	private ConstraintBoxes() {
	}

	static String tip(String sentence, ConfigElement constraint) {
		return sentence + " [" + constraint.id() + "]";
	}

	public static List<ConstraintRow> constraints(Box box, EffectiveCluster cluster) {
		return !box.isTag() ? List.of() : ConstraintRow.all(cluster).stream()
				.filter(row -> box.tip().stream().anyMatch(line -> line.endsWith(tip("", row.element())))).toList();
	}

	/** The ID by which a constraint names the box's resource: that of its clone or bundle, if it is in one. */
	public static Optional<String> resource(Box box, EffectiveCluster cluster) {
		return Stacks.resources(cluster).stream().flatMap(graph -> graph.resources().stream())
				.filter(each -> !box.isTag() && box.element().equals(Optional.of(each.element().origin().element()))
						&& box.label().getFirst().equals(ConstraintCard.cut(each.id())))
				.findFirst().map(each -> each.top().isGroup() ? each.id() : each.top().id());
	}
}
