package org.clusterwright.core.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.SvgPicture;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.plan.ManagedFiles;
import org.clusterwright.core.plan.NodeTree;
import org.clusterwright.core.plan.ParallelTask;
import org.clusterwright.core.readiness.ReadinessScript;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.ParameterDigests;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.LineEnds;

/** Makes the bundles of a request: what is in them, not how they are written. */
final class BundleContents {
	static final int FILE = 0644;
	private static final int SCRIPT = 0755;
	static final int PRIVATE = 0600;
	private static final String DESIGN_SUFFIX = ".cluster";

	private final BundleRequest request;
	private final EffectiveCluster cluster;
	private final InstallGuards gates;
	private final FileSources sources;
	private final List<RequiredPackage> needed;
	private final List<PackageFiles.Found> packages;
	private final List<String> leftOut;
	private final List<BundleEntry> documents = new ArrayList<>();
	private final List<BundleEntry> scripts = new ArrayList<>();
	private final Set<String> missingSecrets = new TreeSet<>();

	/** The effective values are the export's own, since those of a session are for the UI thread alone; the plan is the one that was shown. */
	BundleContents(BundleRequest request) throws IOException {
		this(request, true);
	}

	BundleContents(BundleRequest request, boolean withDocuments) throws IOException {
		this.request = request;
		cluster = Stacks.effective(request.design().root().orElseThrow());
		gates = new InstallGuards(cluster);
		sources = new FileSources(request.design());
		needed = !request.managedOnly() || cluster.manages(ManagedPart.PACKAGES) ? cluster.packages() : List.of();
		Packaging packaging = cluster.stack().packaging();
		List<PackageFiles.Found> found = request.packages().isPresent() ? PackageFiles.in(request.packages().get(), packaging.format()) : List.of();
		packages = found.stream().filter(p -> p.facts().unfit(packaging.release()).isEmpty()).toList();
		leftOut = found.stream().filter(p -> p.facts().unfit(packaging.release()).isPresent())
				.map(p -> p.file() + " " + p.facts().unfit(packaging.release()).get()).toList();
		if (withDocuments) {
			ParallelTask<List<BundleEntry>> others = ParallelTask.of(() -> testPlanAndDiagrams(request));
			others.start();
			document("runbook", Manuals.runbook(cluster, request.plan(), Optional.of(request.format())));
			documents.addAll(others.result());
			int mode = request.holdsPasswords() ? PRIVATE : FILE;
			documents.add(BundleEntry.of(designName(), mode, LineEnds.plain(ParameterDigests.blanked(cluster.design(), request.design().text()))));
		}
		documents.add(BundleEntry.of("packages.txt", FILE, packageList()));
		for (String script : BundleScripts.NAMES) {
			scripts.add(BundleEntry.of(script, SCRIPT, BundleScripts.text(cluster.stack().name(), script)));
		}
		if (withDocuments && cluster.stack().name().family() == StackFamily.PACEMAKER) {
			scripts.add(BundleEntry.of(ReadinessScript.NAME, SCRIPT, ReadinessScript.standalone()));
		}
	}

	/** The operating system of the nodes. */
	String system() {
		return cluster.stack().programs().system();
	}

	/** The bundle of a node. */
	Bundle of(NodeTree tree) throws IOException {
		EffectiveNode node = cluster.node(tree.node().design()).orElseThrow();
		List<BundleEntry> entries = new ArrayList<>(documents);
		entries.addAll(scripts);
		packages.forEach(p -> entries.add(p.entry()));
		Set<String> secrets = new TreeSet<>();
		List<NativeFile> files = request.managedOnly() ? ManagedFiles.in(tree, cluster) : tree.files();
		// Including those that a step fills in: they are piped to it from secrets.gpg.
		files.forEach(f -> secrets.addAll(Secrets.namesIn(f.content().text())));
		Manifest manifest = new Manifest(gates, sources);
		manifest.head(cluster, node, secrets, needed);
		for (NativeFile file : files) {
			BundleEntry entry = entry(file);
			entries.add(entry);
			manifest.file(file, entry);
		}
		entries.add(BundleEntry.of(Manifest.NAME, FILE, manifest.text()));
		if (request.seal().isPresent()) {
			secrets.stream().filter(request.seal().get()::lacks).forEach(missingSecrets::add);
			request.seal().get().seal(secrets, request.time()).ifPresent(s -> entries.add(BundleEntry.of(SecretSeal.FILE, PRIVATE, s)));
		}
		return Bundle.of(tree.name(), entries, request.signer());
	}

	/** The secrets that the bundles made so far need, and that were to be sealed but have no value. */
	Set<String> missingSecrets() {
		return missingSecrets;
	}

	/** The cluster as a whole: the documents, and the directory of each node. */
	Bundle whole(String top, List<Bundle> nodes) throws IOException {
		List<BundleEntry> entries = new ArrayList<>(documents);
		for (Bundle node : nodes) {
			node.entries().forEach(e -> entries.add(e.below(node.top())));
		}
		return Bundle.of(top, entries, request.signer());
	}

	private static BundleEntry entry(NativeFile file) {
		return BundleEntry.of(BundlePath.of(file), file.mode(), file.content().text());
	}

	void document(String name, Document document) {
		documents.addAll(pages(name, document));
	}

	/** On effective values of its own, since those are for one thread. */
	private static List<BundleEntry> testPlanAndDiagrams(BundleRequest request) {
		EffectiveCluster own = Stacks.effective(request.design().root().orElseThrow());
		Scene storage = StorageDiagram.of(own, DiagramOptions.ALL.withSizes(true)).scene();
		Scene network = NetworkScene.of(own);
		return Stream.of(pages("testplan", Manuals.testPlan(own, request.plan())),
				picture("diagram", StorageScene.of(own, true), storage),
				picture("network", network, network)).flatMap(List::stream).toList();
	}

	private static List<BundleEntry> pages(String name, Document document) {
		return List.of(BundleEntry.of(name + ".html", FILE, document.html()), BundleEntry.of(name + ".md", FILE, document.markdown()));
	}

	private static List<BundleEntry> picture(String name, Scene text, Scene scene) {
		return List.of(BundleEntry.of(name + ".txt", FILE, TextFigure.of(text)),
				BundleEntry.of(name + ".svg", FILE, SvgPicture.of(scene, Palette.LIGHT)));
	}

	/** What every node's bundle has. */
	List<BundleEntry> common() {
		return Stream.concat(documents.stream(), scripts.stream()).toList();
	}

	/** The design's own name where a bundle can hold it, else the cluster's. */
	private String designName() {
		String name = request.fileName();
		return name.endsWith(DESIGN_SUFFIX) && name.length() > DESIGN_SUFFIX.length() && BundlePath.complaintOfTop(name).isEmpty() ? name : cluster.name().value() + DESIGN_SUFFIX;
	}

	private int widest(Function<RequiredPackage, String> column) {
		return needed.stream().map(column).mapToInt(String::length).max().orElse(1);
	}

	private String packageList() {
		StringBuilder text = new StringBuilder("# The packages that cluster " + cluster.name().value() + " needs: name, where it comes from, what needs it, and whether this bundle includes it.\n");
		String columns = "%-" + widest(RequiredPackage::name) + "s  %-" + widest(RequiredPackage::source) + "s  %-" + widest(RequiredPackage::why) + "s  %s\n";
		for (RequiredPackage one : needed) {
			List<String> files = packages.stream().filter(p -> p.provides(one.name())).map(PackageFiles.Found::file).toList();
			String state = files.isEmpty() ? "not included" : "included: " + String.join(" ", files);
			text.append(String.format(Locale.ROOT, columns, one.name(), one.source(), one.why(), state));
		}
		List<PackageFiles.Found> more = packages.stream().filter(p -> needed.stream().noneMatch(n -> p.provides(n.name()))).toList();
		if (!more.isEmpty()) {
			text.append("# Also in packages/:\n");
			more.forEach(p -> text.append(String.format(Locale.ROOT, "%-16s  %s", p.facts().name(), p.file())).append('\n'));
		}
		return text.toString();
	}

	/** The needed packages that the user's folder lacks; none where no folder was named. */
	List<String> missingPackages() {
		return request.packages().isEmpty() ? List.of()
				: needed.stream().map(RequiredPackage::name).filter(n -> packages.stream().noneMatch(p -> p.provides(n))).toList();
	}

	/** The user's packages that no node can take, each with the reason. */
	List<String> packagesLeftOut() {
		return leftOut;
	}

	EffectiveCluster cluster() {
		return cluster;
	}
}
