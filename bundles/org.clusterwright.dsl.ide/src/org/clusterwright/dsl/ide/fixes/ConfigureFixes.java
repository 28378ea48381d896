package org.clusterwright.dsl.ide.fixes;

import static org.clusterwright.dsl.ide.fixes.FixRule.of;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.ParameterDigests;
import org.clusterwright.model.cib.StatedElements;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.cibedit.Spelled;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Fixes for what the checks find in the finished CIB and corosync.conf. */
final class ConfigureFixes {
	static final List<FixRule> RULES = Stream.of(
			Stream.of(of(Code.STORAGE_UNTIED, ConfigureFixes::tie),
					of(Code.GUEST_IMAGE_MIGRATION, ConfigureFixes::restart),
					FixRule.also(Code.FENCE_DEVICE_BANNED, "allow", ConfigureFixes::allow)),
			Stream.of(Code.COLOCATION_MISSING, Code.ORDER_MISSING, Code.COLOCATION_ANY_ROLE,
					Code.ROLE_NEVER_TAKEN, Code.NOT_PROMOTABLE, Code.NOTIFY_MISSING, Code.INTERLEAVE_MISSING,
					Code.STONITH_RACE).map(code -> of(code, ConfigureFixes::edit)),
			Stream.of(Code.ATTRIBUTE_NEVER_SET, Code.OPERATION_IGNORED, Code.FENCE_HOST_UNKNOWN,
					Code.FENCE_ADDRESS_UNKNOWN, Code.FENCE_LEVEL_IGNORED).map(code -> of(code, ConfigureFixes::value)),
			Stream.of(of(Code.NAME_MISSPELLED, ConfigureFixes::name), of(Code.MONITOR_MISSING, ConfigureFixes::monitor),
					of(Code.PARAMETER_DIGEST, ConfigureFixes::digests),
					of(Code.NO_QUORUM_PROVIDER, ConfigureFixes::provider)))
			.flatMap(rules -> rules).toList();
	/** A design can write these around resources and constraints, or leave them out. */
	private static final Set<String> CONTAINERS = Set.of("configuration", "resources", "constraints");

	private ConfigureFixes() {
	}

	private static Stream<Cure> digests(Problem problem) {
		return problem.change(problem.cluster(), "Delete the saved digests", design -> {
			ConfigFile.STATUS.block(design).ifPresent(EcoreUtil::remove);
			ParameterDigests.in(design).forEach(EcoreUtil::remove);
		});
	}

	private static Stream<Cure> tie(Problem problem) {
		List<String> words = problem.values("runs-with");
		if (words.isEmpty()) {
			return edit(problem);
		}
		return Statements.all(problem.cluster(), VmService.class).stream()
				.filter(vm -> vm.getGuest() != null && words.getFirst().equals(vm.getGuest().getName())).limit(1)
				.flatMap(vm -> problem.change(vm, "Add 'runs-with " + words.getLast() + "' and 'migrate restart'",
						changed -> GuestServices.follow(changed, words.getLast())));
	}

	private static Stream<Cure> restart(Problem problem) {
		return problem.values("set").isEmpty()
				? problem.change(VmService.class, "Set 'migrate restart'", GuestServices::restartOnMove)
				: edit(problem);
	}

	/** Sets values and adds constraints, all in one step. */
	static Stream<Cure> edit(Problem problem) {
		List<List<String>> settings = Stream.of("set", "also").map(problem::values).filter(words -> !words.isEmpty())
				.toList();
		List<String> colocation = problem.values("colocation");
		List<String> order = problem.values("order");
		List<String> parts = new ArrayList<>();
		settings.forEach(words -> parts.add("set '" + words.get(words.size() - 2) + " " + words.getLast() + "'"));
		if (!colocation.isEmpty()) {
			parts.add("colocate " + colocation.get(0) + " with " + (isPromoted(colocation) ? "the promoted " : "")
					+ colocation.get(1));
		}
		if (!order.isEmpty()) {
			parts.add("start " + order.get(1) + " after " + order.get(0) + (isPromoted(order) ? " is promoted" : ""));
		}
		if (parts.isEmpty()) {
			return Stream.empty();
		}
		String steps = String.join(" and ", parts);
		String title = Character.toUpperCase(steps.charAt(0)) + steps.substring(1);
		return problem.change(problem.cluster(), title, design -> {
			settings.forEach(words -> set(design, words));
			if (!colocation.isEmpty()) {
				constrain(design, "colocation", colocation.get(0), "with",
						colocation.get(1) + (isPromoted(colocation) ? ":Promoted" : ""));
			}
			if (!order.isEmpty()) {
				constrain(design, "order", order.get(0) + (isPromoted(order) ? ":promote" : ""), "then", order.get(1));
			}
		});
	}

	/** Without symmetric-cluster, a resource may run only where a constraint names it. */
	private static Stream<Cure> allow(Problem problem) {
		List<String> nodes = problem.effective().nodes().stream().map(node -> node.name().value()).toList();
		return problem.values("allow").stream()
				.flatMap(id -> problem.change(problem.cluster(), "Allow " + id + " on every node", design -> {
					for (String node : nodes) {
						constrain(design, "location", id, "prefers", node).getPairs().add(Spelled.pair("score", "0"));
					}
				}));
	}

	private static ConstraintStatement constrain(Cluster design, String kind, String first, String link,
			String second) {
		ConstraintStatement constraint = Insertions.put(design, DesignFactory.eINSTANCE.createConstraintStatement());
		constraint.setKind(kind);
		for (String name : List.of(first, second)) {
			constraint.getTerms().add(DesignFactory.eINSTANCE.createCibTerm());
			constraint.getTerms().getLast().getNames().add((TextValue) Parameters.text(name));
		}
		constraint.getTerms().getLast().setLink(link);
		return constraint;
	}

	/** What a statement says is changed there, and anything else in the {@code configure} block. */
	static void set(Cluster design, List<String> words) {
		int last = words.size() - 1;
		boolean isPair = words.get(last - 2).isEmpty();
		String id = words.get(last - (isPair ? 4 : 2));
		Function<CibView, ConfigElement> subject = cib -> Stream.concat(cib.resources().stream(),
				cib.section("constraints").stream()).filter(e -> e.id().equals(id)).findFirst().orElseThrow();
		if (CibStatements.addsDefaults(design)
				&& !CibStatements.isStated(subject.apply(Stacks.resources(Stacks.effective(design)).orElseThrow().cib())
				.origin())) {
			set(ConfigFile.CIB.block(design).orElseGet(() -> newBlock(design)), words);
			return;
		}
		CibRewrite.edit(design, cib -> {
			ConfigElement element = subject.apply(cib);
			if (isPair) {
				String tag = words.get(last - 3).equals("meta") ? "meta_attributes" : "instance_attributes";
				ConfigElement set = StatedElements.plainSet(element, tag)
						.orElseGet(() -> element.add(tag, element.origin()).set("id", ""));
				set.children().stream().filter(pair -> pair.value("name").equals(Optional.of(words.get(last - 1))))
						.findFirst()
						.orElseGet(() -> set.add(Vocabulary.PAIR, set.origin()).set("id", "")
						.set("name", words.get(last - 1)))
						.set("value", words.getLast());
			} else {
				element.set(words.get(last - 1), words.getLast());
			}
		});
	}

	private static boolean isPromoted(List<String> constraint) {
		return Boolean.parseBoolean(constraint.getLast());
	}

	/** {@code words} are the word and ID of each statement on the way, and then a name and its value. */
	private static void set(Configure block, List<String> words) {
		Block at = block;
		for (int i = 0; i < words.size() - 2; i += 2) {
			Block parent = at;
			String key = words.get(i);
			String id = words.get(i + 1);
			at = find(parent, key, id).orElseGet(() -> add(parent, key, id));
		}
		Block parent = at;
		String name = words.get(words.size() - 2);
		Parameters.set(find(parent, name, "").orElseGet(() -> add(parent, name, "")).getValues(),
				List.of(words.getLast()));
	}

	/** An empty ID matches any. */
	private static Optional<ConfigEntry> find(Block parent, String key, String id) {
		return Statements.all(parent, ConfigEntry.class).stream()
				.flatMap(entry -> CONTAINERS.contains(String.valueOf(entry.getKey())) ? find(entry, key, id).stream()
						: Stream.of(entry))
				.filter(entry -> key.equals(entry.getKey())
						&& (id.isEmpty() || Parameters.texts(entry.getValues()).equals(List.of(id))))
				.findFirst();
	}

	private static ConfigEntry add(Block parent, String key, String value) {
		ConfigEntry entry = DesignFactory.eINSTANCE.createConfigEntry();
		entry.setKey(key);
		Parameters.set(entry.getValues(), value.isEmpty() ? List.of() : List.of(value));
		parent.getStatements().add(entry);
		return entry;
	}

	private static Configure newBlock(Cluster design) {
		Configure block = DesignFactory.eINSTANCE.createConfigure();
		block.setName(ConfigFile.CIB.word());
		return Insertions.put(design, block);
	}

	private static Stream<Cure> value(Problem problem) {
		return problem.values("meant").stream().flatMap(meant -> Stream.of(
				problem.change(CibPair.class, "Change to '" + meant + "'",
						pair -> Parameters.set(pair.getValues(), List.of(meant))),
				problem.at(ConfigEntry.class).filter(entry -> entry.getStatements().isEmpty()).stream()
						.flatMap(entry -> problem.change(entry, "Change to '" + meant + "'",
								changed -> Parameters.set(changed.getValues(), List.of(meant)))),
				problem.change(Setting.class, "Change to '" + meant + "'", changed -> Parameters.set(changed, meant)))
				.flatMap(cures -> cures));
	}

	private static Stream<Cure> name(Problem problem) {
		return problem.values("meant").stream().filter(_ -> problem.written().equals(problem.arg("name")))
				.flatMap(meant -> Stream.of(
						problem.change(CibPair.class, "Change to '" + meant + "'", pair -> pair.setKey(meant)),
						problem.change(ConfigEntry.class, "Change to '" + meant + "'", entry -> entry.setKey(meant)),
						problem.change(Option.class, "Change to '" + meant + "'", option -> option.setKey(meant)))
						.flatMap(cures -> cures));
	}

	private static Stream<Cure> monitor(Problem problem) {
		return problem.values("monitor").stream().flatMap(interval -> problem.change(Block.class,
				"Monitor it every " + interval, resource -> {
					if (resource instanceof ConfigEntry) {
						add(add(resource, "op", "monitor"), "interval", interval);
						return;
					}
					CibClause monitor = Insertions.put(resource, DesignFactory.eINSTANCE.createCibClause());
					monitor.setKind("op");
					monitor.setAction("monitor");
					monitor.getPairs().add(Spelled.pair("interval", interval));
				}).filter(_ -> problem.at(ConfigEntry.class).isPresent() || problem.at(CibPart.class).isPresent()));
	}

	private static Stream<Cure> provider(Problem problem) {
		if (problem.at(ConfigEntry.class).filter(entry -> Vocabulary.WITHOUT.equals(entry.getKey())).isEmpty()) {
			return value(problem);
		}
		return problem.change(ConfigEntry.class, "Keep the generated quorum provider", entry -> {
			entry.getValues().removeIf(value -> Set.of("quorum", "provider").contains(Settings.text(value)));
			EObject empty = entry;
			while (empty.eContents().size() == 0 && empty.eContainer() instanceof Block parent
					&& !(empty instanceof Cluster)) {
				EcoreUtil.remove(empty);
				empty = parent;
			}
		});
	}
}
