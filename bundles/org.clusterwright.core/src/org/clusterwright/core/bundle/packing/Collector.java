package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.setup.DebianSuites;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.formats.setup.SoftwareSteps;
import org.clusterwright.formats.setup.UpdateScript;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.stack.pacemaker.Vendor;
import org.clusterwright.model.text.DataLines;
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
		List<String> lean = new ArrayList<>(PackingList.gpg(cluster));
		lean.retainAll(packages);
		lean.addAll(hasBlankNode ? PackageStep.withoutRecommended(distribution) : List.of());
		return head("a design's packages and container images, for \"clusterwright export --packages\"")
				+ variable("content", "collected") + variable("packages", String.join(" ", packages))
				+ variable("with_base", hasBlankNode ? "yes" : "")
				+ (hasDnf() ? "" : variable("lean", String.join(" ", lean))) + packageManager() + repositories()
				+ images(list.of(Kind.IMAGE)) + resource("collect.sh");
	}

	/** Fetches the updates of what the nodes have installed, in place of the packing list. */
	public String updatesScript(List<InstalledList> nodes) {
		StringBuilder function = new StringBuilder("# shellcheck disable=SC2016 # These are texts.\nwrite_lists() {\n");
		Set<String> all = new TreeSet<>();
		for (int i = 0; i < nodes.size(); i++) {
			function.append(writeFile(nodes.get(i).text(), "/etc/installed/" + (i + 1)));
			all.addAll(nodes.get(i).packages());
		}
		function.append(writeFile(String.join("\n", all) + "\n", "/new/INSTALLED"));
		function.append(writeFile(UpdateScript.text(cluster.stack().name()), "/new/" + UpdateScript.NAME));
		return head("the updates of a cluster's nodes, for \"clusterwright operate FILE update --packages\"")
				+ variable("content", "updates") + variable("packages", "") + variable("with_base", "")
				+ (hasDnf() ? "" : variable("lean", "")) + packageManager()
				+ resource(hasDnf() ? "collect-updates-dnf.sh" : "collect-updates-apt.sh") + function + "}\n"
				+ repositories() + images(List.of()) + resource("collect.sh");
	}

	private boolean hasDnf() {
		return Distribution.of(cluster.stack().name()).family() == PackageFamily.EL;
	}

	private String head(String what) {
		return "#!/bin/sh\n# Collects " + what + ".\nset -eu\numask 022\nexport LC_ALL=C\n"
				+ variable("stack", cluster.stack().name().toString());
	}

	private String packageManager() {
		Distribution distribution = Distribution.of(cluster.stack().name());
		if (hasDnf()) {
			return variable("release", distribution.release())
					+ variable("needed_add_ons", String.join("|", SoftwareSteps.addOnIds(cluster)))
					+ resource("collect-dnf.sh");
		}
		return variable("origin", distribution.vendor().label())
				+ variable("suite", DebianSuites.of(distribution.release()))
				+ variable("components", distribution.vendor() == Vendor.UBUNTU ? "main universe" : "main")
				+ resource("collect-apt.sh");
	}

	private static String writeFile(String text, String path) {
		return "\tprintf %s " + ShellQuote.single(text) + " | write_file " + path + "\n";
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

	private static String images(List<PackingItem> images) {
		StringBuilder function = new StringBuilder("collect_images() {\n\t:\n");
		for (PackingItem image : images) {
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
