package org.clusterwright.apply.review;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.apply.drift.FoundDesign;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.run.Journal.Recorded;
import org.clusterwright.apply.run.PlanRun;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Review;
import org.clusterwright.apply.step.Review.Undone;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.Protection;
import org.clusterwright.model.text.WordList;

/** Adds to a plan what it changes, in the design's words, and whose work it undoes. */
public final class Reviewer {
	private static final int MOST_ADOPTED = 20;
	private static final String BUILD = "build the cluster on ";
	private static final Pattern VALUES = Pattern.compile(" (\\(not set\\)|\\S+)" + OutlineDifference.ARROW + ".*");
	/** How the labels of a part's statements begin. */
	private static final Map<ManagedPart, String> STATEMENTS = Map.of(ManagedPart.NETWORK, "network|bond|NIC|address",
			ManagedPart.HOSTS, "host", ManagedPart.STORAGE, "disk|drbd|volume group|RAID array",
			ManagedPart.FIREWALL, "firewall", ManagedPart.CLOCK, "ntp|timezone");

	private final ClusterLanguage language;
	private final Shells shells;
	private final Proposal proposal;
	private final Design design;

	private Reviewer(ClusterLanguage language, Shells shells, Proposal proposal) {
		this.language = language;
		this.shells = shells;
		this.proposal = proposal;
		design = proposal.design();
	}

	/** It may read the journal from the nodes. */
	public static Proposal review(ClusterLanguage language, Shells shells, Proposal proposal) throws IOException {
		return proposal.withReview(new Reviewer(language, shells, proposal).review());
	}

	/** What two designs differ in, with the old and the new values, and without passwords. */
	public static List<String> changes(Design old, Design next) {
		return Change.texts(between(old, next));
	}

	private static List<Change> between(Design old, Design next) {
		return old == next ? List.of()
				: OutlineDifference.between(DesignOutline.of(old, next), DesignOutline.of(next, old));
	}

	private Review review() throws IOException {
		Optional<Design> previous = proposal.inputs().previous();
		if (proposal.plan().steps().isEmpty()) {
			return review(previous.map(old -> changes(old, design)).orElse(List.of()), List.of());
		}
		Draft draft = new Draft(proposal.inputs());
		if (draft.isBuild()) {
			return review(List.of(BUILD + WordList.of(design.nodeNames())), List.of());
		}
		List<Change> edits = previous.map(old -> between(old, design)).orElse(List.of());
		Optional<JournalEntry> last = proposal.state().lastEntry();
		List<Recorded> journal = last.filter(entry -> !edits.isEmpty() || !entry.isComplete()).isEmpty() ? List.of()
				: Journal.recent(shells, draft.members());
		HandEdits handEdits = new HandEdits(draft, last);
		// An apply to a cluster that it has not built begins by recording the design that it has found.
		boolean isFirst = proposal.state().appliedDesign().isEmpty();
		// At a site, the nodes have a design from their bundles before the build begins.
		boolean isBuilding = unfinished(journal).stream().anyMatch(recorded -> isFirst
				|| recorded.entry().changes().stream().anyMatch(change -> change.startsWith(BUILD)));
		List<Undone> undone = new ArrayList<>(handEdits.undone(applied(journal), isBuilding));
		undone.addAll(LaterApplies.undone(language, journal, design, edits, this::isOwn));
		ChangedPasswords passwords = new ChangedPasswords(draft);
		undone.addAll(passwords.undone(shells, last.filter(this::isOwn).isPresent(), !edits.isEmpty()));
		List<String> changes = new ArrayList<>(
				isFirst ? firstChanges(edits, handEdits) : laterChanges(edits, handEdits));
		changes.addAll(passwords.changes());
		return review(changes, undone);
	}

	/** The previous design is the user's with the cluster adopted, and has overrides where it lacks better words. */
	private List<String> firstChanges(List<Change> edits, HandEdits handEdits) {
		List<Change> plain = edits.stream().filter(edit -> !edit.newPath().getFirst().equals("configure cib")).toList();
		return joined(plain.stream().filter(edit -> !edit.newPath().equals(List.of(ManagedPart.KEY))).toList(),
				handEdits.beyond(proposal.inputs().previous().filter(_ -> plain.size() == edits.size())));
	}

	/**
	 * Adopting the hand edits gives the design's own edits the cluster's old values, and leaves out those that it has
	 * already. For a hand edit itself, its words are taken only if they have the same values as the file's.
	 */
	private List<String> laterChanges(List<Change> edits, HandEdits handEdits) throws IOException {
		Optional<Design> previous = proposal.inputs().previous();
		List<String> putBack = handEdits.beyond(previous);
		if (previous.isEmpty() || !handEdits.exist(previous.get())) {
			return joined(edits, putBack);
		}
		Design found = FoundDesign.withHandEdits(language, previous.get(), proposal.state(), MOST_ADOPTED);
		return joined(between(found, design).stream().filter(change -> change.coversAny(edits)
				|| putBack.stream().anyMatch(text -> hasSameValues(change.text(), text))).toList(), putBack);
	}

	private List<String> joined(List<Change> inDesign, List<String> inFiles) {
		return Stream.concat(inDesign.stream().map(this::text), inFiles.stream()
				.filter(text -> inDesign.stream().noneMatch(change -> hasSameValues(change.text(), text)))).distinct()
				.toList();
	}

	private static boolean hasSameValues(String one, String other) {
		Matcher values = VALUES.matcher(one.replace(OutlineDifference.DEFAULT, ""));
		return values.find() && other.endsWith(values.group());
	}

	/** An edit of what the design only describes reaches the nodes at most through a part that it manages. */
	private String text(Change edit) {
		String path = String.join("/", edit.newPath());
		return edit.text() + design.cluster().unmanaged().stream()
				.filter(part -> path.matches("(?i)(node [^/]*/)?(" + STATEMENTS.getOrDefault(part, "/") + ")([ /].*)?"))
				.map(part -> " (the design does not manage " + part.word() + ")").findFirst().orElse("");
	}

	private Review review(List<String> changes, List<Undone> undone) {
		return new Review(changes, undone, isProtected(undone), proposal.rollback() > 0);
	}

	/** Neither an old copy nor an old entry of the history lifts a protection that has come since. */
	private boolean isProtected(List<Undone> undone) {
		Optional<Design> previous = proposal.inputs().previous();
		boolean wasProtected = previous.map(old -> old.cluster().isProtected()).orElse(true);
		if (proposal.rollback() > 0) {
			return wasProtected;
		}
		if (design.cluster().isProtected() || !wasProtected || undone.isEmpty() || previous.isEmpty()) {
			return design.cluster().isProtected();
		}
		List<String> lifting = Change.texts(between(previous.get(), design).stream()
				.filter(edit -> edit.newPath().equals(List.of(Protection.KEY))).toList());
		return undone.stream().filter(work -> work.kind() == Undone.Kind.APPLY || work.kind() == Undone.Kind.OLD_COPY)
				.anyMatch(work -> !Collections.disjoint(work.changes(), lifting));
	}

	/** The designs that the nodes may have something of. Before the first apply, the previous one is only a guess. */
	private List<Design> applied(List<Recorded> journal) throws IOException {
		List<Design> designs = new ArrayList<>();
		if (proposal.state().appliedDesign().isPresent()) {
			proposal.inputs().previous().ifPresent(designs::add);
		}
		for (Recorded unfinished : unfinished(journal)) {
			Optional<Design> begun = design.isStoredAs(unfinished.design()) ? Optional.of(design)
					: Design.despiteErrors(language.validate(unfinished.design()));
			if (begun.isPresent()) {
				designs.add(begun.get().on(proposal.state()));
			}
		}
		return designs;
	}

	/** The entries since the last one that was completed. */
	private static List<Recorded> unfinished(List<Recorded> journal) {
		return journal.reversed().stream().takeWhile(recorded -> !recorded.entry().isComplete()).toList();
	}

	/** Colleagues may share an account, but then they have different copies of the design. */
	private boolean isOwn(JournalEntry entry) {
		return entry.who().equals(PlanRun.who()) && (entry.designFile().isEmpty() || proposal.designFile().isEmpty()
				|| entry.designFile().equals(proposal.designFile()));
	}
}
