package org.clusterwright.tests.language;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Pages;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/parameters.md is the catalogue, written out: rewritten with -Dgolden.update=true, compared otherwise.
 */
class ParameterReferenceTest {
	private static final Catalog CATALOG = Stacks.usual().catalog();
	/** The language's keywords, where the catalog has another name for a block. */
	private static final Map<String, String> TITLES = Map.of("bonds", "bond", "drbdpeer", "peer (of a DRBD resource)", "drbdresource", "resource (DRBD)", "drbdvolume", "volume (of a DRBD resource)",
			"logicalvolume", "volume (of a volume group)", "raidarray", "array", "switchport", "port (of a switch)", "vmservice", "vm", "volumegroup", "volume-group");

	@Test
	void pageIsTheCatalogue() throws IOException {
		StringBuilder page = new StringBuilder("""
				# Parameters

				The parameters of each block or section, set as `name value`. This page is generated from the catalog; the language itself
				is in [language.md](language.md). Fence devices take the parameters of their agents; those of service
				resources are in [resource-parameters.md](resource-parameters.md).
				Where the stacks differ, a cell names them; *Pacemaker* stands for all stacks but `rhcs3`.
				""");
		Set<String> blocks = new TreeSet<>(Comparator.comparing(block -> TITLES.getOrDefault(block, block)));
		Stream.of(StackName.values()).forEach(s -> blocks.addAll(Stacks.named(s).catalog().blocks()));
		blocks.forEach(block -> page.append(table(TITLES.getOrDefault(block, block), catalog -> catalog.named(block))));
		Pages.assertPage("reference/parameters.md", page);
	}

	@Test
	void resourcesPageIsTheCatalogue() throws IOException {
		StringBuilder page = new StringBuilder("""
				# Resource parameters

				The parameters of `start TYPE NAME { … }` and `define TYPE NAME { … }`, by type. Where an agent has an underscore, the design has a hyphen. This page is generated from the catalog.
				*Pacemaker* stands for all stacks but `rhcs3`.
				For a parameter that is only passed on, see the agent's own description.
				""");
		Set<String> types = new TreeSet<>();
		Stream.of(StackName.values()).forEach(s -> types.addAll(Stacks.named(s).catalog().resourceAgents().types()));
		page.append(table("Every resource", catalog -> resourceParameters(catalog, "ip", true)));
		types.forEach(type -> page.append(table(type, catalog -> resourceParameters(catalog, type, false))));
		Pages.assertPage("reference/resource-parameters.md", page);
	}

	private static List<SettingSpec> resourceParameters(Catalog catalog, String type, boolean common) {
		return catalog.resourceAgents().of(type).stream().flatMap(agent -> agent.parameters().values().stream())
				.filter(spec -> (catalog.resourceAgents().isEverywhere(spec.key())
						|| spec.key().equals("inline")) == common)
				.toList();
	}

	private static String table(String title, Function<Catalog, Collection<SettingSpec>> parameters) {
		return new ParameterTable(parameters).section(title);
	}

	/** How a kind of block is written where that is not its own name and braces: everything up to the parameter. */
	private static final Map<String, String> HEADS = Map.ofEntries(Map.entry("cluster", ""), Map.entry("bonds", "bond b {"), Map.entry("disk", "disk sda {"), Map.entry("drbdpeer", "drbd { resource r { peer n {"),
			Map.entry("drbdresource", "drbd { resource r {"), Map.entry("drbdvolume", "drbd { resource r { volume 0 on sda1 {"), Map.entry("guest", "guest g {"), Map.entry("heuristic", "quorumd { heuristic \"x\" {"),
			Map.entry("logicalvolume", "volume-group g { volume v rest {"), Map.entry("network", "network n 10.0.0.0/8 {"), Map.entry("nic", "node n { nic eth0 {"), Map.entry("node", "node n {"),
			Map.entry("partition", "disk sda { partition 1 rest {"), Map.entry("pdu", "pdu p {"), Map.entry("raidarray", "array md0 level 1 of sda1 {"), Map.entry("service", "service s {"),
			Map.entry("switch", "switch s {"), Map.entry("switchport", "switch s { port 1 {"), Map.entry("vmservice", "vm g {"), Map.entry("volumegroup", "volume-group g {"));

	private static String head(String block) {
		int dot = block.indexOf('.');
		return dot < 0 ? HEADS.getOrDefault(block, block + " {") : head(block.substring(0, dot)) + " " + block.substring(dot + 1) + " {";
	}

	@Test
	void everyParameterCanBeWritten() {
		Map<String, List<String>> keys = new TreeMap<>();
		CATALOG.blocks().forEach(b -> keys.put(head(b), CATALOG.named(b).stream().map(SettingSpec::key).toList()));
		CATALOG.resourceAgents().types().forEach(t -> keys.put("define " + t + " x {", List.copyOf(CATALOG.resourceAgents().of(t).orElseThrow().parameters().keySet())));
		CATALOG.fenceAgents().allNames().forEach(a -> keys.put("fence-device f agent " + a + " {", List.copyOf(CATALOG.fenceAgents().of(a).orElseThrow().parameters().keySet())));
		List<String> refused = new ArrayList<>();
		keys.forEach((head, all) -> all.forEach(key -> {
			String design = "cluster c {\n" + head + " " + key + " 1 " + "}".repeat(head.length() - head.replace("{", "").length() + 1);
			if (Designs.LANGUAGE.parse(design).hasSyntaxErrors()) {
				refused.add(design);
			}
		}));
		assertEquals(List.of(), refused);
	}
}
