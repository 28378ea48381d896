package org.clusterwright.core.bundle.export;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.stack.linux.OwnFiles;

/**
 * The text of MANIFEST, from which install.sh, verify.sh and rollback.sh know everything about a node. See
 * docs/run/offline.md for its columns.
 */
final class Manifest {
	static final String NAME = "MANIFEST";
	private static final String NOTHING = "-";
	private static final String OWNER = "root:root";

	private final InstallGuards gates;
	private final FileSources sources;
	private final StringBuilder text = new StringBuilder();

	Manifest(InstallGuards gates, FileSources sources) {
		this.gates = gates;
		this.sources = sources;
	}

	void head(EffectiveCluster cluster, EffectiveNode node, Set<String> secrets, List<RequiredPackage> packages) {
		line("clusterwright-manifest", "1");
		line("cluster", cluster.name().value());
		line("config_version", String.valueOf(cluster.version().value()));
		line("node", node.name().value());
		line("host", node.systemName().value());
		cluster.hardware().nics(node).stream().flatMap(n -> n.mac().stream()).map(m -> m.value().lowerCase()).distinct().forEach(m -> line("mac", m));
		secrets.forEach(s -> line("secret", s));
		packages.forEach(p -> line("package", p.name()));
		WholeTexts.of(cluster, Optional.of(node.design())).keySet().stream().filter(OwnFiles::accepts)
				.forEach(path -> line("own", path));
	}

	void file(NativeFile file, BundleEntry entry) {
		if (file instanceof NativeFile.Whole) {
			file.access().mode().ifPresent(mode -> mark("mode", file.path().text()));
			file.access().owner().ifPresent(owner -> mark("owner", file.path().text()));
		}
		switch (file) {
			case NativeFile.Whole whole -> line("file", entry.sha256(), mode(file.installedMode()), file.access().owner().orElse(OWNER), whole.path().text(), gates.of(file), escape(file), sources.of(file));
			case NativeFile.Patch patch -> line("patch", entry.sha256(), NOTHING, NOTHING, patch.target().text(), gates.of(file), NOTHING, sources.of(file));
			case NativeFile.Step step -> step(file, entry);
		}
	}

	/** A path that the user provides. No script calls the file there a leftover of an earlier bundle. */
	void own(String path) {
		line("own", path);
	}

	/** @param word "mode" or "owner" if the design states it, "secret" for a written-out one, or "sealed" */
	void mark(String word, String path) {
		line("mark", word, path);
	}

	/** The account that reads a file of the user's, or those in a directory. */
	void reader(String account, String path) {
		line("reader", account, path);
	}

	void supplied(SuppliedFile file, BundleEntry entry) {
		String mount = file.item().detail();
		line("supplied", entry.sha256(), mode(entry.mode()), OWNER, file.path(),
				mount.isEmpty() ? InstallGuards.NONE : "mount:" + mount, NOTHING,
				"your file for " + file.item().why().replaceAll("\\p{Cntrl}", " "));
	}

	private void step(NativeFile file, BundleEntry entry) {
		line("step", entry.sha256(), mode(entry.mode()), OWNER, BundlePath.name(file), InstallGuards.NONE, escape(file), sources.of(file));
	}

	private static String escape(NativeFile file) {
		return !file.secrets().isEmpty() ? file.syntax().name().toLowerCase(Locale.ROOT) : NOTHING;
	}

	private static String mode(int bits) {
		return Integer.toOctalString(010000 | bits).substring(1);
	}

	private void line(String... fields) {
		text.append(String.join("\t", fields)).append('\n');
	}

	String text() {
		return text.toString();
	}
}
