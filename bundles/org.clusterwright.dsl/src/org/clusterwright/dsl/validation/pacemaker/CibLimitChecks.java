package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.fencing.FencingLevel;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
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
	public void levelsAreInRange(Cluster design) {
		List<ConfigElement> levels = graph(design).cib().section("fencing-topology");
		for (ConfigElement element : levels) {
			FencingLevel level = new FencingLevel(element.attributes());
			if (level.index() == 0 && element.value("index").isPresent() && isConfigured(origin(element, "index"))) {
				int last = levels.stream().map(other -> new FencingLevel(other.attributes()))
						.filter(other -> other.key().equals(level.key())).mapToInt(FencingLevel::index).max().orElse(0);
				at(Code.FENCE_LEVEL_IGNORED, origin(element, "index"), element.id(), element.value("index").get(),
						FixArg.of("meant", List.of(Math.min(last + 1, 9))));
			}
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
