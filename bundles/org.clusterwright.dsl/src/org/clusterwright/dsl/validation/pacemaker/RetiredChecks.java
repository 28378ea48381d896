package org.clusterwright.dsl.validation.pacemaker;

import java.util.Optional;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.RetiredWords;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** What an EL6 design says and no file of this stack can. */
@ForStack(family = StackFamily.PACEMAKER)
public class RetiredChecks extends DslChecks {
	@Check
	public void parameterHasAnEquivalent(Setting setting) {
		if (setting.getKey() != null && setting.eContainer() instanceof Block block) {
			ownAdvice(block, setting.getKey()).filter(advice -> catalog(block).spec(block, setting.getKey()).isEmpty())
					.ifPresent(advice -> report(Code.NO_EQUIVALENT, setting, Literals.SETTING__KEY, "'" + setting.getKey() + "'", advice));
		}
	}

	/** Once for all that has no advice of its own. */
	@Check
	public void sectionHasAnEquivalent(Section section) {
		if (section.getStatements().isEmpty() || section.getStatements().stream().anyMatch(s -> !(s instanceof Setting p && ownAdvice(section, p.getKey()).isPresent()))) {
			advice(section, "*").ifPresent(advice -> report(Code.NO_EQUIVALENT, section, Literals.NAMED__NAME, "The " + section.getName() + " section", advice));
		}
	}

	@Check
	public void optionHasAPlace(Option option) {
		EObject owner = option.eContainer();
		if (owner instanceof Cluster || owner instanceof Node || owner instanceof Heuristic) {
			report(Code.NO_EQUIVALENT, option, Literals.OPTION__KEY, "The option '" + option.getKey() + "'", "Use a 'configure cib' or 'configure corosync' block.");
		} else if (option.getKey() != null && owner instanceof Block block && Catalog.blockName(block).matches("service|vmservice|resource\\.(?!agent$).*")) {
			advice(block, RetiredWords.keyOf(option.getKey())).ifPresent(advice -> report(Code.NO_EQUIVALENT, option, Literals.OPTION__KEY, "'" + option.getKey() + "'", advice));
		}
	}

	@Check
	public void quorumNeedsNoDisk(Cluster cluster) {
		Settings.text(cluster, "quorum").filter(q -> q.value().equals("with-disk"))
				.ifPresent(q -> reportOrigin(Code.NO_EQUIVALENT, q.origin(), "'quorum with-disk'", "Only the nodes and a qdevice have votes."));
	}

	private Optional<String> ownAdvice(Block block, String key) {
		boolean inRetiredSection = block.eContainer() instanceof Section outer && advice(outer, "*").isPresent();
		return advice(block, key).filter(a -> !inRetiredSection && !advice(block, "*").equals(Optional.of(a)));
	}

	private Optional<String> advice(Block block, String key) {
		return catalog(block).retired(Catalog.blockName(block), key);
	}
}
