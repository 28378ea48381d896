package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** What the checks of the finished CIB and corosync.conf share: the graph, and finding the line at fault. */
public class ResultChecks extends DslChecks {
	ResourceGraph graph(Cluster design) {
		return CibTree.graph(effective(design));
	}

	/** Reports once at a place, even if many resources inherit what is written there. */
	void at(Code code, Origin origin, Object... args) {
		at(code, code.severity(), origin, args);
	}

	void at(Code code, Severity severity, Origin origin, Object... args) {
		EObject element = origin.element();
		EStructuralFeature feature = origin instanceof Origin.Set set ? set.feature()
				: element instanceof VmService ? Literals.VM_SERVICE__GUEST : Literals.NAMED__NAME;
		if (getContext().put(List.of(code, element, feature, String.valueOf(List.of(args))), true) == null) {
			reportValue(code, severity, Effective.set("", element, feature), element, args);
		}
	}

	/** Reports a danger that lies in starting a resource. While that is disabled, it is only a warning. */
	void unlessStopped(Code code, CibResource resource, Origin origin, Object... args) {
		if (resource.isDisabled()) {
			at(code, Severity.WARNING, origin, args);
		} else {
			at(code, Severity.ERROR, origin,
					Stream.concat(Stream.of(args), Stream.of(CibRepair.stop(resource))).toArray());
		}
	}

	/** As {@link #unlessStopped} if it is certain, and a warning otherwise. */
	void ifCertain(boolean isCertain, Code code, CibResource resource, Origin origin, Object... args) {
		if (isCertain) {
			unlessStopped(code, resource, origin, args);
		} else {
			at(code, Severity.WARNING, origin, args);
		}
	}

	/** Whether it comes from a {@code configure} block. */
	static boolean isConfigured(Origin origin) {
		return CibStatements.isWritten(origin);
	}

	/** Whether a resource's design has a {@code configure cib} block, which may have changed anything about it. */
	static boolean mayBeConfigured(CibResource resource) {
		return EcoreUtil.getRootContainer(resource.element().origin().element()) instanceof Cluster design
				&& CibStatements.isWritten(design);
	}

	/** The first that a {@code configure} block has, or else the first. */
	static Origin blame(List<Origin> origins) {
		return origins.stream().filter(ResultChecks::isConfigured).findFirst().orElse(origins.getFirst());
	}

	/** Where an attribute is set, or else where its element comes from. */
	static Origin origin(ConfigElement element, String attribute) {
		return element.attributes().containsKey(attribute) ? element.attributes().get(attribute).origin()
				: element.origin();
	}

	/** The {@code without} statement that removes one of these names. */
	static Optional<Origin> removal(Cluster design, ConfigFile file, Set<String> names) {
		return file.block(design).stream().flatMap(ResultChecks::entries)
				.filter(entry -> Vocabulary.WITHOUT.equals(entry.getKey()))
				.filter(entry -> entry.getValues().stream().map(Settings::text).anyMatch(names::contains)).findFirst()
				.map(entry -> new Origin.Set(entry, Literals.CONFIG_ENTRY__KEY));
	}

	private static Stream<ConfigEntry> entries(Block block) {
		return Statements.all(block, ConfigEntry.class).stream()
				.flatMap(entry -> Stream.concat(Stream.of(entry), entries(entry)));
	}
}
