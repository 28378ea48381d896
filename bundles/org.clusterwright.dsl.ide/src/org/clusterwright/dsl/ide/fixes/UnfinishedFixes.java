package org.clusterwright.dsl.ide.fixes;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.CibRule;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.ConfigReferences;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Completes or removes half of a thing. */
final class UnfinishedFixes {
	static final List<FixRule> RULES = List.of(
			FixRule.of(Code.GUEST_WITHOUT_SERVICE,
					problem -> problem.change(Guest.class, "Let the cluster run this guest", GuestServices::add)),
			FixRule.of(Code.DISK_UNUSED, problem -> problem.change(Disk.class, "Remove the disk",
			UnfinishedFixes::remove)),
			FixRule.of(Code.DRBD_UNUSED, problem -> problem.change(DrbdResource.class, "Remove the DRBD resource",
					UnfinishedFixes::remove)),
			FixRule.of(Code.DRBD_PROMOTED_APART, problem -> Stream.of(Service.class, VmService.class)
					.flatMap(kind -> problem.change(kind, "Promote them together",
							service -> Parameters.set(service, CibStatements.PROMOTE_TOGETHER, "yes")))),
			FixRule.also(Code.ATTRIBUTE_NEVER_SET, "rule", UnfinishedFixes::otherAttribute),
			FixRule.also(Code.ATTRIBUTE_NEVER_SET, "remove",
					problem -> problem.change(ConstraintStatement.class, "Remove this constraint", EcoreUtil::remove)));

	private UnfinishedFixes() {
	}

	/** With what single nodes say about it, and the constraints that name it. */
	private static void remove(Named element) {
		ConfigReferences references = new ConfigReferences(element);
		EObjects.all((Cluster) EcoreUtil.getRootContainer(element), Named.class)
				.filter(same -> same.eClass() == element.eClass() && Objects.equals(same.getName(), element.getName()))
				.toList().forEach(EcoreUtil::remove);
		references.removeOrphans();
	}

	private static Stream<Cure> otherAttribute(Problem problem) {
		return problem.values("meant").stream().flatMap(meant -> problem.change(CibRule.class,
				"Change to '" + meant + "'", rule -> rule.setText(rule.getText().replaceAll(
						"(?<![\\w.-])" + Pattern.quote(problem.values("name").getFirst()) + "(?![\\w.-])",
						Matcher.quoteReplacement(meant)))));
	}
}
