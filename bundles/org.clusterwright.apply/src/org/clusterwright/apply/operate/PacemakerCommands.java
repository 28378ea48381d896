package org.clusterwright.apply.operate;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.Optional;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.text.XmlEscape;

/** Command lines of Pacemaker's own tools, which every Pacemaker stack has, unlike pcs and crm. */
final class PacemakerCommands {
	/** Long enough for a large guest to migrate. */
	static final int WAIT_MINUTES = 30;
	static final String WAIT = "crm_resource --wait --timeout " + WAIT_MINUTES + "min";
	/** If the node that would delete a constraint dies, and the connection with it, the constraint ends by itself. */
	static final String LIFETIME = " --lifetime PT" + (WAIT_MINUTES + 5) + "M";

	private PacemakerCommands() {
	}

	/** The option that limits a move or ban to the promoted role. */
	static String promoted(EffectiveCluster cluster) {
		return cluster.stack().versions(cluster).orElseThrow().pacemakerIsBefore("2.1") ? " --master" : " --promoted";
	}

	/** Unlike "crm_resource --clear", it leaves the other constraints of the resource. */
	static String deleteConstraint(String id) {
		return "cibadmin --delete --scope constraints --xml-text "
				+ quote("<rsc_location id=\"" + XmlEscape.ATTRIBUTE.escape(id) + "\"/>");
	}

	/**
	 * @param value   empty to delete it
	 * @param isExact without --force, crm_resource changes a parent or child that has the attribute instead
	 */
	static String meta(String id, String name, Optional<String> value, boolean isExact) {
		return "crm_resource --resource " + quote(id) + " --meta "
				+ value.map(v -> "--set-parameter " + name + " --parameter-value " + v)
						.orElse("--delete-parameter " + name)
				+ (isExact ? " --force" : "");
	}

	/** @param value empty to delete it */
	static String attribute(String owner, String name, Optional<String> value) {
		return "crm_attribute " + owner + " --name " + name + value.map(v -> " --update " + v).orElse(" --delete");
	}
}
