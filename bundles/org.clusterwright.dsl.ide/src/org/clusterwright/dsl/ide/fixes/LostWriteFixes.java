package org.clusterwright.dsl.ide.fixes;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.data.ReplicatedDatabase;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.findings.Code;

/** Makes a replicated database synchronous, or states that it may lose writes. */
final class LostWriteFixes {

	static final List<FixRule> RULES = List.of(FixRule.of(Code.WRITES_LOST, LostWriteFixes::decide),
			FixRule.of(Code.WRITES_MAY_BE_LOST, LostWriteFixes::decide));

	private LostWriteFixes() {
	}

	private static Stream<Cure> decide(Problem problem) {
		for (ReplicatedDatabase database : ReplicatedDatabase.all(problem.effective())) {
			if (problem.values("database").contains(database.primitive().id())) {
				Stream<Cure> accept = state(problem, database, "Accept that a failover may lose writes", true);
				return !database.canBeMadeSynchronous() ? accept
						: Stream.concat(state(problem, database, "Make its commits synchronous", false), accept);
			}
		}
		return Stream.empty();
	}

	private static Stream<Cure> state(Problem problem, ReplicatedDatabase database, String title, boolean mayLose) {
		return database.service().stream().flatMap(service -> problem.change(service.design(), title,
				same -> ServiceSetup.setMayLoseWrites(same, mayLose)));
	}
}
