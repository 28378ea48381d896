package org.clusterwright.model.why;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.Role;

/** An lrm_rsc_op: what an agent last answered to one operation on one node. The codes are Pacemaker's results.h. */
record OperationResult(ConfigElement element) {
	private static final int NOT_RUNNING = 7;
	private static final int PROMOTED = 8;
	private static final List<String> RESULTS = List.of("ok", "error", "invalid parameter", "unimplemented feature",
			"insufficient privileges", "not installed", "not configured", "not running", "promoted",
			"promoted (failed)");

	long number(String name) {
		return CibStatus.number(element.value(name).orElse(""));
	}

	String task() {
		return element.value("operation").orElse("");
	}

	boolean isPending() {
		return number("op-status") == -1;
	}

	private boolean isProbe() {
		return task().equals("monitor") && number("interval") == 0;
	}

	/** "Degraded" counts as success. */
	private long code() {
		long code = number("rc-code");
		return code == 190 ? 0 : code == 191 ? PROMOTED : code;
	}

	boolean hasFailed() {
		String[] key = element.value("transition-key").orElse("").split(":");
		boolean isExpected = isProbe() ? code() == 0 || code() == NOT_RUNNING || code() == PROMOTED
				: code() == (key.length > 3 ? CibStatus.number(key[2]) : 0);
		return !isPending() && (!isExpected || number("op-status") != 0 && number("op-status") != 4);
	}

	/** The agent says that no node will do. */
	boolean isFatal() {
		return code() == 6 || number("op-status") == 6;
	}

	/** The agent says that this node will not do. */
	boolean isHard() {
		return List.of(2L, 4L, 5L).contains(code()) || code() == 3 && number("interval") == 0
				|| List.of(5L, 7L, 10L, 11L).contains(number("op-status"));
	}

	/** Empty if the resource does not work afterward. */
	Optional<Role> roleAfter(Optional<Role> before) {
		if (isPending()) {
			return before;
		} else if (hasFailed() || code() == NOT_RUNNING || task().matches("stop|migrate_to")) {
			return Optional.empty();
		} else if (code() == PROMOTED || task().equals("promote")) {
			return Optional.of(Role.PROMOTED);
		}
		return Optional.of(task().matches("start|demote") ? Role.UNPROMOTED : before.orElse(Role.UNPROMOTED));
	}

	/** Such as "start: not installed". */
	String text() {
		return (isProbe() ? "probe" : task()) + ": " + (number("op-status") == 2 ? "timed out"
				: code() >= 0 && code() < RESULTS.size() ? RESULTS.get((int) code()) : "exit code " + code());
	}
}
