package org.clusterwright.formats.cib;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.formats.meaning.TreeMeaning;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.OcfAgents;
import org.clusterwright.model.text.CibValues;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * Leads changed times, parameters and meta attributes of cib.xml back to the parameters of services and guests. Their
 * trace does not do: a new line has none, and the design spells times and the IDs of pairs and operations its own way.
 */
public final class CibParameterEdits {
	private static final Pattern INTERVAL_ID = Pattern.compile("-interval-[0-9]{1,9}[a-z]{0,4}\"");

	private final EffectiveCluster cluster;
	private final List<DesignChange> changes = new ArrayList<>();

	private CibParameterEdits(EffectiveCluster cluster, ResourceGraph before, ResourceGraph wanted) {
		this.cluster = cluster;
		for (CibResource own : CibTree.graph(cluster).resources()) {
			if (statement(own.element()) instanceof Block block) {
				before.resource(own.id()).ifPresent(old -> wanted.resource(own.id())
						.ifPresent(now -> compare(block, old, now)));
			}
		}
	}

	/** What an element is generated from. Its origin is that of its ID, which a parameter may set. */
	public static EObject statement(ConfigElement element) {
		EObject source = element.origin().element();
		return source instanceof Setting setting && "id".equals(setting.getKey()) ? source.eContainer() : source;
	}

	/** Each may or may not bring the CIB closer to the wanted one. */
	public static List<DesignChange> candidates(EffectiveCluster cluster, ConfigElement wanted) {
		return new CibParameterEdits(cluster, CibTree.graph(cluster), new ResourceGraph(new CibView(wanted))).changes;
	}

	/** Empty unless parameters explain all of the edit. */
	static List<NativeChange> changes(EffectiveCluster cluster, String text, String edited) {
		Place place = Place.in(edited, Math.max(0, Arrays.mismatch(text.toCharArray(), edited.toCharArray())), 0);
		// A changed interval leaves its old value in the ID, which is not worth a configure block.
		if (!text.equals(edited) && withoutIntervalIds(text).equals(withoutIntervalIds(edited))) {
			return List.of(NativeChange.spelling(place, "The ID of an operation ends with its interval."));
		}
		ParsedConfig wanted = CibParser.parse(edited);
		ConfigElement before = CibParser.parse(text).root();
		if (!wanted.errors().isEmpty() || !ids(wanted.root()).containsAll(ids(before))) {
			return List.of();
		}
		ResourceGraph old = new ResourceGraph(new CibView(before));
		ResourceGraph now = new ResourceGraph(new CibView(wanted.root()));
		List<DesignChange> found = new CibParameterEdits(cluster, old, now).changes;
		if (found.isEmpty()) {
			return List.of();
		}
		Cluster copy = EcoreUtil.copy(cluster.design());
		new CibParameterEdits(Stacks.effective(copy), old, now).changes.forEach(change -> change.change().run());
		ConfigElement result = CibParser.parse(CibPrinter.print(CibTree.of(Stacks.effective(copy))).text()).root();
		if (!TreeMeaning.facts(result).equals(TreeMeaning.facts(wanted.root()))) {
			return List.of();
		}
		if (TreeMeaning.facts(before).equals(TreeMeaning.facts(wanted.root()))) {
			return List.of(NativeChange.spelling(place, "Times are written in seconds."));
		}
		return found.stream().map(way -> NativeChange.of(place, List.of(way), "The design cannot express this.",
				Optional.empty())).toList();
	}

	private static String withoutIntervalIds(String cib) {
		return INTERVAL_ID.matcher(cib).replaceAll("\"");
	}

	private static Set<String> ids(ConfigElement root) {
		return root.all().map(ConfigElement::id).collect(Collectors.toSet());
	}

	private static String inSeconds(String time) {
		return CibValues.millis(time).filter(millis -> millis % 1000 == 0).map(millis -> millis / 1000 + "s")
				.orElse(time);
	}

	private void compare(Block block, CibResource old, CibResource now) {
		if (block instanceof ServiceResource || block instanceof VmService) {
			changed(times(old), times(now), (key, time) -> set(block, key, inSeconds(time)));
		}
		if (block instanceof DrbdResource replica) {
			starter(replica).ifPresent(started -> changed(drbdTimes(old), drbdTimes(now),
					(key, time) -> set(started, key, inSeconds(time))));
		} else if (block instanceof ServiceResource started) {
			changed(values(CibView.parameters(old.element())), values(CibView.parameters(now.element())),
					(name, value) -> parameter(started, name, value));
		} else if (block instanceof Service || block instanceof VmService) {
			changed(values(CibView.meta(old.element())), values(CibView.meta(now.element())), (name, value) -> {
				List<String> parameter = parameterForMeta(name, value);
				if (parameter.isEmpty()) {
					option(block, name, value);
				} else {
					set(block, parameter.getFirst(), parameter.getLast());
				}
			});
		}
	}

	/** DRBD's primitive stems from the DRBD resource, but takes its times from where a service starts that. */
	private Optional<Block> starter(DrbdResource replica) {
		return cluster.withoutStated().services().all().stream().flatMap(service -> service.all().stream())
				.filter(resource -> resource.type().equals("drbd") && cluster.withoutStated()
						.services().definition(resource)
						.parameter("resource").filter(name -> name.value().value().equals(replica.getName()))
						.isPresent())
				.map(EffectiveResource::design).filter(Block.class::isInstance).map(Block.class::cast).findFirst();
	}

	/** Both of its monitors have a role. The design sets the times of the promoted one. */
	private static Map<String, String> drbdTimes(CibResource primitive) {
		Map<String, String> times = new LinkedHashMap<>(times(primitive));
		primitive.element().child("operations").stream().flatMap(operations -> operations.children().stream())
				.filter(op -> op.value("role").filter("Promoted"::equals).isPresent())
				.forEach(op -> Stream.of("interval", "timeout")
						.forEach(name -> op.value(name).ifPresent(time -> times.put("monitor-" + name, time))));
		return times;
	}

	private static Map<String, String> values(Map<String, Effective<String>> pairs) {
		Map<String, String> values = new LinkedHashMap<>();
		pairs.forEach((name, value) -> values.put(name, value.value()));
		return values;
	}

	private static void changed(Map<String, String> old, Map<String, String> now, BiConsumer<String, String> action) {
		now.forEach((name, value) -> {
			if (!value.equals(old.get(name))) {
				action.accept(name, value);
			}
		});
	}

	/** A password is left to the configure block, whose check asks for a secret. */
	private void parameter(ServiceResource started, String name, String value) {
		Optional<EffectiveResource> defined = cluster.withoutStated().services().all().stream()
				.flatMap(s -> s.all().stream())
				.filter(resource -> resource.design() == started).findFirst()
				.map(cluster.withoutStated().services()::definition);
		if (defined.isEmpty() || Secrets.mayBePassword(name) || name.equals("ip") && name.equals(started.getType())
				|| !(defined.get().design() instanceof Block block)) {
			return;
		}
		OcfAgents.type(cluster, started.getType()).stream().flatMap(type -> type.nativeNames().entrySet().stream())
				.filter(names -> names.getValue().equals(name)).findFirst()
				.ifPresentOrElse(names -> set(block, names.getKey(), value), () -> option(block, name, value));
	}

	private void set(Block block, String key, String value) {
		cluster.catalog().spec(block, key).filter(spec -> spec.type().accepts(value)).ifPresent(_ -> changes.add(
				new DesignChange(Reach.HERE, DesignWords.title(block) + ": " + key + " " + value,
						() -> Parameters.set(block, key, value))));
	}

	private void option(Block block, String name, String value) {
		changes.add(new DesignChange(Reach.HERE, DesignWords.title(block) + ": option " + name + " " + value, () -> {
			Option option = Statements.all(block, Option.class).stream().filter(own -> name.equals(own.getKey()))
					.findFirst().orElseGet(() -> Insertions.put(block, DesignFactory.eINSTANCE.createOption()));
			option.setKey(name);
			Parameters.set(option.getValues(), List.of(value));
		}));
	}

	/** By the design's keys. */
	private static Map<String, String> times(CibResource primitive) {
		Map<String, String> times = new LinkedHashMap<>();
		for (ConfigElement op : primitive.element().child("operations").map(ConfigElement::children)
				.orElse(List.of())) {
			String name = op.value("name").orElse("").replace("migrate_to", "migrate");
			if (name.matches("start|stop|monitor|migrate") && op.value("role").isEmpty()) {
				op.value("interval").filter(_ -> name.equals("monitor"))
						.ifPresent(time -> times.putIfAbsent("monitor-interval", time));
				op.value("timeout").ifPresent(time -> times.putIfAbsent(name + "-timeout", time));
			}
		}
		return times;
	}

	/** The key and value of the parameter that stands for a meta attribute; empty if there is none. */
	private static List<String> parameterForMeta(String name, String value) {
		return switch (name) {
			case "resource-stickiness" -> List.of("stickiness", value.replaceFirst("^\\+?INFINITY$", "1000000"));
			case "priority" -> List.of(name, value);
			case "failure-timeout" -> List.of("restart-expire-time", value);
			case "target-role" -> value.equals("Stopped") ? List.of("autostart", "no") : List.of();
			case "allow-migrate" -> value.equals("false") ? List.of("migrate", "restart") : List.of();
			case "migration-threshold" -> value.equals("1") ? List.of("recovery", "relocate")
					: value.matches("[1-9][0-9]{0,5}")
							? List.of("max-restarts", String.valueOf(Integer.parseInt(value) - 1)) : List.of();
			default -> List.of();
		};
	}
}
