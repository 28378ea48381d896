package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.GuidedEdit;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.text.CibValues;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.eclipse.emf.ecore.EObject;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What Add Resource writes, with only the required values typed in, starts, passes its monitors and stops under the
 * real agent, with the server as Debian packages it. The agent is called as Pacemaker would, by the generated CIB.
 */
@StartsPrograms
class AddedResourceRunsTest {
	private static final String DESIGN = Designs.cluster("stack debian12\nnode node1 id 1\nservice s { }\n");

	@TempDir
	Path folder;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			IPaddr2            | ip=192.0.2.50
			Filesystem         | device=tmpfs directory=/srv/data fstype=tmpfs
			nginx              |
			apache             |
			mysql              |
			pgsql              |
			redis              |
			symlink            | link=/srv/current target=/srv/data
			ethmonitor         | interface=eth0
			ocf:pacemaker:ping | host_list=192.0.2.11
			""")
	void onItsOwn(String agent, String required) {
		Map<String, String> typed = new HashMap<>(Map.of(Entries.TYPE, agent));
		Stream.ofNullable(required).flatMap(pairs -> Stream.of(pairs.split(" "))).map(pair -> pair.split("="))
				.forEach(pair -> typed.put(pair[0], pair[1]));
		run(added("add-resourcestatement", typed, false));
	}

	@ParameterizedTest
	@ValueSource(strings = {"pgsql", "ocf:heartbeat:pgsql"})
	void inAService(String type) {
		run(added("add-serviceresource", Map.of(Entries.TYPE, type), true));
	}

	private static CibResource added(String id, Map<String, String> typed, boolean inService) {
		GuidedEdit edit = GuidedEdit.of(Designs.LANGUAGE, DESIGN, Map.of(), (design, decisions) -> {
			Optional<EObject> row = inService ? Optional.of(design.getStatements().getLast()) : Optional.empty();
			WholeThingsTest.item(id).apply(design, row, new Entries(typed, decisions));
		});
		assertInstanceOf(EditResult.Edited.class, edit.result(), edit.result()::toString);
		assertEquals(List.of(), edit.errors());
		return CibTree.graph(Designs.effective(edit.text())).resources().stream().filter(CibResource::isPrimitive)
				.findFirst().orElseThrow();
	}

	private void run(CibResource resource) {
		String[] agent = resource.agent().split(":");
		Path program = Tool.file(Path.of("/usr/lib/ocf/resource.d", agent[1], agent[2]));
		Path unpacked = Designs.root().resolve(".build/oracles").toAbsolutePath();
		Tool.file(unpacked.resolve("etc/nginx/nginx.conf"));
		assumeTrue(Tool.run(folder, "unshare", "--mount", "--net", "true").exit() == 0, "needs root");
		assumeTrue(Tool.run(folder, "grep", "-q", "^12", "/etc/debian_version").exit() == 0, "needs Debian 12");
		StringBuilder script = new StringBuilder("export OCF_RESOURCE_INSTANCE=" + resource.id() + "\n");
		resource.parameters().forEach((name, value) -> script
				.append("export OCF_RESKEY_%s='%s'\n".formatted(name, value.value())));
		for (String action : List.of("start", "monitor", "stop")) {
			// Pacemaker runs a role's monitor only in a promotable clone.
			List<ConfigElement> operations = resource.element().all().filter(part -> part.tag().equals("op")
					&& part.value("name").orElseThrow().equals(action) && part.value("role").isEmpty()).toList();
			assertEquals(1, operations.size(), action);
			ConfigElement operation = operations.getFirst();
			assertEquals(List.of(), operation.children(), "a plain operation has no check level");
			script.append("export OCF_RESKEY_CRM_meta_timeout=%d OCF_RESKEY_CRM_meta_interval=%d\n"
					.formatted(millis(operation, "timeout"), millis(operation, "interval")));
			script.append(program + " " + action + " < /dev/null\n");
		}
		script.append(program + " monitor < /dev/null || echo \"The probe returns $?.\"\n");
		String output = Tool.run(folder, Map.of(), script.toString(), "unshare", "--mount", "--net", "--ipc", "--uts",
				"--pid", "--fork", "--kill-child", "sh", Tool.ownOracle("fresh-node.sh").toAbsolutePath().toString(),
				agent[2], unpacked.toString(), folder.toString()).assertOk().output();
		assertTrue(output.contains("The probe returns 7."), output);
	}

	private static long millis(ConfigElement operation, String name) {
		return operation.value(name).flatMap(CibValues::timeout).orElseThrow();
	}
}
