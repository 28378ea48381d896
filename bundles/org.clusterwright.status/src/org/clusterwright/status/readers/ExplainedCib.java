package org.clusterwright.status.readers;

import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.formats.cib.StoredCib;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.why.Explainer;

/** Reads a CIB with its status, to be asked why. What the agents have said loses its passwords. */
public final class ExplainedCib {
	private ExplainedCib() {
	}

	/**
	 * Empty unless the text is a whole CIB.
	 *
	 * @param zone   the nodes', for rules on the time
	 * @param called gives the reader's name for a node of the CIB
	 */
	public static Optional<Explainer> read(String xml, ZoneOffset zone, UnaryOperator<String> called) {
		return StoredCib.read(xml).map(graph -> {
			NodeMask mask = new NodeMask();
			graph.resources().stream().flatMap(resource -> resource.parameters().entrySet().stream())
					.filter(pair -> NativePasswords.in(pair.getKey(), pair.getValue().value()))
					.forEach(pair -> mask.add(pair.getValue().value()));
			graph.cib().root().all().forEach(result -> result.value("exit-reason").filter(said -> !said.isEmpty())
					.ifPresent(said -> result.set("exit-reason", VisibleText.of(mask.hide(said)))));
			return new Explainer(graph, OffsetDateTime.now(zone), called);
		});
	}
}
