package org.clusterwright.formats.setup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.StepScript;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;

/** The step that takes the data of a guest's disk or of a LUN to another block device. */
public final class CopyDiskStep implements NativeFormat {
	public static final String NAME = "44-copy-disk.sh";

	@Override
	public List<NativeFile> generate(EffectiveCluster cluster) {
		if (cluster.nodes().isEmpty() || !hasDevices(cluster)) {
			return List.of();
		}
		Origin fixed = new Origin.Default(cluster.design(), "dd(1)");
		StepScript script = StepScript.forNodes(Optional.empty(), cluster.nodes(), fixed,
				List.of("Copies a guest's disk or a LUN to another device, which must be blank.",
						"Only with --overwrite does it write over the disk that the data has come from."), "");
		script.out().put(fixed, program());
		return List.of(script.finish(NAME));
	}

	private static boolean hasDevices(EffectiveCluster cluster) {
		DataPlaces places = DataPlaces.of(cluster);
		return cluster.stack().agentNeeds(cluster).stream().filter(resource -> resource.has("is", "server"))
				.flatMap(resource -> places.of(resource).stream())
				.anyMatch(place -> place.kind() == DataPlace.Kind.DEVICE);
	}

	/** @param mode as in the script's usage */
	public static String call(String mode, String... operands) {
		return CopyFilesStep.command(NAME, mode, operands);
	}

	/** The script for a node that has no bundle. */
	public static String standalone() {
		return CopyFilesStep.PRELUDE + program();
	}

	/** The last part runs the functions of the others. */
	private static String program() {
		return Stream.of("watch", "record", "blocks", "disk").map(part -> CopyFilesStep.body("copy-" + part + ".sh"))
				.collect(Collectors.joining());
	}
}
