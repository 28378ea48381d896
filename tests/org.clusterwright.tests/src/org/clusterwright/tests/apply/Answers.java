package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.accepted;
import static org.clusterwright.tests.apply.SimulatedCluster.edited;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.ChangePlanner;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.plan.ProcedureDocument;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.output.write.SecretSource;

/** What a cluster's nodes have answered. Each edit returns a copy, so that many tests can share one cluster. */
record Answers(Design design, ClusterState state, Shells shells) {
	/** Of a healthy Pacemaker cluster with this design. */
	static Answers of(String text, Path directory) throws IOException {
		SimulatedCluster cluster = new SimulatedCluster(text, directory);
		Draft.Inputs inputs = cluster.survey(text);
		return new Answers(inputs.design(), inputs.state(), cluster.shells());
	}

	/** Edits a section on the nodes whose names match a regular expression. Null stands for an absent section. */
	Answers edit(String nodes, String heading, UnaryOperator<String> edit) {
		return new Answers(design, new ClusterState(state.nodes().stream().map(node -> {
			if (!node.name().matches(nodes)) {
				return node;
			}
			Map<String, String> sections = new HashMap<>(node.sections());
			sections.compute(heading, (_, text) -> edit.apply(text));
			return new SurveyedNode(node.name(), sections);
		}).toList(), state.unreachable()), shells);
	}

	Answers with(String nodes, String heading, String text) {
		return edit(nodes, heading, _ -> text);
	}

	Answers replace(String nodes, String heading, String passage, String replacement) {
		return edit(nodes, heading, text -> edited(text, passage, replacement));
	}

	Answers unreachable(String name) {
		return new Answers(design, new ClusterState(state.nodes().stream().filter(node -> !node.name().equals(name))
				.toList(), Map.of(name, "no route to host")), shells);
	}

	/** Edits the CIB, before Pacemaker has reacted. */
	Answers withCib(Consumer<CibElement> edit) throws IOException {
		CibElement cib = state.cib().orElseThrow();
		edit.accept(cib);
		return showing(cib);
	}

	/** After Pacemaker has reacted to its CIB, and to events that are given as options of crm_simulate. */
	Answers settled(String... events) throws IOException {
		return showing(new Simulation(shells, design.nodeNames().getFirst(), id -> id)
				.of(state.cib().orElseThrow(), events).after());
	}

	private Answers showing(CibElement cib) throws IOException {
		String script = Scripts.WORK_DIRECTORY + Scripts.print(cib.xml()) + " > \"$work/cib\"\nCIB_file=$work/cib "
				+ ClusterMonitor.COMMAND;
		return with(".*", "cib", cib.xml()).with(".*", "monitor",
				shells.query(design.nodeNames().getFirst(), script).output());
	}

	ChangePlan plan() throws IOException {
		return plan(design);
	}

	ChangePlan plan(Design next) throws IOException {
		return accepted(ChangePlanner.plan(new Draft.Inputs(next, Optional.of(design), state, SecretSource.NONE, false,
				false), Optional.of(shells)).plan());
	}

	/** Plans without nodes, as {@code runbook --since} does. */
	static ChangePlan offline(Design before, Design after) throws IOException {
		return accepted(ChangePlanner.plan(new Draft.Inputs(after, Optional.of(before), OfflineState.of(before, after),
				SecretSource.NONE, true, false), Optional.empty()).plan());
	}

	/** Only the way there, with an empty packing list. */
	static Document procedure(ChangePlan plan, Design earlier, Design design) {
		Shipment nothing = Shipment.empty(design.cluster(), new PackingList(List.of()));
		return new ProcedureDocument(earlier, design, new PackingText(design.cluster(), nothing, BundleFormat.TAR_GZ))
				.of(plan, Optional.empty());
	}

	static void assertAccepted(ChangePlan plan) {
		assertEquals(List.of(), plan.obstacles());
	}
}
