package org.clusterwright.core.packing;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.packing.PackingItem.Kind;
import org.clusterwright.core.plan.NodeTree;
import org.clusterwright.core.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.setup.DebianSuites;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.model.catalog.DataLines;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.stack.pacemaker.Vendor;
import org.clusterwright.model.text.ShellQuote;

/** Writes the shell script that fetches a packing list's packages and images. apt, dnf and podman do the resolving. */
public record Collector(EffectiveCluster cluster, Plan plan, PackingList list) {
	private static final Pattern REPOSITORY_FILE = Pattern
			.compile("/etc/(apt/(sources\\.list\\.d|keyrings)|yum\\.repos\\.d|pki/rpm-gpg)/[^/]+");
	private static final Pattern WITH_REGISTRY = Pattern.compile("(localhost|[^/]*[.:][^/]*)/.*");

	/** EL6 has no dnf, and the stack "other" has no packages. */
	public static boolean supports(StackName stack) {
		return stack.family() == StackFamily.PACEMAKER && stack.hasSystem();
	}

	/** @param more packages besides those of the list */
	public String script(List<String> more) {
		Distribution distribution = Distribution.of(cluster.stack().name());
		Set<String> packages = new LinkedHashSet<>();
		list.items().stream().filter(PackingItem::isPackage).forEach(item -> packages.add(item.name()));
		packages.addAll(more);
		if (!list.of(Kind.SECRET).isEmpty()) {
			// Whether they are sealed is only decided at the export.
			packages.addAll(PackingList.gpg(cluster));
		}
		boolean hasBlankNode = packages.contains("pacemaker");
		StringBuilder script = new StringBuilder("#!/bin/sh\n"
				+ "# Collects a design's packages and container images, for \"clusterwright export --packages\".\n"
				+ "set -eu\numask 022\nexport LC_ALL=C\n");
		script.append(variable("stack", cluster.stack().name().toString()))
				.append(variable("packages", String.join(" ", packages)))
				.append(variable("with_base", hasBlankNode ? "yes" : ""));
		if (distribution.family() == PackageFamily.EL) {
			script.append(variable("release", distribution.release()))
					.append(variable("needed_add_ons", String.join("|", SoftwareSteps.addOnIds(cluster))))
					.append(resource("collect-dnf.sh"));
		} else {
			List<String> lean = new ArrayList<>(PackingList.gpg(cluster));
			lean.retainAll(packages);
			lean.addAll(hasBlankNode ? PackageStep.withoutRecommended(distribution) : List.of());
			script.append(variable("origin", distribution.vendor().label()))
					.append(variable("suite", DebianSuites.of(distribution.release())))
					.append(variable("components", distribution.vendor() == Vendor.UBUNTU ? "main universe" : "main"))
					.append(variable("lean", String.join(" ", lean))).append(resource("collect-apt.sh"));
		}
		return script + repositories() + images() + resource("collect.sh");
	}

	/** The design's own, also those in raw files, below the work directory. */
	private String repositories() {
		Map<String, String> files = new TreeMap<>();
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				if (REPOSITORY_FILE.matcher(file.path().text()).matches()) {
					files.put(file.path().text(), file.content().text());
				}
			}
		}
		StringBuilder function = new StringBuilder("# shellcheck disable=SC2016 # dnf has variables of its own.\n"
				+ "write_repositories() {\n\t:\n");
		files.forEach((path, text) -> {
			String word = ShellQuote.single(text);
			for (String other : files.keySet()) {
				word = word.replace(other, "'\"$work\"'" + other);
			}
			function.append("\tprintf %s " + word + " | write_file " + ShellQuote.single(path) + "\n");
		});
		return function + "}\n";
	}

	private String images() {
		StringBuilder function = new StringBuilder("collect_images() {\n\t:\n");
		for (PackingItem image : list.of(Kind.IMAGE)) {
			// Docker has one default registry. podman asks this machine's settings.
			boolean isDockersOwn = image.detail().equals("docker") && !WITH_REGISTRY.matcher(image.name()).matches();
			function.append(Stream.of(image.name(), (isDockersOwn ? "docker.io/" : "") + image.name(),
					image.file().orElseThrow()).map(ShellQuote::single)
					.collect(Collectors.joining(" ", "\timage ", "\n")));
		}
		return function + "}\n";
	}

	private static String variable(String name, String value) {
		return name + "=" + ShellQuote.single(value) + "\n";
	}

	private static String resource(String name) {
		return DataLines.script(Collector.class, name);
	}
}
