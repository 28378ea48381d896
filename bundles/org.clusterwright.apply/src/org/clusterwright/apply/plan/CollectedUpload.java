package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.ShellQuote;

/**
 * Copies files of a collected folder to the nodes, except those that have arrived whole before.
 *
 * @param files the paths that each node gets
 */
public record CollectedUpload(CollectedItems collected, Map<String, List<String>> files) implements Action {
	/** Where a node has its copy of the packages. */
	public static final String PACKAGES = CollectedSteps.DIRECTORY + "/packages";
	private static final String ENTER = "(umask 077; mkdir -p " + CollectedSteps.DIRECTORY + ") && cd "
			+ CollectedSteps.DIRECTORY + " || exit\n";
	/** Pacemaker cannot write its CIB on a full /var. */
	private static final long SPARE_KIB = 256 << 10;
	private static final int SUM_LENGTH = 64;

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public List<String> nodes() {
		return List.copyOf(files.keySet());
	}

	@Override
	public void perform(Site site) throws IOException {
		List<BundleEntry> entries = collected.entries(new ReadFiles());
		Shells.inParallel(nodes(), node -> {
			Set<String> wanted = Set.copyOf(files.get(node));
			copy(site, node, entries.stream().filter(entry -> wanted.contains(entry.path())).toList());
			return node;
		});
	}

	private void copy(Site site, String node, List<BundleEntry> entries) throws IOException {
		Map<String, BundleEntry> due = new LinkedHashMap<>();
		entries.forEach(entry -> due.put(entry.sha256() + "  ./" + entry.path(), entry));
		String sums = String.join("\n", due.keySet()) + "\n";
		StringBuilder prepare = new StringBuilder(ENTER);
		for (String line : site.query(node, ENTER + "find . -type f -exec sha256sum {} +").output().lines().toList()) {
			if (due.remove(line) == null && line.startsWith("  ./", SUM_LENGTH)) {
				prepare.append("rm -f " + ShellQuote.single(line.substring(SUM_LENGTH + 2)) + "\n");
			}
		}
		long bytes = due.values().stream().mapToLong(BundleEntry::size).sum();
		long kib = bytes / 1024 + SPARE_KIB;
		site.run(node, prepare + "[ \"$(df -Pk . | awk 'NR == 2 { print $4 }')\" -ge " + kib + " ] || "
				+ "{ echo \"$PWD needs " + kib / 1024 + " MiB of room\"; exit 1; }");
		site.log(node + ": copying " + due.size() + " of " + entries.size() + " files, " + (bytes >> 20) + " MiB");
		StringBuilder modes = new StringBuilder();
		for (BundleEntry entry : due.values()) {
			site.shells().of(node)
					.put(collected.files().get(entry.path()), CollectedSteps.DIRECTORY + "/" + entry.path());
		}
		entries.stream().collect(Collectors.groupingBy(BundleEntry::mode)).forEach((mode, same) -> modes.append(
				"chmod %o %s\n".formatted(mode, Scripts.words(same.stream().map(BundleEntry::path).toList()))));
		site.run(node, ENTER + modes + Scripts.print(sums) + " | sha256sum -c --quiet");
	}

	@Override
	public void describe(DocumentBuilder out) {
		// A procedure's bundles carry these files themselves.
	}
}
