package org.clusterwright.tests.virtual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;

/** The designs of these tests, and what is generated for them. */
final class VirtualDesigns {
	private VirtualDesigns() {
	}

	/** A design in testdata/virtual, with pairs of texts replaced. */
	static String design(String name, String... changes) {
		return changed(Designs.read("testdata/virtual/" + name + ".cluster"), changes);
	}

	static String changed(String design, String... changes) {
		String text = design;
		for (int i = 0; i < changes.length; i += 2) {
			assertTrue(text.contains(changes[i]), changes[i]);
			text = text.replace(changes[i], changes[i + 1]);
		}
		return text;
	}

	static NewDesign draft(String answers) {
		Map<String, String> given = new HashMap<>(
				Map.of("machines", "virtual", "template", "nfs", "stack", "debian12"));
		Stream.of(answers.split(" ")).map(word -> word.split("=", 2)).forEach(pair -> given.put(pair[0], pair[1]));
		return new NewDesign(given);
	}

	static NewDesignReview review(String answers) {
		return NewDesignReview.of(draft(answers), Designs.LANGUAGE, () -> false);
	}

	/** The codes of the errors and warnings. */
	static List<String> problems(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream().filter(f -> f.severity() != Severity.INFO)
				.map(f -> f.code().id()).toList();
	}

	static Plan plan(String design) {
		return (Plan) new Planner().plan(Designs.effective(design), List.of());
	}

	/** The text of a node's files whose paths match. */
	static String files(Plan plan, String node, String paths) {
		return plan.tree(node).orElseThrow().files().stream().filter(file -> file.path().text().matches(paths))
				.map(file -> file.content().text()).collect(Collectors.joining());
	}
}
