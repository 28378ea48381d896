package org.clusterwright.dsl.scoping;

import com.google.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.clusterwright.dsl.validation.ResourceElements;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.VolumeGroup;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.resource.Resource;
import org.eclipse.xtext.naming.QualifiedName;
import org.eclipse.xtext.resource.EObjectDescription;
import org.eclipse.xtext.resource.IEObjectDescription;
import org.eclipse.xtext.scoping.IScope;
import org.eclipse.xtext.scoping.impl.MapBasedScope;
import org.eclipse.xtext.util.IResourceScopeCache;

/**
 * A reference sees every element of its type in the same file, by name. A logical volume is seen by its own name where
 * that is unique, and always as {@code group/volume}.
 */
public class ClusterDslScopeProvider extends AbstractClusterDslScopeProvider {
	@Inject
	private IResourceScopeCache cache;

	@Override
	public IScope getScope(EObject context, EReference reference) {
		Resource resource = context.eResource();
		if (resource == null) {
			return IScope.NULLSCOPE;
		}
		EClass type = reference.getEReferenceType();
		return cache.get(type, resource, () -> scope(resource, type));
	}

	private static IScope scope(Resource resource, EClass type) {
		Map<String, List<EObject>> byName = new LinkedHashMap<>();
		for (EObject any : ResourceElements.of(resource)) {
			if (any instanceof Named element && any.eClass() == type && element.getName() != null) {
				add(byName, element, element.getName());
				if (element instanceof LogicalVolume && element.eContainer() instanceof VolumeGroup group) {
					add(byName, element, group.getName() + "/" + element.getName());
				}
			}
		}
		List<IEObjectDescription> descriptions = new ArrayList<>();
		byName.forEach((name, elements) -> {
			// An ambiguous short name of a volume means nothing; other duplicates are reported as such and mean the first.
			if (elements.size() == 1 || !(elements.get(0) instanceof LogicalVolume)) {
				descriptions.add(EObjectDescription.create(QualifiedName.create(name), elements.get(0)));
			}
		});
		return MapBasedScope.createScope(IScope.NULLSCOPE, descriptions);
	}

	private static void add(Map<String, List<EObject>> byName, Named element, String name) {
		byName.computeIfAbsent(name, k -> new ArrayList<>()).add(element);
	}
}
