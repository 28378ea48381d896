package org.clusterwright.apply.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.text.WordList;

/** Says what a design leaves alone, and refuses a change that it cannot make without those parts. */
record ScopeCheck(Draft draft) {
	/** A new node can keep its own. */
	private static final List<ManagedPart> OPTIONAL = List.of(ManagedPart.HOSTS, ManagedPart.FIREWALL,
			ManagedPart.CLOCK);

	/** Before any step is planned. */
	void check() {
		Design design = draft.design();
		if (design.managesAll()) {
			return;
		}
		draft.note("The design manages only " + words(design::manages) + ". The rest is neither compared nor changed.");
		String needed = words(part -> !design.manages(part) && !OPTIONAL.contains(part));
		if (!draft.newNodes().isEmpty() && !needed.isEmpty()) {
			draft.refuse(RefusalCode.UNSUPPORTED,
					WordList.of(draft.newNodes()) + " is in no cluster. To set up a node, the design must also "
					+ "manage " + needed + ". Add those to its line 'manages', or join the node by hand.");
		}
		draft.previous().filter(old -> old != design).ifPresent(old -> {
			String edited = words(part -> !design.manages(part) && !texts(old, part).equals(texts(design, part)));
			if (!edited.isEmpty() && draft.state().knowsDesign()) {
				draft.note("The design describes " + edited + " differently than the last one, and that stays as it is "
						+ "on the nodes. To change it there, add it to the line 'manages'.");
			}
		});
	}

	private static List<String> texts(Design design, ManagedPart part) {
		return design.generated().trees().stream().flatMap(tree -> tree.files().stream())
				.filter(file -> !(file instanceof NativeFile.Step) && ManagedFiles.partOf(file) == part)
				.map(file -> file.content().text()).toList();
	}

	/** Once the steps are known. A rollback goes to the earlier design, and changes only what that manages. */
	void noteWhatCannotBeUndone() {
		if (draft.isBuild() || draft.isOffline() || draft.isRollback() || draft.stepCount() == 0) {
			return;
		}
		Optional<Design> previous = draft.previous();
		String kept = words(part -> isChanged(part) && previous.filter(old -> !old.manages(part)).isPresent());
		if (previous.isEmpty()) {
			draft.note("No design says what the nodes have now, so a rollback cannot come back to it. To have one, "
					+ "import the cluster first and keep that file.");
		} else if (!kept.isEmpty()) {
			draft.lastStep().irreversible("the change to " + kept + ", which the history's last design does not "
					+ "manage (the old files are backed up below /var/lib/clusterwright)");
		}
	}

	/** A danger does not hold up a rollback, which may be somebody's way out. */
	void warnOfReturningDangers() {
		if (!draft.isRollback() || draft.previous().isEmpty()) {
			return;
		}
		for (Finding error : draft.design().parsed().errorsBeyond(draft.previous().get().parsed())) {
			draft.warn("That design has an error, which has been corrected since: " + error.message() + "."
					+ (error.code() != Code.SECRET_READABLE ? "" : " Unless it states a mode, the file stays closed. "
							+ "If that keeps its server out, state the right owner, and apply."));
		}
	}

	private boolean isChanged(ManagedPart part) {
		return draft.design().manages(part) && (part == ManagedPart.BOOT ? changesBoot()
				: draft.allFiles().stream().anyMatch(file -> ManagedFiles.partOf(file.path()) == part));
	}

	private boolean changesBoot() {
		return draft.members().stream().anyMatch(node -> draft.design().bootServices(node).stream().anyMatch(
				unit -> draft.node(node).startsAtBoot(unit.name()).equals(Optional.of(!unit.on().value()))));
	}

	private static String words(Predicate<ManagedPart> wanted) {
		List<String> words = Stream.of(ManagedPart.values()).filter(wanted).map(ManagedPart::word).toList();
		return words.isEmpty() ? "" : WordList.of(words);
	}
}
