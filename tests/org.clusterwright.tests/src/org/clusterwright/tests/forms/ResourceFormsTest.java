package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.core.editing.edits.CibResourceEdits;
import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.OperationSlot;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.Reordering;
import org.clusterwright.core.editing.facts.ResourceOutline;
import org.clusterwright.core.editing.properties.CibRows;
import org.clusterwright.core.editing.properties.ClusterOptionProperty;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.ResourceRows;
import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.eclipse.emf.ecore.EObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each edit that the forms offer changes its value in the CIB, and nothing else. */
class ResourceFormsTest {
	private static final long SEED = Long.getLong("seed", 1);
	private static final Map<String, String> IMPORTS = new HashMap<>();

	private String text;
	private EffectiveCluster cluster;

	static List<String> clusters() {
		List<String> all = Stream.of("testdata/ordinary/", "testdata/cib-text/").flatMap(folder -> Stream
				.of(Designs.root().resolve(folder).toFile().list()).map(name -> folder + name + "/cib.xml"))
				.filter(file -> Files.exists(Designs.root().resolve(file))).sorted().toList();
		// Some were made to have every kind of resource.
		return Sweep.sample(all, 2, file -> file.contains("everything") ? file : "");
	}

	private void open(String design) {
		text = design;
		ParsedDesign parsed = Designs.LANGUAGE.parse(design);
		assertEquals(Optional.empty(), parsed.syntaxError(), design);
		cluster = Stacks.effective(parsed.root().orElseThrow());
	}

	private void design(String statements) {
		open("cluster c {\nstack debian12\ncib-defaults no\nnode n1 id 1\nnode n2 id 2\n" + statements + "\n}\n");
	}

	private Random imported(String file) throws IOException {
		if (!IMPORTS.containsKey(file)) {
			IMPORTS.put(file, new DesignImport(Designs.LANGUAGE)
					.read(ImportSources.read(Designs.root().resolve(file).toString()), List.of()).text());
		}
		open(IMPORTS.get(file));
		return new Random(SEED + file.hashCode());
	}

	/** Every attribute of the CIB by its path. The ID of an operation follows its interval, so it is a value here. */
	private Map<String, String> values() {
		Map<String, String> values = new TreeMap<>();
		collect(CibTree.view(cluster).root(), "", values);
		return values;
	}

	private static void collect(ConfigElement element, String path, Map<String, String> values) {
		element.attributes().forEach((name, value) -> values.put(path + "/" + name, value.value()));
		Map<String, Integer> seen = new HashMap<>();
		for (ConfigElement child : element.children()) {
			String step = child.tag() + ":" + child.value("name").orElse(child.id());
			collect(child, child.tag().matches("primitive|template|group|clone|master|bundle") ? child.id()
					: path + "/" + step + "#" + seen.merge(step, 1, Integer::sum), values);
		}
	}

	/** Returns the values that differ afterward; a removed one is empty. */
	private <T extends EObject> Map<String, String> edit(T element, Class<T> type, Consumer<T> change) {
		Map<String, String> before = values();
		boolean configured = text.contains("configure cib");
		switch (new ClusterEditor(Designs.LANGUAGE).edit(text, ElementPath.of(element), type, change)) {
			case EditResult.Edited edited -> open(Replacement.apply(text, edited.replacements()));
			case EditResult.Rejected rejected -> throw new RefusedEdit(rejected.reason());
		}
		assertTrue(configured || !text.contains("configure cib"), text);
		Map<String, String> changed = values();
		before.keySet().forEach(key -> changed.putIfAbsent(key, ""));
		changed.entrySet().removeAll(before.entrySet());
		return changed;
	}

	private Map<String, String> edit(String id, Consumer<ResourceStatement> change) {
		return edit(resource(id), ResourceStatement.class, change);
	}

	private ResourceStatement resource(String id) {
		return CibResourceEdits.find(cluster.design(), id).orElseThrow();
	}

	/** The empty ID stands for the cluster. */
	private EObject owner(String id) {
		return id.isEmpty() ? cluster.design() : resource(id);
	}

	private List<ParameterRow> rows(String id) {
		return !id.isEmpty() ? CibRows.of(cluster, resource(id)) : ParameterRow.cluster(cluster.design(), Set.of())
				.stream().filter(row -> row.property() instanceof ClusterOptionProperty).toList();
	}

	private Property property(String id, String row) {
		return rows(id).stream().filter(one -> one.id().equals(row)).findFirst().orElseThrow().property();
	}

	private String shown(String id, String row) {
		Effective<String> value = property(id, row).effective(cluster, owner(id)).orElseThrow();
		return value.value() + ", " + ParameterRow.source(value.origin(), owner(id));
	}

	private Map<String, String> set(String id, String row, String value) {
		Property property = property(id, row);
		return edit(owner(id), EObject.class, owner -> property.write(owner, value));
	}

	private static <T> T any(Random random, List<T> of) {
		return of.get(random.nextInt(of.size()));
	}

	@ParameterizedTest
	@MethodSource("clusters")
	void anEditChangesItsValueAndNothingElse(String file) throws IOException {
		Random random = imported(file);
		String start = text;
		List<String> ids = Stream.concat(Stream.of(""),
				CibResourceEdits.all(cluster.design()).map(ResourceStatement::getName)).toList();
		for (String id : Sweep.sample(ids, 1, this::kind)) {
			// For each kind of row, one that is set and one that is not.
			Map<String, List<ParameterRow>> kinds = rows(id).stream().collect(Collectors.groupingBy(
					row -> kind(id, row) + row.property().written(owner(id)).isPresent(), TreeMap::new,
					Collectors.toList()));
			for (List<ParameterRow> kind : kinds.values()) {
				check(id, any(random, kind), random);
				open(start);
			}
		}
	}

	/** Operations that are inherited, or that share their name, are found and written in other ways. */
	private String kind(String id) {
		return id.isEmpty() ? ""
				: resource(id).getKind() + hasTemplate(id) + rows(id).stream().anyMatch(ResourceFormsTest::isRepeated);
	}

	private String kind(String id, ParameterRow row) {
		return hasTemplate(id) || isRepeated(row) ? row.section() : row.section().split(" ")[0];
	}

	private boolean hasTemplate(String id) {
		return !id.isEmpty() && resource(id).getAgent() != null && resource(id).getAgent().startsWith("@");
	}

	/** Returns whether the row belongs to a later one of several sections with the same name. */
	private static boolean isRepeated(ParameterRow row) {
		return row.section().matches(".* [2-9]");
	}

	private void check(String id, ParameterRow row, Random random) {
		Property property = property(id, row.id());
		String now = property.effective(cluster, owner(id)).map(Effective::value).orElse("");
		List<String> choices = property.choices(owner(id));
		String value = row.id().equals("agent") ? "ocf:acme:Thing" : Secrets.isPassword(row.key()) ? "secret other"
				: any(random, (choices.isEmpty() ? List.of("777", "778s", "a \"b\" <c>, d", "group") : choices).stream()
						.filter(one -> !one.equals(now) && property.complaint(owner(id), one).isEmpty()).toList());
		Map<String, String> before = values();
		Map<String, String> changed = set(id, row.id(), value);
		String what = "seed " + SEED + ", " + id + " " + row.id() + "=" + value + ": " + changed;
		assertTrue(shown(id, row.id()).startsWith(value + ", "), what);
		assertTrue(changed.keySet().stream().allMatch(key -> key.startsWith(id + "/")), what);
		if (row.id().equals("agent")) {
			assertTrue(changed.keySet().stream().allMatch(key -> key.matches("[^/]*/(class|provider|type|template)")));
			return;
		}
		String target = changed.keySet().stream().filter(key -> key.endsWith(":" + row.key() + "#1/value")
				|| key.endsWith("/" + row.key()) && !key.contains("nvpair")).findFirst().orElse(what);
		assertEquals(CibResourceEdits.value(row.key(), value), changed.remove(target), what);
		// What else may appear is the element that holds the value. An operation of a template is copied as a whole.
		boolean copied = before.containsKey(id + "/template") && target.contains("/op:");
		changed.keySet().removeIf(key -> target.startsWith(key.substring(0, key.lastIndexOf('/') + 1))
				&& (before.containsKey(key) ? key.endsWith("/id") && row.key().matches("interval|role")
						: copied || key.matches(".*/(id|name|interval)")));
		assertEquals(Map.of(), changed, what);
		if (!row.key().equals("interval")) {
			Map<String, String> erased = edit(owner(id), EObject.class, property::erase);
			erased.keySet().removeIf(key -> !key.equals(target) && key.matches(".*/(id|name)"));
			assertEquals(Map.of(target, ""), erased, what);
		}
	}

	@ParameterizedTest
	@MethodSource("clusters")
	void addingNestingAndRemovingLeaveTheOthersAlone(String file) throws IOException {
		Random random = imported(file);
		Map<String, String> start = values();
		String agent = any(random, AgentCatalog.agents());
		Map<String, String> added = edit(cluster.design(), Cluster.class,
				design -> CibResourceEdits.add(design, "", "extra", agent, Map.of("x", "y")));
		assertTrue(added.containsValue("y") && added.keySet().stream().allMatch(key -> key.startsWith("extra/")));
		Map<String, String> more = edit("extra", r -> CibRows.addOperation(r, "monitor", Map.of("interval", "777")));
		assertEquals(3, more.size(), more::toString);
		assertEquals(Map.of("both/id", "both"), edit("extra", r -> CibResourceEdits.group(r, "both")));
		assertEquals(Map.of("all/id", "all"), edit("both", r -> CibResourceEdits.wrap(r, "clone", "all")));
		assertEquals(Map.of("both/id", "", "all/id", ""),
				edit("extra", r -> CibResourceEdits.takeOut(r, new Decisions(Map.of()))));
		for (String group : CibResourceEdits.parents(cluster.design())) {
			assertEquals(Map.of(), edit("extra", r -> CibResourceEdits.group(r, group)));
			assertEquals(Map.of(), edit("extra", r -> Reordering.step(r, -1)));
			List<CibResource> members = CibTree.graph(cluster).resource(group).orElseThrow().children();
			assertEquals("extra", members.get(Math.max(0, members.size() - 2)).id());
		}
		edit("extra", r -> FeatureProperty.name().write(r, "renamed"));
		edit("renamed", r -> Removal.remove(r, new Decisions(Map.of())));
		assertEquals(start, values());
	}

	@Test
	void aRowShowsTheValueInForce() {
		design("""
				template t Dummy { op monitor interval=9s timeout=8s }
				group g { meta priority=3  primitive a @t  primitive b Filesystem { op defaults } }
				rsc_defaults resource-stickiness=7
				op_defaults slow: timeout=2min rule "resource ocf::Dummy and op stop"
				""");
		assertEquals("3, g", shown("a", "meta.priority"));
		assertEquals("7, rsc_defaults", shown("a", "meta.resource-stickiness"));
		assertEquals("8s, t", shown("a", "op monitor.timeout"));
		assertEquals("2min, op_defaults", shown("a", "op stop.timeout"));
		assertEquals("20s, default", shown("a", "op start.timeout"));
		assertEquals("60s, suggested", shown("b", "op stop.timeout"));
		assertEquals("auto, default", shown("b", "params.run_fsck"));
		assertEquals(Set.of(""), Set.copyOf(
				edit("b", r -> CibResourceEdits.removeOperation(r, new OperationSlot("stop", 0, ""))).values()));
		assertEquals("20s, default", shown("b", "op stop.timeout"));
	}

	@Test
	void aFenceDeviceHasItsOptionsAndOperations() {
		design("fence-device bmc agent fence_ipmilan { ip 192.0.2.1  option pcmk_delay_base 10s\n"
				+ "op monitor interval=60s timeout=30s }\n"
				+ "fence-device ilo per node agent fence_ilo4 { op monitor interval=90s timeout=30s }");
		open(text.replace("n1 id 1", "n1 id 1 { bmc 192.0.2.11  method a { call bmc }  method b { call ilo } }")
				.replace("n2 id 2", "n2 id 2 { bmc 192.0.2.12  method b { call ilo } }"));
		assertEquals(List.of("20s"), setOnDevice(0, "pcmk_delay_base", "10s", "20s"));
		assertEquals(List.of("45s"), setOnDevice(0, "op monitor.timeout", "30s", "45s"));
		assertEquals(List.of("50s", "50s"), setOnDevice(1, "op monitor.timeout", "30s", "50s"));
	}

	private List<String> setOnDevice(int index, String id, String old, String value) {
		FenceDevice device = Statements.all(cluster.design(), FenceDevice.class).get(index);
		Property property = Stream.concat(ParameterRow.of(device).stream(), CibRows.of(cluster, device).stream())
				.filter(row -> row.id().equals(id)).findFirst().orElseThrow().property();
		assertEquals(Optional.of(old), property.written(device));
		return List.copyOf(edit(device, FenceDevice.class, edited -> property.write(edited, value)).values());
	}

	@Test
	void bundlesAndRemoteNodesAreAdded() {
		design("");
		edit(cluster.design(), Cluster.class, design -> {
			CibResourceEdits.add(design, "", "box", CibResourceEdits.BUNDLE, Map.of("image", "web"));
			CibResourceEdits.add(design, "box", "httpd", "apache", Map.of());
			CibResourceEdits.add(design, "", "edge", "ocf:pacemaker:remote", Map.of());
		});
		assertEquals(Map.of("box/network:#1/control-port", "3121"), set("box", "network.control-port", "3121"));
		assertEquals("web, set here", shown("box", "podman.image"));
		assertEquals(resource("box"), resource("httpd").eContainer());
		assertEquals("remote", resource("edge").getKind());
	}

	@Test
	void mistakesAreRefused() {
		design("clone k { primitive a mysql { op monitor interval=60s } }\ngroup g { primitive b Dummy }");
		assertThrows(RefusedEdit.class, () -> set("a", "params.test_passwd", "hunter2"));
		assertThrows(RefusedEdit.class, () -> edit("a", r -> FeatureProperty.name().write(r, "b")));
		assertThrows(RefusedEdit.class, () -> edit("a", r -> CibResourceEdits.group(r, "g")));
		assertThrows(RefusedEdit.class,
				() -> edit("a", r -> CibRows.addOperation(r, "monitor", Map.of("interval", "1min"))));
	}

	@Test
	void aServicesAgentHasItsParametersAndIsListed() {
		design("service s { start agent current { type ocf:heartbeat:symlink } }");
		ResourceOutline list = new ResourceOutline(cluster);
		ServiceResource child = (ServiceResource) list.source(list.roots().getFirst().getStatements().getFirst())
				.orElseThrow();
		Property target = ResourceRows.of(cluster, child).stream()
				.filter(row -> row.common() && row.key().equals("target")).findFirst().orElseThrow().property();
		assertTrue(edit(child, ServiceResource.class, r -> target.write(r, "/srv/v2")).containsValue("/srv/v2"));
	}
}
