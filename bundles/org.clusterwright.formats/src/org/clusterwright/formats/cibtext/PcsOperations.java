package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.formats.imports.ImportNote.Kind;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.cib.SuggestedOperations;

/** The operations of a resource, as pcs commands set them. */
final class PcsOperations {
	private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";

	private PcsOperations() {
	}

	/** Reads {@code ACTION NAME=VALUE...} as often as it occurs before one of the keywords. */
	static List<List<Pair>> read(CommandWords words, String... keywords) {
		List<List<Pair>> operations = new ArrayList<>();
		while (words.hasMore() && !words.at(keywords)) {
			List<Pair> operation = new ArrayList<>();
			int line = words.line();
			operation.add(new Pair("name", words.id("an action such as monitor"), line));
			operation.addAll(words.pairs());
			operations.add(operation);
		}
		return operations;
	}

	/** Those that the command gives, and the agent's suggestions for the other actions, sorted by name. */
	static void create(Element resource, List<List<Pair>> given, boolean onlyMonitor, Remarks remarks) {
		List<Element> operations = new ArrayList<>(given.stream().map(PcsOperations::operation).toList());
		Set<String> names = operations.stream().map(operation -> operation.get("name")).collect(Collectors.toSet());
		Optional<List<List<Pair>>> suggested = Agents.operations(resource);
		if (suggested.isEmpty() && !(onlyMonitor && names.contains("monitor"))) {
			remarks.miss(Unimported.OPERATIONS);
			remarks.note(resource.line(), Kind.MISSING, "the operations that pcs adds for the agent "
					+ resource.get("type")
					+ " are not known, so " + resource.id() + " may lack some; the output of pcs config has them");
		}
		for (List<Pair> pairs : suggested.orElse(List.of())) {
			Element operation = operation(pairs);
			String name = operation.get("name");
			if (!names.contains(name) && (!onlyMonitor || name.equals("monitor"))) {
				operations.add(operation);
			}
		}
		if (operations.stream().noneMatch(operation -> operation.get("name").equals("monitor"))) {
			operations.add(operation(List.of(new Pair("name", "monitor", resource.line()))));
		}
		operations.sort(Comparator.comparing(operation -> operation.get("name")));
		operations.forEach(resource.add("operations", resource.line())::add);
	}

	private static Element operation(List<Pair> pairs) {
		Element operation = new Element("op", pairs.getFirst().line());
		for (Pair pair : pairs) {
			if (pair.name().equals(CHECK_LEVEL)) {
				operation.addPairs("instance_attributes", List.of(pair));
			} else if (!CrmResources.OPERATION_ATTRIBUTES.contains(pair.name())) {
				throw new NotUnderstood(pair.name() + " is not an option of an operation; a parameter of the agent goes"
						+ " before \"op\", and a meta attribute after \"meta\"");
			} else {
				operation.set(PcsConstraints.withCurrentRole(pair));
			}
		}
		String usual = operation.get("name").equals("monitor") ? "60s" : "0s";
		return operation.set("interval", operation.has("interval") ? null : usual);
	}

	/** Each takes the place of the first operation with its name and role. */
	static void update(TextCib cib, Element resource, List<List<Pair>> given) {
		for (Element operation : given.stream().filter(pairs -> pairs.size() > 1).map(PcsOperations::operation)
				.toList()) {
			Element operations = resource.part("operations", operation.line());
			Optional<Element> old = operations.children().stream().filter(e -> e.get("name")
					.equals(operation.get("name"))
					&& PcsConstraints.role(e.get("role")).equals(operation.get("role"))).findFirst();
			operations.insert(old.map(Element::index).orElse(operations.children().size()), operation);
			old.ifPresent(cib::remove);
			name(cib, operation);
		}
	}

	/** pcs names the check level of an operation differently when it adds the operation later. */
	private static void name(TextCib cib, Element operation) {
		String id = operation.has("id") ? operation.id() : cib.free(IdStyle.PCS.wanted(operation), IdStyle.PCS);
		operation.child("instance_attributes").ifPresent(set -> set.set("id", "params-" + id).children()
				.forEach(pair -> pair.set("id", id + "-" + CHECK_LEVEL + "-" + pair.get("value"))));
		cib.name(operation.set("id", id), IdStyle.PCS);
	}

	static void add(TextCib cib, Element resource, CommandWords words) {
		for (Element operation : read(words).stream().map(PcsOperations::operation).toList()) {
			Element operations = resource.part("operations", operation.line());
			if (operations.children().stream().anyMatch(e -> e.get("name").equals(operation.get("name"))
					&& SuggestedOperations.seconds(e.get("interval"))
							== SuggestedOperations.seconds(operation.get("interval")))) {
				throw new NotUnderstood("pcs refuses this: " + resource.id() + " has that operation already");
			}
			name(cib, operations.add(operation));
		}
	}

	/** {@code ID}, or {@code RESOURCE ACTION [NAME=VALUE...]}. */
	static void remove(TextCib cib, CommandWords words) {
		if (words.remaining() == 1) {
			cib.remove(cib.get(words.next(""), "op"));
			return;
		}
		Element resource = cib.get(words.id("a resource"), "primitive");
		String name = words.id("an action");
		List<Pair> pairs = words.lastPairs();
		List<Element> found = resource.all().stream().filter(e -> e.is("op") && e.get("name").equals(name)
				&& pairs.stream().map(PcsConstraints::withCurrentRole).allMatch(p -> e.get(p.name()).equals(p.value())))
				.toList();
		if (found.isEmpty()) {
			throw new NotUnderstood(resource.id() + " has no such operation");
		}
		found.forEach(cib::remove);
	}
}
