package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.dsl.validation.pacemaker.ConfigureChecks;
import org.clusterwright.model.cib.Mistakes;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/**
 * A {@code configure} block changes what the statements generate. After one slip in a statement, much of the block
 * refers to things that are not there. Those findings are left out while the slip has an error of its own.
 */
final class ConfigureConsequences {
	/** With these, a statement generates something other than what was meant. */
	private static final Set<Code> CAUSES = Set.of(Code.SYNTAX, Code.UNKNOWN_RESOURCE_TYPE, Code.RESOURCE_INCOMPLETE,
			Code.UNRESOLVED_REFERENCE, Code.CIB_IMPOSSIBLE, Code.BAD_VALUE);
	private static final Set<Code> OF_THE_BLOCK = Set.of(Code.CONFIG_INVALID, Code.CONFIG_NOT_GENERATED);
	private static final Set<Code> OF_OVERRIDES = Set.of(Code.CONFIG_UNSAFE, Code.FENCE_OPTION_UNSAFE,
			Code.CONFIG_INVALID, Code.COROSYNC_REFUSES);
	private static final Set<Code> OF_THE_RESULT = EnumSet.range(Code.STORAGE_UNTIED, Code.NOT_PROMOTABLE);

	private ConfigureConsequences() {
	}

	static List<Finding> drop(List<Finding> findings, ParsedDesign design) {
		return onceForEachOverride(dropOfBlock(onceForEachStatement(findings, design), design));
	}

	/** The checks of fencing and quorum say more than that an override contradicts the design. */
	private static List<Finding> onceForEachOverride(List<Finding> findings) {
		Set<Integer> told = new HashSet<>();
		findings.stream().filter(finding -> finding.isError() && OF_OVERRIDES.contains(finding.code()))
				.forEach(finding -> told.add(finding.place().offset()));
		return told.isEmpty() ? findings : findings.stream().filter(finding -> finding.code()
				!= Code.OVERRIDE_CONTRADICTS || !told.contains(finding.place().offset())).toList();
	}

	/** A resource or constraint that cannot be read as it was meant gets its first error, and no advice. */
	private static List<Finding> onceForEachStatement(List<Finding> findings, ParsedDesign design) {
		Map<EObject, Finding> first = new HashMap<>();
		// A mistake inside a statement is the cause of what its head then lacks.
		findings.stream().filter(finding -> finding.code() == Code.CONFIG_INVALID || finding.code() == Code.SYNTAX)
				.sorted(Comparator.comparing(ConfigureConsequences::lacksAPart)
				.thenComparing(f -> f.code() != Code.SYNTAX).thenComparingInt(f -> f.place().offset()))
				.forEach(finding -> statement(finding, design).ifPresent(at -> first.putIfAbsent(at, finding)));
		return first.isEmpty() ? findings : findings.stream().filter(finding -> !OF_THE_RESULT.contains(finding.code())
				&& statement(finding, design).map(first::get).orElse(finding) == finding).toList();
	}

	private static boolean lacksAPart(Finding finding) {
		return finding.args().getLast().startsWith(ConfigureChecks.LACKS);
	}

	private static Optional<EObject> statement(Finding finding, ParsedDesign design) {
		return ElementsInText.leaf(design, finding.place().offset()).map(NodeModelUtils::findActualSemanticObjectFor)
				.map(Mistakes::statement).filter(CibPart.class::isInstance);
	}

	private static List<Finding> dropOfBlock(List<Finding> findings, ParsedDesign design) {
		if (findings.stream().noneMatch(finding -> OF_THE_BLOCK.contains(finding.code()))) {
			return findings;
		}
		if (findings.stream().anyMatch(finding -> finding.isError() && CAUSES.contains(finding.code()))) {
			return findings.stream().filter(finding -> !OF_THE_BLOCK.contains(finding.code())
					&& !OF_THE_RESULT.contains(finding.code())).toList();
		}
		List<Finding> kept = new ArrayList<>(findings);
		findings.stream().filter(ConfigureConsequences::lacksItsAgent).forEach(cause -> {
			INode leaf = NodeModelUtils.findLeafNodeAtOffset(NodeModelUtils.getNode(design.root().orElseThrow()),
					cause.place().offset());
			INode entry = NodeModelUtils.getNode(leaf == null ? null
					: EcoreUtil2.getContainerOfType(leaf.getSemanticElement(), ConfigEntry.class));
			if (entry != null) {
				kept.removeIf(other -> other != cause && OF_THE_BLOCK.contains(other.code())
						&& other.place().offset() > entry.getOffset() && other.place().offset() < entry.getEndOffset());
			}
		});
		return kept;
	}

	/** What is inside such a block was meant to change a resource that has another name. */
	private static boolean lacksItsAgent(Finding finding) {
		return finding.code() == Code.CONFIG_INVALID && finding.args().size() > 1
				&& finding.args().get(1).startsWith(ConfigureChecks.LACKS + "agent");
	}
}
