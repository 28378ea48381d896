package org.clusterwright.dsl.ide;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.xtext.resource.XtextResource;

/**
 * One parse of one text: the model, read-only by convention, and what is wrong with the text. {@code root} is absent when nothing could be
 * read at all. {@code resource} is for the editor services of this bundle. {@code silenced} are the findings that the design accepts.
 */
public record ParsedDesign(String text, Optional<Cluster> root, List<Finding> findings, Optional<XtextResource> resource, List<Finding> silenced) {
	public ParsedDesign {
		findings = List.copyOf(findings);
		silenced = List.copyOf(silenced);
	}

	public ParsedDesign(String text, Optional<Cluster> root, List<Finding> findings, Optional<XtextResource> resource) {
		this(text, root, findings, resource, List.of());
	}

	/** Drops what the design silences from findings that were made outside the rules. */
	public List<Finding> unsilenced(List<Finding> more) {
		Silencing silencing = new Silencing(this);
		return more.stream().filter(f -> !silencing.hides(f)).toList();
	}

	/** The first fact that is still missing to install these nodes; an empty list means all of them. */
	public Optional<Finding> exportBlocker(List<String> nodes) {
		return findings.stream().filter(f -> f.code().blocksExport() && (nodes.isEmpty() || nodes.contains(f.named().get("node")))).findFirst();
	}

	/** The same with more findings. */
	public ParsedDesign with(List<Finding> more) {
		return more.isEmpty() ? this : new ParsedDesign(text, root, Stream.concat(findings.stream(), unsilenced(more).stream())
				.sorted(Comparator.comparingInt(f -> f.place().offset())).toList(), resource, silenced);
	}

	public boolean hasErrors() {
		return findings.stream().anyMatch(Finding::isError);
	}

	/** Whether it has errors other than {@linkplain Finding#isDanger dangers}. */
	public boolean hasMistakes() {
		return findings.stream().anyMatch(Finding::isMistake);
	}

	/**
	 * Whether its errors, if it has any, may be those of a cluster that runs as it says. That is so for dangers, and
	 * for a design that leaves parts of its cluster to others, if its files still say what it says.
	 */
	public boolean mayDescribeRunningCluster() {
		if (!isWhole() || findings.stream().anyMatch(f -> f.isError() && !f.code().isHazard())) {
			return false;
		}
		return !hasMistakes() || !new EffectiveCluster(root.get(), Stacks.of(root.get())).unmanaged().isEmpty();
	}

	/** The errors that a cluster with the earlier design does not have. A danger counts for what it names first. */
	public List<Finding> errorsBeyond(ParsedDesign earlier) {
		List<Finding> added = new ArrayList<>(ClusterEditor.newErrors(earlier, this));
		Set<List<Object>> known = earlier.findings.stream().filter(Finding::isError).map(ParsedDesign::subject)
				.collect(Collectors.toSet());
		for (Finding finding : findings) {
			if (finding.isDanger() && !known.contains(subject(finding)) && !added.contains(finding)) {
				added.add(finding);
			}
		}
		return added;
	}

	private static List<Object> subject(Finding finding) {
		return List.of(finding.code(), finding.args().stream().findFirst());
	}

	/** Whether the parser read all of the text and found all that it refers to. This is known before any rule has run, when there are no findings yet. */
	public boolean isWhole() {
		return root().isPresent() && resource.isPresent() && resource.get().getErrors().isEmpty();
	}

	/** Whether the text itself could not be read whole; the model may then lack what the author wrote. */
	public boolean hasSyntaxErrors() {
		return syntaxError().isPresent();
	}

	/** The first reason in the text why it could not be read whole. A value that is none of its kind is no such reason. */
	public Optional<Finding> syntaxError() {
		return findings.stream().filter(f -> switch (f.code()) {
			case SYNTAX, TOO_MANY_SYNTAX_ERRORS, TEXT_TOO_LARGE, TEXT_NUL, TEXT_NOT_UTF8, NESTED_TOO_DEEP, TOO_MANY_WORDS, EMPTY_DESIGN -> true;
			default -> false;
		}).min(Comparator.comparingInt(f -> f.place().offset()));
	}
}
