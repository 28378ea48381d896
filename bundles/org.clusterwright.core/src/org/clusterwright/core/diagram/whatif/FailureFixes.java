package org.clusterwright.core.diagram.whatif;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.whatif.FailureSummary.Fix;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Wiring;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;

/**
 * Finds an edit that makes a design survive a failure, by trying it and predicting again. An edit that brings a new
 * error or warning, or makes another failure worse, is no fix.
 */
final class FailureFixes {
	/** Problems that decide a failure's outcome, and whose quick fixes need no facts about the hardware. */
	private static final Set<Code> CAUSES = Set.of(Code.FENCE_RACE, Code.TWO_NODE_LOST);

	private record Candidate(String title, String effect, Supplier<EditResult> edit) {
	}

	private record Trial(Fix fix, Map<List<Part>, Severity> outcomes) {
	}

	private final ClusterLanguage language;
	private final ParsedDesign design;
	private final Map<List<Part>, Severity> before;
	private final List<Part> singles;
	private final BooleanSupplier canceled;
	private final Map<String, Optional<Trial>> tried = new HashMap<>();

	FailureFixes(ClusterLanguage language, ParsedDesign design, Matrix matrix, BooleanSupplier canceled) {
		this.language = language;
		this.design = design;
		this.canceled = canceled;
		before = outcomes(matrix);
		singles = matrix.rows().stream().flatMap(row -> row.cases().stream()).map(List::getFirst).toList();
	}

	Optional<Fix> find(EffectiveCluster cluster, Matrix.Row row) {
		return Stream.of(quickFixes(), secondLinks(cluster, row), ping(cluster, row).stream()).flatMap(each -> each)
				.takeWhile(_ -> !canceled.getAsBoolean())
				.flatMap(candidate -> tried.computeIfAbsent(candidate.title(), _ -> attempt(candidate)).stream())
				.filter(trial -> row.cases().stream().allMatch(parts -> trial.outcomes().get(parts) == Severity.INFO))
				.map(Trial::fix).findFirst();
	}

	private Stream<Candidate> quickFixes() {
		return Stream.concat(design.findings().stream(), design.silenced().stream())
				.filter(finding -> CAUSES.contains(finding.code()))
				.flatMap(finding -> QuickFixes.of(design, finding).stream().limit(1)
						.map(fix -> candidate(finding.code(), fix)));
	}

	private Candidate candidate(Code cause, QuickFix fix) {
		Supplier<EditResult> edit = () -> new QuickFixes(language).edit(design.text(), fix);
		return cause == Code.FENCE_RACE
				? new Candidate(fix.title(), "If the nodes lose contact, this one fences the other first, and goes on "
						+ "running. If it fails itself, its services fail over that much later.", edit)
				: new Candidate("Turn on two-node quorum",
						"One node alone keeps quorum. If the nodes lose contact, fencing decides which goes on.", edit);
	}

	private Stream<Candidate> secondLinks(EffectiveCluster cluster, Matrix.Row row) {
		List<EffectiveNetwork> rings = Wiring.of(cluster).rings();
		if (rings.size() != 1 || row.cases().getFirst().getFirst().design() != rings.getFirst().design()) {
			return Stream.empty();
		}
		// On EL6, a design that turns the redundant ring off cannot have a second link.
		boolean isRingOff = Statements.section(cluster.design(), "totem").flatMap(totem -> Settings.text(totem, "rrp"))
				.filter(mode -> mode.value().equals("none")).isPresent();
		return cluster.networks().all().stream().map(EffectiveNetwork::design)
				.filter(network -> network != rings.getFirst().design())
				.map(network -> secondLink(network, isRingOff));
	}

	private Candidate secondLink(Network network, boolean isRingOff) {
		String title = "Add a second corosync link on " + network.getName();
		String effect = "The network " + network.getName() + " also carries corosync's traffic, so the nodes stay in "
				+ "contact if the first link fails." + (isRingOff ? " This turns on the redundant ring." : "");
		return new Candidate(title, effect, () -> new ClusterEditor(language).edit(design.text(),
				ElementPath.of(network), Network.class, found -> {
					found.getRoles().add(NetworkRole.RING1);
					if (isRingOff) {
						Parameters.set(Parameters.section((Cluster) found.eContainer(), "totem"), "rrp", "passive");
					}
				}));
	}

	/** Lets the services that a cut link leaves out of reach ping the gateway, whichever node they run on. */
	private Optional<Candidate> ping(EffectiveCluster cluster, Matrix.Row row) {
		Part part = row.cases().getFirst().getFirst();
		if (part.kind() != Part.Kind.NODE_NETWORK || !FailureAdvice.canPing(cluster)
				|| !(part.design() instanceof Network network)) {
			return Optional.empty();
		}
		List<ElementPath> services = singles.stream()
				.filter(cut -> cut.kind() == part.kind() && cut.design() == network)
				.flatMap(cut -> FailureAdvice.unreachable(cluster, cut).stream())
				.filter(service -> !service.isStated() && Settings.find(service.design(), "ping").isEmpty())
				.map(service -> ElementPath.of(service.design())).distinct().toList();
		Optional<String> gateway = Settings.text(network, "gateway").map(Effective::value);
		if (services.isEmpty() || gateway.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(new Candidate("Move services off a node that cannot ping the gateway " + gateway.get(),
				"Each node pings " + gateway.get() + ". If one gets no answer, its services move to a node that does.",
				() -> new ClusterEditor(language).edit(design.text(), edited -> {
					for (ElementPath service : services) {
						Parameters.set((Block) service.find(edited).orElseThrow(), "ping", gateway.get());
					}
				})));
	}

	private Optional<Trial> attempt(Candidate candidate) {
		if (!(candidate.edit().get() instanceof EditResult.Edited edit)) {
			return Optional.empty();
		}
		ParsedDesign edited = language.validate(Replacement.apply(design.text(), edit.replacements()));
		if (!problems(design).containsAll(problems(edited))) {
			return Optional.empty();
		}
		Map<List<Part>, Severity> after = outcomes(
				Matrix.singles(Stacks.effective(edited.root().orElseThrow()), canceled));
		boolean harms = before.entrySet().stream()
				.anyMatch(old -> after.getOrDefault(old.getKey(), Severity.ERROR).compareTo(old.getValue()) < 0);
		if (harms) {
			return Optional.empty();
		}
		int survived = Collections.frequency(after.values(), Severity.INFO);
		return Optional.of(new Trial(new Fix(candidate.title(), candidate.effect(), edit, survived), after));
	}

	private static List<Code> problems(ParsedDesign of) {
		return of.findings().stream().filter(finding -> finding.severity() != Severity.INFO).map(Finding::code)
				.toList();
	}

	private static Map<List<Part>, Severity> outcomes(Matrix matrix) {
		Map<List<Part>, Severity> outcomes = new HashMap<>();
		matrix.rows().forEach(row -> row.cases().forEach(parts -> outcomes.put(parts, FailureSummary.severity(row))));
		return outcomes;
	}
}
