package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.NativeEdit.Offer;
import org.clusterwright.core.editing.nativeedit.NativeEdit.OfferKind;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Proposal;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.core.editing.nativeedit.TypedLine.Holder;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.lines.PlacedLines;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.lines.LineTree;

/**
 * An edit of a file that keeps added lines. The format is asked about its own lines, and whether statements can say the
 * new ones. All others become raw text that is anchored where they were typed.
 */
final class LineEdit {
	/** These say only that a format has chosen the wrong form for a line. */
	private static final Set<Code> ABOUT_THE_FORM = Set.of(Code.UNKNOWN_PARAMETER, Code.RAW_NOT_RULES,
			Code.RAW_NOT_XML);

	private final ClusterLanguage language;
	private final EditableDesign design;
	private final EditableDesign unplaced;
	private final String node;
	private final NativeFile file;
	private final String typed;
	private final List<TypedLine> lines;
	/** What the checks had against the designs that were tried. */
	private final List<Finding> errors = new ArrayList<>();

	LineEdit(ClusterLanguage language, EditableDesign design, String node, NativeFile file, String typed) {
		this.language = language;
		this.design = design;
		this.node = node;
		this.file = file;
		this.typed = typed;
		unplaced = design.withoutPlacedLines(errors::add);
		lines = TypedLine.of(file, typed);
	}

	NativeEdit answer() {
		String added = TypedLine.text(lines, Holder.UNDECIDED);
		boolean isLocal = LineScope.isAbout(design.trees().get(design.position(node)).node(), design.cluster(),
				file.path(), added);
		Holder usual = isLocal ? Holder.NODE : Holder.CLUSTER;
		boolean hasSettings = added.lines().anyMatch(LineTree::isSetting);
		List<TypedLine> stated = decided(hasSettings ? Holder.FORMAT : usual, usual);
		NativeEdit byFormat = askFormat(stated);
		// Raw text must not get past a check that the same line has failed as a statement.
		boolean isWrong = byFormat instanceof Refused refused && refused.offers().isEmpty()
				&& errors.stream().anyMatch(error -> !ABOUT_THE_FORM.contains(error.code()));
		if (added.isEmpty()) {
			return byFormat instanceof Refused refused && refused.offers().isEmpty() ? located(refused, stated)
					: of(offers(byFormat, stated));
		} else if (isWrong) {
			return of(List.of());
		}
		List<Offer> statements = hasSettings ? offers(byFormat, stated) : List.of();
		List<Offer> kept = new ArrayList<>();
		if (isReadable()) {
			NativeEdit rest = hasSettings ? askFormat(lines) : byFormat;
			for (Holder holder : List.of(usual, isLocal ? Holder.CLUSTER : Holder.NODE)) {
				offers(rest, decided(holder, holder)).stream().findFirst().ifPresent(kept::add);
			}
			if (rest instanceof Refused refused && refused.offers().isEmpty() && statements.isEmpty()) {
				return located(refused, lines);
			}
		} else if (statements.isEmpty() && byFormat instanceof Refused refused) {
			return located(refused, stated);
		}
		return of(kept.isEmpty() ? statements : ranked(statements, kept, isLocal));
	}

	private NativeEdit askFormat(List<TypedLine> decided) {
		return unplaced.propose(node, file.path(), TypedLine.text(decided, Holder.FORMAT));
	}

	private List<TypedLine> decided(Holder ofSettings, Holder ofComments) {
		return lines.stream().map(line -> line.holder() != Holder.UNDECIDED ? line
				: line.heldBy(line.text().isBlank() || LineTree.isSetting(line.text()) ? ofSettings : ofComments))
				.toList();
	}

	private boolean isReadable() {
		return FileMeaning.of(file, typed).isPresent() || FileMeaning.of(file, file.content().text()).isEmpty();
	}

	/**
	 * A statement comes first if it gives what was typed, on the right nodes. So does a parameter of a network device,
	 * such as its MTU, wherever the format puts it: other devices and the checks must follow it.
	 */
	private List<Offer> ranked(List<Offer> statements, List<Offer> kept, boolean isLocal) {
		List<Offer> ranked = new ArrayList<>(kept);
		for (Offer offer : statements) {
			ParsedDesign after = language.parse(offer.proposal().design());
			boolean isExact = offer.text().equals(typed);
			if (Patches.size(after) <= Patches.size(design.parsed()) && (isExact || hasAllThatWasTyped(offer))) {
				boolean isOfDevice = Patches.options(after) <= Patches.options(design.parsed())
						&& ManagedFiles.partOf(file) == ManagedPart.NETWORK && file.syntax() != NativeSyntax.HOSTS;
				if ((isExact || isOfDevice) && (isLocal || peers(offer) >= peers(kept.getFirst()))) {
					ranked.removeIf(raw -> isExact && peers(raw) == peers(offer));
					ranked.addFirst(offer);
					break;
				}
				ranked.add(offer);
			}
		}
		return ranked;
	}

	/** The number of other nodes on which this file changes. */
	private long peers(Offer offer) {
		return offer.proposal().others().stream().filter(other -> other.path().equals(file.path().text())).count();
	}

	private boolean hasAllThatWasTyped(Offer offer) {
		return FileMeaning.of(file, offer.text()).flatMap(made -> FileMeaning.of(file, typed)
				.map(meant -> made.entrySet().containsAll(meant.entrySet()))).orElse(false);
	}

	/** Each of the format's ways, completed with the lines that it does not hold. */
	private List<Offer> offers(NativeEdit byFormat, List<TypedLine> decided) {
		Stream<Optional<Offer>> offers = switch (byFormat) {
			case NativeEdit.Unchanged _ -> Stream.of(completed(OfferKind.RAW, design.parsed().text(), List.of(),
					decided));
			case Proposal exact -> Stream.of(completed(OfferKind.RESPELLED, exact.design(), exact.changes(), decided));
			case Refused refused -> refused.offers().stream().map(
					offer -> completed(offer.kind(), offer.proposal().design(), offer.proposal().changes(), decided));
		};
		return offers.flatMap(Optional::stream).toList();
	}

	private Optional<Offer> completed(OfferKind kind, String text, List<String> changes, List<TypedLine> decided) {
		design.checkCanceled();
		Map<Integer, NativeFile> written = versions(text.equals(design.parsed().text()) ? unplaced
				: unplaced.with(text));
		Map<Integer, List<TypedLine>> wanted = new HashMap<>();
		versions(design).forEach((position, version) -> wanted.put(position, TypedLine.of(version)));
		wanted.put(design.position(node), decided);
		if (!(new ClusterEditor(language).edit(text, root -> PlacedTexts.write(root, written, wanted,
				design.position(node))) instanceof EditResult.Edited edit)) {
			return Optional.empty();
		}
		ParsedDesign after = language.validate(Replacement.apply(text, edit.replacements()));
		after.findings().stream().filter(Finding::isMistake).findFirst().ifPresent(errors::add);
		List<String> said = new ArrayList<>(changes);
		describe(decided, Holder.CLUSTER, "all nodes").ifPresent(said::add);
		describe(decided, Holder.NODE, node + " only").ifPresent(said::add);
		if (said.isEmpty()) {
			said.add("move your lines");
		}
		return design.offer(kind, new Attempt.Made(after, List.of(), said), node, file.path());
	}

	private Optional<String> describe(List<TypedLine> decided, Holder holder, String nodes) {
		List<String> before = TypedLine.text(TypedLine.of(file), holder).lines().toList();
		List<String> after = TypedLine.text(decided, holder).lines().toList();
		if (before.equals(after)) {
			return Optional.empty();
		}
		return Optional.of(after.size() < before.size() && before.containsAll(after) ? "remove the lines on " + nodes
				: "keep the lines, unchecked, on " + nodes);
	}

	private Map<Integer, NativeFile> versions(EditableDesign of) {
		Map<Integer, NativeFile> versions = new TreeMap<>();
		for (NodeTree tree : of.trees()) {
			tree.file(file.path().text()).filter(PlacedLines::fitInto)
					.ifPresent(version -> versions.put(of.position(tree.name()), version));
		}
		return versions;
	}

	/** The format has counted only its own lines. */
	private Refused located(Refused refused, List<TypedLine> decided) {
		int offset = refused.place().offset();
		int start = 0;
		for (TypedLine line : decided) {
			if (line.holder() != Holder.FORMAT && start <= offset) {
				offset += line.text().length();
			}
			start += line.text().length();
		}
		return new Refused(Place.in(typed, offset, refused.place().length()), refused.reason(), refused.design(),
				List.of());
	}

	private NativeEdit of(List<Offer> offers) {
		if (offers.size() == 1 && offers.getFirst().text().equals(typed)) {
			return offers.getFirst().proposal();
		}
		String reason = "The design can hold this edit in another form.";
		if (offers.isEmpty()) {
			reason = errors.isEmpty() ? "The design cannot hold this text."
					: "This would cause an error in the design: " + errors.getLast().message();
		}
		return new Refused(TextLines.difference(file.content().text(), typed).place(), reason, Optional.empty(),
				offers);
	}
}
