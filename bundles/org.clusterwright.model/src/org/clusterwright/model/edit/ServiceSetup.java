package org.clusterwright.model.edit;

import java.util.List;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.effective.SetupClause;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Writes the clients, ports and packages of a service or a stated resource. */
public final class ServiceSetup {

	private ServiceSetup() {
	}

	/** {@code key} is one of the {@link SetupClause#KEYS}. No values remove it. */
	public static void set(Block service, String key, List<String> texts) {
		List<Value> values = texts.stream().map(Parameters::text).toList();
		if (service instanceof ResourceStatement resource) {
			setPair(resource, key, values);
		} else if (values.isEmpty()) {
			Parameters.unset(service, key);
		} else {
			Parameters.set(service, key, values);
		}
	}

	/** Replaces the statement wherever it stands in a stated resource, so that no two disagree. */
	public static void setMayLoseWrites(Block service, boolean mayLose) {
		Statements.all(service, ResourceStatement.class).forEach(ServiceSetup::unsetMayLoseWrites);
		set(service, SetupClause.MAY_LOSE_WRITES, List.of(mayLose ? "yes" : "no"));
	}

	private static void unsetMayLoseWrites(ResourceStatement resource) {
		set(resource, SetupClause.MAY_LOSE_WRITES, List.of());
		Statements.all(resource, ResourceStatement.class).forEach(ServiceSetup::unsetMayLoseWrites);
	}

	private static void setPair(ResourceStatement resource, String key, List<Value> values) {
		SetupClause.in(resource).forEach(line -> line.getPairs().removeIf(pair -> key.equals(pair.getKey())));
		if (!values.isEmpty()) {
			CibPair pair = DesignFactory.eINSTANCE.createCibPair();
			pair.setKey(key);
			pair.getValues().addAll(values);
			SetupClause.in(resource).findFirst().orElseGet(() -> {
				CibClause line = DesignFactory.eINSTANCE.createCibClause();
				line.setKind(SetupClause.WORD);
				resource.getStatements().add(0, line);
				return line;
			}).getPairs().add(pair);
		}
		SetupClause.in(resource).filter(line -> line.getPairs().isEmpty()).forEach(EcoreUtil::remove);
	}
}
