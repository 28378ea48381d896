package org.clusterwright.model.effective;

import java.util.Optional;

import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.text.CibValues;
import org.eclipse.emf.ecore.EObject;

/** A length of time and where it comes from. {@code source} names the parameter or the constant; {@code element} is where the design sets it. */
public record Span(long millis, String source, Optional<EObject> element) {

	public static final Span NONE = typical(0, "");

	/** A time that no parameter sets. */
	public static Span typical(long millis, String what) {
		return new Span(millis, what, Optional.empty());
	}

	/** A parameter of one of the cluster's sections, set or by default. */
	public static Span of(EffectiveCluster cluster, String section, String key) {
		Optional<Effective<String>> value = cluster.daemons().value(section, key);
		return new Span(cluster.daemons().millis(section, key), section + " " + key, value.filter(Effective::isSet).map(v -> v.origin().element()));
	}

	/** A parameter of a fence call in seconds: set, else the agent's default, else {@code otherwise}. */
	public static Span of(EffectiveFenceCall call, String key, long otherwise) {
		Optional<Effective<String>> set = call.parameter(key).map(Fencing::nativeValue);
		Optional<String> known = call.metadata().map(a -> a.parameters().get(key)).filter(FenceAgent.Parameter::supported).flatMap(FenceAgent.Parameter::defaultText);
		long millis = set.map(Effective::value).or(() -> known).flatMap(Span::millis).orElse(otherwise * 1000);
		return new Span(millis, key, set.map(v -> v.origin().element()));
	}

	/** Of a time as agents and Pacemaker take it: seconds, unless it has a unit. */
	public static Optional<Long> millis(String text) {
		return CibValues.millis(text);
	}

	public Span lasting(long length, String newSource) {
		return new Span(length, newSource, element);
	}
}
