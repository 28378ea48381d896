package org.clusterwright.dsl.formatting2;

import java.util.List;
import java.util.Set;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Statement;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.Keyword;
import org.eclipse.xtext.formatting2.AbstractJavaFormatter;
import org.eclipse.xtext.formatting2.IFormattableDocument;
import org.eclipse.xtext.formatting2.IHiddenRegionFormatting;
import org.eclipse.xtext.formatting2.IMerger;
import org.eclipse.xtext.formatting2.ITextReplacer;
import org.eclipse.xtext.formatting2.regionaccess.IComment;
import org.eclipse.xtext.formatting2.regionaccess.IHiddenRegion;
import org.eclipse.xtext.formatting2.regionaccess.ISemanticRegion;

/**
 * One statement a line, blocks indented, one space between words, at most one blank line kept. A short block that the author wrote on
 * one line stays there, its statements two spaces apart.
 */
public class ClusterDslFormatter extends AbstractJavaFormatter {
	private static final int ONE_LINE_STATEMENTS = 6;
	private static final int LINE = 160;
	private static final int INDENT = 4;
	private static final Set<String> NO_SPACE_BEFORE = Set.of(",", ")");

	protected void format(Cluster cluster, IFormattableDocument doc) {
		for (ISemanticRegion region : textRegionExtensions.allSemanticRegions(cluster)) {
			space(region, doc);
		}
		blocks(cluster, doc);
		doc.append(textRegionExtensions.nextHiddenRegion(cluster).getPreviousSemanticRegion(), f -> f.setNewLines(1, 1, 1));
	}

	@Override
	public ITextReplacer createHiddenRegionReplacer(IHiddenRegion region, IHiddenRegionFormatting formatting) {
		return region.containsComment() ? new CommentedGap(region, formatting) : super.createHiddenRegionReplacer(region, formatting);
	}

	/** What several rules ask of one gap is put together. */
	@Override
	public IMerger<ITextReplacer> createTextReplacerMerger() {
		IMerger<ITextReplacer> others = super.createTextReplacerMerger();
		return replacers -> {
			List<CommentedGap> gaps = replacers.stream().filter(CommentedGap.class::isInstance).map(CommentedGap.class::cast).toList();
			return gaps.size() < replacers.size() ? others.merge(replacers)
					: new CommentedGap(gaps.get(0).getRegion(), createHiddenRegionFormattingMerger().merge(gaps.stream().map(CommentedGap::formatting).toList()));
		};
	}

	private void blocks(Block block, IFormattableDocument doc) {
		ISemanticRegion open = brace(block, "{");
		ISemanticRegion close = brace(block, "}");
		if (open != null && close != null && !isOneLine(block)) {
			doc.interior(open, close, f -> f.indent());
		}
		for (Statement statement : block.getStatements()) {
			if (statement instanceof Block inner) {
				blocks(inner, doc);
			}
		}
	}

	private void space(ISemanticRegion region, IFormattableDocument doc) {
		ISemanticRegion previous = region.getPreviousSemanticRegion();
		if (previous == null) {
			doc.prepend(region, f -> f.setSpace(""));
			return;
		}
		String text = region.getText();
		EObject element = region.getSemanticElement();
		if (isBrace(region, "}")) {
			boolean oneLine = isOneLine((Block) element);
			doc.prepend(region, f -> {
				if (oneLine) {
					f.oneSpace();
				} else {
					f.setNewLines(1, 1, 1);
				}
			});
		} else if (NO_SPACE_BEFORE.contains(text) || previous.getText().endsWith("=") || previous.getText().equals("(")) {
			doc.prepend(region, f -> f.setSpace(""));
		} else if (startsStatement(region)) {
			Statement statement = statementStartingAt(region);
			boolean first = isBrace(previous, "{");
			if (isOneLine((Block) statement.eContainer())) {
				doc.prepend(region, f -> f.setSpace(first ? " " : "  "));
			} else {
				doc.prepend(region, f -> f.setNewLines(1, 1, first ? 1 : 2));
			}
		} else if (element instanceof CibPart && !isBrace(region, "{") && region.getPreviousHiddenRegion().isMultiline()) {
			doc.prepend(region, f -> f.newLine());
			doc.surround(region, f -> f.indent());
		} else {
			doc.prepend(region, f -> f.oneSpace());
		}
	}

	/** The statement of a block whose first word this is, or null. */
	private Statement statementStartingAt(ISemanticRegion region) {
		for (EObject e = region.getSemanticElement(); e != null; e = e.eContainer()) {
			var whole = textRegionExtensions.regionForEObject(e);
			if (whole == null || whole.getOffset() != region.getOffset()) {
				return null;
			}
			if (e instanceof Statement statement && e.eContainmentFeature() == DesignPackage.Literals.BLOCK__STATEMENTS) {
				return statement;
			}
		}
		return null;
	}

	private boolean startsStatement(ISemanticRegion region) {
		return statementStartingAt(region) != null;
	}

	static boolean isBrace(ISemanticRegion region, String brace) {
		return region.getText().equals(brace) && region.getSemanticElement() instanceof Block && region.getGrammarElement() instanceof Keyword;
	}

	private ISemanticRegion brace(Block block, String brace) {
		return textRegionExtensions.regionFor(block).keyword(brace);
	}

	/** Few plain statements that the author put on the line of the opening brace. New text and blocks of blocks never are. */
	private boolean isOneLine(Block block) {
		ISemanticRegion open = brace(block, "{");
		ISemanticRegion close = brace(block, "}");
		if (block instanceof ConfigEntry && open != null && close != null) {
			return getRequest().getTextRegionAccess().textForOffset(open.getOffset(), close.getOffset() - open.getOffset()).indexOf('\n') < 0;
		}
		if (open == null || close == null || block instanceof Cluster || block.getStatements().isEmpty() || block.getStatements().size() > ONE_LINE_STATEMENTS
				|| block.getStatements().stream().anyMatch(s -> s instanceof Block inner && brace(inner, "{") != null && !isOneLine(inner))) {
			return false;
		}
		IHiddenRegion after = open.getNextHiddenRegion();
		return !after.isUndefined() && after.getLength() > 0 && getRequest().getTextRegionAccess().textForOffset(open.getOffset(), close.getEndOffset() - open.getOffset()).matches("[^\\r\\n]*")
				&& widthOnOneLine(block) <= LINE;
	}

	/** As it will be, not as it was written: else a block that only just fits is taken apart when it is formatted again. */
	private int widthOnOneLine(Block block) {
		int width = 0;
		for (EObject above = block.eContainer(); above != null; above = above.eContainer()) {
			width += INDENT;
		}
		ISemanticRegion previous = null;
		for (ISemanticRegion region : textRegionExtensions.allSemanticRegions(block)) {
			if (previous != null) {
				boolean next = startsStatement(region) && !isBrace(previous, "{");
				width += NO_SPACE_BEFORE.contains(region.getText()) ? 0 : next ? 2 : 1;
				width += region.getPreviousHiddenRegion().getParts().stream().filter(IComment.class::isInstance).mapToInt(c -> c.getLength() + 1).sum();
			}
			width += region.getLength();
			previous = region;
		}
		return width;
	}
}
