package org.clusterwright.dsl.ide.fixes;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.data.ReplicatedDatabase;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.edit.ServiceSetup;
import org.clusterwright.model.effective.Statements;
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
		if (database.service().isPresent()) {
			return problem.change(database.service().get().design(), title,
					same -> ServiceSetup.setMayLoseWrites(same, mayLose));
		}
		String id = database.primitive().top().id();
		return problem.change(problem.cluster(), title + ", and write " + id + " as a statement",
				design -> ServiceSetup.setMayLoseWrites(asStatement(design, id), mayLose));
	}

	/** In {@code configure cib}, a resource can state nothing. */
	private static ResourceStatement asStatement(Cluster design, String id) {
		CibRewrite.stateResource(design, id);
		return Statements.all(design, ResourceStatement.class).stream().filter(stated -> id.equals(stated.getName()))
				.findFirst().orElseThrow(() -> new RefusedEdit("Write " + id + " as a 'promotable' statement first."));
	}
}
