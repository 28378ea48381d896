package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;

/**
 * The folder beside the bundles, with what a whole site needs once: the program, all sealed secrets, and a script that
 * starts from the medium. It is no part of a bundle, because the program's bytes depend on the installation.
 *
 * @param program empty if the site has it already
 */
public record SiteFolder(Optional<CarriedProgram> program) {
	/** Empty where there is no installation to carry. */
	public static Optional<SiteFolder> withProgram(Map<String, String> environment) {
		return CarriedProgram.find(environment).map(program -> new SiteFolder(Optional.of(program)));
	}

	static String name(String cluster) {
		return cluster + "-site";
	}

	/** @param nodes their bundles */
	Bundle bundle(BundleRequest request, BundleContents contents, List<Bundle> nodes) throws IOException {
		EffectiveCluster cluster = contents.cluster();
		StringBuilder list = new StringBuilder(cluster.name().value() + " " + request.format().word() + "\n");
		// A machine that is no node takes the first, which must have the earlier design.
		for (String name : contents.membersFirst()) {
			EffectiveNode node = cluster.nodes().stream().filter(one -> one.name().value().equals(name)).findFirst()
					.orElseThrow();
			nodes.stream().filter(bundle -> bundle.top().equals(name)).forEach(bundle -> list
					.append(name + " " + node.systemName().value() + " " + bundle.sha256() + "\n"));
		}
		List<BundleEntry> entries = new ArrayList<>();
		entries.add(BundleEntry.of("BUNDLES", BundleContents.FILE, list.toString()));
		entries.add(BundleEntry.of(NextScript.NAME, BundleContents.FILE,
				BundleScripts.text(cluster.stack().name(), "start.sh")));
		Arbiter.of(cluster).ifPresent(host -> {
			entries.add(BundleEntry.of("ARBITER", BundleContents.FILE,
					String.join(" ", host.name(), host.address(), host.port(), host.subnets()) + "\n"));
			entries.add(BundleEntry.of(Arbiter.SCRIPT, BundleContents.FILE,
					BundleScripts.text(cluster.stack().name(), Arbiter.SCRIPT)));
		});
		if (request.seal().isPresent()) {
			request.seal().get().seal(contents.secretNames(), request.time())
					.ifPresent(sealed -> entries.add(BundleEntry.of(SecretSeal.FILE, BundleContents.PRIVATE, sealed)));
		}
		if (program.isPresent()) {
			entries.add(program.get().entry(contents.read));
		}
		return Bundle.of(name(cluster.name().value()), entries, request.signer());
	}

	/** In a sentence without a full stop. */
	Optional<String> warning() {
		return program.filter(carried -> !carried.hasRuntime()).map(_ -> "this installation has no Java for Linux on "
				+ "x86-64, so the program travels without one. Install the package clusterwright-cli at the site, or "
				+ "Java 25");
	}
}
