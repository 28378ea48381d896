package org.clusterwright.core.imports.merge;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.edit.PerNodeServices;
import org.clusterwright.model.effective.NodePattern;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.EcoreUtil2;

/** The import cannot know whether the existing design writes things once "per node" or for each node separately. This bridges the two styles. */
final class PerNodeForms {

	private static final Pattern VARIABLE = Pattern.compile("\\{(?:short|node|id|name)}");

	private PerNodeForms() {
	}

	/** Rewrites the imported model without changing what it means. */
	static void align(Cluster imported, Cluster design) {
		Set<String> perNode = Statements.all(design, Service.class).stream().filter(Service::isPerNode).map(Service::getName).collect(Collectors.toSet());
		PerNodeServices.split(Stacks.effective(imported),
				Statements.all(imported, Service.class).stream().filter(s -> s.isPerNode() && !perNode.contains(s.getName())).toList());
		// A new node needs the short name that gives its fence device the right name.
		for (FenceCall call : EcoreUtil2.getAllContentsOfType(imported, FenceCall.class)) {
			Node node = EcoreUtil2.getContainerOfType(call, Node.class);
			template(call.getDevice(), design).flatMap(t -> match(t, call.getDevice())).filter(m -> m.groupCount() > 0 && node.getShortName() == null)
					.map(m -> m.group(1)).filter(name -> !name.equals(node.getName())).ifPresent(node::setShortName);
		}
	}

	/** The design's per-node device of which an imported device is one instance. */
	static Optional<FenceDevice> template(FenceDevice imported, Cluster design) {
		return Statements.all(design, FenceDevice.class).stream()
				.filter(own -> own.isPerNode() && Objects.equals(own.getAgent(), imported.getAgent()) && match(own, imported).isPresent()).findFirst();
	}

	private static Optional<Matcher> match(FenceDevice template, FenceDevice instance) {
		String pattern = Objects.requireNonNullElse(template.getPattern(), NodePattern.usual(template.getName()));
		String regex = VARIABLE.matcher(Pattern.quote(pattern)).replaceAll(v -> v.group().equals("{short}") ? "\\\\E(.+)\\\\Q" : "\\\\E.+\\\\Q");
		return Optional.of(Pattern.compile(regex).matcher(instance.getName())).filter(Matcher::matches);
	}
}
