package org.clusterwright.dsl.ide.fixes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.text.WordList;

/** Opens a server's ports to the clients of its service. */
final class PortFixes {

	static final List<FixRule> RULES = List.of(FixRule.of(Code.SERVICE_PORT_CLOSED, PortFixes::open));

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
