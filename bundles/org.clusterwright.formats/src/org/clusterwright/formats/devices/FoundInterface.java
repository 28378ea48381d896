package org.clusterwright.formats.devices;

import java.util.List;
import java.util.Map;

import org.clusterwright.formats.ifcfg.DeviceDescription;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Node;

/**
 * A device of an imported node.
 *
 * @param values its keys and values, spelled the way the format's printer would
 * @param routes its routes in order, each as {@code DESTINATION,GATEWAY} if it is that simple
 */
public record FoundInterface(Node node, DeviceDescription description, Map<String, String> values, List<String> routes, List<String> comments) {
	public String name() {
		return description.name();
	}

	public FoundFile file() {
		return description.file();
	}
}
