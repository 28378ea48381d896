package org.clusterwright.apply.offline;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.drift.FoundDesign;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.plan.ProcedureDocument;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.storage.FormattedNodes;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.EarlierVersion;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.StorageLayout;

/** Plans the change from one design to another without a cluster to ask. */
public final class OfflinePlanner {
	private static final Pattern STABLE_DISK = Pattern.compile("the disk for ([\\w-]+)");

	private OfflinePlanner() {
	}

	/** The steps that take a cluster built from one design to another. Neither design may have errors. */
	public static ChangeProcedure procedure(ClusterLanguage language, ParsedDesign earlier, ParsedDesign later)
			throws IOException {
		Design design = Design.of(later).orElseThrow();
		Design old = Design.despiteErrors(earlier)
				.orElseThrow(
				() -> new IOException("the earlier design cannot be read; run \"clusterwright validate\" on it"));
		ChangePlan plan = offline(old, design, false);
		Design back = !design.software().needsHigherVersion() ? old : Design.despiteErrors(language.validate(
				ClusterChanges.withVersion(earlier.text(), design.cluster().version().value() + 1))).orElseThrow();
		ChangePlan wayBack = plan.obstacles().isEmpty() ? offline(design, back, true) : plan;
		List<String> obstacles = new ArrayList<>();
		later.errorsBeyond(earlier).stream().map(FoundDesign::refusalOf).forEach(obstacles::add);
		obstacles.addAll(plan.obstacles());
		return new ChangeProcedure(new BundledChange(new EarlierVersion(back.parsed(), back.plan()),
				packing -> new ProcedureDocument(old, design, packing).of(plan, Optional.of(wayBack))),
				obstacles);
	}

	/** What apply would do to a healthy cluster, in a few sentences. Empty if errors keep that from being known. */
	static List<String> outlook(ParsedDesign earlier, ParsedDesign later) {
		Optional<Design> design = later.hasMistakes() ? Optional.empty() : Design.of(later);
		Optional<Design> old = design.flatMap(_ -> Design.despiteErrors(earlier));
		if (old.isEmpty() || old.get().nodeNames().isEmpty() || design.get().nodeNames().isEmpty()) {
			return List.of();
		}
		try {
			Draft.Inputs estimate = inputs(old.get(), design.get(), false).asEstimate();
			return sentences(ChangePlanner.plan(estimate, Optional.empty()).plan(), design.get().nodeNames()).stream()
					.map(sentence -> withDiskNames(sentence, design.get().cluster())).toList();
		} catch (IOException e) {
			throw new UncheckedIOException("a plan without nodes reads nothing", e);
		}
	}

	/** A plan calls a disk by its stable name, since a node may number it otherwise. The forms use the design's. */
	private static String withDiskNames(String sentence, EffectiveCluster cluster) {
		Map<String, String> names = new HashMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			StorageLayout layout = cluster.partitions().of(node);
			layout.disks().forEach(disk -> layout.stableName(disk)
					.ifPresent(stable -> names.put(stable.name().value(), "disk " + disk.name())));
		}
		return STABLE_DISK.matcher(sentence)
				.replaceAll(found -> Matcher.quoteReplacement(names.getOrDefault(found.group(1), found.group())));
	}

	private static List<String> sentences(ChangePlan plan, List<String> nodes) {
		if (!plan.obstacles().isEmpty()) {
			// The other nodes' reasons are mostly the same.
			return List.of("Apply refuses this change.", plan.obstacles().getFirst());
		}
		List<String> sentences = new ArrayList<>(List.of(plan.summary()));
		FormattedNodes.sentence(plan, nodes).ifPresent(sentences::add);
		if (!plan.irreversible().isEmpty()) {
			sentences.add(plan.undoSentence());
		}
		sentences.addAll(plan.notes());
		return sentences;
	}

	private static ChangePlan offline(Design old, Design design, boolean isRollback) throws IOException {
		return ChangePlanner.plan(inputs(old, design, isRollback), Optional.empty()).plan();
	}

	private static Draft.Inputs inputs(Design old, Design design, boolean isRollback) throws IOException {
		return new Draft.Inputs(design, Optional.of(old), OfflineState.of(old, design), SecretSource.NONE, true,
				isRollback);
	}
}
