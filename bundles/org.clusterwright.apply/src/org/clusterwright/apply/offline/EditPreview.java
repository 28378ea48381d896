package org.clusterwright.apply.offline;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import org.clusterwright.core.editing.facts.Resizes;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Mac;

/** What an edit would mean for a cluster that runs the design as it was. Not for the UI thread. */
public final class EditPreview {
	private EditPreview() {
	}

	/** In sentences; none if it is not known. */
	public static List<String> of(ClusterLanguage language, String before, String after) {
		ParsedDesign later = language.validate(after);
		ParsedDesign complete = withMacs(language, later);
		List<String> sentences = new ArrayList<>(
				OfflinePlanner.outlook(withMacs(language, language.validate(before)), complete));
		if (!sentences.isEmpty() && complete != later) {
			sentences.add("Real nodes need the missing MAC addresses first.");
		}
		return sentences;
	}

	/** A new node's MAC addresses are entered later, and must not hide what the change takes. */
	private static ParsedDesign withMacs(ClusterLanguage language, ParsedDesign design) {
		return design.exportBlocker(List.of()).isPresent()
				&& new ClusterEditor(language)
				.edit(design.text(), EditPreview::fillInMacs) instanceof EditResult.Edited e
						? language.validate(Replacement.apply(design.text(), e.replacements())) : design;
	}

	/** Each NIC gets the same one in both designs. */
	private static void fillInMacs(Cluster cluster) {
		for (Node node : Statements.all(cluster, Node.class)) {
			Statements.all(node, Nic.class).stream().filter(nic -> nic.getMac() == null).forEach(nic -> nic.setMac(
					Mac.parse("02:00:" + HexFormat.ofDelimiter(":").formatHex(ByteBuffer.allocate(Integer.BYTES)
							.putInt((node.getName() + " " + nic.getName()).hashCode()).array()))));
		}
	}

	/**
	 * Empty unless the edit has changed the size of some storage. It is compared with the baseline against which the
	 * most is at stake, and never with the text before the edit, which no cluster need have had.
	 */
	public static Optional<String> ofResizing(ClusterLanguage language, Supplier<List<Baseline>> baselines,
			String before, String after) {
		Optional<EffectiveCluster> later = effective(language, after);
		return effective(language, before).flatMap(earlier -> later.map(now -> new Resizes(earlier, now)))
				.filter(resizes -> !resizes.isEmpty())
				.flatMap(resizes -> baselines.get().stream()
						.flatMap(baseline -> effective(language, baseline.text())
								.map(running -> Map.entry(baseline, resizes.against(running))).stream())
						.reduce((a, b) -> b.getValue().kind().compareTo(a.getValue().kind()) > 0 ? b : a))
				.map(worst -> "Compared with " + worst.getKey().name() + ", " + worst.getValue().sentence()
						+ effects(language, start(language, worst, before, later.orElseThrow()), worst.getValue(),
						after,
								later.orElseThrow()));
	}

	/** What apply is asked to start from. Where the text before the edit will do, earlier edits stay out of it. */
	private static String start(ClusterLanguage language, Map.Entry<Baseline, Resizes.Comparison> worst, String before,
			EffectiveCluster later) {
		return effective(language, before).map(earlier -> new Resizes(earlier, later).against(earlier).kind())
				.filter(worst.getValue().kind()::equals).isPresent() ? before : worst.getKey().text();
	}

	/**
	 * Whether none of some earlier designs has any of the storage that an edit of the text endangers. False once a
	 * design's storage has been renamed or removed, because it may then be there under another name.
	 */
	public static boolean isAllNew(ClusterLanguage language, List<AffectedSpace> affected, String text,
			List<String> earlier) {
		Set<String> untouched = new HashSet<>(effective(language, text).map(AffectedSpace::names).orElse(Set.of()));
		affected.forEach(space -> untouched.remove(space.name()));
		return earlier.stream().distinct().map(language::validate)
				.allMatch(design -> !design.hasSyntaxErrors() && design.root()
						.map(Stacks::effective).map(AffectedSpace::names).filter(untouched::containsAll).isPresent());
	}

	/**
	 * Whether no cluster that runs one of the earlier designs would lose data: for each of them, the affected storage
	 * is {@linkplain #isAllNew new}, or stays in its place and at least as large as it is there.
	 */
	public static boolean endangersNone(ClusterLanguage language, List<AffectedSpace> affected, String text,
			List<String> earlier) {
		return earlier.stream().distinct().allMatch(one -> isAllNew(language, affected, text, List.of(one))
				|| keepsAllOf(language.validate(one), affected));
	}

	private static boolean keepsAllOf(ParsedDesign earlier, List<AffectedSpace> affected) {
		Map<String, Long> sizes = earlier.root().filter(_ -> !earlier.hasSyntaxErrors()).map(Stacks::effective)
				.map(AffectedSpace::sizes).orElse(Map.of());
		return affected.stream().allMatch(
				space -> !space.isMoved() && sizes.getOrDefault(space.name(), Long.MAX_VALUE) <= space.after());
	}

	private static String effects(ClusterLanguage language, String start, Resizes.Comparison size, String after,
			EffectiveCluster later) {
		if (size.kind() == Resizes.Kind.NEW || size.kind() == Resizes.Kind.SAME) {
			return "";
		}
		List<String> effects = Stacks.resources(later).isEmpty()
				? List.of("Apply does not change storage on " + later.stack().name()
						+ ", and the step scripts do not resize it. Do that by hand.")
				: of(language, start, after);
		return " If the cluster runs that design: "
				+ (size.isDiskEnlarged() ? "Enlarge the disk itself on its nodes first. " : "")
				+ (effects.isEmpty() ? "What apply would do is not known while the design has errors."
						: String.join(" ", effects));
	}

	private static Optional<EffectiveCluster> effective(ClusterLanguage language, String text) {
		return language.parse(text).root().map(Stacks::effective);
	}
}
