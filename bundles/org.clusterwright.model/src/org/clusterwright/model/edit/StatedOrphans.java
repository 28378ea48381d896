package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.cib.Mistakes;
import org.clusterwright.model.cib.NameUse;
import org.clusterwright.model.cib.StatedConstraint;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibTerm;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Takes out of the statements in Pacemaker's words what is about a resource or node that is gone. */
final class StatedOrphans {
	private StatedOrphans() {
	}

	/** Removes the groups and clones that have lost their last member, and returns their heads. */
	static List<String> removeEmpty(Block block) {
		List<String> removed = new ArrayList<>();
		for (ResourceStatement resource : Statements.all(block, ResourceStatement.class)) {
			removed.addAll(removeEmpty(resource));
			if (resource.getKind().matches("group|clone|promotable|master")
					&& Statements.first(resource, ResourceStatement.class).isEmpty()) {
				removed.add(CibStatements.title(resource));
				EcoreUtil.remove(resource);
			}
		}
		return removed;
	}

	/** Returns what has gone with it. A rule stays, because it may be about other nodes too. */
	static Optional<String> remove(NameUse use) {
		if (!(use.owner() instanceof TextValue value) || !(EcoreUtil.getRootContainer(value) instanceof Cluster)) {
			return Optional.empty();
		}
		if (value.eContainer() instanceof CibTerm term) {
			return Optional.of(remove(use, term, (ConstraintStatement) term.eContainer()));
		}
		if (value.eContainer().eContainer() instanceof CibClause level && level.getKind().equals("fencing-level")) {
			// Without one of its devices, a level would report success for a node that still has power.
			EcoreUtil.remove(level);
			return Optional.of("a fencing level with " + use.name());
		}
		String rest = (value.getText().substring(0, use.start()) + value.getText()
				.substring(use.start() + use.name().length()).replaceFirst("^([:=][^\\s;]*+)?[\\s,;]*+", ""))
				.replaceFirst("[\\s,;]++$", "");
		// With an empty list, Pacemaker would ask the device which nodes it can fence.
		if (use.isNode() && !rest.isEmpty()) {
			value.setText(rest);
		}
		return Optional.empty();
	}

	private static String remove(NameUse use, CibTerm term, ConstraintStatement constraint) {
		String title = CibStatements.title(constraint);
		boolean hadSeveral = constraint.getTerms().size() > 1;
		term.getNames().remove(use.owner());
		if (term.getNames().isEmpty()) {
			constraint.getTerms().remove(term);
			constraint.getTerms().stream().limit(1).forEach(first -> first.setLink(null));
		}
		boolean tiesNothing = constraint.getKind().matches("order|colocation") && constraint.getTerms().size() == 1
				&& (constraint.getTerms().getFirst().getNames().size() < 2
						|| hadSeveral && !constraint.getTerms().getFirst().isPlainSet());
		if (tiesNothing || StatedConstraint.of(constraint, CibStyle.PLAIN, new Mistakes()).isEmpty()) {
			EcoreUtil.remove(constraint);
			return title;
		}
		return use.name() + " in " + title;
	}
}
