package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;

import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Parameter;
import org.eclipse.emf.ecore.EObject;

/** An operation of a resource. {@code more} holds at most a role or an on-fail. */
record Operation(String name, Effective<String> interval, Effective<String> timeout, Map<String, String> more) {
	static Operation once(String name, Effective<String> timeout) {
		return new Operation(name, Effective.byDefault("0s", timeout.origin().element(), "not a recurring operation"), timeout, Map.of());
	}

	/** Start, stop and monitor, with the times that {@code written} sets and otherwise the advised ones. */
	static List<Operation> usual(EObject at, ResourceType.Timing advised, List<Parameter> written, Map<String, String> monitor) {
		return List.of(once("start", time(at, written, "start-timeout", advised.start())), once("stop", time(at, written, "stop-timeout", advised.stop())),
				new Operation("monitor", time(at, written, "monitor-interval", advised.interval()), time(at, written, "monitor-timeout", advised.monitor()), monitor));
	}

	static Effective<String> time(EObject at, List<Parameter> written, String key, String otherwise) {
		return written.stream().filter(p -> !p.isOption() && p.key().equals(key)).findFirst().map(NameValues::text).orElseGet(() -> advised(at, otherwise));
	}

	static Effective<String> advised(EObject at, String time) {
		return Effective.byDefault(time, at, "at least what the agent recommends");
	}
}
