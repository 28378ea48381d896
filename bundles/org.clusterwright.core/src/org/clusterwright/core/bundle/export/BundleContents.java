package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.BundlePath;
import org.clusterwright.core.bundle.ReadFiles;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.EarlierVersion;
import org.clusterwright.core.bundle.packing.PackingFiles;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.PackingText;
import org.clusterwright.core.bundle.packing.SecretFiles;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.core.bundle.packing.SuppliedReaders;
import org.clusterwright.core.diagram.DiagramOptions;
import org.clusterwright.core.diagram.NetworkScene;
import org.clusterwright.core.diagram.Palette;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.StorageDiagram;
import org.clusterwright.core.diagram.StorageScene;
import org.clusterwright.core.diagram.SvgPicture;
import org.clusterwright.core.diagram.TextFigure;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.ParallelTask;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.core.runbook.Runbook;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.ParameterDigests;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.SecretContent;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.LineEnds;

/** Makes the bundles of a request: what is in them, not how they are written. */
final class BundleContents {
	static final int FILE = 0644;
	private static final int SCRIPT = 0755;
	static final int PRIVATE = 0600;
	private static final String DESIGN_SUFFIX = ".cluster";

	final ReadFiles read = new ReadFiles();
	private final BundleRequest request;
	private final EffectiveCluster cluster;
	private final InstallGuards gates;
	private final FileSources sources;
	private final List<RequiredPackage> needed;
	/** Those that the design needs, whether or not these bundles carry them. */
	private final List<PackingItem> usersFiles;
	private final Map<String, String> readers;
	private final List<String> suppliedWarnings;
	private final Optional<SealedFiles> sealer;
	private final Shipment shipment;
	private final List<BundleEntry> collected;
	/** The earlier files and scripts, for the way back from a change. */
	private final Optional<BundleContents> back;
	private final List<BundleEntry> documents = new ArrayList<>();
	private final List<BundleEntry> scripts = new ArrayList<>();
	private final NextScript next = new NextScript();
	private final Set<String> missingSecrets = new TreeSet<>();

	/** The effective values are the export's own, since those of a session are for the UI thread alone; the plan is the one that was shown. */
	BundleContents(BundleRequest request, Optional<BundledChange> change, boolean withDocuments) throws IOException {
		this(request, change, withDocuments, Optional.empty());
	}

	/** @param given what the bundles carry, in place of the request's folder */
	BundleContents(BundleRequest request, Optional<BundledChange> change, boolean withDocuments,
			Optional<CollectedItems> given) throws IOException {
		this.request = request;
		cluster = Stacks.effective(request.design().root().orElseThrow());
		gates = new InstallGuards(cluster);
		sources = new FileSources(request.design());
		needed = cluster.manages(ManagedPart.PACKAGES) ? cluster.packages() : List.of();
		PackingList list = PackingList.of(change.map(BundledChange::earlier), cluster, request.plan());
		usersFiles = Stream.concat(list.of(Kind.FILE).stream(), list.of(Kind.RENEWAL).stream()).toList();
		shipment = given.isPresent() ? shipment(request, cluster, list, given) : shipment(request, cluster, list);
		readers = usersFiles.isEmpty() ? Map.of() : SuppliedReaders.of(cluster);
		suppliedWarnings = SuppliedWarnings.of(shipment, list, readers);
		sealer = request.seal().map(seal -> new SealedFiles(seal, request.time()));
		collected = shipment.collected().isPresent() ? shipment.collected().get().entries(read) : List.of();
		back = change.isPresent() ? Optional.of(earlier(change.get().earlier())) : Optional.empty();
		PackingFiles packing = new PackingFiles(cluster, shipment);
		if (withDocuments) {
			ParallelTask<List<BundleEntry>> others = ParallelTask.of(() -> testPlanAndDiagrams(request));
			others.start();
			// The runbook is for a whole build, also in the bundles of a change.
			Shipment whole = change.isEmpty() ? shipment : shipment(request, cluster, PackingList.of(cluster, request.plan()), shipment.collected());
			addBuild(new PackingText(cluster, whole, request.format()));
			change.ifPresent(this::addChange);
			if (sealsFiles()) {
				next.dependOn(request.seal().get().pepper(cluster.name().value()));
			}
			documents.add(BundleEntry.of("packing.txt", FILE, PackingFiles.listText(shipment)));
			documents.addAll(others.result());
			addDesign();
		}
		documents.add(BundleEntry.of("packages.txt", FILE, packing.packagesText(needed)));
		for (String script : Stream.concat(BundleScripts.NAMES.stream(), BundleScripts.PACKING_NAMES.stream()).toList()) {
			scripts.add(BundleEntry.of(script, SCRIPT, BundleScripts.text(cluster.stack().name(), script)));
		}
		if (withDocuments && cluster.stack().name().family() == StackFamily.PACEMAKER) {
			scripts.add(BundleEntry.of(ReadinessScript.NAME, SCRIPT, ReadinessScript.standalone()));
			if (NextScript.isFor(cluster)) {
				next.addNodes(Stream.concat(back.map(BundleContents::cluster).stream(), Stream.of(cluster)).toList());
				scripts.add(BundleEntry.of(NextScript.NAME, SCRIPT,
						BundleScripts.text(cluster.stack().name(), NextScript.NAME)));
			}
		}
	}

	private void addBuild(PackingText packing) {
		RunbookCluster site = Manuals.site(request.plan(), packing);
		document("runbook", packing.withSealedSecrets(Runbook.of(site)));
		next.dependOn(request.plan());
		next.dependOn(collected.stream().filter(entry -> entry.path().startsWith("supplied/")).toList());
		if (cluster.unmanaged().isEmpty() && NextScript.isFor(cluster)) {
			next.addBuild(Manuals.installation(site), packing);
		}
	}

	private void addChange(BundledChange change) {
		Document procedure = change.procedure().apply(new PackingText(cluster, shipment, request.format()));
		document("change", procedure);
		if (NextScript.isFor(cluster)) {
			next.addChange(procedure);
		}
	}

	private static Shipment shipment(BundleRequest request, EffectiveCluster cluster, PackingList list) throws IOException {
		return shipment(request, cluster, list, request.packages().isEmpty() ? Optional.empty()
				: Optional.of(CollectedFolder.read(request.packages().get(), cluster.stack(), list)));
	}

	private static Shipment shipment(BundleRequest request, EffectiveCluster cluster, PackingList list,
			Optional<CollectedItems> found) {
		return new Shipment(cluster, list, found, request.seal().map(seal -> name -> !seal.lacks(name)),
				request.signer().isPresent());
	}

	private BundleContents earlier(EarlierVersion earlier) throws IOException {
		BundleContents contents = new BundleContents(new BundleRequest("", earlier.design(), earlier.plan(), List.of(), request.format(),
				request.directory(), Optional.empty(), request.seal(), request.time()), Optional.empty(), false);
		// After going back, a first apply looks for the design that the node has.
		contents.addDesign();
		return contents;
	}

	private void addDesign() throws IOException {
		String text = LineEnds.plain(ParameterDigests.blanked(cluster.design(), request.design().text()));
		// Any argument of a check command may be a password.
		boolean isPrivate = SecretContent.holdsPrivateKey(text) || !CheckCommand.hiddenIn(text).equals(text);
		if (sealer.isPresent()
				&& (isPrivate || request.literalPasswords().findAny().isPresent() || SecretFiles.mayBeIn(request.plan()))) {
			documents.add(sealer.get().whole(designName() + ".gpg", text));
		} else {
			documents.add(BundleEntry.of(designName(), isPrivate || request.holdsPasswords() ? PRIVATE : FILE, text));
		}
	}

	/** Whether others must not read the bundles. */
	boolean isPrivate() {
		return request.seal().isPresent() || request.holdsPasswords() || back.filter(BundleContents::isPrivate).isPresent()
				|| collected.stream().anyMatch(entry -> (entry.mode() & 04) == 0);
	}

	private boolean sealsFiles() {
		return sealer.isPresent() && (SecretFiles.mayBeIn(request.plan()) || collected.stream().anyMatch(this::isToBeSealed)
				|| back.filter(BundleContents::sealsFiles).isPresent());
	}

	private boolean isToBeSealed(BundleEntry carried) {
		return SealedFiles.takes(shipment.collected().orElseThrow(), carried);
	}

	/** What stands in the place of the files that are sealed, by their paths in the bundle. */
	private Map<String, BundleEntry> sealed(List<NativeFile> files) throws IOException {
		Map<String, BundleEntry> entries = new LinkedHashMap<>();
		if (sealer.isEmpty()) {
			return entries;
		}
		List<BundleEntry> plain = new ArrayList<>(collected.stream().filter(this::isToBeSealed).toList());
		for (NativeFile file : files.stream().filter(SecretFiles::mayBeSecret).toList()) {
			if (file instanceof NativeFile.Step) {
				entries.put(BundlePath.of(file), sealer.get().step(cluster.stack().name(), entry(file)));
			} else {
				plain.add(entry(file));
			}
		}
		entries.putAll(sealer.get().replace(plain));
		return entries;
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
		entries.addAll(next.entries(tree.name()));
		entries.add(BundleEntry.of(PackingFiles.NAME, FILE, new PackingFiles(cluster, shipment).forScripts(tree.name()) + PackingFiles.modes(collected)));
		Optional<NodeTree> earlier = back.flatMap(old -> old.request.plan().tree(tree.name()));
		if (earlier.isPresent()) {
			back.get().of(earlier.get()).entries().forEach(entry -> entries.add(entry.below(BundledChange.BACK)));
			missingSecrets.addAll(back.get().missingSecrets);
		}
		Set<String> secrets = new TreeSet<>();
		List<NativeFile> files = ManagedFiles.in(tree, cluster);
		// Including those that a step fills in: they are piped to it from secrets.gpg.
		files.forEach(f -> secrets.addAll(Secrets.namesIn(f.content().text())));
		Manifest manifest = new Manifest(gates, sources);
		manifest.head(cluster, node, secrets, needed);
		Map<String, BundleEntry> carried = new LinkedHashMap<>();
		collected.forEach(entry -> carried.put(entry.path(), entry));
		Map<String, BundleEntry> sealed = sealed(files);
		for (NativeFile file : files) {
			BundleEntry entry = sealed.getOrDefault(BundlePath.of(file), entry(file));
			entries.add(entry);
			manifest.file(file, entry);
			if (!(file instanceof NativeFile.Step)) {
				mark(manifest, (file instanceof NativeFile.Patch patch ? patch.target() : file.path()).text(),
						SecretFiles.isSecret(file), sealed.containsKey(entry.path()));
			}
		}
		carried.replaceAll(sealed::getOrDefault);
		entries.addAll(carried.values());
		addSupplied(manifest, tree, carried, sealed.keySet());
		if (sealed.containsKey(SealedFiles.FILE)) {
			entries.add(sealed.get(SealedFiles.FILE));
		}
		entries.add(BundleEntry.of(Manifest.NAME, FILE, manifest.text()));
		if (request.seal().isPresent()) {
			secrets.stream().filter(request.seal().get()::lacks).forEach(missingSecrets::add);
			request.seal().get().seal(secrets, request.time()).ifPresent(s -> entries.add(BundleEntry.of(SecretSeal.FILE, PRIVATE, s)));
		}
		return Bundle.of(tree.name(), entries, request.signer());
	}

	private void addSupplied(Manifest manifest, NodeTree tree, Map<String, BundleEntry> carried, Set<String> sealed) {
		for (String path : usersFiles.stream().filter(item -> item.nodes().contains(tree.name()))
				.map(PackingItem::name).filter(SuppliedFile::isInstallable).distinct().toList()) {
			manifest.own(path);
			if (readers.containsKey(path)) {
				manifest.reader(readers.get(path), path);
			}
		}
		Set<String> listed = new HashSet<>();
		for (SuppliedFile file : SuppliedFile.in(shipment)) {
			if (file.item().nodes().contains(tree.name()) && tree.file(file.path()).isEmpty()
					&& listed.add(file.path())) {
				String path = SuppliedFile.DIRECTORY + file.path();
				manifest.supplied(file, carried.get(path));
				mark(manifest, file.path(), file.content(shipment).isSecret(), sealed.contains(path));
			}
		}
	}

	private static void mark(Manifest manifest, String path, boolean isSecret, boolean isSealed) {
		if (isSecret) {
			manifest.mark("secret", path);
		}
		if (isSealed) {
			manifest.mark("sealed", path);
		}
	}

	/** Those of all nodes, also for the way back. */
	Set<String> secretNames() {
		Set<String> names = new TreeSet<>(back.map(BundleContents::secretNames).orElse(Set.of()));
		request.plan().trees().forEach(tree -> ManagedFiles.in(tree, cluster)
				.forEach(file -> names.addAll(Secrets.namesIn(file.content().text()))));
		return names;
	}

	/** The nodes' names. Those that a change adds come last. */
	List<String> membersFirst() {
		return RunbookCluster.nodeNames(cluster.nodes()).stream().sorted(Comparator.comparing(
				name -> back.flatMap(old -> old.request.plan().tree(name)).isEmpty())).toList();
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

	Shipment shipment() {
		return shipment;
	}

	List<String> suppliedWarnings() {
		return suppliedWarnings;
	}

	/** The user's packages that no node can take, each with the reason. */
	List<String> packagesLeftOut() {
		return shipment.collected().map(CollectedItems::leftOut).orElse(List.of());
	}

	EffectiveCluster cluster() {
		return cluster;
	}
}
