package org.clusterwright.apply.offline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.core.bundle.export.CollectedFolder;
import org.clusterwright.core.bundle.export.EarlierExport;
import org.clusterwright.core.bundle.export.EarlierSource;
import org.clusterwright.core.bundle.export.MissingItems;
import org.clusterwright.core.bundle.export.VersionFolders;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.local.LocalMachine;

/**
 * A first installation or a change, on its way to a site. Each call makes effective values of its own, so any thread
 * may ask. Most calls are too slow for the UI thread.
 *
 * @param change         empty for a first installation
 * @param earlierVersion the one that the change starts from; its way back may have a higher one
 */
public record Delivery(ParsedDesign design, Plan plan, Optional<BundledChange> change,
		OptionalLong earlierVersion) {

	/** A first installation. */
	public Delivery(ParsedDesign design, Plan plan) {
		this(design, plan, Optional.empty(), OptionalLong.empty());
	}

	/** @throws IOException if the change cannot be made, with each reason on a line */
	public Delivery since(ParsedDesign earlier, ClusterLanguage language) throws IOException {
		ChangeProcedure procedure = OfflinePlanner.procedure(language, earlier, design);
		if (!procedure.obstacles().isEmpty()) {
			throw new IOException(String.join("\n", procedure.obstacles()));
		}
		return new Delivery(design, plan, Optional.of(procedure.change()),
				OptionalLong.of(versionOf(earlier)));
	}

	/** The number after {@code version} in a design. */
	public static long versionOf(ParsedDesign design) {
		return Objects.requireNonNullElse(design.root().orElseThrow().getVersion(), 1L);
	}

	/**
	 * The highest earlier version that the design should exceed, and does not.
	 *
	 * @param earlier the design that a change starts from
	 */
	public OptionalLong versionToExceed(VersionFolders folders, Optional<ParsedDesign> earlier) {
		OptionalLong exported = EarlierExport.of(new BundleRequest("", design, plan, List.of(), BundleFormat.TAR_GZ,
				folders.newest(), Optional.empty(), Optional.empty(), 0)).version();
		if (earlier.isEmpty() || versionOf(earlier.get()) < versionOf(design)
				|| EarlierSource.isSame(earlier.get().text(), design)) {
			return exported;
		}
		return OptionalLong.of(Math.max(versionOf(earlier.get()), exported.orElse(0)));
	}

	/**
	 * The packing list, and how much of it bundles would carry without a collected folder.
	 *
	 * @param isSealed whether all secrets will be sealed
	 */
	public Shipment shipment(boolean isSealed, boolean isSigned) {
		EffectiveCluster cluster = cluster();
		return new Shipment(cluster, list(cluster), Optional.empty(), seal(isSealed), isSigned);
	}

	/** @throws IOException if the folder cannot be used */
	public Shipment shipment(Path folder, boolean isSealed, boolean isSigned) throws IOException {
		EffectiveCluster cluster = cluster();
		PackingList list = list(cluster);
		return new Shipment(cluster, list, Optional.of(CollectedFolder.read(folder, cluster.stack(), list)),
				seal(isSealed),
				isSigned);
	}

	private static Optional<Predicate<String>> seal(boolean isSealed) {
		return isSealed ? Optional.of(_ -> true) : Optional.empty();
	}

	/** Why no machine can collect for it, in a sentence. */
	public Optional<String> whyNoScript() {
		StackName stack = cluster().stack().name();
		if (!Collector.supports(stack)) {
			return Optional.of("Nothing can be collected for the stack " + stack + ". Put the packages and their "
					+ "dependencies into a folder yourself, and name it here.");
		}
		if (change.isPresent() && change.get().earlier().cluster().stack().name() != stack) {
			return Optional.of("An upgrade of the system cannot be collected; it needs a mirror.");
		}
		return Optional.empty();
	}

	/** Why this machine cannot run the script, in a sentence. */
	public Optional<String> whyNotHere(Map<String, String> environment) {
		EffectiveCluster cluster = cluster();
		PackingList list = list(cluster);
		List<String> programs = new ArrayList<>(List.of("sh"));
		if (list.items().stream().anyMatch(PackingItem::isPackage)) {
			programs.add(cluster.stack().packaging().format() == Packaging.Format.DEB ? "apt-get" : "dnf");
		}
		for (String program : programs) {
			if (LocalMachine.current().program(program, environment).isEmpty()) {
				return Optional.of("This machine cannot collect, because it has no " + program + ". Save the script, "
						+ "run it on a connected machine with the nodes' system, and name its folder here.");
			}
		}
		return Optional.empty();
	}

	/** Where collecting downloads from, and what this machine needs for that, in sentences. */
	public String collectingNeeds() {
		EffectiveCluster cluster = cluster();
		PackingList list = list(cluster);
		List<String> needs = new ArrayList<>();
		if (list.items().stream().anyMatch(PackingItem::isPackage)) {
			boolean isApt = cluster.stack().packaging().format() == Packaging.Format.DEB;
			needs.add("The packages come from this machine's " + (isApt ? "apt mirror" : "dnf repositories")
					+ ", so it must be online and " + (isApt ? "run the nodes' distribution"
							: "run the nodes' release, with createrepo_c")
					+ ". Otherwise, press Save Script and run that on such a machine.");
		}
		if (!list.of(PackingItem.Kind.IMAGE).isEmpty()) {
			needs.add("The images come from their registries, and need podman.");
		}
		return String.join(" ", needs);
	}

	/**
	 * The script that collects, as {@code collect --script} prints it.
	 *
	 * @param also     more packages, separated by spaces or commas
	 * @param isSealed adds gpg, if the nodes have secrets to open
	 * @throws IOException if one of them is not the name of a package
	 */
	public String script(String also, boolean isSealed) throws IOException {
		List<String> more = Stream.of(also.split("[\\s,]+")).filter(name -> !name.isEmpty()).toList();
		for (String name : more) {
			if (!ValueType.PACKAGE.accepts(name)) {
				throw new IOException(name + " is not the name of a package");
			}
		}
		return new Collector(cluster(), plan, shipment(isSealed, false).list()).script(more);
	}

	/** What to open and to run in an unpacked bundle, with a step on each line. */
	public String firstSteps() {
		boolean hasNext = cluster().stack().name().family() == StackFamily.PACEMAKER;
		String command = hasNext ? "sh next.sh" : "sh install.sh --dry-run";
		if (change.isEmpty()) {
			return (hasNext ? "Copy the folder " + cluster().name().value() + "-site beside it.\n" : "")
					+ "Open runbook.html in the bundle, which explains each step.\n"
					+ "On each node, run as root in the bundle's folder: " + command;
		}
		return "Open change.html in the bundle, which explains each step."
				+ (hasNext ? "\nOn one node, run as root in the export's folder: sh " + cluster().name().value()
						+ "-site/next.sh" : "");
	}

	/** The new guests that would boot from an empty disk, because they have nothing to install from. */
	public List<String> guestsWithoutSystem() {
		EffectiveCluster cluster = cluster();
		boolean makesGuests = cluster.unmanaged().isEmpty() || change.isPresent();
		List<String> names = new ArrayList<>(makesGuests ? MissingItems.guestsWithoutSystem(cluster) : List.of());
		change.ifPresent(since -> since.earlier().cluster().guests().all()
				.forEach(guest -> names.remove(guest.name().value())));
		return names;
	}

	/**
	 * Sentences on renewing the user's files.
	 *
	 * @param other the collected folder of a change if this is a first installation, and the other way around
	 */
	public List<String> adviceOnFiles(Optional<Path> folder, Optional<Path> other) {
		return Renewals.advice(list(cluster()), folder, other);
	}

	private PackingList list(EffectiveCluster cluster) {
		return PackingList.of(change.map(BundledChange::earlier), cluster, plan);
	}

	private EffectiveCluster cluster() {
		return Stacks.effective(design.root().orElseThrow());
	}
}
