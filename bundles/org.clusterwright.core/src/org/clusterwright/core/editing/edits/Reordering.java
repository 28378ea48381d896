package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Optional;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Statement;
import org.eclipse.emf.common.util.EList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Changes the author's order of elements of a kind; what stands between them stays where it is. */
public final class Reordering {
	private Reordering() {
	}

	/** The sibling of the kind before (-1) or after (1) an element. */
	public static Optional<EObject> neighbour(EObject element, int step) {
		List<EObject> siblings = siblings(element).stream().filter(e -> e.eClass() == element.eClass()).toList();
		int index = siblings.indexOf(element) + step;
		return index >= 0 && index < siblings.size() ? Optional.of(siblings.get(index)) : Optional.empty();
	}

	/** Moves an element one place up (-1) or down (1) among its siblings of the kind. */
	public static void step(EObject element, int step) {
		neighbour(element, step).ifPresent(n -> {
			EList<EObject> all = siblings(element);
			move(element, all, all.indexOf(n));
		});
	}

	/** Puts an element right before or behind another of the same parent. */
	public static void beside(EObject element, EObject other, boolean before) {
		EList<EObject> all = siblings(element);
		if (element == other || !all.contains(other)) {
			return;
		}
		int from = all.indexOf(element);
		int to = all.indexOf(other) + (before ? 0 : 1);
		move(element, all, from < to ? to - 1 : to);
	}

	private static void move(EObject element, EList<EObject> all, int to) {
		if (element instanceof Partition && element.eContainer() instanceof Block disk) {
			PartitionNumbers numbers = PartitionNumbers.of(element);
			PartitionSizes sizes = new PartitionSizes(disk);
			all.move(to, element);
			numbers.settle();
			sizes.settle();
		} else {
			all.move(to, element);
		}
	}

	/** Puts a statement into another block, as its last. */
	public static void into(Statement statement, Block parent) {
		if (EcoreUtil.isAncestor(statement, parent)) {
			throw new RefusedEdit("An element cannot be moved into itself.");
		}
		if (statement instanceof ResourceStatement resource) {
			CibResourceEdits.moveInto(resource, parent);
			return;
		}
		EcoreUtil.remove(statement);
		parent.getStatements().add(statement);
	}

	@SuppressWarnings("unchecked")
	private static EList<EObject> siblings(EObject element) {
		return (EList<EObject>) element.eContainer().eGet(element.eContainingFeature());
	}
}
