package org.clusterwright.core.extension;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

import org.clusterwright.core.live.Place;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;

/** What another bundle adds to the command line. */
public interface Extension {
	/** Empty if core runs alone. */
	static Optional<Extension> find() {
		return ServiceLoader.load(Extension.class, Extension.class.getClassLoader()).findFirst();
	}

	List<Command> commands();

	/**
	 * Compares the cluster with a design for {@code status}. It asks the user nothing.
	 *
	 * @param design has been validated
	 * @param nodes  by their names in the design
	 * @throws IOException if nothing could be compared
	 */
	DriftVerdict drift(ClusterLanguage language, ParsedDesign design, Place place,
			Map<String, DriftVerdict.Node> nodes) throws IOException;

	/** The passwords that the nodes have or have had, so that their logs can be masked. It takes what drift does. */
	Set<String> passwords(ClusterLanguage language, ParsedDesign design, Place place,
			Map<String, DriftVerdict.Node> nodes) throws IOException;

	/** The steps that take a cluster built from one design to another. Neither design may have errors. */
	ChangeProcedure changeProcedure(ClusterLanguage language, ParsedDesign earlier, ParsedDesign design)
			throws IOException;

	/**
	 * What apply would do to a healthy cluster that runs the earlier design, in a few sentences. Empty if the designs
	 * have errors that keep it from being known.
	 */
	List<String> outlook(ParsedDesign earlier, ParsedDesign design);
}
