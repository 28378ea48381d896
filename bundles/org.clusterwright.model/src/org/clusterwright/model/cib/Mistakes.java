package org.clusterwright.model.cib;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.CibStatement;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.effective.Origin;
import org.eclipse.emf.ecore.EObject;

/** What is wrong with statements, at most once for each, since the rest usually follows from the first. */
public final class Mistakes {
	/** {@code what} is the word at fault. */
	public record Mistake(Origin origin, String what, String why) {
	}

	private final Map<EObject, Mistake> byStatement = new LinkedHashMap<>();

	public Collection<Mistake> all() {
		return Collections.unmodifiableCollection(byStatement.values());
	}

	void add(CibStatement statement, String why) {
		add(new Origin.Set(statement, Literals.CIB_STATEMENT__KIND), statement.getKind(), why);
	}

	void add(CibPair pair, String why) {
		add(new Origin.Set(pair, Literals.CIB_PAIR__KEY), pair.getKey(), why);
	}

	void add(Origin origin, String what, String why) {
		byStatement.putIfAbsent(statement(origin.element()), new Mistake(origin, Objects.toString(what, ""), why));
	}

	/** The resource, constraint or outermost clause that something is part of. */
	public static EObject statement(EObject element) {
		EObject part = element;
		while (!(part instanceof ResourceStatement) && part.eContainer() instanceof CibPart) {
			part = part.eContainer();
		}
		return part;
	}
}
