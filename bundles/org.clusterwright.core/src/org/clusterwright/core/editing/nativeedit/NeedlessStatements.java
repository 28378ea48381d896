package org.clusterwright.core.editing.nativeedit;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.editing.nativeedit.NativeEdit.Offer;
import org.clusterwright.core.editing.nativeedit.NativeEdit.OfferKind;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Proposal;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativePath;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.DrbdPeer;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.DrbdVolume;
import org.clusterwright.model.design.NodeAddress;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.findings.Finding;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.INode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/**
 * Takes out of a proposal what it has written or emptied to no effect, such as a value that is the default again.
 * Statements that the edit has left alone stay, since their author may want them spelled out.
 */
final class NeedlessStatements {
	/** Bounds the time that a large paste can take. */
	private static final int MOST_TRIALS = 24;
	/** The forms write these out on purpose, so that a DRBD resource keeps them when others come and go. */
	private static final Set<String> PINNED = Set.of("minor", "port");

	private final ClusterLanguage language;
	private final EditableDesign design;
	private final String node;
	private final NativePath path;

	NeedlessStatements(ClusterLanguage language, EditableDesign design, String node, NativePath path) {
		this.language = language;
		this.design = design;
		this.node = node;
		this.path = path;
	}

	NativeEdit removedFrom(NativeEdit edit) {
		return switch (edit) {
			case NativeEdit.Unchanged same -> same;
			case Proposal proposal -> tidy(proposal);
			case Refused refused -> new Refused(refused.place(), refused.reason(), refused.design(), refused.offers()
					.stream().map(offer -> new Offer(offer.kind(), tidy(offer.proposal()), offer.text())).toList());
		};
	}

	private Proposal tidy(Proposal proposal) {
		ParsedDesign parsed = language.parse(proposal.design());
		List<Statement> suspects = suspects(parsed);
		if (suspects.isEmpty()) {
			return proposal;
		}
		EditableDesign proposed = design.with(proposal.design());
		// Going backward, a removal moves only those suspects that were already tried.
		int next = suspects.size() - 1;
		for (int trial = 0; trial < MOST_TRIALS && next >= 0; trial++) {
			design.checkCanceled();
			Optional<EditableDesign> smaller = OwnerEdit.of(suspects.get(next), "", EcoreUtil::remove)
					.appliedTo(language, parsed.text()).map(design::with).filter(other -> isAsGood(other, proposed));
			if (smaller.isPresent()) {
				int needed = suspects.size() - 1 - next;
				parsed = smaller.get().parsed();
				suspects = suspects(parsed);
				next = suspects.size() - 1 - needed;
			} else {
				next--;
			}
		}
		if (parsed.text().equals(proposal.design())) {
			return proposal;
		}
		return design.offer(OfferKind.RESPELLED, new Attempt.Made(parsed, List.of(), proposal.changes()), node, path)
				.map(Offer::proposal).orElse(proposal);
	}

	private static boolean isAsGood(EditableDesign smaller, EditableDesign proposed) {
		Set<String> known = proposed.parsed().findings().stream().map(Finding::message).collect(Collectors.toSet());
		return smaller.hasTheFilesOf(proposed) && comments(smaller) == comments(proposed)
				&& smaller.parsed().findings().stream().map(Finding::message).allMatch(known::contains);
	}

	private static int comments(EditableDesign of) {
		return of.parsed().text().split("//|/\\*", -1).length;
	}

	private List<Statement> suspects(ParsedDesign parsed) {
		return EcoreUtil2.getAllContentsOfType(parsed.root().orElseThrow(), Statement.class).stream()
				.filter(statement -> onlyAdjusts(statement) && isEdited(statement)).toList();
	}

	/** Other statements declare a thing, which means something even if no file names it. */
	private static boolean onlyAdjusts(Statement statement) {
		if (statement instanceof Setting setting) {
			boolean isOfResource = setting.eContainer() instanceof DrbdResource
					|| setting.eContainer() instanceof DrbdVolume;
			return !isOfResource || !PINNED.contains(setting.getKey());
		} else if (statement instanceof Section || statement instanceof Configure || statement instanceof ConfigEntry
				|| statement instanceof DrbdPeer || statement instanceof CibClause) {
			return ((Block) statement).getStatements().isEmpty();
		}
		return statement instanceof Option || statement instanceof NodeAddress;
	}

	/** What is in a new block does not count, because it may be the author's, moved there by a rename or a split. */
	private boolean isEdited(Statement statement) {
		Optional<EObject> before = ElementPath.of(statement.eContainer()).find(design.cluster().design());
		String words = words(statement);
		return before.isPresent() && before.get().eContents().stream().noneMatch(old -> words(old).equals(words));
	}

	private static String words(EObject element) {
		INode text = NodeModelUtils.getNode(element);
		return text == null ? "" : NodeModelUtils.getTokenText(text);
	}
}
