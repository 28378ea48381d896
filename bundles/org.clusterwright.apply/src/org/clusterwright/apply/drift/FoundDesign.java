package org.clusterwright.apply.drift;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;

/** The design of a cluster as it was found: the user's, with every difference taken from the nodes. */
public final class FoundDesign {
	private static final Set<Code> SHUTTING_OUT = Set.of(Code.CLIENT_SHUT_OUT, Code.SSH_CLOSED);

	private FoundDesign() {
	}

	/**
	 * Gives a cluster without a history an earlier design, so that the first apply can be told and undone.
	 *
	 * @throws Refusal if the design has an error that the cluster does not have
	 */
	public static Draft.Inputs addedTo(Draft.Inputs inputs, ClusterLanguage language) throws IOException {
		ParsedDesign parsed = inputs.design().parsed();
		Predicate<Design> hasItsErrors = other -> parsed.errorsBeyond(other.parsed()).isEmpty();
		if (inputs.isRollback() || inputs.previous().filter(hasItsErrors).isPresent()) {
			return inputs;
		}
		Optional<Design> found = of(language, inputs);
		// For any other node that does not answer, the plan has the better reason to refuse.
		boolean isSurveyed = inputs.state().without().containsAll(inputs.state().unreachable().keySet());
		if (parsed.hasErrors() && isSurveyed && found.filter(hasItsErrors)
				.filter(same -> same.cluster().unmanaged().equals(inputs.design().cluster().unmanaged())).isEmpty()) {
			// The applied design knows best which error is new. The found one may lack what could not be adopted.
			Finding error = inputs.previous().or(() -> found).map(other -> parsed.errorsBeyond(other.parsed())).stream()
					.flatMap(List::stream).findFirst()
					.orElseGet(() -> parsed.findings().stream().filter(Finding::isError).findFirst().orElseThrow());
			throw new Refusal(RefusalCode.DESIGN, refusalOf(error));
		}
		return new Draft.Inputs(inputs.design(), inputs.previous().or(() -> found), inputs.state(), inputs.secrets(),
				false, false);
	}

	/** Why a change must not bring this error to a cluster. */
	public static String refusalOf(Finding error) {
		return "the design has an error that the cluster is not known to have; correct it first.\nLine "
				+ error.place().line() + ": " + error.message();
	}

	/**
	 * The design that was applied last, with as much as it can say of what has been changed by hand since.
	 *
	 * @param most if more items differ, the design stays as it is, since each takes a while
	 */
	public static Design withHandEdits(ClusterLanguage language, Design applied, ClusterState state, int most)
			throws IOException {
		Adopter adopter;
		try {
			adopter = new Adopter(language, new Draft.Inputs(applied, Optional.of(applied), state, SecretSource.NONE,
					false, false), true);
		} catch (Refusal refusal) {
			// The user's design has been corrected for the nodes, and this one has not.
			return applied;
		}
		List<Item> items = adopter.items().stream().filter(item -> partOf(item).isPresent()).toList();
		if (items.isEmpty() || items.size() > most) {
			return applied;
		}
		Optional<Design> found = Design.despiteErrors(language.validate(adopter.adopt(items).text()));
		return found.isPresent() ? found.get().on(state) : applied;
	}

	/**
	 * It does not manage the parts in which a difference could not be taken. Empty if its resources are among those,
	 * or if the nodes are not simply the design's cluster.
	 */
	private static Optional<Design> of(ClusterLanguage language, Draft.Inputs survey) throws IOException {
		Design design = survey.design();
		if (!survey.state().unreachable().isEmpty()) {
			return Optional.empty();
		}
		Adopter adopter;
		try {
			adopter = new Adopter(language, new Draft.Inputs(design, Optional.empty(), survey.state(),
					SecretSource.NONE, false, false), true);
		} catch (Refusal refusal) {
			// The plan says why.
			return Optional.empty();
		}
		if (!adopter.isComparable()) {
			return Optional.empty();
		}
		// The firewall that an earlier release made of the same design cannot be adopted. A narrower one brings no
		// danger, unless it shuts out somebody whom the design names.
		boolean mayBeNarrower = design.parsed().hasErrors() && design.parsed().findings().stream()
				.noneMatch(finding -> finding.isError() && SHUTTING_OUT.contains(finding.code()));
		List<Item> items = adopter.items().stream()
				.filter(item -> partOf(item).isPresent() && !(mayBeNarrower && adopter.onlyClosesPorts(item))).toList();
		Adoption adoption = adopter.adopt(items);
		Set<ManagedPart> parts = EnumSet.allOf(ManagedPart.class);
		parts.removeAll(design.cluster().unmanaged());
		boolean isWhole = !parts.removeAll(items.stream().filter(item -> !adoption.adopted().contains(item))
				.flatMap(item -> partOf(item).stream()).toList());
		if (isWhole && adoption.adopted().isEmpty()) {
			return Optional.of(design);
		} else if (parts.isEmpty() || design.manages(ManagedPart.RESOURCES) && !parts.contains(ManagedPart.RESOURCES)) {
			return Optional.empty();
		}
		Optional<Design> found = (isWhole ? Optional.of(adoption.text()) : managing(language, adoption.text(), parts))
				.map(language::validate).flatMap(Design::despiteErrors);
		return found.isPresent() ? Optional.of(found.get().on(survey.state())) : found;
	}

	/** Empty for what a rollback does not undo in any case, such as packages. */
	private static Optional<ManagedPart> partOf(Item item) {
		String[] id = item.id().split("[:@]");
		return Optional.ofNullable(switch (id[0]) {
			case "cib" -> ManagedPart.RESOURCES;
			case "file" -> ManagedFiles.partOf(id[1]);
			case RunningDrift.COROSYNC, "sbd" -> ManagedPart.COROSYNC;
			case "boot" -> ManagedPart.BOOT;
			case "timezone" -> ManagedPart.CLOCK;
			default -> null;
		});
	}

	private static Optional<String> managing(ClusterLanguage language, String text, Set<ManagedPart> parts) {
		EditResult result = new ClusterEditor(language).edit(text, root -> Parameters.set(root, ManagedPart.KEY,
				parts.stream().map(ManagedPart::word).map(Parameters::text).toList()));
		return result instanceof EditResult.Edited edited ? Optional.of(Replacement.apply(text, edited.replacements()))
				: Optional.empty();
	}
}
