package org.clusterwright.core.editing.nativeedit;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.nativeedit.NativeEdit.Offer;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Proposal;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.model.edit.HiddenValues;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** Refuses an edit that would only hide a value of the design behind an override, and says where that value is. */
final class SecondTruths {
	private final EditableDesign design;
	private final Place typed;
	private final Set<String> known;

	/** @param typed where the file was edited */
	SecondTruths(EditableDesign design, Place typed) {
		this.design = design;
		this.typed = typed;
		known = HiddenValues.in(design.cluster()).stream().map(HiddenValue::subject).collect(Collectors.toSet());
	}

	NativeEdit removedFrom(NativeEdit edit) {
		if (edit instanceof Proposal proposal) {
			return hiddenBy(proposal).<NativeEdit>map(value -> refusal(value, proposal)).orElse(edit);
		} else if (!(edit instanceof Refused refused) || refused.offers().isEmpty()) {
			return edit;
		} else {
			List<Offer> offers = refused.offers().stream().filter(one -> hiddenBy(one.proposal()).isEmpty()).toList();
			Proposal first = refused.offers().getFirst().proposal();
			return offers.isEmpty() ? refusal(hiddenBy(first).orElseThrow(), first)
					: new Refused(refused.place(), refused.reason(), refused.design(), offers);
		}
	}

	private Optional<HiddenValue> hiddenBy(Proposal proposal) {
		List<HiddenValue> hidden = HiddenValues.in(Stacks.effective(design.validate(proposal.design()).root()
				.orElseThrow()));
		// A rename changes the subjects of the overrides that the design had before.
		return hidden.size() <= known.size() ? Optional.empty()
				: hidden.stream().filter(value -> !known.contains(value.subject())).findFirst();
	}

	private Refused refusal(HiddenValue value, Proposal proposal) {
		Origin origin = value.hidden().origin();
		String source = origin instanceof Origin.Derived derived ? "follows from " + derived.rule() + " ("
				+ DesignWords.title(origin.element()) + ")" : "is set by " + DesignWords.title(origin.element());
		return new Refused(typed, "The value " + value.subject() + " " + source
				+ ". Change it there, so that the forms and diagrams agree with this file.",
				place(origin, proposal.design()), List.of());
	}

	/** The origin is in the proposed design, in which the override may have moved it. */
	private Optional<Place> place(Origin origin, String proposed) {
		INode text = NodeModelUtils.findActualNodeFor(origin.element());
		if (text == null) {
			return Optional.empty();
		}
		String own = design.parsed().text();
		String start = proposed.substring(text.getOffset(), text.getEndOffset()).split("[{\n]", 2)[0].strip();
		int offset = own.lastIndexOf(start, text.getOffset());
		return offset < 0 ? Optional.empty() : Optional.of(Place.in(own, offset, start.length()));
	}
}
