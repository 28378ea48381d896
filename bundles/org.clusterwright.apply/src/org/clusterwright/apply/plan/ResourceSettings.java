package org.clusterwright.apply.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.model.constraints.Scores;

/** What the primitives of a CIB are started with, once templates, references and scores have been resolved. */
final class ResourceSettings {
	private static final String META = "meta_attributes";

	/** @param rule empty if it holds everywhere and always */
	private record Value(long score, String rule, String text) {
	}

	private final CibElement configuration;
	private final Map<String, CibElement> ids;

	ResourceSettings(CibElement cib) {
		configuration = cib.configuration();
		ids = configuration.byId();
	}

	String agent(CibElement primitive) {
		CibElement holder = ids.getOrDefault(primitive.get("template"), primitive);
		return holder.get("class") + ":" + holder.get("provider") + ":" + holder.get("type");
	}

	/**
	 * By name, the values that may be in force. Among sets with the same score, the versions of Pacemaker choose
	 * differently, so all of those count.
	 */
	Map<String, List<String>> parameters(CibElement primitive) {
		Map<String, List<String>> parameters = new TreeMap<>();
		List<CibElement> holders = holders(primitive);
		for (int level = 0; level < holders.size(); level++) {
			String prefix = level + " ";
			values(holders.get(level), "instance_attributes").forEach((name, values) -> parameters
					.computeIfAbsent(name, _ -> new ArrayList<>())
					.addAll(inForce(values).stream().map(value -> prefix + value.rule() + value.text()).toList()));
		}
		return parameters;
	}

	/** Whether any set that it has or inherits may keep it stopped. */
	boolean isDisabled(CibElement primitive) {
		List<CibElement> holders = holders(primitive);
		configuration.children("rsc_defaults").forEach(holders::add);
		return holders.stream().flatMap(holder -> inForce(values(holder, META).getOrDefault("target-role", List.of()))
				.stream()).anyMatch(value -> value.text().equalsIgnoreCase("Stopped"));
	}

	/** The most instances that its clone may have; one for a primitive outside of clones. */
	long instances(CibElement primitive) {
		CibElement top = primitive.topResource();
		if (!top.tag().matches("clone|master")) {
			return 1;
		}
		Optional<String> stated = top.pair(META, "clone-max").map(pair -> pair.get("value"));
		return stated.isPresent() ? Scores.parse(stated.get()) : Long.MAX_VALUE;
	}

	private List<CibElement> holders(CibElement primitive) {
		List<CibElement> holders = new ArrayList<>();
		for (CibElement holder = primitive; holder.isResource(); holder = holder.parent()) {
			holders.add(holder);
		}
		return holders;
	}

	private static List<Value> inForce(List<Value> values) {
		long least = values.stream().filter(value -> value.rule().isEmpty()).mapToLong(Value::score).max()
				.orElse(Long.MIN_VALUE);
		return values.stream().filter(value -> value.score() >= least).toList();
	}

	private Map<String, List<Value>> values(CibElement holder, String kind) {
		List<CibElement> sets = new ArrayList<>(holder.children(kind).toList());
		if (ids.containsKey(holder.get("template"))) {
			ids.get(holder.get("template")).children(kind).forEach(sets::add);
		}
		Map<String, List<Value>> values = new TreeMap<>();
		for (CibElement reference : sets) {
			CibElement set = resolved(reference);
			long score = set.get("score").isEmpty() ? 0 : Scores.parse(set.get("score"));
			String rule = set.children("rule").map(this::meaning).findFirst().orElse("");
			for (CibElement own : set.children("nvpair").toList()) {
				CibElement pair = resolved(own);
				String name = own.get("name").isEmpty() ? pair.get("name") : own.get("name");
				values.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Value(score, rule, pair.get("value")));
			}
		}
		return values;
	}

	private String meaning(CibElement reference) {
		CibElement element = resolved(reference);
		Map<String, String> attributes = new TreeMap<>(element.attributes());
		attributes.remove("id");
		return element.tag() + attributes + element.children().stream().map(this::meaning).toList();
	}

	private CibElement resolved(CibElement element) {
		return ids.getOrDefault(element.get("id-ref"), element);
	}
}
