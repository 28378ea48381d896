package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

import org.clusterwright.apply.nodes.BundleUpload;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.plan.BuildProbe;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Assumptions;

/** This machine's programs with an /etc, /var, /run and /sys of their own, and no network. It has a design's bundle. */
final class PrivateNode {
	private static final String ENTER = """
			for top in etc var run sys; do mount --bind "$HOME/$top" "/$top" || exit; done
			hostname "$1" && cd "$HOME/bundle" && PATH=$HOME/bin:$PATH exec sh -s < "$HOME/script"
			""";

	private final Path root;
	private final Design design;

	PrivateNode(Path root, Design design) throws IOException {
		this.root = root;
		this.design = design;
		Tool.require("unshare");
		Assumptions.assumeTrue(Tool.run(root, "unshare", "-rmnu", "true").exit() == 0, "needs user namespaces");
		Tool.run(root, "sh", "-ec", "mkdir -p bin etc var/tmp run sys; cp /etc/passwd /etc/group etc; "
				+ "cp \"$(command -v awk)\" bin").assertOk();
		if (design.cluster().stack().name().toString().startsWith("el")) {
			Files.createSymbolicLink(root.resolve("bin/sh"), Path.of("/bin/bash"));
		}
		Tool.run(root, Map.of(), BundleUpload.script(BundleExport.installers(design.parsed(), design.plan()).getFirst(),
				root + "/bundle"), "sh", "-e").assertOk();
	}

	Design design() {
		return design;
	}

	void write(String path, String text) throws IOException {
		Path file = Path.of(root + path);
		Files.createDirectories(file.getParent());
		Files.writeString(file, text);
	}

	/** For a program that needs a booted system. */
	void standIn(String program, String script) throws IOException {
		write("/bin/" + program, "#!/bin/sh\n" + script + "\n");
		assertTrue(root.resolve("bin/" + program).toFile().setExecutable(true));
	}

	/** In the bundle's directory, under the short host name that an installer sets. */
	Tool.Result run(String script) throws IOException {
		// As it arrives over SSH.
		write("/script", "main() {\n" + script + "\n}\nmain < /dev/null\n");
		return Tool.run(root, Map.of("HOME", root.toString()), "", "unshare", "-rmnu", "sh", "-c", ENTER, "sh",
				design.nodeNames().getFirst());
	}

	Tool.Result runStep(String id) throws IOException {
		return run("yes | " + BuildSteps.of(design.cluster()).find(id).orElseThrow().call());
	}

	/** The plan for new nodes that all answer as this one does. Fails if the questions change a file. */
	ChangePlan plan(Skip... skipped) throws IOException {
		String listing = "find /etc /var -mindepth 2 -printf '%p %s %T@\\n' | sort";
		String before = run(listing).output();
		String name = design.nodeNames().getFirst();
		Sections sections = new Sections();
		String output = run(sections.function() + BuildProbe.questions(design, name, Set.of(skipped)) + Sections.END)
				.output();
		assertEquals(before, run(listing).output());
		return BuildCoverageTest.build(design, sections.facts(name, output).orElseThrow());
	}
}
