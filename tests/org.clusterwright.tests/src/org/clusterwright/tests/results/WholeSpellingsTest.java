package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.whatif.Matrix;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Writing a design's services and fence devices as Pacemaker's statements changes nothing that follows from them.
 * SPELLINGS_SEED and SPELLINGS choose the random designs.
 */
class WholeSpellingsTest {
	private static final List<List<String>> ANSWERS = List.of(
			List.of("stack=el9", "stack=debian12", "stack=debian13", "stack=ubuntu2404"),
			List.of("nodes=2", "nodes=2", "nodes=3"), List.of("networks=1", "networks=2", "networks=3"),
			List.of("net.lan.on=nic", "net.lan.on=bond"), List.of("storage=drbd", "storage=san"),
			List.of("pdus=0", "pdus=1", "pdus=2", "machines=virtual", "machines=virtual fencing=sbd"),
			List.of("ping=no", "ping=yes"), List.of("also=none", "also=custom", "also=stateless"));
	/** Each makes a design unsafe, where it applies. */
	private static final List<Map.Entry<String, String>> SLIPS = List.of(Map.entry("^", ""),
			Map.entry(" delay 15s", ""), Map.entry("delay 15s", "delay 1s"),
			Map.entry("protect yes", "pacemaker { stonith-timeout 2s }"),
			Map.entry("protect yes", "pacemaker { no-quorum-policy ignore }"),
			Map.entry("hypervisor hv2", "hypervisor hv1"), Map.entry("password secret bmc", ""));

	static Stream<Arguments> designs() {
		Random random = new Random(Long.parseLong(System.getenv().getOrDefault("SPELLINGS_SEED", "1")));
		Template[] templates = Template.values();
		Stream<Arguments> varied = IntStream.range(0, Integer.parseInt(System.getenv().getOrDefault("SPELLINGS", "22")))
				.mapToObj(i -> Arguments.of("template=" + templates[i % templates.length].id() + ANSWERS.stream()
						.map(any -> " " + any.get(random.nextInt(any.size()))).collect(Collectors.joining()),
						SLIPS.get(random.nextInt(SLIPS.size()))));
		return Stream.concat(Stream.of(templates).map(each -> Arguments.of("template=" + each.id(), SLIPS.getFirst())),
				varied);
	}

	@ParameterizedTest
	@MethodSource("designs")
	void statementsMeanTheSame(String answers, Map.Entry<String, String> slip) {
		String text = NewDesignReview.of(new NewDesign(Stream.of(answers.split(" ")).map(word -> word.split("="))
				.collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))), Designs.LANGUAGE, () -> false).text()
				.replaceAll(slip.getKey(), slip.getValue());
		Set<String> before = meaning(text);
		for (boolean withFencing : List.of(false, true)) {
			String stated = Replacement.apply(text, assertInstanceOf(EditResult.Edited.class,
					new ClusterEditor(Designs.LANGUAGE).edit(text, design -> state(design, withFencing)))
					.replacements());
			assertFalse(stated.matches("(?s).*\n +(service|vm" + (withFencing ? "|fence-device" : "") + ") .*"),
					stated);
			Set<String> after = meaning(stated);
			assertEquals("", Stream.concat(before.stream(), after.stream())
					.filter(fact -> before.contains(fact) != after.contains(fact))
					.map(fact -> (after.contains(fact) ? "+" : "-") + fact).collect(Collectors.joining("; ")),
					withFencing ? "with fencing" : "services");
		}
	}

	private static void state(Cluster design, boolean withFencing) {
		CibRewrite.convert(design);
		if (withFencing) {
			ConfigElement cib = CibTree.of(Stacks.effective(design));
			design.getStatements().removeIf(FenceDevice.class::isInstance);
			Statements.all(design, Node.class).forEach(n -> n.getStatements().removeIf(FenceMethod.class::isInstance));
			CibRewrite.to(design, cib);
		}
	}

	private static Set<String> meaning(String text) {
		EffectiveCluster cluster = Designs.effective(text);
		Set<String> facts = SpellingsTest.needs(cluster);
		cluster.keyFiles().forEach(key -> facts.add(key.path().value()));
		// Releases have given the fence race a code for each spelling.
		Designs.LANGUAGE.validate(text).findings().stream().filter(finding -> finding.severity() != Severity.INFO)
				.forEach(finding -> facts.add(finding.code().id().replace("stonith-race", "fence-race")));
		for (Part part : Matrix.singleParts(cluster)) {
			Prediction prediction = WhatIf.of(cluster).failure(List.of(part));
			facts.add(part + " " + prediction.verdict() + prediction.fences().stream()
					.map(fence -> fence.victim().name().value() + " " + fence.result()).toList());
			prediction.resources().forEach(resource -> facts.add(part + " " + resource.id()
					+ resource.on().stream().map(node -> node.name().value()).toList()));
		}
		return facts;
	}
}
