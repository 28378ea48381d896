package org.clusterwright.core.editing.nativeedit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.NativeEdit.Offer;
import org.clusterwright.core.editing.nativeedit.NativeEdit.OfferKind;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Proposal;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.meaning.TidyText;
import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.findings.Finding;

/** Judges an edited file by its meaning, and chooses among the ways to say that in the design. */
final class MeantEdit {
	private final ClusterLanguage language;
	private final EditableDesign design;
	private final String node;
	private final NativeFile file;
	private final String typed;
	private final TidyText tidy;
	private final Optional<Map<String, String>> meaning;
	private final Set<String> touched;
	private final Map<String, ParsedDesign> parses = new HashMap<>();
	private final Map<String, Optional<NativeEdit>> afterSplits = new HashMap<>();
	private final Map<String, Optional<Map<String, String>>> meanings = new HashMap<>();

	/** The design has no errors, and generates the file. */
	MeantEdit(ClusterLanguage language, EditableDesign design, String node, NativeFile file, String typed) {
		this.language = language;
		this.design = design;
		this.node = node;
		this.file = file;
		this.typed = typed;
		tidy = TidyText.of(file, typed);
		meaning = meaningOf(tidy.text());
		touched = meaning.flatMap(now -> meaningOf(file.content().text())
				.map(before -> TreeMeaning.differences(before, now))).orElse(Set.of());
	}

	NativeEdit answer() {
		if (touched.isEmpty()) {
			return withComments(design.search(node, file, typed, _ -> false));
		}
		NativeEdit answer = in(design);
		for (OwnerEdit split : splits()) {
			if (offers(answer).stream().noneMatch(this::isPlain)) {
				answer = after(split, answer);
			}
		}
		if (offers(answer).stream().noneMatch(offer -> isMeant(offer.text()) && growth(offer) <= 0)) {
			answer = fromAfar(offers(answer).isEmpty() ? this::hasTheEdit : this::isMeant).orElse(answer);
		}
		return withComments(offers(answer).isEmpty() ? merged().orElse(answer) : answer);
	}

	/**
	 * The last resort, because it takes as long as an import. {@link TreeSearch} has no need of it. It is only for
	 * additions, since an import would put raw text in place of what must follow the design.
	 */
	private Optional<NativeEdit> merged() {
		if (TreeSearch.takes(file.path())
				|| !Collections.disjoint(touched, meaningOf(file.content().text()).orElseThrow().keySet())) {
			return Optional.empty();
		}
		return MergedEdit.of(language, design, file, tidy.text())
				.flatMap(made -> design.offer(OfferKind.RESPELLED, made, node, file.path()))
				.filter(offer -> isMeant(offer.text()) && !overrides(offer)).map(offer -> of(List.of(asPatch(offer))));
	}

	/** An import keeps whatever it does not understand, even a whole file that cannot work. */
	private boolean overrides(Offer offer) {
		return Patches.options(parsed(offer)) > Patches.options(design.parsed()) || growth(offer) > touched.size();
	}

	/** Raw text is never taken without asking, even if it gives exactly what was typed. */
	private Offer asPatch(Offer offer) {
		return offer.text().equals(typed) && growth(offer) > 0 ? new Offer(OfferKind.RAW, offer.proposal(), typed)
				: offer;
	}

	private Optional<NativeEdit> fromAfar(Predicate<String> suffices) {
		return DistantOwners.of(design.cluster(), file, tidy.text()).flatMap(edit -> {
			design.checkCanceled();
			return edit.appliedTo(language, design.parsed().text()).flatMap(text -> design.offer(OfferKind.RESPELLED,
					new Attempt.Made(design.validate(text), List.of(), List.of(edit.description())), node,
					file.path())).stream();
		}).filter(offer -> suffices.test(offer.text())).findFirst().map(offer -> of(List.of(offer)));
	}

	private NativeEdit in(EditableDesign start) {
		NativeFile own = start.file(node, file.path()).orElseThrow();
		if (TreeSearch.takes(file.path()) && !WholeTexts.of(start.cluster(), Optional.empty())
				.containsKey(file.path().text())) {
			return byOwners(start, own);
		}
		NativeEdit asTyped = start.search(node, own, typed, this::isMeant);
		if (tidy.text().equals(typed) || asTyped instanceof Proposal || offers(asTyped).stream()
				.anyMatch(this::isPlain)) {
			return asTyped;
		}
		NativeEdit second = start.search(node, own, tidy.text(), this::isMeant);
		List<Offer> tidied = offers(second, tidy.text());
		if (asTyped instanceof Refused first && !first.offers().isEmpty()) {
			return new Refused(first.place(), first.reason(), first.design(),
					Stream.concat(tidied.stream().filter(this::isPlain).limit(1), first.offers().stream()).toList());
		}
		// Layout is never the reason.
		return tidied.isEmpty() && second instanceof Refused refused
				? new Refused(((Refused) asTyped).place(), refused.reason(), refused.design(), List.of()) : of(tidied);
	}

	private NativeEdit byOwners(EditableDesign start, NativeFile own) {
		TreeSearch search = new TreeSearch(language, start, start.position(node), file.path());
		if (search.editOwners(typed) && start == design) {
			// A patch takes long to write, and would lose against statements that say the same.
			for (OwnerEdit split : splits()) {
				NativeEdit answer = after(split, new NativeEdit.Unchanged());
				if (offers(answer).stream().anyMatch(this::isPlain)) {
					return answer;
				}
			}
		}
		Optional<Attempt.Made> made = search.finish();
		Optional<Offer> offer = made.flatMap(one -> design.offer(OfferKind.RESPELLED, one, node, file.path()));
		if (offer.isPresent() && members(offer.get().text()) > members(own.content().text())
				&& !isMeant(offer.get().text())) {
			// The statement brings its agent's timeouts, which a patch can do without.
			return of(Stream.concat(offer.stream(), offers(start.search(node, own, typed, this::isMeant)).stream()
					.limit(1).map(patch -> new Offer(OfferKind.RAW, patch.proposal(), patch.text()))).toList());
		}
		// Following the trace is slow, so it waits for the split.
		if (offer.isPresent() && (search.hasConsequences() || growth(offer.get()) <= 0
				|| SharedStatements.splits(start.cluster(), touched).findAny().isPresent())) {
			return of(List.of(offer.get()));
		}
		Optional<Finding> error = made.stream().flatMap(one -> one.design().findings().stream())
				.filter(Finding::isMistake).findFirst();
		if (search.hasConsequences() && error.isPresent()) {
			return new Refused(TextLines.difference(file.content().text(), typed).place(),
					"This would cause an error in the design: " + error.get().message(), Optional.empty(), List.of());
		}
		NativeEdit traced = start.search(node, own, typed, this::isMeant);
		return offer.filter(one -> offers(traced).stream().noneMatch(other -> isMeant(other.text())
				&& growth(other) <= growth(one))).map(one -> of(List.of(one))).orElse(traced);
	}

	private static int members(String cib) {
		return cib.split("<primitive ").length;
	}

	private List<OwnerEdit> splits() {
		Set<String> keys = new HashSet<>(touched);
		keys.add(file.path().text());
		return SharedStatements.splits(design.cluster(), keys).toList();
	}

	private NativeEdit after(OwnerEdit split, NativeEdit otherwise) {
		Optional<NativeEdit> answer = afterSplits.computeIfAbsent(split.description(),
				_ -> split.appliedTo(language, design.parsed().text()).map(design::with)
						.filter(start -> start.hasTheFilesOf(design)).map(this::in));
		List<Offer> offers = answer.map(this::offers).orElse(List.of()).stream().filter(offer -> growth(offer) <= 0
				&& (isMeant(offer.text()) || offers(otherwise).stream().anyMatch(this::changesSharedBonds)))
				.flatMap(offer -> extended(offer, offer.proposal().design(), split.description()).stream()).toList();
		// Without the split, a refusal would blame the user for the other members.
		return !offers.isEmpty() ? of(offers)
				: answer.filter(one -> offers(one).isEmpty() && offers(otherwise).isEmpty()).orElse(otherwise);
	}

	private NativeEdit withComments(NativeEdit answer) {
		if (tidy.comments().isEmpty() || !(answer instanceof Refused refused)) {
			return answer;
		}
		List<Offer> offers = new ArrayList<>(refused.offers());
		if (offers.isEmpty() && tidy.text().equals(file.content().text())) {
			design.offer(OfferKind.RESPELLED, new Attempt.Made(design.parsed(), List.of(), List.of()), node,
					file.path())
					.ifPresent(offers::add);
		}
		offers.replaceAll(this::withComments);
		return new Refused(refused.place(), refused.reason(), refused.design(), offers);
	}

	private Offer withComments(Offer offer) {
		List<TidyText.Comment> lost = tidy.comments().stream().filter(comment -> !Pattern
				.compile("(?:#|<!--)\\s*" + Pattern.quote(comment.text())).matcher(offer.text()).find()).toList();
		EditableDesign after = design.with(offer.proposal().design());
		return after.fileAt(design.position(node), file.path()).filter(_ -> !lost.isEmpty()).flatMap(
				own -> extended(offer, CarriedComments.into(after.parsed(), own, lost),
				"your comments go into the design"))
				.filter(commented -> commented.text().equals(offer.text())).orElse(offer);
	}

	private Optional<Offer> extended(Offer offer, String text, String change) {
		return design.offer(offer.kind(), new Attempt.Made(design.validate(text), List.of(),
				Stream.concat(offer.proposal().changes().stream(), Stream.of(change)).toList()), node, file.path());
	}

	private Optional<Map<String, String>> meaningOf(String text) {
		return meanings.computeIfAbsent(text, _ -> FileMeaning.of(file, text));
	}

	private boolean isMeant(String generated) {
		return meaningOf(generated).equals(meaning);
	}

	/** Whether all that the user touched is as typed. Other lines may have followed. */
	private boolean hasTheEdit(String generated) {
		return meaningOf(generated).filter(
				facts -> Collections.disjoint(touched, TreeMeaning.differences(facts, meaning.get()))).isPresent();
	}

	/** Whether statements say what was typed, and no more. */
	private boolean isPlain(Offer offer) {
		return isMeant(offer.text()) && growth(offer) <= 0 && !changesSharedBonds(offer);
	}

	private boolean changesSharedBonds(Offer offer) {
		return SharedStatements.changesSharedBonds(design.cluster().design(), parsed(offer).root().orElseThrow());
	}

	private long growth(Offer offer) {
		return Patches.size(parsed(offer)) - Patches.size(design.parsed());
	}

	private ParsedDesign parsed(Offer offer) {
		return parses.computeIfAbsent(offer.proposal().design(), language::parse);
	}

	private List<Offer> offers(NativeEdit answer) {
		return offers(answer, typed);
	}

	private static List<Offer> offers(NativeEdit answer, String text) {
		return answer instanceof Proposal proposal ? List.of(new Offer(OfferKind.RESPELLED, proposal, text))
				: answer instanceof Refused refused ? refused.offers() : List.of();
	}

	private NativeEdit of(List<Offer> offers) {
		Offer first = offers.getFirst();
		if (first.kind() == OfferKind.RESPELLED && first.text().equals(typed)) {
			return first.proposal();
		}
		String reason = switch (first.kind()) {
			case WIDER -> "The design can only make this change on every node.";
			case RAW -> "The design has no statement for this.";
			case RESPELLED -> isMeant(first.text()) ? "The design formats this differently."
					: "Other lines follow from this edit. " + TextLines.difference(first.text(), typed).reason();
		};
		return new Refused(TextLines.difference(file.content().text(), typed).place(), reason, Optional.empty(),
				offers);
	}
}
