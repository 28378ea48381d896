package org.clusterwright.core.output.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.lines.LineTree;
import org.clusterwright.model.secrets.RawSecrets;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Spelling;

/** Checks anchored raw text against the generated files, which the language's own rules cannot see. */
public final class PlacedLineChecks {
	private static final int SUGGESTIONS = 3;

	private PlacedLineChecks() {
	}

	/** For a design without errors. */
	public static List<Finding> in(ParsedDesign design) {
		Cluster root = design.root().orElseThrow();
		List<Raw> texts = new ArrayList<>(PlacedLines.of(root));
		Statements.all(root, Node.class).forEach(node -> texts.addAll(PlacedLines.of(node)));
		if (texts.isEmpty()) {
			return List.of();
		}
		Plan plan = (Plan) new Planner().plan(Stacks.effective(root), List.of());
		return texts.stream().flatMap(raw -> check(raw, plan, design.text()).stream()).toList();
	}

	private static Optional<Finding> check(Raw raw, Plan plan, String design) {
		List<NativeFile> all = plan.trees().stream()
				.filter(tree -> raw.eContainer() instanceof Cluster || raw.eContainer() == tree.node().design())
				.flatMap(tree -> tree.files().stream()).toList();
		List<NativeFile> files = all.stream()
				.filter(file -> file.path().text().equals(raw.getPath()) && PlacedLines.fitInto(file)).toList();
		Place place = ElementsInText.place(raw, design).orElse(Place.START);
		if (files.isEmpty()) {
			Stream<String> paths = all.stream().filter(PlacedLines::fitInto).map(file -> file.path().text());
			return Optional.of(new Finding(Code.RAW_WRITTEN_NOWHERE, Severity.WARNING, place,
					List.of(raw.getPath(), nearest(raw.getPath(), paths), "Check the path and the node")));
		}
		if (RawSecrets.isReadWithoutRoot(raw.getPath()) && hasPassword(raw)) {
			return Optional.of(new Finding(Code.BAD_VALUE, Severity.ERROR, place, List.of("raw", "a line seems to hold "
					+ "a password, so only root could read this file; put it into a file of your own, with an owner "
					+ "and a mode")));
		}
		for (NativeFile file : files) {
			if (file.content().spans().stream().noneMatch(span -> span.origin().equals(RawFragments.origin(raw)))) {
				String text = PlacedLines.without(file).content().text();
				LineTree tree = new LineTree(text);
				Stream<String> anchors = IntStream.rangeClosed(0, (int) text.lines().count())
						.mapToObj(position -> "\"" + tree.anchors(position, raw.getText()).getFirst() + "\"");
				return Optional.of(new Finding(Code.RAW_ANCHOR, Severity.ERROR, place,
						List.of(raw.getAnchor(), nearest(raw.getAnchor(), anchors))));
			}
		}
		return Optional.empty();
	}

	private static boolean hasPassword(Raw raw) {
		return raw.getText().contains(Secrets.MARK) || Passwords.literalIn(
				new TracedWriter().put(RawFragments.origin(raw), raw.getText()).finish(), NativeSyntax.PLAIN);
	}

	private static String nearest(String written, Stream<String> choices) {
		Map<String, Integer> distances = new TreeMap<>();
		choices.forEach(choice -> distances.put(choice, Spelling.distance(written, choice)));
		return distances.keySet().stream().sorted(Comparator.comparing(distances::get)).limit(SUGGESTIONS)
				.collect(Collectors.joining(", "));
	}
}
