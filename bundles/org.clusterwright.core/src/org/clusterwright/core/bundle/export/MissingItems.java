package org.clusterwright.core.bundle.export;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.text.VisibleText;

/** Sums up what bundles do not carry of their packing list. */
public final class MissingItems {
	/** A first installation needs dozens of packages, which would hide the other lines. */
	private static final int MOST_NAMES = 6;

	private MissingItems() {
	}

	/** @param isOnline whether the nodes can download packages, so that none is missing */
	public static List<String> of(Shipment shipment, boolean isOnline) {
		Map<Kind, List<String>> missing = new EnumMap<>(Kind.class);
		for (PackingItem item : shipment.list().items()) {
			if (!shipment.includes(item) && !(isOnline && item.isPackage())) {
				missing.computeIfAbsent(item.isPackage() ? Kind.PACKAGE : item.kind(), _ -> new ArrayList<>())
						.add(VisibleText.of(item.name()));
			}
		}
		List<String> lines = new ArrayList<>();
		missing.forEach((kind, names) -> lines.add(line(kind, shortened(names), shipment.collected().isPresent())));
		return lines;
	}

	/** Whether a package or an image is missing, which collecting would fetch. */
	public static boolean isCollectable(Shipment shipment, boolean isOnline) {
		return shipment.list().items().stream().filter(item -> !shipment.includes(item))
				.anyMatch(item -> item.isPackage() && !isOnline || item.kind() == Kind.IMAGE);
	}

	/** What collecting would fetch, such as "27 packages and 1 container image". Absent if that is nothing. */
	public static Optional<String> uncollected(Shipment shipment) {
		List<PackingItem> missing = shipment.list().items().stream().filter(item -> !shipment.includes(item)).toList();
		List<String> counts = new ArrayList<>();
		count(missing.stream().filter(PackingItem::isPackage).count(), Kind.PACKAGE).ifPresent(counts::add);
		count(missing.stream().filter(item -> item.kind() == Kind.IMAGE).count(), Kind.IMAGE).ifPresent(counts::add);
		return counts.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", counts));
	}

	private static Optional<String> count(long count, Kind kind) {
		return count == 0 ? Optional.empty() : Optional.of(count + " " + kind.label() + (count > 1 ? "s" : ""));
	}

	/** The guests that have no installation source. An image file is on the packing list instead. */
	public static List<String> guestsWithoutSystem(EffectiveCluster cluster) {
		return cluster.guests().all().stream().filter(guest -> guest.hardDisks().size() > guest.images().size())
				.filter(guest -> guest.settingOrDefault("install").value().equals("import"))
				.map(guest -> guest.name().value()).toList();
	}

	/** With a folder, the shipment's warnings say where each file belongs. */
	private static String line(Kind kind, String names, boolean hasFolder) {
		return switch (kind) {
			case PACKAGE, PROGRAM -> "Packages: " + names + ". The nodes must have them, or reach a repository.";
			case IMAGE -> "Container images: " + names + ". The nodes must have them, or reach a registry.";
			case SECRET -> "Secrets: " + names + ". Bring their values; the nodes ask for them.";
			case PUBLIC_KEY -> "The signer's public key. Bring it separately, as " + names + ".";
			default -> (kind == Kind.MEDIUM ? "Installation media: " : "Your files: ") + names
					+ (hasFolder ? "."
							: ". Unless the nodes have them, put them below supplied/ in a collected folder.");
		};
	}

	private static String shortened(List<String> names) {
		if (names.size() <= MOST_NAMES + 1) {
			return String.join(", ", names);
		}
		return String.join(", ", names.subList(0, MOST_NAMES)) + " and " + (names.size() - MOST_NAMES) + " more";
	}
}
