package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.text.Diff;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.AbstractRule;
import org.eclipse.xtext.Grammar;
import org.eclipse.xtext.conversion.IValueConverterService;
import org.eclipse.xtext.nodemodel.ICompositeNode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/**
 * What a change of a model means for its text. Heads of statements are compared word by word, lists of statements by identity, so that text
 * which says nothing different is not touched: comments, layout and spelling stay.
 */
final class DesignDiff {
	/** A change that the language has no words for. */
	static final class Unsayable extends RuntimeException {
		private static final long serialVersionUID = 1L;

		Unsayable(EObject element) {
			super("the language cannot express this " + element.eClass().getName());
		}
	}

	/** The one section that says something without parameters: that there is a quorum disk. */
	private static final String QUORUM_DISK = "quorumd";

	private record Before(List<String> head, List<Statement> statements) {
	}

	private final Cluster root;
	private final Grammar grammar;
	private final IValueConverterService converters;
	private final UnreadableValues unreadable;
	private final StatementLayout layout;
	private final Map<EObject, Before> before = new IdentityHashMap<>();
	private final EditCollector edits = new EditCollector();
	private GrammarPrinter printer;

	/** Remembers the model as it is; call {@link #edits} after it was changed. */
	DesignDiff(String text, Cluster root, UnreadableValues unreadable, Grammar grammar, IValueConverterService converters) {
		this.unreadable = unreadable;
		this.root = root;
		this.grammar = grammar;
		this.converters = converters;
		layout = new StatementLayout(text);
		printer = new GrammarPrinter(grammar, converters, GrammarPrinter.volumeNames(root), unreadable);
		remember(root, printer.rootRule());
	}

	private void remember(Statement statement, AbstractRule rule) {
		GrammarPrinter.Head head = printer.head(statement, rule).orElse(null);
		List<Statement> inner = statement instanceof Block block ? List.copyOf(block.getStatements()) : List.of();
		before.put(statement, new Before(head == null ? List.of() : head.words(), inner));
		if (head != null && head.statementRule().isPresent()) {
			inner.forEach(s -> remember(s, head.statementRule().get()));
		}
	}

	List<Replacement> edits() {
		printer = new GrammarPrinter(grammar, converters, GrammarPrinter.volumeNames(root), unreadable);
		compare(root, printer.rootRule(), edits);
		return layout.inItsLineEnds(edits.replacements());
	}

	private GrammarPrinter.Head head(EObject element, AbstractRule rule) {
		return printer.head(element, rule).orElseThrow(() -> new Unsayable(element));
	}

	private void compare(Statement statement, AbstractRule rule, EditCollector out) {
		GrammarPrinter.Head head = head(statement, rule);
		StatementLayout.Region region = layout.region(node(statement));
		if (statement instanceof CibStatement) {
			WordDiff.comparePairs(layout.text(), region.head(), before.get(statement).head(), head.words(), out);
		} else {
			WordDiff.compare(layout.text(), region.head(), before.get(statement).head(), head.words(), out);
		}
		if (statement instanceof Block block && head.statementRule().isPresent()) {
			if (!head.bracesRequired() && isEmptied(block)) {
				out.replace(region.headEnd(), region.end() - region.headEnd(), "");
			} else {
				compareStatements(block, region, head.statementRule().get(), out);
			}
		}
	}

	/** The statements that a block has now. A group of parameters goes with its last one, unless a comment on its line would go too. */
	private List<Statement> statements(Block block) {
		return block.getStatements().stream().filter(s -> !(s instanceof Section section && isEmptied(section) && !QUORUM_DISK.equals(section.getName()) && !isCommented(section))).toList();
	}

	private boolean isCommented(Section section) {
		StatementLayout.Region region = layout.region(node(section));
		return layout.endWithComment(region) > region.end();
	}

	/** Whether an edit took all out of a block, so that not even a comment is left. */
	private boolean isEmptied(Block block) {
		Before was = before.get(block);
		if (was == null || was.statements().isEmpty() || !statements(block).isEmpty()) {
			return false;
		}
		StatementLayout.Region region = layout.region(node(block));
		EditCollector inner = new EditCollector();
		removeFrom(region, was.statements(), s -> true, inner);
		int start = region.open() + 1;
		return Replacement.apply(layout.text().substring(start, region.close()), shifted(inner, start)).isBlank();
	}

	private void removeFrom(StatementLayout.Region region, List<Statement> all, Predicate<Statement> which, EditCollector out) {
		all.stream().filter(which).forEach(s -> layout.remove(layout.region(node(s)), isMoved(s), neighbours(all, s), region, out));
	}

	private boolean isMoved(Statement statement) {
		return EcoreUtil.isAncestor(root, statement) && statements((Block) statement.eContainer()).contains(statement);
	}

	private static List<Replacement> shifted(EditCollector edits, int start) {
		return edits.replacements().stream().map(r -> new Replacement(r.offset() - start, r.length(), r.text())).toList();
	}

	private void compareStatements(Block block, StatementLayout.Region region, AbstractRule rule, EditCollector out) {
		List<Statement> old = before.get(block).statements();
		List<Statement> now = statements(block);
		if (!region.hasBraces()) {
			if (!now.isEmpty() && layout.isAmongOthers(region) && now.stream().noneMatch(s -> s instanceof Block b && !b.getStatements().isEmpty())) {
				out.insert(region.headEnd(), now.stream().map(s -> inline(s, rule)).collect(Collectors.joining("  ", " { ", " }")));
			} else if (!now.isEmpty()) {
				String indent = layout.indentAt(region.start());
				out.insert(region.headEnd(), " {" + fresh(now, rule, indent + layout.step()) + "\n" + indent + "}");
			}
			return;
		}
		if (outgrowsItsLine(region, old, now)) {
			String outer = layout.indentAt(region.start());
			out.replace(region.open() + 1, region.close() - region.open() - 1, fresh(now, rule, outer + layout.step()) + "\n" + outer);
			return;
		}
		Set<Statement> kept = keptInPlace(old, now);
		removeFrom(region, old, s -> !kept.contains(s), out);
		int at = layout.afterOpening(region);
		boolean first = true;
		List<Statement> run = new ArrayList<>();
		for (Statement statement : now) {
			if (kept.contains(statement)) {
				insertRun(run, rule, region, at, first, out);
				run.clear();
				compare(statement, rule, out);
				at = layout.afterStatement(layout.region(node(statement)), region);
				first = false;
			} else {
				run.add(statement);
			}
		}
		insertRun(run, rule, region, at, first, out);
	}

	/**
	 * Whether a block that begins on the line of its brace gets a statement of several lines, or has them already and changes its order. It is then laid out
	 * one statement a line, unless a comment between them would be lost.
	 */
	private boolean outgrowsItsLine(StatementLayout.Region region, List<Statement> old, List<Statement> now) {
		if (old.isEmpty() || old.equals(now) || layout.isAmongOthers(region) || !layout.isAmongOthers(layout.region(node(old.getFirst())))) {
			return false;
		}
		boolean grows = now.stream().anyMatch(s -> !old.contains(s) && s instanceof Block b && !b.getStatements().isEmpty());
		boolean reorders = !layout.isOneLine(region) && keptInPlace(old, now).size() < now.stream().filter(old::contains).count();
		String inner = layout.text().substring(region.open(), layout.endWithComment(region));
		boolean gainsClause = now.stream().anyMatch(s -> !old.contains(s) && s instanceof CibStatement);
		return (grows || reorders || gainsClause) && !inner.contains("//") && !inner.contains("/*");
	}

	private StatementLayout.Neighbours neighbours(List<Statement> all, Statement statement) {
		int i = all.indexOf(statement);
		return new StatementLayout.Neighbours(i > 0 ? Optional.of(layout.region(node(all.get(i - 1)))) : Optional.empty(),
				i + 1 < all.size() ? Optional.of(layout.region(node(all.get(i + 1)))) : Optional.empty());
	}

	private void insertRun(List<Statement> run, AbstractRule rule, StatementLayout.Region owner, int at, boolean first, EditCollector out) {
		if (run.isEmpty()) {
			return;
		}
		if (layout.isOneLine(owner) && run.stream().noneMatch(s -> s instanceof Block b && !b.getStatements().isEmpty())) {
			StringBuilder inline = new StringBuilder();
			for (Statement statement : run) {
				inline.append(first && inline.isEmpty() ? " " : "  ").append(inline(statement, rule));
			}
			out.insert(at, first && owner.close() > owner.open() + 2 ? inline + " " : inline.toString());
			return;
		}
		String outer = layout.indentAt(owner.start());
		String indent = outer + layout.step();
		if (layout.isOneLine(owner) && layout.text().substring(at, owner.close()).isBlank()) {
			out.replace(at, owner.close() - at, fresh(run, rule, indent) + "\n" + outer);
		} else {
			out.insert(at, fresh(run, rule, indent) + (layout.isOneLine(owner) ? "\n" + indent : ""));
		}
	}

	private String inline(Statement statement, AbstractRule rule) {
		return before.containsKey(statement) ? moved(statement, rule, false) : line(statement, rule, "");
	}

	private String fresh(List<Statement> statements, AbstractRule rule, String indent) {
		StringBuilder lines = new StringBuilder();
		statements.forEach(s -> lines.append('\n').append(indent).append(before.containsKey(s) ? indented(s, moved(s, rule, true), indent) : line(s, rule, indent)));
		return lines.toString();
	}

	/** A moved statement at the depth where it comes to stand. One with a block of raw text keeps its own, since white space counts there. */
	private String indented(Statement statement, String text, String indent) {
		String old = layout.indentAt(layout.region(node(statement)).start());
		return old.equals(indent) || text.contains("'''") ? text : text.replace("\n" + old, "\n" + indent);
	}

	/** A statement that was somewhere else: its own text, with what changed inside, and the comments that belong to it. */
	private String moved(Statement statement, AbstractRule rule, boolean withComments) {
		EditCollector inner = new EditCollector();
		compare(statement, rule, inner);
		StatementLayout.Region region = layout.region(node(statement));
		int start = withComments ? layout.startWithComments(region) : region.start();
		int end = withComments ? layout.endWithComment(region) : region.end();
		return Replacement.apply(layout.text().substring(start, end), shifted(inner, start));
	}

	/** A new statement, whole. */
	private String line(Statement statement, AbstractRule rule, String indent) {
		GrammarPrinter.Head head = head(statement, rule);
		StringBuilder line = new StringBuilder(GrammarPrinter.wrap(head.words(), indent, layout.step()));
		List<Statement> inner = statement instanceof Block block ? block.getStatements() : List.of();
		if (!inner.isEmpty() || head.bracesRequired()) {
			AbstractRule innerRule = head.statementRule().orElseThrow(() -> new Unsayable(statement));
			line.append(" {").append(fresh(inner, innerRule, indent + layout.step())).append('\n').append(indent).append('}');
		}
		return line.toString();
	}

	/** The statements that stay where they are: the longest run of old ones in their old order. */
	private static Set<Statement> keptInPlace(List<Statement> old, List<Statement> now) {
		// Compared from new to old, so that of two that swap places the earlier one stays.
		int[] partners = Diff.partners(now, old, (a, b) -> a == b);
		Set<Statement> kept = new HashSet<>();
		for (int i = 0; i < partners.length; i++) {
			if (partners[i] != Diff.NONE) {
				kept.add(old.get(i));
			}
		}
		return kept;
	}

	private static ICompositeNode node(EObject element) {
		return NodeModelUtils.findActualNodeFor(element);
	}
}
