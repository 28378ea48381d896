package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.lines.LineAnchor;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/**
 * Keeps added lines in their place when an edit renames what their anchor or their file's path names. The same word may
 * mean something else there, so it is replaced only if the lines have lost their place, and find it again that way.
 */
final class FollowingAnchors {
	private static final List<List<EAttribute>> WAYS = List.of(List.of(Literals.RAW__ANCHOR),
			List.of(Literals.RAW__PATH), List.of(Literals.RAW__ANCHOR, Literals.RAW__PATH));

	private record Word(EObject owner, EAttribute attribute, String text) {
	}

	private final ClusterLanguage language;
	private final String text;
	private final Cluster root;
	private final List<Word> words = new ArrayList<>();

	/** Call it before the edit of {@code root}, which is a parse of {@code text}. */
	FollowingAnchors(ClusterLanguage language, String text, Cluster root) {
		this.language = language;
		this.text = text;
		this.root = root;
		if (!placed(root).isEmpty()) {
			EcoreUtil2.eAllContents(root).forEach(this::remember);
		}
	}

	private void remember(EObject element) {
		for (EAttribute attribute : element.eClass().getEAllAttributes()) {
			if (!(element instanceof Raw) && element.eGet(attribute) instanceof String word && !word.isBlank()) {
				words.add(new Word(element, attribute, word));
			}
		}
	}

	private static List<Raw> placed(Cluster design) {
		return EcoreUtil2.getAllContentsOfType(design, Raw.class).stream().filter(LineAnchor::isOn).toList();
	}

	/** The replacements that make the edit, and those that let the anchors follow it. */
	List<Replacement> addedTo(List<Replacement> edits) {
		Map<String, String> renamed = new LinkedHashMap<>();
		for (Word word : words) {
			if (word.owner().eGet(word.attribute()) instanceof String now && !now.equals(word.text())) {
				renamed.put(word.text(), now);
			}
		}
		List<Raw> texts = renamed.isEmpty() ? List.of() : placed(root);
		if (texts.stream().allMatch(raw -> renames(raw, WAYS.getLast(), renamed, edits).isEmpty())) {
			return edits;
		}
		List<Replacement> all = new ArrayList<>(edits);
		Set<Integer> lost = lost(edits);
		for (List<EAttribute> way : WAYS) {
			List<Replacement> trial = new ArrayList<>(all);
			lost.forEach(index -> trial.addAll(renames(texts.get(index), way, renamed, edits)));
			// A new word may hold a quote, and an anchor that cannot be read is not reported as lost.
			if (trial.size() > all.size() && !language.parse(Replacement.apply(text, trial)).hasSyntaxErrors()) {
				Set<Integer> found = new HashSet<>(lost);
				found.removeAll(lost(trial));
				found.forEach(index -> all.addAll(renames(texts.get(index), way, renamed, edits)));
				lost.removeAll(found);
			}
		}
		all.sort(Comparator.comparingInt(Replacement::offset));
		return all;
	}

	/** None where the edit itself rewrites the words. */
	private List<Replacement> renames(Raw raw, List<EAttribute> attributes, Map<String, String> renamed,
			List<Replacement> edits) {
		Pattern old = Pattern.compile(renamed.keySet().stream().sorted(Comparator.comparing(String::length).reversed())
				.map(Pattern::quote).collect(Collectors.joining("|", "(?<!\\p{Alnum})(?:", ")(?!\\p{Alnum})")));
		List<Replacement> found = new ArrayList<>();
		for (EAttribute attribute : attributes) {
			for (INode node : NodeModelUtils.findNodesForFeature(raw, attribute)) {
				if (edits.stream().noneMatch(edit -> edit.offset() < node.getEndOffset()
						&& edit.offset() + edit.length() > node.getOffset())) {
					old.matcher(text).region(node.getOffset(), node.getEndOffset()).results().forEach(word -> found
							.add(new Replacement(word.start(), word.group().length(), renamed.get(word.group()))));
				}
			}
		}
		return found;
	}

	/** The positions, among all added lines, of those that are written nowhere after the replacements. */
	private Set<Integer> lost(List<Replacement> edits) {
		ParsedDesign after = language.validate(Replacement.apply(text, edits));
		List<Raw> texts = after.root().map(FollowingAnchors::placed).orElse(List.of());
		Set<Integer> lost = new HashSet<>();
		for (Finding finding : after.findings()) {
			if (finding.code() == Code.RAW_ANCHOR || finding.code() == Code.RAW_WRITTEN_NOWHERE) {
				for (int i = 0; i < texts.size(); i++) {
					if (Regions.of(texts.get(i)).filter(region -> region.holds(finding.place().offset())).isPresent()) {
						lost.add(i);
					}
				}
			}
		}
		return lost;
	}
}
