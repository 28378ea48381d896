package org.clusterwright.status;

import java.util.List;
import java.util.Optional;

import org.clusterwright.formats.cib.StoredCib;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.placement.FenceUsers;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.text.CibValues;

/** The fencing of the live CIB. Of the devices' parameters, {@code probe.sh} sends only those that it needs. */
record FenceSetup(ResourceGraph cib, FenceUsers users) {
	/** Empty unless the text is a whole CIB. */
	static Optional<FenceSetup> of(String xml) {
		int end = xml.indexOf("</configuration>");
		// The status is far longer, and is read only when somebody asks why.
		return end < 0 ? Optional.empty() : StoredCib.read(xml.substring(0, end) + "</configuration></cib>")
				.map(cib -> new FenceSetup(cib, new FenceUsers(cib)));
	}

	static Optional<FenceSetup> of(ClusterStatus status) {
		return status.managers().stream().flatMap(node -> node.facts().failover().fencing().stream()).findFirst();
	}

	/** A practice cluster only simulates SBD. */
	List<SbdState.Fault> sbdFaults(ClusterStatus status, String node) {
		return status.node(node).filter(known -> known.answers() && !status.isPractice())
				.flatMap(known -> known.facts().failover().sbd).map(sbd -> sbd.faults(SbdReliance.of(cib)))
				.orElse(List.of());
	}

	/** Whether a lost node is taken to have reset itself through sbd's watchdog. */
	boolean hasWatchdog(String uname) {
		return cib.property("have-watchdog").filter(flag -> CibValues.isTrue(flag.value())).isPresent()
				&& cib.fencing().waitsForWatchdog(uname);
	}
}
