package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.data.ReplicatedDatabase;
import org.clusterwright.model.data.ReplicatedDatabase.Loss;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.eclipse.xtext.validation.Check;

/** Replicated databases that one failure can rob of writes that they have acknowledged. */
@ForStack(family = StackFamily.PACEMAKER)
public class LostWriteChecks extends ResultChecks {
	@Check
	public void acknowledgedWritesSurvive(Cluster design) {
		for (ReplicatedDatabase database : ReplicatedDatabase.all(effective(design))) {
			Origin origin = database.primitive().element().origin();
			String id = database.primitive().id();
			FixArg named = FixArg.of("database", List.of(id));
			if (database.loss() == Loss.UNACCEPTED) {
				at(Code.WRITES_LOST, origin, id, cure(database) + " with " + statement(database, "yes"), named);
			} else if (database.loss() == Loss.UNKNOWN) {
				at(Code.WRITES_MAY_BE_LOST, origin, id, statement(database, "no"), named);
			}
		}
	}

	private static String cure(ReplicatedDatabase database) {
		if (database.canBeMadeSynchronous()) {
			return "make its commits synchronous with " + statement(database, "no") + ", or accept the loss";
		}
		if (database.isUnderPaf() && database.service().isPresent()) {
			return "add a third node for synchronous commits, or accept the loss";
		}
		return database.primitive().parameter("rep_mode").isPresent() ? "set rep_mode to sync, or accept the loss"
				: "run one server on replicated or shared storage, or accept the loss";
	}

	private static String statement(ReplicatedDatabase database, String value) {
		return database.service().map(service -> AgentNeedChecks.setting(service, SetupClause.MAY_LOSE_WRITES, value))
				.orElse("'setup " + SetupClause.MAY_LOSE_WRITES + "=" + value + "', in a 'promotable' statement that "
						+ "replaces its clone in 'configure cib'");
	}
}
