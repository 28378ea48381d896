package org.clusterwright.core.output.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;

/** Single configuration files of an incomplete design, such as one that was imported from one file. An error affects every file unless it is listed here. */
public final class UnaffectedFiles {
	private UnaffectedFiles() {
	}

	/** The configuration files that match; empty if there are none, or if an error affects one of them. */
	public static Optional<Plan> plan(EffectiveCluster cluster, List<Finding> findings, PathGlob only) {
		List<Optional<String>> reaches = findings.stream().filter(Finding::isError).map(f -> reach(f.code())).distinct().toList();
		if (reaches.contains(Optional.empty())) {
			return Optional.empty();
		}
		Plan plan = ComparedFiles.plan(cluster, List.copyOf(NativeFormats.importable(cluster.stack()))).only(only);
		List<String> affected = Stream.concat(reaches.stream().flatMap(Optional::stream), Stream.of(NativeFile.Step.DIRECTORY + "/*")).toList();
		return Optional.of(plan).filter(p -> !p.trees().isEmpty() && affected.stream().allMatch(glob -> p.only(PathGlob.of(glob)).trees().isEmpty()));
	}

	/** The files that are wrong or incomplete because of an error, as a glob. */
	private static Optional<String> reach(Code error) {
		return Optional.ofNullable(switch (error) {
			case NO_NODES, COROSYNC_NOT_IMPORTED -> "/etc/{cluster,corosync,pacemaker}/*";
			case NOT_FENCED, RESOURCES_NOT_IMPORTED -> "/etc/{cluster,pacemaker}/*";
			case BOND_WITHOUT_NICS, NETWORK_WITHOUT_DEVICE, NETWORK_NIC_MISSING, NICS_NOT_IMPORTED -> "/etc/{udev,network}/**";
			case DRBD_NO_PROTOCOL -> "{drbd,global_common}.conf";
			default -> null;
		});
	}
}
