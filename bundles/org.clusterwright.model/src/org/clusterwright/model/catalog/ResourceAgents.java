package org.clusterwright.model.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The resource agents of a stack: what services are made of, and how trees of resources are built and started. Keys of parameters are in the design's spelling. */
public interface ResourceAgents {
	/** The parameter that says where a resource without any other parameter is defined; no attribute of the native file. */
	String INLINE = "inline";

	/** An agent: {@code primary} is the attribute that a ref names, {@code required} the further keys that a definition needs. Keys are the attributes with hyphens. */
	record ResourceAgent(String type, String primary, List<String> required, Map<String, SettingSpec> parameters) {
	}

	Optional<ResourceAgent> of(String type);

	Set<String> types();

	/** What runs a resource of the type on a node; empty if that depends on the resource. */
	Optional<String> agentName(String type);

	/** The parameters that a new resource of a type, or of an agent, needs to find the server as the stack packages it. */
	default Map<String, String> packagedPaths(String typeOrAgent) {
		return Map.of();
	}

	/** The parameters that are understood on every resource, also on one that is defined elsewhere. */
	boolean isEverywhere(String key);

	/** Where a child starts among its siblings: lower numbers first, equal ones in the author's order. {@code parent} is a type of resource, or {@code service}. */
	int startLevel(String parent, String child);

	/** Whether such a child is ignored. */
	boolean isForbidden(String parent, String child);

	/** Whether a resource of the type can stand in one place of one service only. */
	boolean isSingle(String type);

	/** The parameters that no two resources of the type may share. */
	List<String> unique(String type);

	/** The daemon that a start script runs; one without packages and ports where the script is not known. */
	ServiceProgram program(String script);

	/** The daemon that a resource of this type starts or needs. */
	Optional<ServiceProgram> programOf(String type);
}
