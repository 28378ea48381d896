package org.clusterwright.core.bundle.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.TerminalText;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.text.ShellQuote;

/** What a bundle's next.sh reads: the steps of the build, the nodes' addresses, and the text that lists a change. */
public final class NextScript {
	static final String NAME = "next.sh";
	private static final int ID_LENGTH = 12;

	private final List<BundleEntry> texts = new ArrayList<>();
	/** All that decides what the steps do. A bundle that differs in it begins its build anew. */
	private final StringBuilder identity = new StringBuilder();
	private List<SiteStep> steps = List.of();
	private String id = "";

	static boolean isFor(EffectiveCluster cluster) {
		return cluster.stack().name().family() == StackFamily.PACEMAKER && cluster.stack().name().hasSystem();
	}

	public void addBuild(List<SiteStep> written, PackingText packing) {
		steps = written.stream().map(step -> new SiteStep(step.kind(), step.nodes(), step.title(),
				packing.withSealedSecrets(step.commands()), step.text())).toList();
		steps.forEach(step -> identity.append(step.kind()).append(step.nodes()).append(step.commands()));
	}

	void addChange(Document procedure) {
		// A new password alone changes nothing else, and the bundle must not be taken for that of the build.
		identity.append("change");
		List<Block> blocks = procedure.blocks();
		int back = (int) blocks.stream().takeWhile(block -> !(block instanceof Block.Heading heading
				&& heading.title().equals(BundledChange.GOING_BACK))).count();
		addText("change", TerminalText.of(blocks.subList(0, back)));
		if (back < blocks.size()) {
			addText("back", TerminalText.of(blocks.subList(back, blocks.size())));
		}
	}

	/** Logins go over the cluster's network, as each of these designs has it. */
	void addNodes(List<EffectiveCluster> designs) {
		Map<String, Set<String>> addresses = new LinkedHashMap<>();
		Set<String> subnets = new LinkedHashSet<>();
		for (EffectiveCluster design : designs) {
			design.networks().clusterNetwork().ifPresent(network -> design.subnets().all(network)
					.forEach(subnet -> subnets.add(subnet.value().toString())));
			for (EffectiveNode node : design.nodes()) {
				addresses.computeIfAbsent(node.name().value(), _ -> new LinkedHashSet<>()).add(design.networks()
						.clusterNetwork().flatMap(network -> design.networks().address(node, network))
						.map(address -> address.value().toString()).orElse(node.systemName().value()));
			}
		}
		addText("subnets", subnets.isEmpty() ? "*" : String.join(",", subnets));
		addText("nodes", addresses.entrySet().stream()
				.map(node -> node.getKey() + " " + String.join(" ", node.getValue()))
				.collect(Collectors.joining("\n")));
		Arbiter.of(designs.getLast()).filter(Arbiter::signs)
				.ifPresent(host -> addText("arbiter", host.name() + " " + host.address()));
	}

	private void addText(String name, String lines) {
		texts.add(BundleEntry.of("next/" + name, BundleContents.FILE, lines + "\n"));
	}

	void dependOn(Plan plan) {
		plan.trees().forEach(tree -> tree.files().forEach(file -> identity.append(file.content().text().hashCode())));
	}

	/** The ID comes from the content of sealed files too, and must not help to guess it. */
	void dependOn(String pepper) {
		identity.append(pepper);
	}

	void dependOn(List<BundleEntry> files) {
		files.forEach(file -> identity.append(file.sha256()));
	}

	public synchronized List<BundleEntry> entries(String node) {
		if (id.isEmpty()) {
			id = BundleEntry.of(NAME, BundleContents.FILE, identity.toString()).sha256().substring(0, ID_LENGTH);
		}
		List<BundleEntry> entries = new ArrayList<>(texts);
		if (!steps.isEmpty()) {
			entries.add(BundleEntry.of("next/build", BundleContents.FILE, stepList(node)));
		}
		return entries;
	}

	/** A node's steps, as calls of the functions in next.sh. */
	private String stepList(String node) {
		List<SiteStep> own = steps.stream().filter(step -> step.nodes().contains(node)).toList();
		StringBuilder text = new StringBuilder("# shellcheck shell=sh disable=SC2016,SC2034\n# The steps of " + node
				+ ", which next.sh reads.\nid=" + id + " count=" + own.size() + "\nsteps() {\n");
		for (int i = 0; i < own.size(); i++) {
			SiteStep step = own.get(i);
			text.append(step.kind().name().toLowerCase(Locale.ROOT) + "_step " + (i + 1));
			for (String argument : List.of(step.title(), step.text(), step.commands())) {
				text.append(' ').append(ShellQuote.single(argument));
			}
			text.append('\n');
		}
		return text + ":\n}\n";
	}
}
