package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.diagram.DiagramOptions.Layer;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Shape.Mark;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.eclipse.emf.ecore.EObject;

/**
 * What the storage diagram shows once for all nodes: each physical volume as a strip with the volumes in it, and the
 * storage whose disks the design does not name.
 */
final class StorageAppendix {
	/** The grid columns of a strip, unless its labels need more. */
	private static final int STRIP = 44;
	private static final int LINE = 64;

	/** A part of a strip; {@code bytes} is 0 if unknown. */
	record Cell(Labeled box, long bytes) {
	}

	private final List<Box> boxes = new ArrayList<>();
	private final List<List<Cell>> entries = new ArrayList<>();
	private final UnaryOperator<String> deviceName;
	private int row;

	/** @param deviceName what to call the device at a path */
	StorageAppendix(EffectiveCluster cluster, DiagramOptions options, UnaryOperator<String> deviceName) {
		this.deviceName = deviceName;
		if (!options.shows(Layer.NOTES)) {
			return;
		}
		List<EffectiveVolumeGroup> groups = cluster.volumes().groups().stream()
				.filter(group -> !group.volumes().isEmpty()).toList();
		if (!groups.isEmpty()) {
			note("Volumes in their physical volumes, as first created", null);
			int left = groups.stream().flatMap(group -> group.physicalVolumes().stream().map(p -> label(group, p)))
					.mapToInt(Grid::widthOf).max().orElse(0) + 1;
			groups.forEach(group -> group(group, VolumeExtents.of(cluster, group), left));
		}
		Map<Boolean, List<Labeled>> unplaced = UnplacedStorage.of(cluster, options).stream()
				.collect(Collectors.partitioningBy(box -> UnplacedStorage.isConfigured(box.element().orElse(null))));
		flow("The design does not say which disks hold these", unplaced.get(false));
		flow("In a configure block; their place on the disks is unknown", unplaced.get(true));
	}

	private void note(String text, EObject element) {
		Labeled note = Labeled.note(text, element, Mark.NONE);
		entries.add(List.of(new Cell(note, 0)));
		boxes.add(note.area(0, row++, Grid.widthOf(text), 1));
	}

	private String label(EffectiveVolumeGroup group, EffectivePhysicalVolume volume) {
		return group.name().value() + " on " + deviceName.apply(volume.device().value());
	}

	private void group(EffectiveVolumeGroup group, VolumeExtents extents, int left) {
		for (VolumeExtents.Device device : extents.devices()) {
			String label = label(group, device.volume());
			Labeled name = Labeled.of(Kind.PHYSICAL_VOLUME, device.volume().design(), Mark.NONE,
					List.of("physical volume of " + group.name().value(),
							device.bytes().map(Sizes::exact).orElse("size unknown")), label);
			List<Cell> cells = cells(device, extents.unknown().isEmpty());
			entries.add(Stream.concat(Stream.of(new Cell(name, 0)), cells.stream()).toList());
			boxes.add(name.onGrid(0, row + 1));
			strip(cells, left);
		}
		row += extents.unknown().isEmpty() ? 0 : 1;
		extents.unknown().forEach((volume, why) -> note(volume.device().value() + ": place unknown, " + why,
				volume.design()));
	}

	private static List<Cell> cells(VolumeExtents.Device device, boolean isComplete) {
		List<Cell> cells = new ArrayList<>();
		for (VolumeExtents.Piece piece : device.pieces()) {
			EffectiveVolume volume = piece.volume();
			String where = "from " + Sizes.rounded(piece.start())
					+ piece.bytes().map(bytes -> " to " + Sizes.rounded(piece.start() + bytes)).orElse("") + " of "
					+ device.volume().device().value();
			String size = piece.bytes().map(Sizes::rounded).orElseGet(() -> Sizes.requested(volume));
			cells.add(new Cell(Labeled.of(Kind.EXTENTS, volume.design(), Mark.NONE,
					List.of(volume.device().value(), where, "A volume that was resized or moved can lie elsewhere."),
					volume.name().value() + " " + size), piece.bytes().orElse(0L)));
		}
		long rest = device.bytes().map(bytes -> bytes - device.used()).orElse(0L);
		boolean isFull = device.bytes().isPresent() ? rest == 0
				: !device.pieces().isEmpty() && device.pieces().getLast().volume().takesRest();
		if (!isFull) {
			boolean isFree = isComplete && device.bytes().isPresent();
			cells.add(new Cell(Labeled.of(Kind.FREE, device.volume().design(), Mark.NONE,
					List.of(isFree ? "not in any volume" : "The design does not tell what lies here, or how much."),
					isFree ? "free " + Sizes.rounded(rest) : "unknown"), rest));
		}
		return cells;
	}

	/** To scale, except that each cell has room for its label. A long strip goes on in the next row. */
	private void strip(List<Cell> cells, int left) {
		double total = cells.stream().mapToDouble(Cell::bytes).sum();
		boolean isKnown = cells.stream().allMatch(cell -> cell.bytes() > 0);
		int column = left;
		for (Cell cell : cells) {
			double share = isKnown ? cell.bytes() / total : 1.0 / cells.size();
			int columns = Math.max(cell.box().columns(), (int) Math.round(STRIP * share));
			if (column > left && column + columns > left + 2 * STRIP) {
				column = left;
				row += 2;
			}
			boxes.add(cell.box().onGrid(column, row + 1, columns));
			column += columns;
		}
		row += 2;
	}

	private void flow(String heading, List<Labeled> items) {
		if (items.isEmpty()) {
			return;
		}
		row += boxes.isEmpty() ? 0 : 1;
		note(heading, null);
		int column = 0;
		for (Labeled item : items) {
			if (column > 0 && column + item.columns() > LINE) {
				column = 0;
				row += 2;
			}
			entries.add(List.of(new Cell(item, 0)));
			boxes.add(item.onGrid(column, row + 1));
			column += item.columns() + 1;
		}
		row += 2;
	}

	/** Its contents without places. Each is a note, a single box, or a physical volume followed by its strip. */
	List<List<Cell>> entries() {
		return entries;
	}

	boolean isEmpty() {
		return boxes.isEmpty();
	}

	/** On the grid, below the nodes. */
	Scene below(Scene nodes) {
		List<Shape> lowered = new ArrayList<>(boxes);
		Rows.lower(lowered, nodes.height() / Grid.ROW + 1);
		return isEmpty() ? nodes : with(nodes, lowered, nodes.height() + (row + 1) * Grid.ROW, true);
	}

	private static Scene with(Scene nodes, List<Shape> added, int height, boolean onGrid) {
		int width = added.stream().mapToInt(shape -> shape instanceof Box box ? box.x() + box.width() : 0)
				.reduce(nodes.width(), Math::max);
		return new Scene(nodes.title(), width, height, onGrid,
				Stream.concat(nodes.shapes().stream(), added.stream()).toList());
	}
}
