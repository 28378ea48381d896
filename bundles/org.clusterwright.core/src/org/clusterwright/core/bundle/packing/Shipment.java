package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.text.VisibleText;

/** A packing list, and how much of it the bundles carry. Export, the desktop and the documents all show this. */
public final class Shipment {
	/** As the procedures call the signer's public key. */
	public static final String PUBLIC_KEY = "signer.gpg";

	private final PackingList list;
	private final Optional<CollectedItems> collected;
	private final Optional<Predicate<String>> seal;

	/** @param seal tells the secrets that have a value in secrets.gpg; empty if the bundles have no such file */
	public Shipment(EffectiveCluster cluster, PackingList needed, Optional<CollectedItems> collected,
			Optional<Predicate<String>> seal, boolean isSigned) {
		List<String> nodes = PackingList.names(cluster.nodes());
		List<PackingItem> items = new ArrayList<>();
		for (PackingItem item : needed.items()) {
			if (item.kind() != Kind.RENEWAL) {
				items.add(item);
			} else if (collected.filter(found -> found.has(item)).isPresent()) {
				items.add(item.as(Kind.FILE));
			}
		}
		if (seal.isPresent() && (items.stream().anyMatch(Shipment::isSealable)
				|| needed.plans().stream().anyMatch(SecretFiles::mayBeIn))) {
			PackingList.gpg(cluster)
					.forEach(name -> items.add(new PackingItem(Kind.PROGRAM, name, "", "sealed secrets", nodes)));
		}
		if (isSigned) {
			items.add(new PackingItem(Kind.PUBLIC_KEY, PUBLIC_KEY, "", "checking the signature", nodes));
		}
		list = new PackingList(items);
		this.collected = collected;
		this.seal = seal;
	}

	private static boolean isSealable(PackingItem item) {
		return item.kind() == Kind.SECRET || item.kind() == Kind.FILE || item.kind() == Kind.MEDIUM;
	}

	/** With nothing but the generated files. */
	public static Shipment empty(EffectiveCluster cluster, PackingList needed) {
		return new Shipment(cluster, needed, Optional.empty(), Optional.empty(), false);
	}

	public PackingList list() {
		return list;
	}

	public Optional<CollectedItems> collected() {
		return collected;
	}

	public boolean hasPackages() {
		return collected.filter(CollectedItems::hasPackages).isPresent();
	}

	/** Whether the nodes must have some packages already, or take them from a repository. */
	public boolean lacksPackages() {
		return !list.of(Kind.PACKAGE).stream().allMatch(this::hasDependencies);
	}

	/** Whether there is work for supply.sh. */
	public boolean hasSupplies() {
		return list.items().stream().anyMatch(item -> item.file().isPresent() && includes(item));
	}

	public boolean isSealed() {
		return seal.isPresent();
	}

	public boolean isSigned() {
		return !list.of(Kind.PUBLIC_KEY).isEmpty();
	}

	public boolean includes(PackingItem item) {
		return item.kind() == Kind.SECRET ? seal.filter(has -> has.test(item.name())).isPresent()
				: collected.filter(found -> found.has(item)).isPresent();
	}

	/** Whether a package manager has said what else this package needs, and all of that is there. */
	public boolean hasDependencies(PackingItem item) {
		return collected.filter(found -> found.resolved().contains(item.name()) && found.lost().isEmpty()).isPresent();
	}

	/** In a few words. */
	public String state(PackingItem item) {
		if (includes(item)) {
			return !item.isPackage() ? "included"
					: hasDependencies(item) ? "included, with dependencies" : "included; dependencies not checked";
		}
		return switch (item.kind()) {
			case SECRET -> "not included; bring its value";
			case PUBLIC_KEY -> "bring it separately";
			default -> "not included";
		};
	}

	/** Kind, name, use and state. */
	public List<String> row(PackingItem item) {
		return List.of(item.kind().label(), VisibleText.of(item.name()), VisibleText.of(item.why()), state(item));
	}

	/**
	 * The folder's doubtful links and what it lacks, in sentences without a full stop. Without a folder, nobody expects
	 * anything.
	 */
	public List<String> warnings() {
		List<String> warnings = new ArrayList<>();
		if (collected.isEmpty()) {
			return warnings;
		}
		warnings.addAll(collected.get().links());
		List<String> absent = new ArrayList<>();
		List<String> unchecked = new ArrayList<>();
		for (PackingItem item : list.items()) {
			if (item.isPackage() && !hasDependencies(item)) {
				(includes(item) ? unchecked : absent).add(item.name());
			} else if (item.kind() == Kind.IMAGE && !includes(item)) {
				warnings.add("the container image " + item.name() + " is missing from the bundles. Collect it, or "
						+ "save it as " + item.file().orElseThrow() + " in the folder");
			} else if (item.file().isPresent() && !includes(item)) {
				warnings.add(item.name() + ", for " + item.why() + ", is not in the bundles. Unless the nodes or a "
						+ "package have it, save it as " + item.file().get() + " in the folder");
			}
		}
		if (!absent.isEmpty()) {
			warnings.add("packages missing from the bundles: " + String.join(", ", absent)
					+ ". Each node must have them already; \"sh check.sh\" there tells");
		}
		if (!collected.get().lost().isEmpty()) {
			warnings.add("collected files are gone from the folder: " + String.join(", ", collected.get().lost())
					+ ". Collect again");
		} else if (!unchecked.isEmpty()) {
			warnings.add("not checked: whether the dependencies of " + String.join(", ", unchecked) + " are there. "
					+ "\"clusterwright collect\" fetches them, and \"sh check.sh\" on a node names what it lacks");
		}
		return warnings;
	}
}
