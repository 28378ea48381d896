package org.clusterwright.dsl.validation.pacemaker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.HiddenValues;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Finds parameters that never reach the CIB, as when a timeout is set in an imported design that overrides it. */
@ForStack(family = StackFamily.PACEMAKER)
public class HiddenParameterChecks extends DslChecks {
	@Check
	public void parametersReachTheCib(Configure block) {
		if (!ConfigFile.of(block).equals(Optional.of(ConfigFile.CIB))) {
			return;
		}
		EffectiveCluster cluster = effective(block);
		ResourceGraph result = CibTree.graph(cluster);
		List<EObject> contradicted = HiddenValues.in(cluster).stream().filter(HiddenValue::isContradiction)
				.map(value -> value.hidden().origin().element()).toList();
		for (CibResource derived : new ResourceGraph(new CibView(CibTree.derived(cluster))).resources()) {
			result.resource(derived.id()).filter(actual -> !actual.isFenceDevice()).ifPresent(actual -> {
				Map<Setting, String> hidden = written(derived);
				hidden.keySet().removeAll(written(actual).keySet());
				contradicted.forEach(hidden::remove);
				hidden.forEach((setting, value) -> {
					if (values(actual).noneMatch(other -> other.value().equals(value) && other.isSet())) {
						report(Code.CONFIG_HIDES, setting, Literals.SETTING__VALUES, setting.getKey(), derived.id());
					}
				});
			});
		}
	}

	/** Flags are left out: an override may only spell one differently, or leave it to Pacemaker's default. */
	private static Map<Setting, String> written(CibResource resource) {
		Map<Setting, String> written = new LinkedHashMap<>();
		values(resource).filter(value -> value.isSet() && !value.value().matches("true|false")).forEach(value -> {
			if (value.origin().element() instanceof Setting setting) {
				written.put(setting, value.value());
			}
		});
		return written;
	}

	private static Stream<Effective<String>> values(CibResource resource) {
		return resource.element().children().stream()
				.filter(child -> child.tag().matches("instance_attributes|meta_attributes|operations"))
				.flatMap(ConfigElement::all)
				.flatMap(element -> Stream.of("value", "timeout", "interval").map(element.attributes()::get))
				.filter(Objects::nonNull);
	}
}
