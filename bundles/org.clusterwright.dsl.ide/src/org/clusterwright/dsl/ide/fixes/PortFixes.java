package org.clusterwright.dsl.ide.fixes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.ResourceDefinition;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.ConfigReferences;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Lets the clients of a service reach its server's ports. */
final class PortFixes {

	static final List<FixRule> RULES = Stream.concat(ClientFixes.RULES.stream(), Stream.of(
			FixRule.of(Code.SERVICE_PORT_CLOSED, PortFixes::open),
			FixRule.of(Code.PORT_STAYS_BLOCKED, problem -> removeBlocks(problem, List.of(problem.arg("block")))),
			FixRule.of(Code.PORTBLOCK_BROKEN, problem -> removeBlocks(problem, problem.values("blocks"))))).toList();

	private PortFixes() {
	}

	private static Stream<Cure> open(Problem problem) {
		Map<String, List<String>> ports = new LinkedHashMap<>();
		for (String key : List.of("tcp-ports", "udp-ports")) {
			if (!problem.values(key).isEmpty()) {
				ports.put(key, problem.values(key));
			}
		}
		if (ports.isEmpty()) {
			return Stream.empty();
		}
		String title = "Open " + WordList.of(ports.values().stream().flatMap(List::stream).distinct().toList())
				+ " to the service's clients";
		// The problem may stand at a definition that several services start.
		for (Service service : Statements.all(problem.cluster(), Service.class)) {
			if (problem.values("service").contains(service.getName())) {
				return problem.change(service, title, same -> ports.forEach(
						(key, numbers) -> Parameters.set(same, key, numbers.stream().map(Parameters::text).toList())));
			}
		}
		return problem.change(ResourceStatement.class, title, resource -> addSetup(resource, ports));
	}

	/** What a block starts after itself takes its place. */
	private static Stream<Cure> removeBlocks(Problem problem, List<String> ids) {
		return problem.change(problem.cluster(), "Remove " + WordList.of(ids), design -> {
			ResourceGraph graph = Stacks.resources(Stacks.effective(design)).orElseThrow();
			List<EObject> blocks = ids.stream().flatMap(id -> graph.resource(id).stream())
					.map(block -> block.element().origin().element()).toList();
			ConfigReferences references = new ConfigReferences(design);
			for (EObject block : blocks) {
				if (block instanceof ResourceDefinition definition) {
					EObjects.all(design, ServiceResource.class)
							.filter(start -> definition.getName().equals(start.getName())
									&& definition.getType().equals(start.getType()))
							.toList().forEach(PortFixes::unwrap);
				}
				unwrap(block);
			}
			references.removeOrphans();
		});
	}

	private static void unwrap(EObject resource) {
		if (resource instanceof ServiceResource start && start.eContainer() instanceof Block parent) {
			parent.getStatements().addAll(parent.getStatements().indexOf(start),
					Statements.all(start, ServiceResource.class));
		}
		EcoreUtil.remove(resource);
	}

	private static void addSetup(ResourceStatement resource, Map<String, List<String>> ports) {
		CibClause setup = DesignFactory.eINSTANCE.createCibClause();
		setup.setKind(SetupClause.WORD);
		ports.forEach((key, numbers) -> {
			CibPair pair = DesignFactory.eINSTANCE.createCibPair();
			pair.setKey(key);
			pair.getValues().add(Parameters.text(String.join(",", numbers)));
			setup.getPairs().add(pair);
		});
		resource.getStatements().add(setup);
	}
}
