package org.clusterwright.core.bundle.export;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.core.bundle.packing.SuppliedReaders;
import org.clusterwright.model.text.VisibleText;

/** Says where the nodes will not treat the user's files as the user may expect. */
final class SuppliedWarnings {
	private SuppliedWarnings() {
	}

	/**
	 * @param needed the list before it was matched with a folder
	 * @return sentences without a full stop
	 */
	static List<String> of(Shipment shipment, PackingList needed, Map<String, String> readers) {
		List<String> warnings = new ArrayList<>();
		List<SuppliedFile> carried = SuppliedFile.carried(shipment);
		Set<SuppliedFile> installed = Set.copyOf(SuppliedFile.in(shipment));
		Set<String> renewed = needed.of(Kind.RENEWAL).stream().map(PackingItem::name).collect(Collectors.toSet());
		String staying = names(carried.stream()
				.filter(file -> renewed.contains(file.item().name()) && !installed.contains(file)));
		if (!staying.isEmpty()) {
			warnings.add("the change carries these files, but does not install them: " + staying + ". In a directory "
					+ "it replaces only keys and certificates, and those only if all of their names consist of "
					+ "letters, digits and _.+:@%=,-");
		}
		String closed = names(carried.stream().filter(file -> file.content(shipment).isSecret()
				&& SuppliedReaders.UNKNOWN.equals(readers.get(file.item().name()))));
		if (!closed.isEmpty()) {
			warnings.add("a node that lacks these files gets them for root alone, because they hold a key or a "
					+ "password: " + closed + ". If their server has another account, give them to it with chown. "
					+ "Later bundles keep that");
		}
		return warnings;
	}

	private static String names(Stream<SuppliedFile> files) {
		return VisibleText.of(files.map(SuppliedFile::path).distinct().collect(Collectors.joining(", ")));
	}
}
