package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.bundle.DeflatedFiles;
import org.clusterwright.core.bundle.RpmArchive;
import org.clusterwright.core.bundle.Tarball;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.EarlierVersion;
import org.clusterwright.core.bundle.packing.SecretFiles;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.files.OpenDirectory;
import org.clusterwright.core.files.OutputLock;
import org.clusterwright.core.files.TreeScan;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.write.FlushedDirectory;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.local.LocalFiles;
import org.eclipse.core.runtime.IProgressMonitor;

/** Writes the bundles of a design: all of them, or none. What the desktop's "Export" and the verb {@code export} do. */
public final class BundleExport {
	private static final String LOCK = ".clusterwright-lock";

	private final BundleRequest request;
	private final String cluster;
	private final IProgressMonitor monitor;
	private final DeflatedFiles deflated = new DeflatedFiles();
	private Map<ManagedPart, List<String>> described;
	private BundleContents contents;
	private Optional<Bundle> site = Optional.empty();

	private BundleExport(BundleRequest request, String cluster, IProgressMonitor monitor) {
		this.request = request;
		this.cluster = cluster;
		this.monitor = monitor;
	}

	/** An archive, or in the format {@code dir} a tree. {@code sha256} is that of the archive; of a tree that of its SHA256SUMS. */
	public record Archive(String name, long size, String sha256) {
	}

	public sealed interface Result {
		/** {@code warnings} are what the user should know of the bundles, in sentences without a full stop. */
		record Written(Path directory, List<Archive> archives, List<String> warnings,
				Map<ManagedPart, List<String>> unmanaged, Optional<Archive> site) implements Result {
			public Written {
				Objects.requireNonNull(directory);
				archives = List.copyOf(archives);
				warnings = List.copyOf(warnings);
			}
		}

		/** Nothing was written; {@code reason} says why, for the user. */
		record Refused(String reason) implements Result {
		}
	}

	/** @param shipment what the bundles carry, if they were written */
	public record Outcome(Result result, Optional<Shipment> shipment) {
		public static Outcome refused(String reason) {
			return new Outcome(new Result.Refused(reason), Optional.empty());
		}
	}

	/** With the procedure for a change and the files for its way back, if there is one. */
	public static Outcome write(BundleRequest request, Optional<BundledChange> change, IProgressMonitor monitor)
			throws IOException {
		// The procedure of a change refuses the errors that its cluster does not have yet.
		boolean isRefused = change.isEmpty() ? request.design().hasErrors()
				: request.design().hasMistakes() && !request.design().mayDescribeRunningCluster();
		if (isRefused || request.design().root().isEmpty()) {
			return Outcome.refused("the design has errors; fix them first");
		}
		Optional<String> incomplete = whyIncomplete(request.design(), request.plan().names(request.nodes()));
		if (incomplete.isPresent()) {
			return Outcome.refused(incomplete.get());
		}
		Stack stack = Stacks.of(request.design().root().get());
		if (request.format() == BundleFormat.RPM && stack.packaging().format() != Packaging.Format.RPM) {
			return Outcome.refused(stack.programs().system() + " does not use RPM packages; export tar.gz archives or directories instead");
		}
		String name = request.design().root().get().getName();
		BundleExport export = new BundleExport(request, name == null ? "" : name, monitor);
		Result result = export.write(change);
		return new Outcome(result, result instanceof Result.Written ? Optional.of(export.contents.shipment()) : Optional.empty());
	}

	/** Why a design that already has generated files cannot be exported yet for these nodes; an empty list means all of them. */
	public static Optional<String> whyIncomplete(ParsedDesign design, List<String> nodes) {
		return design.exportBlocker(nodes).map(f -> "Cannot export " + f.named().get("node") + " yet. Line " + f.place().line() + ": " + f.message()
				+ ". Enter it, or give the NIC its predictable name, such as eno1.");
	}

	/** The bundle of each node of the plan, with its managed files and scripts but no documents. Nothing is written. */
	public static List<Bundle> installers(ParsedDesign design, Plan plan) throws IOException {
		return installers(design, plan, Optional.empty(), Optional.empty());
	}

	/** The same as the bundles of a change, with these of the user's files. */
	public static List<Bundle> installers(ParsedDesign design, Plan plan, EarlierVersion earlier,
			CollectedItems collected) throws IOException {
		BundledChange change = new BundledChange(earlier, _ -> new Document("", "", List.of()));
		return installers(design, plan, Optional.of(change), Optional.of(collected));
	}

	private static List<Bundle> installers(ParsedDesign design, Plan plan, Optional<BundledChange> change,
			Optional<CollectedItems> collected) throws IOException {
		BundleContents contents = new BundleContents(new BundleRequest("", design, plan, List.of(), BundleFormat.TAR_GZ,
				Path.of(""), Optional.empty(), Optional.empty(), 0), change, false, collected);
		List<Bundle> bundles = new ArrayList<>();
		for (NodeTree tree : plan.trees()) {
			bundles.add(contents.of(tree));
		}
		return bundles;
	}

	private Result write(Optional<BundledChange> change) throws IOException {
		Optional<String> complaint = complaintOfNames().or(this::complaintOfNodes);
		if (complaint.isPresent()) {
			return new Result.Refused(complaint.get());
		}
		Path directory = request.directory().toAbsolutePath().normalize();
		if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS) ? !Files.isDirectory(directory) : !Files.isDirectory(directory.getParent())) {
			return new Result.Refused(Files.exists(directory, LinkOption.NOFOLLOW_LINKS) ? request.directory() + " is not a directory" : "no such directory: " + directory.getParent());
		}
		List<NodeTree> trees = trees();
		monitor.beginTask(request.directory().toString(), 2 * trees.size() + 2);
		List<Bundle> bundles = new ArrayList<>();
		contents = new BundleContents(request, change, true);
		described = ManagedFiles.describedIn(trees, contents.cluster());
		List<BundleEntry> common = request.format() == BundleFormat.TAR_GZ ? contents.common() : List.of();
		Thread.ofPlatform().daemon().name("export").start(() -> {
			deflated.prepare(common);
			LocalFiles.of(directory).prepare();
		});
		for (NodeTree tree : trees) {
			FlushedDirectory.checkCancelled(monitor);
			bundles.add(contents.of(tree));
			monitor.worked(1);
		}
		if (request.site().isPresent()) {
			site = Optional.of(request.site().get().bundle(request, contents, bundles));
		}
		if (request.nodes().isEmpty()) {
			bundles.add(contents.whole(wholeName(request, cluster), List.copyOf(bundles)));
		}
		for (Bundle bundle : bundles) {
			Optional<String> twice = BundlePath.twice(bundle.entries().stream().map(BundleEntry::path).toList());
			if (twice.isPresent()) {
				return new Result.Refused("two files of " + bundle.top() + " would both be " + twice.get() + " in the bundle");
			}
		}
		List<String> paths = new ArrayList<>();
		for (Bundle bundle : bundles) {
			paths.add(fileName(bundle));
			if (request.format() == BundleFormat.DIRECTORY) {
				bundle.entries().forEach(entry -> paths.add(bundle.top() + "/" + entry.path()));
			}
		}
		Optional<String> unstorable = LocalFiles.of(directory).whyNotStorable(paths);
		if (unstorable.isPresent()) {
			return new Result.Refused(unstorable.get() + "; nothing was written. Use another name"
					+ (request.format() == BundleFormat.DIRECTORY ? ", or export archives instead" : ""));
		}
		return put(directory, bundles, warnings(bundles));
	}

	/** Names of a design become names of files here, so each is looked at whatever the rules have said of it. */
	private Optional<String> complaintOfNames() {
		List<String> nodes = request.plan().trees().stream().map(NodeTree::name).toList();
		for (String name : Stream.concat(Stream.of(cluster), nodes.stream()).toList()) {
			Optional<String> complaint = BundlePath.complaintOfTop(name);
			if (complaint.isPresent()) {
				return Optional.of("the name '" + name + "' " + complaint.get() + ", so it cannot be used for an archive");
			}
		}
		if (request.site().isPresent() && request.format() == BundleFormat.DIRECTORY
				&& nodes.contains(SiteFolder.name(cluster))) {
			return Optional.of("the node " + SiteFolder.name(cluster) + " has the name of the folder with the program; "
					+ "export archives instead");
		}
		return BundlePath.twice(nodes).map(n -> "two nodes are called " + n);
	}

	private Optional<String> complaintOfNodes() {
		Plan plan = request.plan();
		return request.nodes().stream().filter(n -> plan.tree(n).isEmpty()).findFirst()
				.map(n -> "there is no node " + n + "; the nodes are " + String.join(", ", plan.trees().stream().map(NodeTree::name).toList()));
	}

	private List<NodeTree> trees() {
		return request.nodes().isEmpty() ? request.plan().trees() : request.nodes().stream().map(n -> request.plan().tree(n).orElseThrow()).distinct().toList();
	}

	/** The cluster's name; a node of the same name keeps it for itself. */
	static String wholeName(BundleRequest request, String cluster) {
		List<String> nodes = request.plan().trees().stream().map(t -> t.name().toLowerCase(Locale.ROOT)).toList();
		String name = cluster;
		while (nodes.contains(name.toLowerCase(Locale.ROOT))) {
			name += "-cluster";
		}
		return name;
	}

	private Result put(Path directory, List<Bundle> bundles, List<String> warnings) throws IOException {
		boolean made = false;
		Optional<Result> result = Optional.empty();
		try {
			made = create(directory);
			try (OutputLock alone = OutputLock.take(directory.toRealPath().resolve(LOCK), () -> FlushedDirectory.checkCancelled(monitor))) {
				result = Optional.of(putAlone(directory, bundles, warnings));
			}
			return result.get();
		} catch (Switchover.Changed e) {
			return new Result.Refused(directory.resolve(e.name()) + " was changed while the export was running; nothing was replaced. Rename it, or export to another directory");
		} catch (IOException e) {
			throw new IOException(request.directory() + " cannot be written: " + reason(e), e);
		} finally {
			if (made && result.isEmpty()) {
				deleteIfEmpty(directory);
			}
		}
	}

	/** False if it exists. Asking first would race with another export. */
	private static boolean create(Path directory) throws IOException {
		try {
			Files.createDirectory(directory);
			return true;
		} catch (FileAlreadyExistsException e) {
			return false;
		}
	}

	private static void deleteIfEmpty(Path directory) throws IOException {
		try {
			Files.deleteIfExists(directory);
		} catch (DirectoryNotEmptyException e) {
			// Somebody else has put something there.
		}
	}

	private Result putAlone(Path directory, List<Bundle> bundles, List<String> warnings) throws IOException {
		Switchover.recover(directory);
		StagedExport.clearLeftovers(directory);
		List<String> names = Stream.concat(bundles.stream().map(this::fileName), site.map(Bundle::top).stream()).toList();
		Map<String, TreeScan> before = new LinkedHashMap<>();
		before.put(ExportMarker.NAME, TreeScan.withTop(directory.resolve(ExportMarker.NAME)));
		ExportMarker marker = ExportMarker.of(directory);
		List<String> stale = request.nodes().isEmpty() ? marker.of(cluster) : new ArrayList<>();
		stale.removeAll(names);
		for (String name : Stream.concat(names.stream(), stale.stream()).toList()) {
			before.put(name, TreeScan.withTop(directory.resolve(name)));
			Optional<String> reason = marker.whyNotOurs(directory, cluster, name);
			if (reason.isPresent()) {
				return new Result.Refused(directory.resolve(name) + " " + reason.get() + ", so it was not replaced. Rename it, or export to another directory");
			}
		}
		for (String name : before.keySet()) {
			LocalFiles.of(directory).requireReplaceable(directory.resolve(name));
		}
		marker.remove(names);
		marker.remove(stale);
		List<Archive> archives = new ArrayList<>();
		Optional<Archive> folder = site.map(bundle -> new Archive(bundle.top(),
				bundle.entries().stream().mapToLong(BundleEntry::size).sum(), bundle.sha256()));
		try (StagedExport staged = StagedExport.begin(directory, contents.isPrivate() ? BundleContents.PRIVATE : BundleContents.FILE)) {
			for (Bundle bundle : bundles) {
				Archive archive = write(staged, bundle);
				archives.add(archive);
				marker.add(cluster, request.format() == BundleFormat.DIRECTORY ? bundle.sums() : Map.of(archive.name(), archive.sha256()));
				monitor.worked(1);
			}
			if (site.isPresent()) {
				staged.folder(site.get(), contents.read);
				marker.add(cluster, site.get().sums());
			}
			staged.file(ExportMarker.NAME, out -> out.write(marker.text()));
			FlushedDirectory.checkCancelled(monitor);
			staged.commit(before);
		}
		return new Result.Written(directory, archives, warnings, described, folder);
	}

	/** Without the hidden directory that the user never sees. */
	private static String reason(IOException failure) {
		return failure instanceof FileSystemException e && e.getReason() != null ? e.getReason() : failure.getMessage();
	}

	private String fileName(Bundle bundle) {
		return bundle.top() + request.format().suffix();
	}

	private Archive write(StagedExport staged, Bundle bundle) throws IOException {
		String name = fileName(bundle);
		Path path = staged.path(name);
		switch (request.format()) {
			case TAR_GZ -> staged.file(name, out -> Tarball.write(out, bundle, request.time(), deflated, contents.read, monitor));
			case RPM -> {
				boolean node = request.plan().tree(bundle.top()).isPresent();
				Path built = staged.scratch(name);
				RpmArchive.write(built, bundle, new RpmArchive.Labels(cluster, node ? cluster + "-" + bundle.top() : cluster, version(), request.time()), monitor);
				staged.file(name, out -> Files.copy(built, out));
				OpenDirectory.delete(built.getParent());
			}
			case DIRECTORY -> {
				staged.tree(bundle, request.time(), monitor);
				return new Archive(name, bundle.entries().stream().mapToLong(BundleEntry::size).sum(), BundleEntry.sum(path.resolve(Bundle.SUMS)));
			}
		}
		return new Archive(name, Files.size(path), BundleEntry.sum(path));
	}

	private long version() {
		Long version = request.design().root().orElseThrow().getVersion();
		return version == null ? 1 : version;
	}

	private List<String> warnings(List<Bundle> bundles) {
		List<String> warnings = new ArrayList<>();
		List<String> absent = request.plan().trees().stream().map(NodeTree::name).filter(n -> request.design().exportBlocker(List.of(n)).isPresent()).toList();
		if (!absent.isEmpty()) {
			warnings.add("the exported files still list " + String.join(", ", absent) + ". The cluster counts the votes of absent nodes and tries to fence them before it starts any service."
					+ " To go live without them, remove them from the design for now; see \"Add a node\" in the runbook");
		}
		List<String> unmanaged = described.keySet().stream().map(ManagedPart::word).toList();
		if (!unmanaged.isEmpty()) {
			warnings.add("the bundles leave out what the design does not manage: " + String.join(", ", unmanaged)
					+ ". To build new nodes from the design, delete its line \"manages\"");
		}
		if (!contents.cluster().stack().name().hasSystem()) {
			warnings.add("the bundles cannot build a cluster, because " + ClusterVersions.NO_SYSTEM
					+ ". For packages, network and storage too, import again with --stack el9 or another stack");
		}
		request.literalPasswords().filter(f -> request.seal().isEmpty()).map(f -> f.place().line()).distinct()
				.forEach(l -> warnings.add("line " + l + " of the design has a plain-text password, which ends up in the bundles; use a secret instead"));
		List<String> open = request.seal().isPresent() ? List.of()
				: trees().stream().flatMap(tree -> ManagedFiles.in(tree, contents.cluster()).stream())
						.filter(SecretFiles::hasOwnLiteral).map(file -> file.path().text()).distinct().toList();
		if (!open.isEmpty()) {
			warnings.add("the keys and passwords in these files are in the bundles in plain text: "
					+ String.join(", ", open) + ". Use secrets instead, or seal the bundles (--with-secrets)");
		}
		if (!contents.missingSecrets().isEmpty()) {
			warnings.add(SecretSeal.FILE + " lacks values that the bundles need: "
					+ String.join(", ", contents.missingSecrets()) + ". Add them to the secrets file and export again");
		}
		contents.packagesLeftOut().forEach(p -> warnings.add(p + " and is left out; the nodes are " + contents.system() + " on x86_64"));
		warnings.addAll(contents.shipment().warnings());
		warnings.addAll(contents.suppliedWarnings());
		request.site().flatMap(SiteFolder::warning).ifPresent(warnings::add);
		for (Bundle bundle : bundles) {
			BundlePath.twiceButForCase(bundle.entries().stream().map(BundleEntry::path).toList())
					.ifPresent(p -> warnings.add("some file names in " + bundle.top() + " differ only by case (" + p + "); unpack it only on Linux"));
		}
		BundlePath.twiceButForCase(bundles.stream().map(Bundle::top).toList()).ifPresent(n -> warnings.add("some node names differ only by case (" + n + "); store their archives only on Linux"));
		return warnings;
	}
}
