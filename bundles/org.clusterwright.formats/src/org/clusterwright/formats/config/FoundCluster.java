package org.clusterwright.formats.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;

/** Gives a draft the name and the nodes that corosync.conf or the CIB lists. */
public record FoundCluster(DesignDraft draft) {
	/** Twice what corosync is supported with. Further nodes stay in the {@code configure} block. */
	private static final int MOST_NODES = 64;
	private static final int MOST_ELEMENTS = 40_000;

	/** Reports what could not be read, and refuses a file that is too large. */
	public void review(FoundFile file, ParsedConfig parsed) {
		parsed.errors().forEach(e -> draft.note(file, e.place().offset(), e.place().length(), ImportNote.Kind.LEFT_OUT, e.message()));
		if (parsed.root().all().count() > MOST_ELEMENTS) {
			draft.refuse(file.name() + " has more than " + MOST_ELEMENTS + " elements, too many for one design");
		}
	}

	/** Takes the names that the files of one kind give the cluster. */
	public void name(Stream<String> found) {
		List<String> names = found.filter(name -> !name.isBlank()).distinct().sorted().toList();
		if (names.size() > 1) {
			draft.refuse("the files belong to several clusters, " + String.join(", ", names) + "; import each one separately");
		} else if (draft.design().getName() == null && !names.isEmpty()) {
			draft.design().setName(names.getFirst());
		}
	}

	/** Adds a node for each host name, with its id if that is a number. */
	public Map<ConfigElement, Node> nodes(List<ConfigElement> elements, Function<ConfigElement, Optional<String>> hostName, String idAttribute) {
		Map<String, ConfigElement> named = new LinkedHashMap<>();
		elements.stream().limit(MOST_NODES).forEach(e -> hostName.apply(e).filter(n -> n.matches("\\w[\\w.-]*")).ifPresent(n -> named.putIfAbsent(n, e)));
		List<String> endings = named.keySet().stream().map(n -> n.matches("[0-9.]+|.*\\.") ? "" : n.replaceFirst("^[^.]*", "")).distinct().toList();
		String ending = endings.size() == 1 ? endings.getFirst() : "";
		if (!ending.isEmpty()) {
			Parameters.set(draft.design(), "domain", ending.substring(1));
		}
		Map<ConfigElement, Node> nodes = new LinkedHashMap<>();
		named.forEach((name, element) -> {
			Node node = Insertions.put(draft.design(), DesignFactory.eINSTANCE.createNode());
			node.setName(name.substring(0, name.length() - ending.length()));
			number(element, idAttribute).ifPresent(node::setNodeId);
			nodes.put(element, node);
		});
		return nodes;
	}

	public static Optional<Long> number(ConfigElement element, String attribute) {
		return element.value(attribute).filter(v -> v.matches("0|[1-9][0-9]{0,9}")).map(Long::valueOf);
	}
}
