package org.clusterwright.apply.nodes;

import org.clusterwright.model.text.Identified;

/** Why work is refused, for programs. docs/reference/refusals.md explains each. */
public enum RefusalCode implements Identified {
	UNSEEN,
	UNREACHABLE,
	WRONG_MACHINE,
	UNKNOWN_NAME,
	LOCKED,
	READ_ONLY,
	CONSENT,
	CHANGED,
	UNFINISHED,
	HAND_OVER,
	NOT_RUNNING,
	NOT_SETTLED,
	HELD,
	NODE_NOT_GONE,
	NODE_NOT_OFF,
	QUORUM_LOSS,
	CANNOT_RETURN,
	LAST_COPY,
	STALE_COPY,
	NOT_IN_SYNC,
	NO_TAKEOVER,
	STILL_ACTIVE,
	NOT_IN_SERVICE,
	FENCING,
	STORAGE,
	FILES_LEFT,
	NOT_READY,
	DESIGN,
	UNSUPPORTED,
	FAILED;

}
