package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.AgentNeeds;

/** What a primitive does for the resources around it, as far as its agent tells. */
enum Purpose {
	ADDRESS, MOUNT,
	/** It brings up a block device or a pool. */
	VOLUME, DRBD, LOCKING, FENCING,
	/** It watches, announces or marks something, and no client connects to it. */
	SUPPORT, SERVER;

	static Purpose of(CibResource primitive) {
		if (primitive.isFenceDevice()) {
			return FENCING;
		}
		List<String> listed = AgentNeeds.facts(primitive.agent(), "is");
		return listed.isEmpty() ? SERVER : valueOf(listed.getFirst().toUpperCase(Locale.ROOT));
	}

	/** Those of all primitives in a resource. */
	static Set<Purpose> in(CibResource resource) {
		return resource.primitives().stream().map(Purpose::of).collect(Collectors.toSet());
	}

	/** The agent without its class and provider. */
	static String type(CibResource primitive) {
		return primitive.agent().substring(primitive.agent().lastIndexOf(':') + 1);
	}

	/** Whether several nodes mount it at once, with a lock manager. */
	static boolean isClusterFileSystem(CibResource primitive) {
		return of(primitive) == MOUNT && primitive.parameter("fstype").filter(Set.of("gfs2", "ocfs2")::contains)
				.isPresent();
	}
}
