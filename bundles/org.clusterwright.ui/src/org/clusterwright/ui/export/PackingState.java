package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.offline.Delivery;
import org.clusterwright.core.bundle.export.MissingItems;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.text.WordList;
import org.clusterwright.ui.Messages;
import org.eclipse.osgi.util.NLS;

/**
 * What the packing page shows of one reading of the collected folder.
 *
 * @param problem     why the folder cannot be exported; the rows are then those without a folder
 * @param needsFolder whether a collected folder has any use
 * @param uncollected the packages and images that are missing although the nodes cannot download them
 */
record PackingState(List<String[]> rows, String advice, Optional<String> problem, boolean hasScript,
		boolean canCollect, boolean isComplete, boolean needsFolder, Optional<String> uncollected) {

	/** Reads the folder, so it is not for the UI thread. */
	static PackingState read(Delivery delivery, Optional<Path> folder, Optional<Path> other, boolean isSealed,
			boolean isSigned, boolean isOnline) {
		Optional<String> problem = folder.filter(Files::notExists)
				.map(path -> NLS.bind(ExportMessages.noFolderYet, path));
		Shipment shipment = delivery.shipment(isSealed, isSigned);
		if (folder.isPresent() && problem.isEmpty()) {
			try {
				shipment = delivery.shipment(folder.get(), isSealed, isSigned);
			} catch (IOException e) {
				problem = Optional.of(IoMessages.of(e));
			}
		}
		Optional<String> noScript = delivery.whyNoScript();
		Optional<String> obstacle = noScript.or(() -> delivery.whyNotHere(System.getenv()));
		List<String> advice = new ArrayList<>();
		if (isOnline) {
			advice.addAll(downloads(shipment));
		}
		advice.addAll(summary(delivery, shipment, isOnline, ExportMessages.willLack, Messages.export_packingComplete));
		if (MissingItems.isCollectable(shipment, isOnline)) {
			advice.add("");
			advice.add(obstacle.orElseGet(() -> Messages.export_packingCollect + " " + delivery.collectingNeeds()));
		}
		List<String> onFiles = delivery.adviceOnFiles(folder, other);
		advice.addAll(onFiles);
		shipment.warnings().forEach(warning -> advice.add(sentence(warning)));
		boolean needsFolder = !isOnline || folder.isPresent() || !onFiles.isEmpty()
				|| shipment.list().items().stream().anyMatch(item -> item.file().isPresent());
		return new PackingState(rows(shipment, isOnline), String.join("\n", advice), problem, noScript.isEmpty(),
				obstacle.isEmpty(), missing(delivery, shipment, isOnline).isEmpty(), needsFolder,
				isOnline ? Optional.empty() : MissingItems.uncollected(shipment));
	}

	/** What is missing comes first. */
	private static List<String[]> rows(Shipment shipment, boolean isOnline) {
		List<String[]> missing = new ArrayList<>();
		List<String[]> others = new ArrayList<>();
		for (PackingItem item : shipment.list().items()) {
			String[] row = shipment.row(item).toArray(String[]::new);
			if (shipment.includes(item)) {
				others.add(row);
			} else if (isOnline && item.isPackage()) {
				row[row.length - 1] = ExportMessages.downloaded;
				others.add(row);
			} else {
				missing.add(row);
			}
		}
		missing.addAll(others);
		return missing;
	}

	/** Says that the nodes download packages, if they need any, and from where. */
	private static List<String> downloads(Shipment shipment) {
		List<PackingItem> packages = shipment.list().items().stream()
				.filter(item -> item.isPackage() && !shipment.includes(item)).toList();
		if (packages.isEmpty()) {
			return List.of();
		}
		List<String> from = packages.stream().map(PackingItem::detail).filter(name -> !name.isEmpty()).distinct()
				.toList();
		return from.isEmpty() ? List.of(ExportMessages.downloads)
				: List.of(ExportMessages.downloads, NLS.bind(ExportMessages.downloadsFrom, String.join(", ", from)));
	}

	/** The lines that say what is missing, or that nothing is. The two texts are for a site without repositories. */
	static List<String> summary(Delivery delivery, Shipment shipment, boolean isOnline, String heading,
			String complete) {
		List<String> missing = missing(delivery, shipment, isOnline);
		if (missing.isEmpty()) {
			return List.of(isOnline ? ExportMessages.nothingElse : complete);
		}
		List<String> lines = new ArrayList<>(List.of(isOnline ? ExportMessages.bring : heading));
		missing.forEach(line -> lines.add(Notes.BULLET + line));
		return lines;
	}

	static List<String> missing(Delivery delivery, Shipment shipment, boolean isOnline) {
		List<String> missing = new ArrayList<>(MissingItems.of(shipment, isOnline));
		List<String> guests = delivery.guestsWithoutSystem();
		if (!guests.isEmpty()) {
			missing.add(NLS.bind(ExportMessages.noSystem, WordList.of(guests)));
		}
		return missing;
	}

	static String sentence(String warning) {
		return Character.toUpperCase(warning.charAt(0)) + warning.substring(1) + ".";
	}
}
