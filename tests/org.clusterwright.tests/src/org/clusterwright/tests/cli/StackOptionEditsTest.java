package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The offline commands that edit or write a design, with --stack. LanguageServerTest has lsp, and ApplyOverSshTest has
 * drift and apply.
 */
class StackOptionEditsTest {
	private static final String DESIGN = """
			cluster shop {
			%s    network lan 192.0.2.0/24 on nic eno1 cluster
			    fence-device bmc per node agent fence_ipmilan { login admin  passwd secret bmc }
			    node one id 1 { nic eno1  bmc 192.0.2.101  method bmc { call bmc delay 5s } }
			    node two id 2 { nic eno1  bmc 192.0.2.102  method bmc { call bmc } }
			    quorum two-node
			}
			""";

	@TempDir
	Path directory;

	private String run(String line) {
		CommandLine run = CommandLine.run((line.replace("./", directory + "/") + " --stack el9").split(" "));
		assertEquals(0, run.exit(), line + "\n" + run.out() + run.err());
		return run.out();
	}

	private String read(String name) throws IOException {
		return Files.readString(directory.resolve(name));
	}

	@ParameterizedTest
	@ValueSource(strings = {"    stack debian12\n", "    stack el9\n", ""})
	void aDesignKeepsItsStackLine(String line) throws IOException {
		String text = DESIGN.formatted(line);
		Files.writeString(directory.resolve("a.cluster"), text.replace("    ", " "));
		run("format ./a.cluster");
		assertEquals(text, read("a.cluster"));
		run("format --check ./a.cluster");
		run("export ./a.cluster --format dir --node one -o ./out");
		assertEquals(text, read("out/one/a.cluster"));
	}

	@ParameterizedTest
	@ValueSource(strings = {"    stack debian12\n", ""})
	void aNewDesignGetsTheChosenStack(String line) throws IOException {
		Files.writeString(directory.resolve("a.cluster"), DESIGN.formatted(line));
		run("generate ./a.cluster -o ./root");
		for (String command : List.of("migrate ./a.cluster", "import ./root", "new nfs", "new --like ./a.cluster")) {
			run(command + " -o ./b.cluster");
			assertEquals(List.of("stack el9"), read("b.cluster").lines().map(String::strip)
					.filter(written -> written.startsWith("stack ")).toList(), command);
			Files.delete(directory.resolve("b.cluster"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = {"    stack debian12\n", ""})
	void aChangeSeesTheChosenStackAndCanSetAnother(String line) {
		String text = DESIGN.formatted(line);
		EditResult result = new ClusterEditor(Designs.LANGUAGE.on(StackName.EL9)).editExactly(text, design -> {
			assertEquals(StackName.EL9, Stacks.of(design).name());
			Parameters.set(design, "stack", "el10");
			return List.of();
		});
		String edited = Replacement.apply(text, assertInstanceOf(EditResult.Edited.class, result).replacements());
		assertTrue(edited.contains("stack el10"), edited);
	}
}
