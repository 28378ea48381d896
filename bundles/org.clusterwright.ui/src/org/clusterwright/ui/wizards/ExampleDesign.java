package org.clusterwright.ui.wizards;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.ui.design.DesignFiles;
import org.clusterwright.ui.design.ExampleFiles;

/**
 * One of the {@link ExampleFiles}. The comment at the top of its file names and describes it.
 *
 * @param id the name of its file without the extension
 */
public record ExampleDesign(String id) {
	public static final ExampleDesign TUTORIAL = new ExampleDesign(ExampleFiles.TUTORIAL);

	/** Its comment is about its cabling, and would make a poor name. */
	private static final String THREE_NODES = "three-nodes";

	/** The tutorial, then the templates in the wizard's order, then the rest by file name. */
	public static List<ExampleDesign> all() {
		return ExampleFiles.ids().stream().map(ExampleDesign::new)
				.sorted(Comparator.comparingInt(ExampleDesign::rank).thenComparing(ExampleDesign::id)).toList();
	}

	private int rank() {
		if (id.equals(Template.GFS2.id())) {
			// Its diagram is much like the tutorial's, and the first rows should show different things.
			return Template.values().length;
		}
		return equals(TUTORIAL) ? -1 : template().map(Template::ordinal).orElse(Integer.MAX_VALUE);
	}

	private Optional<Template> template() {
		return Stream.of(Template.values()).filter(template -> template.id().equals(id)).findFirst();
	}

	public String fileName() {
		return id + "." + DesignFiles.EXTENSION;
	}

	/** A few words: the first clause of its comment. */
	public String title() {
		if (equals(TUTORIAL)) {
			return Messages.example_tutorial;
		}
		if (id.equals(THREE_NODES)) {
			return Messages.example_threeNodes;
		}
		if (id.equals(Template.GFS2.id())) {
			// The template also offers a SAN and NFS, but the example has neither.
			return Messages.example_gfs2;
		}
		// A comma between parentheses ends no clause.
		String clause = comment().split("[,.:](?![^(]*\\))( |$)", 2)[0];
		return clause.isEmpty() ? id : clause;
	}

	/** A sentence or two. */
	public String description() {
		if (equals(TUTORIAL)) {
			return Messages.example_tutorialDescription;
		}
		if (id.equals(THREE_NODES)) {
			return Messages.example_threeNodesDescription;
		}
		return template().map(Template::description).orElseGet(this::comment);
	}

	private String comment() {
		return text().lines().takeWhile(line -> line.startsWith("//")).map(line -> line.substring(2).strip())
				.collect(Collectors.joining(" "));
	}

	public String text() {
		return ExampleFiles.text(id);
	}
}
