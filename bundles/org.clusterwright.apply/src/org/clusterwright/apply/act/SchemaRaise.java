package org.clusterwright.apply.act;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.config.CibSchema;

/** Gives a cluster the schema that an edit of its CIB needs, before that edit. */
public final class SchemaRaise {
	private SchemaRaise() {
	}

	/** Call it before the edit is simulated. */
	public static void addIfNeeded(PredictedCluster forecast, StepBuilder step, String node,
			UnaryOperator<CibElement> edit) {
		// Without nodes, the cluster's schema is taken for that of the earlier design, and the script does the work.
		Optional<CibSchema> own = CibSchema.parse(forecast.cib().get(CibSchema.KEY));
		if (own.isEmpty() || own.get().major() > 3) {
			return;
		}
		CibSchema needed = edit.apply(forecast.cib()).configuration().all().stream()
				.map(element -> CibSchema.neededBy(element.tag(), element.attributes()))
				.max(Comparator.naturalOrder()).orElseThrow();
		if (!own.get().isBefore(needed)) {
			return;
		}
		if (own.get().canBeRaisedTo(needed)) {
			step.note("The CIB's schema is raised from " + own.get() + " to " + needed + " first, and stays so. "
					+ "Every node's Pacemaker must have it.").outlastsRollback("the CIB's schema " + needed);
			if (!forecast.draft().isOffline()) {
				step.add(new NodeScript(Risk.NONE, List.of(node), "raising the CIB's schema to " + needed,
						Cib.RAISE_SCHEMA + "! schema_is_before " + needed + " || raise_schema " + needed + "\n"));
			}
		} else {
			forecast.draft().refuse(RefusalCode.UNSUPPORTED, "The cluster's CIB has the schema " + own.get()
					+ ", and the design needs " + needed + ". Run \"cibadmin --upgrade --force\" on a node first.");
		}
		// A refused plan is simulated too, which would fail under the old schema and hide the reason.
		forecast.note(cib -> cib.copy().set(CibSchema.KEY, needed.toString()));
	}
}
