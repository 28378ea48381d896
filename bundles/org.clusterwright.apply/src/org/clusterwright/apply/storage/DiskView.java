package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.formats.setup.CopyDiskStep;

/** What a node knows of a disk, and of the device that it is to be copied to. */
record DiskView(String source, List<String> facts) {

	/** Refuses the plan if the node does not tell. */
	static DiskView ask(PredictedCluster forecast, String node, String source, String target) throws IOException {
		if (forecast.draft().isOffline()) {
			return new DiskView(source, List.of());
		}
		NodeShell.Result result = forecast.shells().of(node).run(Scripts.WORK_DIRECTORY
				+ Scripts.print(CopyDiskStep.standalone()) + " > \"$work/disk\"\nsh \"$work/disk\" look "
				+ quote(target) + " " + quote(source), Shells.QUERY, _ -> { });
		List<String> lines = result.output().lines().toList();
		if (!result.isOk() || !lines.contains("end")) {
			forecast.draft().known(new Fact.Unknown<>(node + " has not told what it knows of " + source + ": "
					+ result.lastWords()));
			return new DiskView(source, List.of());
		}
		return new DiskView(source, lines);
	}

	/** The size of the source, if the node has it. */
	Optional<Long> bytes() {
		return facts.stream().filter(fact -> fact.matches("size [1-9]\\d{0,17}")).findFirst()
				.map(fact -> Long.valueOf(fact.substring("size ".length())));
	}

	boolean isSameDevice() {
		return facts.contains("same-device");
	}

	/** Whether the source is a copy of the target, which so has an older state of the same data. */
	boolean goesBack() {
		return facts.contains("goes-back");
	}

	boolean hasRecord(CopyRecord.State state) {
		return facts.contains("record " + state.word() + " " + source);
	}
}
