package org.clusterwright.formats.cibtext;

import java.util.Set;

import org.clusterwright.model.cib.CibStyle;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.effective.Origin;

/** How a tool names the elements that the user does not name. */
enum IdStyle {
	CRM(CibStyle.CRM), PCS(CibStyle.PCS);

	private static final Set<String> WITHOUT_ID = Set.of("operations", "docker", "podman", "rkt", "network", "storage",
			"select", "select_nodes", "select_fencing", "select_resources", "select_attributes");

	private static final Origin READ = new Origin.Default(DesignFactory.eINSTANCE.createCluster(), "read from a text");

	private final CibStyle style;

	IdStyle(CibStyle style) {
		this.style = style;
	}

	/** The number that is appended first when an ID is taken. */
	int firstSuffix() {
		return style.firstSuffix();
	}

	static boolean needsId(Element element) {
		return !element.has("id") && !element.has("id-ref") && !WITHOUT_ID.contains(element.tag());
	}

	/** The elements above must have their IDs. */
	String wanted(Element element) {
		Element named = element.parent();
		while (!named.has("id") && named.parent() != null) {
			named = named.parent();
		}
		return style.usualId(copy(element, element.tag().startsWith("rsc_")),
				copy(named.has("id") ? named : element.parent(), false));
	}

	private static ConfigElement copy(Element element, boolean withChildren) {
		ConfigElement copy = new ConfigElement(element.tag(), READ);
		element.attributes().keySet().forEach(name -> copy.set(name, element.get(name)));
		if (withChildren) {
			element.children().forEach(child -> copy.children().add(copy(child, true)));
		}
		return copy;
	}
}
