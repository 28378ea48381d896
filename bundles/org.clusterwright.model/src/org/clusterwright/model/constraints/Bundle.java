package org.clusterwright.model.constraints;

import java.util.List;
import java.util.Optional;

/** What Pacemaker makes of a bundle. {@code inner} is the primitive that runs in each container. */
public record Bundle(List<Replica> replicas, Optional<CibResource> inner, int perHost, int promotedMax) {
	/** It has a connection, and a node of the same name, if the bundle has a primitive. */
	public record Replica(CibResource container, Optional<CibResource> address, Optional<CibResource> connection) {
	}
}
