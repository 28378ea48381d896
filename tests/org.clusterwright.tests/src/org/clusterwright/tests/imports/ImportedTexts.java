package org.clusterwright.tests.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.core.imports.DesignImport;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;

/** An import, and its design as a later command reads it. */
record ImportedTexts(ImportedDesign design, EffectiveCluster cluster) {
	static ImportedTexts of(String... texts) {
		List<FoundFile> files = new ArrayList<>();
		for (String text : texts) {
			String name = "text" + files.size();
			files.add(new FoundFile(name, "/" + name, Optional.empty(), text, true));
		}
		ImportedDesign design = new DesignImport(Designs.LANGUAGE).read(files, List.of());
		return new ImportedTexts(design, Stacks.effective(Designs.LANGUAGE.parse(design.text()).root().orElseThrow()));
	}

	Optional<Prediction> without(String part) {
		return cluster.nodes().isEmpty() ? Optional.empty()
				: Parts.of(cluster).named(part).map(failed -> WhatIf.of(cluster).failure(List.of(failed)));
	}

	String corosyncConf() {
		return new CorosyncConf().generate(cluster).getFirst().content().text();
	}

	String messages(Code code) {
		return design.findings().stream().filter(finding -> finding.code() == code).map(Finding::message)
				.collect(Collectors.joining("\n"));
	}

	List<String> errors() {
		return design.findings().stream().filter(Finding::isError).map(Finding::message).toList();
	}
}
