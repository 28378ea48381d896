package org.clusterwright.dsl.ide;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.Host;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.VmService;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.AbstractRule;
import org.eclipse.xtext.Grammar;
import org.eclipse.xtext.conversion.IValueConverterService;

/** Writes a whole design as an author would lay it out: comments above, short blocks on one line, a blank line where the theme changes. */
final class DesignPrinter {
	private static final int SHORT_STATEMENTS = 6;
	private static final int SHORT_LINE = 120;
	private static final String STEP = "    ";

	private final GrammarPrinter printer;
	private final Function<Statement, List<String>> comments;
	private final StringBuilder out = new StringBuilder();

	/** {@code comments} are the lines above a statement, without slashes. */
	DesignPrinter(Cluster cluster, Grammar grammar, IValueConverterService converters, Function<Statement, List<String>> comments) {
		this.printer = new GrammarPrinter(grammar, converters, GrammarPrinter.volumeNames(cluster), UnreadableValues.NONE);
		this.comments = comments;
	}

	/** @throws DesignDiff.Unsayable for what the language has no words for */
	String print(Cluster cluster) {
		statement(cluster, printer.rootRule(), "");
		return out.toString();
	}

	private GrammarPrinter.Head head(Statement statement, AbstractRule rule) {
		return printer.head(statement, rule).orElseThrow(() -> new DesignDiff.Unsayable(statement));
	}

	private void statement(Statement statement, AbstractRule rule, String indent) {
		for (String comment : comments.apply(statement)) {
			out.append(indent).append("// ").append(comment.replaceAll("[\\x00-\\x1f\\x7f]", " ")).append('\n');
		}
		Optional<String> line = statement instanceof Cluster ? Optional.empty() : line(statement, rule, SHORT_LINE - indent.length());
		if (statement instanceof CibStatement stated && stated.getStatements().isEmpty()) {
			line = Optional.of(GrammarPrinter.wrap(head(statement, rule).words(), indent, STEP));
		}
		if (line.isPresent()) {
			out.append(indent).append(line.get()).append('\n');
			return;
		}
		GrammarPrinter.Head head = head(statement, rule);
		out.append(indent).append(GrammarPrinter.join(head.words())).append(" {\n");
		Statement previous = null;
		for (Statement inner : ((Block) statement).getStatements()) {
			if (statement instanceof Cluster && previous != null && theme(previous) != theme(inner)) {
				out.append('\n');
			}
			statement(inner, head.statementRule().orElseThrow(() -> new DesignDiff.Unsayable(inner)), indent + STEP);
			previous = inner;
		}
		out.append(indent).append("}\n");
	}

	/** A statement on one line; absent where it is too long for that, has comments inside, or blocks that are no chain of resources. */
	private Optional<String> line(Statement statement, AbstractRule rule, int width) {
		GrammarPrinter.Head head = head(statement, rule);
		StringBuilder line = new StringBuilder(GrammarPrinter.join(head.words()));
		List<Statement> inner = statement instanceof Block block ? block.getStatements() : List.of();
		if (inner.isEmpty() && !head.bracesRequired()) {
			return Optional.of(line.toString());
		}
		boolean history = isHistory(statement);
		if (inner.isEmpty() && !(statement instanceof ConfigEntry) || inner.size() > SHORT_STATEMENTS && !history) {
			return Optional.empty();
		}
		line.append(" {");
		String separator = " ";
		for (Statement next : inner) {
			boolean block = next instanceof Block b && !b.getStatements().isEmpty();
			Optional<String> text = block && !(statement instanceof ServiceResource) || next instanceof ResourceStatement || !comments.apply(next).isEmpty() ? Optional.empty()
					: line(next, head.statementRule().orElseThrow(() -> new DesignDiff.Unsayable(next)), width - line.length());
			if (text.isEmpty() || text.get().indexOf('\n') >= 0) {
				return Optional.empty();
			}
			line.append(separator).append(text.get());
			separator = "  ";
		}
		line.append(" }");
		return line.length() > width && !history ? Optional.empty() : Optional.of(line.toString());
	}

	/** The status of a CIB is a log: one line for each record, however long. */
	private static boolean isHistory(EObject element) {
		return element instanceof ConfigEntry && ConfigFile.of(element).equals(Optional.of(ConfigFile.STATUS));
	}

	/** What belongs together in a design has the same number. */
	private static int theme(Statement statement) {
		return switch (statement) {
			case Setting s -> 0;
			case Option o -> 0;
			case Section s -> 0;
			case Network n -> 1;
			case Bonds b -> 1;
			case Switch s -> 2;
			case Pdu p -> 2;
			case Host h -> 2;
			case IscsiTarget t -> 3;
			case Disk d -> 3;
			case RaidArray a -> 3;
			case Drbd d -> 4;
			case FailoverDomain d -> 5;
			case Service s -> 6;
			case VmService s -> 6;
			default -> 7 + statement.eClass().getClassifierID();
		};
	}
}
