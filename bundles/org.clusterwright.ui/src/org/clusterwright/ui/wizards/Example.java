package org.clusterwright.ui.wizards;

import org.clusterwright.core.editing.start.Template;
import org.clusterwright.ui.design.DesignFiles;

/**
 * Some of the designs that come with the product.
 *
 * @deprecated use {@link ExampleDesign}, which lists all of them
 */
@Deprecated
public enum Example {
	TUTORIAL("an-clusterA", Messages.example_tutorial, Messages.example_tutorialDescription),
	THREE_NODES("three-nodes", Messages.example_threeNodes, Messages.example_threeNodesDescription),
	GUESTS(Template.GUESTS), GFS2(Template.GFS2), NFS(Template.NFS), POSTGRESQL(Template.POSTGRESQL), MARIADB(Template.MARIADB), APACHE(Template.APACHE),
	CUSTOM(Template.CUSTOM), HAPROXY(Template.HAPROXY), ISCSI(Template.ISCSI), DRBD_QUORUM(Template.DRBD_QUORUM), QNETD(Template.QNETD),
	SERVICE(Template.SERVICE);

	private final String id;
	private final String label;
	private final String description;

	Example(Template template) {
		this(template.id(), template.label(), template.description());
	}

	Example(String id, String label, String description) {
		this.id = id;
		this.label = label;
		this.description = description;
	}

	/** The name of its project, and of its file without the ending. */
	public String id() {
		return id;
	}

	public String fileName() {
		return id + "." + DesignFiles.EXTENSION;
	}

	public String label() {
		return label;
	}

	public String description() {
		return description;
	}

	public String text() {
		return new ExampleDesign(id).text();
	}
}
