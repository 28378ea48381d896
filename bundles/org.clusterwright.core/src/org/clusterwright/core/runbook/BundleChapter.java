package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Secrets;

/** Unpacking a node's bundle and running its install.sh, in place of writing the files by hand. */
public final class BundleChapter {
	public static final String TITLE = "Install the bundle";

	private BundleChapter() {
	}

	public static void write(RunbookCluster site, DocumentBuilder out) {
		out.chapter(TITLE);
		out.text("The bundle contains all of a node's configuration files. Its `install.sh` only copies them into place: it does not restart, format or start anything.");
		if (!site.isOffline()) {
			unpack(site, out);
		}
		site.shipment().filter(s -> s.isSealed() || site.isOffline()).flatMap(s -> site.packing().installPrograms()).ifPresent(command -> out.text("Install what the next steps need:").run(site.onAll(), command));
		site.shipment().ifPresent(s -> site.packing().supply(out, site.onAll()));
		secrets(site, out);
		install(site, out);
	}

	public static void unpack(RunbookCluster site, DocumentBuilder out) {
		out.section("Unpack and check");
		out.text("Copy each node's " + (site.format() == BundleFormat.RPM ? "package" : "archive") + " to that node, over the network or on a USB stick. Then:");
		boolean many = site.nodes().size() > 4;
		PackingText packing = site.packing();
		site.runEach(out, n -> many && n != site.first() ? List.of() : List.of(packing.unpack(n.name().value())));
		out.text((many ? "Repeat on the other nodes, using their names. " : "") + "The last command checks that no file was damaged or added. If it lists any, copy the bundle again."
				+ (packing.shipment().isSigned() ? "" : " If there is a `SHA256SUMS.asc`, the bundle is signed: run `gpg --verify SHA256SUMS.asc SHA256SUMS` first to check the signature."));
	}

	/** Names of the secrets that the files wait for. */
	public static Set<String> secretNames(RunbookCluster site) {
		Set<String> names = new TreeSet<>();
		site.nodes().forEach(n -> site.tree(n).ifPresent(t -> t.files().forEach(f -> names.addAll(Secrets.namesIn(f.content().text())))));
		return names;
	}

	private static void secrets(RunbookCluster site, DocumentBuilder out) {
		Set<String> names = new TreeSet<>();
		site.plan().trees().forEach(t -> t.files().forEach(f -> names.addAll(f.secrets())));
		if (names.isEmpty()) {
			return;
		}
		out.section("Passwords");
		out.text("Bundles hold no passwords. `install.sh` asks for " + RunbookCluster.listed(names.stream().map(RichText::value).toList())
				+ ". To avoid retyping them, put them in a file with mode 0600, one `NAME=VALUE` per line, and run `sh install.sh --secrets FILE`. If the bundle has a `secrets.gpg`, run `sh install.sh --secrets secrets.gpg` and type its passphrase.");
		out.warn("Anyone who can read the cluster configuration can read the fence passwords. Do not reuse them, and delete your file afterwards.");
	}

	private static void install(RunbookCluster site, DocumentBuilder out) {
		out.section("Install");
		out.text("Review the changes:");
		out.run(site.onAll(), site.isOffline() ? "sh install.sh --dry-run" : "sh install.sh --dry-run | less");
		out.text("Then back up the current configuration, and install:");
		out.run(site.onAll(), "tar -czf /root/etc-before-cluster.tar.gz /etc && sh install.sh && sh verify.sh");
		List<String> notes = new ArrayList<>(List.of("It backs up every file it replaces; `sh rollback.sh` restores them.", "It is safe to interrupt and rerun."));
		if (site.cluster().volumes().shared().isPresent() && !site.cluster().guests().all().isEmpty()) {
			notes.add("It skips the files for the shared file system, which does not exist yet. You will run it again later.");
		}
		out.items(notes);
		out.note("The new network settings take effect when the network is restarted. That is the next chapter: read it before you reboot.");
		out.check(site.boxes(),
				"`verify.sh` reports no problems. The next chapters do what it lists as `not yet`");
	}

	/** Every file on the nodes, for the reference. */
	public static void contents(RunbookCluster site, DocumentBuilder out) {
		Map<String, List<EffectiveNode>> paths = new LinkedHashMap<>();
		for (EffectiveNode node : site.nodes()) {
			site.tree(node).ifPresent(t -> t.files().forEach(f -> path(f).ifPresent(p -> paths.computeIfAbsent(p, k -> new ArrayList<>()).add(node))));
		}
		List<List<String>> rows = new ArrayList<>();
		paths.forEach((path, where) -> rows.add(List.of(RichText.value(path), where.size() == site.nodes().size() ? site.all() : RunbookCluster.names(where))));
		out.table(List.of("File", "On"), rows);
	}

	private static Optional<String> path(NativeFile file) {
		return switch (file) {
			case NativeFile.Whole w -> w.path().text().startsWith("/.clusterwright/") ? Optional.empty() : Optional.of(w.path().text());
			case NativeFile.Patch p -> Optional.of(p.target().text());
			case NativeFile.Step s -> Optional.empty();
		};
	}
}
