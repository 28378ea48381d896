package org.clusterwright.ui.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.packing.Shipment;
import org.clusterwright.core.shipping.Delivery;
import org.clusterwright.core.shipping.Shortfall;
import org.clusterwright.ui.Messages;
import org.eclipse.osgi.util.NLS;

/**
 * What the packing page shows of one reading of the collected folder.
 *
 * @param problem why the folder cannot be exported; the rows are then those without a folder
 */
record PackingState(List<String[]> rows, String advice, Optional<String> problem, boolean hasScript,
		boolean canCollect, boolean isComplete) {

	/** Reads the folder, so it is not for the UI thread. */
	static PackingState read(Delivery delivery, Optional<Path> folder, Optional<Path> other, boolean isSealed,
			boolean isSigned) {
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
		List<String> advice = new ArrayList<>(delivery.adviceOnFiles(folder, other));
		if (Shortfall.isCollectable(shipment)) {
			advice.add(obstacle.orElse(Messages.export_packingCollect));
		}
		advice.addAll(summary(shipment, ExportMessages.willLack, Messages.export_packingComplete));
		shipment.warnings().forEach(warning -> advice.add(sentence(warning)));
		return new PackingState(rows(shipment), String.join("\n", advice), problem, noScript.isEmpty(),
				obstacle.isEmpty(), Shortfall.of(shipment).isEmpty());
	}

	/** What is missing comes first. */
	private static List<String[]> rows(Shipment shipment) {
		return shipment.list().items().stream().sorted(Comparator.comparing(shipment::includes))
				.map(item -> shipment.row(item).toArray(String[]::new)).toList();
	}

	/** The lines that say what is missing, or that nothing is. */
	static List<String> summary(Shipment shipment, String heading, String complete) {
		List<String> missing = Shortfall.of(shipment);
		List<String> lines = new ArrayList<>(List.of(missing.isEmpty() ? complete : heading));
		missing.forEach(line -> lines.add("\u2022 " + line));
		return lines;
	}

	static String sentence(String warning) {
		return Character.toUpperCase(warning.charAt(0)) + warning.substring(1) + ".";
	}
}
