package org.clusterwright.core.editing.properties;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.clusterwright.core.editing.facts.DrbdFacts;
import org.clusterwright.core.editing.facts.FenceFacts;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.RaceWinners;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/**
 * A parameter of the catalogue as a row of a table: its section (empty for the element's own), its name, what it is of an element. {@code common}
 * ones are shown also where nothing is written.
 */
public record ParameterRow(String section, String key, Property property, boolean common) {

	public ParameterRow {
		Objects.requireNonNull(section);
		Objects.requireNonNull(key);
		Objects.requireNonNull(property);
	}

	/** What tells a row from others of its table. */
	public String id() {
		return section.isEmpty() ? key : section + "." + key;
	}

	/** The parameters of a block that no field of a page shows, in the catalogue's order; what is written and unknown comes last. */
	public static List<ParameterRow> of(Block block, Set<String> but) {
		Set<String> keys = new LinkedHashSet<>();
		Stacks.catalog(block).specs(block).forEach(s -> keys.add(s.key()));
		Statements.all(block, Setting.class).forEach(s -> keys.add(s.getKey()));
		return keys.stream().filter(k -> k != null && !but.contains(k)).map(k -> new ParameterRow("", k, SettingProperty.of(k), false)).toList();
	}

	/** The parameters of a fence device: first what the agent cannot work without. */
	public static List<ParameterRow> of(FenceDevice device) {
		// An option wins over the parameter of its name, so it takes that row's place.
		FenceWords words = Stacks.fenceWords(device);
		Map<String, ParameterRow> rows = new LinkedHashMap<>();
		settings(device).forEach(row -> rows.merge(words.current(row.key()), row, (first, second) -> first));
		AgentOptionProperty.rows(device).forEach(row -> rows.put(words.current(row.key()), row));
		return List.copyOf(rows.values());
	}

	private static List<ParameterRow> settings(FenceDevice device) {
		return FenceFacts.agent(device).map(a -> {
			List<ParameterRow> rows = new ArrayList<>();
			Set<String> needed = new LinkedHashSet<>(List.of(a.words().user(), a.words().password()));
			a.needs().forEach(needed::addAll);
			ordered(a, device).forEach(k -> rows.add(new ParameterRow("", k, fenceParameter(a.words(), k), needed.contains(a.words().current(k)) && !a.words().isPlug(k))));
			return rows;
		}).orElseGet(() -> Statements.all(device, Setting.class).stream().map(s -> new ParameterRow("", s.getKey(), SettingProperty.of(s.getKey()), true)).toList());
	}

	private static Property fenceParameter(FenceWords words, String key) {
		return words.isAddress(key) ? SettingProperty.of(key).derivedBy((c, o) -> FenceFacts.parameter(c, o, key)).about(org.clusterwright.model.findings.Code.MISSING_FENCE_PARAMETER)
				: SettingProperty.of(key);
	}

	/** The parameters of a call that have no field of their own. */
	public static List<ParameterRow> of(FenceCall call) {
		FenceWords words = Stacks.fenceWords(call);
		Set<String> keys = new LinkedHashSet<>();
		CallParameterProperty.device(call).flatMap(FenceFacts::agent).ifPresent(a -> ordered(a, call.getDevice()).forEach(keys::add));
		call.getParameters().forEach(s -> keys.add(s.getKey()));
		return keys.stream().filter(k -> k != null && !words.isPlug(k) && !k.equals("action")).map(k -> new ParameterRow("", k, CallParameterProperty.of(k), false)).toList();
	}

	private static Collection<String> ordered(FenceAgent agent, FenceDevice device) {
		Set<String> keys = new LinkedHashSet<>();
		Set<String> known = new LinkedHashSet<>();
		agent.supportedParameters().forEach(p -> known.add(p.name()));
		agent.needs().forEach(alternatives -> alternatives.stream().filter(known::contains).forEach(keys::add));
		agent.supportedParameters().stream().filter(FenceAgent.Parameter::required).forEach(p -> keys.add(p.name()));
		keys.addAll(known);
		Statements.all(device, Setting.class).forEach(s -> keys.add(s.getKey()));
		keys.remove(null);
		// An alias of action that only the agent's own command line uses.
		keys.remove("option");
		// A parameter with two names gets one row.
		agent.words().renamed().forEach((old, current) -> {
			if (keys.contains(current)) {
				keys.remove(Settings.find(device, old).isPresent() ? current : old);
			}
		});
		return keys;
	}

	/** The parameters in the sections of the cluster that no field shows; {@code but} has them as {@code totem.token}. */
	public static List<ParameterRow> cluster(EObject cluster, Set<String> but) {
		Catalog catalog = Stacks.catalog(cluster);
		List<ParameterRow> rows = new ArrayList<>();
		for (String section : catalog.sections("")) {
			if (section.equals("lvm")) {
				continue; // has a table with the volumes
			}
			StatedCib.SECTIONS.keySet().stream().filter(kind -> StatedCib.SECTIONS.get(kind).equals(section)).findAny()
					.map(kind -> ClusterOptionProperty.rows((Cluster) cluster, kind))
					.orElseGet(() -> catalog.named(section).stream()
							.map(s -> new ParameterRow(section, s.key(), SettingProperty.in(section, s.key()), false)))
					.filter(r -> !but.contains(r.id())).forEach(rows::add);
		}
		return rows;
	}

	/** The options of DRBD, for all resources or for one; what a resource does not say is the common part's or DRBD's own. */
	public static List<ParameterRow> drbd(EObject owner) {
		Stack stack = Stacks.of(owner);
		Catalog catalog = stack.catalog();
		List<ParameterRow> rows = new ArrayList<>();
		if (owner instanceof Drbd) {
			Stream.of(DrbdDialect.KEY, "max-peers", RaceWinners.KEY).filter(k -> catalog.spec("drbd", k).isPresent())
					.forEach(k -> rows.add(new ParameterRow("", k, SettingProperty.of(k), false)));
			rows.add(new ParameterRow("", "minor-count", SettingProperty.of("minor-count"), false));
			catalog.named("drbd.global").stream().filter(s -> !s.key().equals("usage-count") && !s.key().equals("minor-count"))
					.forEach(s -> rows.add(new ParameterRow("global", s.key(), SettingProperty.in("global", s.key()), false)));
		} else {
			catalog.named("drbd.split-brain").forEach(s -> rows.add(new ParameterRow("split-brain", s.key(),
					SettingProperty.in("split-brain", s.key()).derivedBy((c, o) -> DrbdFacts.policy(c, o, s.key())), false)));
		}
		DrbdDialect dialect = DrbdDialect.of(stack, owner instanceof Drbd drbd ? drbd : (Drbd) owner.eContainer());
		// Handlers are what one looks at last.
		for (String section : dialect.sections().stream().sorted(Comparator.comparing("handlers"::equals)).toList()) {
			for (SettingSpec spec : catalog.named("drbd." + section)) {
				boolean isSet = Statements.section((Block) owner, section).flatMap(s -> Settings.find(s, spec.key())).isPresent();
				if (!isSet && (!dialect.keeps(section, spec.key()) || dialect.predates(spec.key()))) {
					continue;
				}
				rows.add(new ParameterRow(section, spec.key(), SettingProperty.in(section, spec.key()).derivedBy((c, o) -> DrbdFacts.option(c, o, section, spec.key())), false));
			}
		}
		return rows;
	}

	/** The parameters of lvm.conf. */
	public static List<ParameterRow> lvm(EObject cluster) {
		return Stacks.catalog(cluster).named("lvm").stream().map(s -> new ParameterRow("", s.key(), SettingProperty.in("lvm", s.key()).derivedBy((c, o) -> lvm(c, s.key())), false)).toList();
	}

	private static Optional<org.clusterwright.model.effective.Effective<String>> lvm(EffectiveCluster cluster, String key) {
		return cluster.lvmConfiguration().path(key).flatMap(path -> cluster.lvmConfiguration().parameters().stream().filter(p -> p.path().equals(path)).findFirst())
				.map(p -> p.values().map(v -> String.join(", ", v)));
	}

	/** Where a value comes from, in a word or two, seen from an element. */
	public static String source(Origin origin, EObject owner) {
		return switch (origin) {
			case Origin.Set set -> inside(set.element(), owner) ? "set here" : whose(set.element());
			case Origin.Derived derived -> "derived";
			case Origin.Default fixed -> fixed.element() instanceof CibClause ? "suggested" : "default";
		};
	}

	private static boolean inside(EObject element, EObject owner) {
		return element == owner || owner != null && org.eclipse.emf.ecore.util.EcoreUtil.isAncestor(owner, element);
	}

	private static String whose(EObject element) {
		Map<Class<?>, String> words = new LinkedHashMap<>();
		words.put(DrbdResource.class, "the resource");
		words.put(Drbd.class, "all resources");
		words.put(FenceDevice.class, "the device");
		for (EObject e = element; e != null; e = e.eContainer()) {
			if (e instanceof ResourceStatement resource) {
				return resource.getName();
			}
			if (e instanceof CibClause clause && e.eContainer() instanceof Cluster) {
				return clause.getKind();
			}
			for (Map.Entry<Class<?>, String> word : words.entrySet()) {
				if (word.getKey().isInstance(e)) {
					return word.getValue();
				}
			}
		}
		return "written";
	}
}
