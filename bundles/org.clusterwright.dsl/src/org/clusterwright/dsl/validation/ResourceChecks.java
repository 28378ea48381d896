package org.clusterwright.dsl.validation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.ResourceAgents;
import org.clusterwright.model.catalog.ResourceAgents.ResourceAgent;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.NodeFiles;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Services;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;

/** Resources of rgmanager, defined and started, against the list of its agents. */
public class ResourceChecks extends DslChecks {
	private ResourceAgents agents(EObject element) {
		return catalog(element).resourceAgents();
	}

	@Check
	public void typeIsKnown(ResourceDefinition definition) {
		if (definition.getType() != null && agents(definition).of(definition.getType()).isEmpty()) {
			report(Code.UNKNOWN_RESOURCE_TYPE, definition, DesignPackage.Literals.RESOURCE_DEFINITION__TYPE, Arg.of("type", definition.getType()), String.join(", ", agents(definition).types()) + Wording.didYouMean(definition.getType(), agents(definition).types()));
		}
	}

	@Check
	public void typeIsKnown(ServiceResource resource) {
		if (resource.getType() != null && agents(resource).of(resource.getType()).isEmpty()) {
			report(Code.UNKNOWN_RESOURCE_TYPE, resource, DesignPackage.Literals.SERVICE_RESOURCE__TYPE, Arg.of("type", resource.getType()), String.join(", ", agents(resource).types()) + Wording.didYouMean(resource.getType(), agents(resource).types()));
		}
	}

	@Check
	public void resourcesAreComplete(Cluster cluster) {
		Services services = effective(cluster).withoutStated().services();
		services.shared().forEach(r -> complete(services, r));
		Set<String> defined = Statements.all(cluster, ResourceDefinition.class).stream().map(d -> d.getType() + " " + d.getName()).collect(Collectors.toSet());
		for (EffectiveService service : services.all()) {
			Set<String> started = new HashSet<>();
			service.resources().forEach(r -> tree(services, r, defined, started));
		}
	}

	private void tree(Services services, EffectiveResource resource, Set<String> defined, Set<String> started) {
		String called = resource.type() + " " + resource.name().value();
		if (!started.add(called)) {
			report(Code.RESOURCE_TWICE, resource.design(), DesignPackage.Literals.NAMED__NAME, resource.type(), resource.name().value());
		}
		if (!resource.isReference()) {
			complete(services, resource);
		} else if (defined.contains(called) && resource.design() instanceof ServiceResource r) {
			for (Setting setting : Statements.all(r, Setting.class)) {
				if (setting.getKey() != null && !agents(r).isEverywhere(setting.getKey()) && catalog(r).retired(Catalog.blockName(r), setting.getKey()).isEmpty()) {
					report(Code.RESOURCE_PARAMETER, setting, DesignPackage.Literals.SETTING__KEY, resource.type(), resource.name().value(), setting.getKey());
				}
			}
		}
		resource.children().forEach(c -> tree(services, c, defined, started));
	}

	/** rgmanager leaves out what its agents do not allow, with all that it holds, and says so in the log only. */
	@Check
	public void resourcesAreNotLeftOut(Cluster cluster) {
		Services services = effective(cluster).withoutStated().services();
		Map<String, EffectiveService> single = new HashMap<>();
		Set<String> started = new HashSet<>();
		for (EffectiveService service : services.all()) {
			service.resources().forEach(r -> allowed("service", r));
			for (EffectiveResource resource : service.all()) {
				started.add(resource.text());
				EffectiveService other = agents(resource.design()).isSingle(resource.type()) ? single.putIfAbsent(resource.text(), service) : null;
				if (other != null && other != service) {
					report(Code.RESOURCE_SINGLE, resource.design(), DesignPackage.Literals.NAMED__NAME, resource.text(), other.name().value());
				}
			}
		}
		NodeFiles files = effective(cluster).files();
		for (ResourceDefinition definition : Statements.all(cluster, ResourceDefinition.class)) {
			if (agents(definition).of(String.valueOf(definition.getType())).isPresent() && !started.contains(definition.getType() + " " + definition.getName()) && !files.isMentioned(definition.getName())) {
				report(Code.RESOURCE_UNUSED, definition, DesignPackage.Literals.NAMED__NAME, definition.getType() + " " + definition.getName());
			}
		}
	}

	private void allowed(String parent, EffectiveResource resource) {
		if (agents(resource.design()).isForbidden(parent, resource.type())) {
			report(Code.RESOURCE_NOT_HERE, resource.design(), DesignPackage.Literals.SERVICE_RESOURCE__TYPE, resource.type(), parent);
		}
		resource.children().forEach(c -> allowed(resource.type(), c));
	}

	@Check
	public void resourcesOfOneTypeDiffer(Cluster cluster) {
		Services services = effective(cluster).withoutStated().services();
		Map<List<String>, EffectiveResource> seen = new HashMap<>();
		for (EffectiveResource resource : services.defined()) {
			if (!agents(resource.design()).isSingle(resource.type())) {
				collides(seen, resource, "name", resource.name().value(), resource.design(), DesignPackage.Literals.NAMED__NAME);
			}
			for (String key : agents(resource.design()).unique(resource.type())) {
				resource.parameter(key).ifPresent(p -> {
					Origin.Set set = p.value().origin() instanceof Origin.Set s ? s : new Origin.Set(resource.design(), DesignPackage.Literals.NAMED__NAME);
					collides(seen, resource, key, p.value().value(), set.element(), set.feature());
				});
			}
		}
	}

	private void collides(Map<List<String>, EffectiveResource> seen, EffectiveResource resource, String key, String value, EObject place, EStructuralFeature feature) {
		EffectiveResource other = seen.putIfAbsent(List.of(resource.type(), key, value), resource);
		if (other != null && other.design() != resource.design() && !(other.text().equals(resource.text()) && !key.equals("name"))) {
			report(Code.RESOURCE_COLLISION, place, feature, other.text(), resource.text(), key, value);
		}
	}

	private void complete(Services services, EffectiveResource resource) {
		Optional<ResourceAgent> agent = agents(resource.design()).of(resource.type());
		// A primitive is checked under its agent's own names.
		if (agent.isEmpty() || resource.design() instanceof ResourceStatement) {
			return;
		}
		Set<String> there = resource.parameters().stream().map(Parameter::key).map(k -> k.replace('_', '-')).collect(Collectors.toSet());
		List<String> missing = agent.get().required().stream().filter(r -> !there.contains(r)).toList();
		if (missing.isEmpty()) {
			return;
		}
		if (resource.type().equals("clusterfs") && effective(resource.design()).volumes().gfs2(resource.name().value()).isEmpty() && missing.contains("device")) {
			report(Code.UNKNOWN_FILE_SYSTEM, resource.design(), DesignPackage.Literals.NAMED__NAME, resource.name().value());
		} else {
			report(Code.RESOURCE_INCOMPLETE, resource.design(), DesignPackage.Literals.NAMED__NAME, resource.type(), resource.name().value(), String.join(", ", missing));
		}
	}
}
