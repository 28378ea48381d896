package org.clusterwright.core.imports.merge;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.merge.EditSearch.Step;
import org.clusterwright.core.imports.merge.Evidence.Subject;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Finding;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** The differences between a design and imported files, and the edit that takes some of them. Too slow for the UI thread. */
public final class DesignMerge {

	/**
	 * The result of taking some differences.
	 *
	 * @param text      the design afterwards; unchanged if the edit is rejected
	 * @param errors    those that the design did not have before
	 * @param passwords the known values of the secrets that the design gains
	 */
	public record Merged(EditResult edit, String text, List<Finding> errors, Map<String, String> passwords) {
	}

	private final ClusterLanguage language;
	private final ParsedDesign parsed;
	private final Cluster design;
	private final Map<String, String> passwords = new LinkedHashMap<>();
	private final Map<EObject, EObject> counterparts;
	private final Evidence evidence;
	private final List<Step> steps;
	private final boolean foreign;
	private final List<Difference> differences = new ArrayList<>();

	/**
	 * Compares; interrupting the thread ends this with a {@code CancellationException}.
	 *
	 * @throws RefusedEdit if the design has syntax errors or unresolved names
	 */
	public DesignMerge(ClusterLanguage language, String text, ImportedDesign found) {
		this.language = language;
		parsed = language.validate(text);
		if (!parsed.isWhole()) {
			throw new RefusedEdit(parsed.syntaxError().or(() -> parsed.findings().stream().filter(Finding::isError).findFirst())
					.map(f -> "Fix line " + f.place().line() + " of the design first: " + f.message() + ".").orElse("The design cannot be read."));
		}
		design = parsed.root().orElseThrow();
		Cluster imported = language.parse(found.text()).root().orElseThrow();
		separateSecrets(imported, found);
		PerNodeForms.align(imported, design);
		counterparts = Counterparts.of(imported, design);
		DesignFacts importedFacts = new DesignFacts(imported);
		evidence = new Evidence(found.files(), importedFacts, new DesignFacts(design));
		List<Node> nodes = Statements.all(imported, Node.class);
		foreign = nodes.size() > 1 && nodes.stream().noneMatch(counterparts::containsKey) && Statements.first(design, Node.class).isPresent();
		EditSearch search = new EditSearch(evidence, importedFacts, WorkingCopy.of(EcoreUtil.copy(design), design, counterparts));
		steps = search.run(ModelEdits.of(counterparts));
		steps.forEach(step -> differences.add(step.difference()));
		search.unresolved().values().stream().collect(Collectors.groupingBy(m -> m.file().fileName(), LinkedHashMap::new, Collectors.toList()))
				.forEach((name, left) -> differences.add(new Difference("Resolve by hand: " + name, left, List.of(), false)));
	}

	/** An imported secret must not pick up the password of an unrelated secret with the same name. */
	private void separateSecrets(Cluster imported, ImportedDesign found) {
		Set<String> taken = Secrets.usedIn(design).keySet();
		Map<String, String> same = sameSecrets(imported);
		UnaryOperator<String> rename = name -> same.containsKey(name) ? same.get(name) : !taken.contains(name) ? name : IntStream.iterate(2, i -> i + 1).mapToObj(i -> name + "_" + i)
				.filter(free -> !taken.contains(free) && !found.secrets().containsKey(free)).findFirst().orElseThrow();
		found.passwords().forEach((name, value) -> passwords.put(rename.apply(name), value));
		passwords.keySet().removeAll(taken);
		imported.eAllContents().forEachRemaining(element -> {
			if (element instanceof SecretValue secret) {
				secret.setSecret(rename.apply(secret.getSecret()));
			} else if (element instanceof Raw raw) {
				raw.setText(Secrets.PLACEHOLDER.matcher(raw.getText()).replaceAll(m -> Secrets.placeholder(rename.apply(m.group(1)))));
			}
		});
	}

	/** The design's secret for each imported one that stands in its place. */
	private Map<String, String> sameSecrets(Cluster imported) {
		Map<DesignFacts.Entry, String> own = new DesignFacts(design).values();
		Map<String, Set<String>> names = new HashMap<>();
		new DesignFacts(imported).values().forEach((entry, value) -> Secrets.namesIn(value)
				.forEach(name -> names.computeIfAbsent(name, n -> new HashSet<>()).addAll(Secrets.namesIn(own.getOrDefault(entry, "")))));
		return names.keySet().stream().filter(name -> names.get(name).size() == 1).collect(Collectors.toMap(name -> name, name -> names.get(name).iterator().next()));
	}

	/** The text that was compared, to which edits apply. */
	public String text() {
		return parsed.text();
	}

	public List<Difference> differences() {
		return List.copyOf(differences);
	}

	/** Whether the sources seem to describe another cluster: they name nodes, but none of the design's. */
	public boolean isForeign() {
		return foreign;
	}

	/** Files that were not compared, because they are specific to a node and belong to none of the design's nodes. */
	public List<FoundFile> unassigned() {
		return List.copyOf(evidence.unassigned());
	}

	/** Works out the edit, and checks that the edited text really resolves what was chosen. */
	public synchronized Merged take(Collection<Difference> chosen) {
		List<Step> taken = steps.stream().filter(step -> chosen.contains(step.difference())).toList();
		EditResult result = new ClusterEditor(language).editExactly(text(), model -> {
			WorkingCopy copy = WorkingCopy.of(model, design, counterparts);
			for (Step step : taken) {
				if (!step.edits().stream().allMatch(copy::apply)) {
					throw new RefusedEdit(dependent(step));
				}
			}
			return copy.affected();
		});
		return result instanceof EditResult.Edited edited ? verified(edited, taken) : unchanged(result);
	}

	private Merged verified(EditResult.Edited edit, List<Step> taken) {
		ParsedDesign after = language.validate(Replacement.apply(text(), edit.replacements()));
		if (!after.isWhole()) {
			return rejected("These changes would make the design invalid. Select fewer differences, or edit it by hand.");
		}
		Cluster merged = after.root().orElseThrow();
		Set<Subject> left = evidence.against(new DesignFacts(merged), format -> true).keySet();
		Map<String, String> gained = new LinkedHashMap<>(passwords);
		gained.keySet().retainAll(Secrets.usedIn(merged).keySet());
		return taken.stream().filter(step -> left.containsAll(step.resolved())).findFirst().map(step -> rejected(dependent(step)))
				.orElseGet(() -> new Merged(edit, after.text(), ClusterEditor.newErrors(parsed, after), gained));
	}

	private static String dependent(Step step) {
		return "\"" + step.difference().title() + "\" depends on a difference above it. Select both or neither.";
	}

	private Merged rejected(String reason) {
		return unchanged(new EditResult.Rejected(List.of(), reason));
	}

	private Merged unchanged(EditResult rejection) {
		return new Merged(rejection, text(), List.of(), Map.of());
	}
}
