package org.clusterwright.core.bundle.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.output.plan.Plan;

/** The lists of steps that a bundle's next.sh can take: the build, a change, and its way back. */
final class NextScript {
	static final String NAME = "next.sh";
	private static final int ID_LENGTH = 12;

	private record Procedure(List<SiteStep> steps, List<Turns.Turn> turns) {
	}

	private final Map<String, Procedure> procedures = new LinkedHashMap<>();
	/** All that decides what the steps do. Nodes whose bundles differ in it do not accept each other's codes. */
	private final StringBuilder identity = new StringBuilder();
	private String id = "";

	/** @param nodes the first of them begins */
	void add(String name, List<SiteStep> steps, List<String> nodes, PackingText packing) {
		if (!steps.isEmpty()) {
			List<SiteStep> sealed = steps.stream().map(step -> step.withEachCommand(packing::withSealedSecrets))
					.toList();
			procedures.put(name, new Procedure(sealed, Turns.of(sealed, nodes)));
			identity.append(name).append(nodes);
			sealed.forEach(step -> identity.append(step.kind()).append(step.order()).append(step.commands()));
		}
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

	synchronized List<BundleEntry> entries(String node) {
		if (id.isEmpty()) {
			id = BundleEntry.of(NAME, BundleContents.FILE, identity.toString()).sha256().substring(0, ID_LENGTH);
		}
		List<BundleEntry> entries = new ArrayList<>();
		procedures.forEach((name, procedure) -> entries.add(BundleEntry.of("next/" + name, BundleContents.FILE,
				StepList.of(procedure.steps(), procedure.turns(), node, id))));
		return entries;
	}
}
