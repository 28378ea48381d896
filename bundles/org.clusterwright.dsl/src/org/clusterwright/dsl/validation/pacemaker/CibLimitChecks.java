package org.clusterwright.dsl.validation.pacemaker;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.xtext.validation.Check;
import org.clusterwright.model.text.PosixPattern;

/** What is too much to follow in the finished CIB. */
@ForStack(family = StackFamily.PACEMAKER)
public class CibLimitChecks extends ResultChecks {
	@Check
	public void patternsCanBeRead(Cluster design) {
		patterns(design, "constraints", "rsc-pattern");
		patterns(design, "fencing-topology", "target-pattern");
	}

	private void patterns(Cluster design, String section, String attribute) {
		for (ConfigElement element : graph(design).cib().section(section)) {
			element.value(attribute).filter(pattern -> PosixPattern.of(pattern).isEmpty())
					.ifPresent(_ -> at(Code.PATTERN_NOT_READ, origin(element, attribute), element.id()));
		}
	}

	@Check
	public void servicesAreWhole(Cluster design) {
		EffectiveCluster cluster = effective(design);
		for (EffectiveService service : cluster.services().all()) {
			if (service.isStated() && service.inStartOrder().size() > CibTree.MOST_TIED) {
				at(Code.TOO_MANY_TIED, service.name().origin(), service.name().value(), CibTree.MOST_TIED);
			}
		}
	}
}
