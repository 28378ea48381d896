package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.step.Site;
import org.clusterwright.model.constraints.CibResource;

/**
 * The cluster at one moment, in one quick question. A whole survey takes too long while a service is down.
 *
 * @param node has answered
 */
record QuickStatus(String node, CibElement cib, ClusterMonitor monitor) {
	static QuickStatus on(Site site, String node) throws IOException {
		Sections sections = new Sections();
		NodeShell.Result result = site.query(node, sections.function()
				+ "section cib; cibadmin --query && section monitor && " + ClusterMonitor.COMMAND);
		Map<String, String> answers = sections.read(result.output());
		Optional<CibElement> live = CibElement.parse(answers.getOrDefault("cib", ""));
		Optional<ClusterMonitor> monitor = ClusterMonitor.parse(answers.getOrDefault("monitor", ""));
		if (live.isEmpty() || monitor.isEmpty()) {
			throw new Refusal(RefusalCode.UNSEEN,
					"Pacemaker does not answer on " + node + ": " + result.errors().strip());
		}
		return new QuickStatus(node, live.get(), monitor.get());
	}

	/** The members of an earlier sighting that are gone, or about to be fenced. */
	List<String> lostSince(QuickStatus before) {
		return before.monitor.online().stream().filter(uname -> monitor.report().node(uname)
				.filter(now -> now.isUnclean() || !now.isOnline() && !now.isRemote()).isPresent()).toList();
	}

	/** The starts that are the last action of these resources on some node. A restart changes them. */
	Set<String> starts(Set<String> ids) {
		return cib.all("lrm_rsc_op").filter(op -> op.get("operation").equals("start") && ids.contains(op.parent().id()))
				.map(op -> op.id() + " " + op.get("transition-magic")).collect(Collectors.toSet());
	}

	/** Whether a service has started anew, wherever. That of a clone's copy on another node does not count. */
	boolean hasMovedSince(QuickStatus before, ClientService service) {
		// One that has gone there and back has new starts.
		Set<String> unreplicated = service.tops().stream().filter(top -> !top.hasInstances())
				.flatMap(top -> top.primitives().stream()).map(CibResource::id).collect(Collectors.toSet());
		return !service.host(before.monitor).equals(service.host(monitor))
				|| !before.starts(unreplicated).containsAll(starts(unreplicated));
	}

	boolean isActive(String id, String uname) {
		return monitor.activeOn(List.of(uname)).contains(id);
	}

	CibElement primitive(String id) {
		return cib.configuration().byId().get(id);
	}
}
