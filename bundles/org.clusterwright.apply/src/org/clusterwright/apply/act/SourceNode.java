package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.Simulation;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.step.Site;
import org.clusterwright.model.constraints.PrimaryChange;

/**
 * Where a service has run before a move. One that Pacemaker still runs, or would restart, is only banned from its new
 * node if that is known not to leave it without any.
 *
 * @param isReopened whether the way back undoes what has closed the old node
 */
record SourceNode(Site site, QuickStatus before, QuickStatus now, boolean isReopened) {
	/**
	 * Why it has to stay, as a clause; empty if it can go back.
	 *
	 * @param id of the resource that would be banned, or of a part of it
	 */
	Optional<String> obstacle(ClientService service, String id, String uname) throws InterruptedIOException {
		if (PrimaryChange.causedByMoving(before.cib().graph(), service.id()).isPresent()) {
			return Optional.of("the former primary of its database may have missed writes");
		} else if (!now.monitor().online().contains(service.host(before.monitor()).orElseThrow())) {
			return Optional.of("its old node has left the cluster");
		} else if (isReopened) {
			return Optional.empty();
		}
		// The simulator runs no agent, so only the earlier status has the scores that the old node would get again.
		CibElement cib = now.cib().copy();
		cib.section("status").remove();
		cib.add(before.cib().section("status").copy());
		String top = before.primitive(id).topResource().id();
		cib.configuration().section("constraints").add(new CibElement("rsc_location").set("id", "way-back-" + top)
				.set("rsc", top).set("node", uname).set("score", "-INFINITY"));
		try {
			if (service.host(new Simulation(site.shells(), now.node(), UnaryOperator.identity()).of(cib).monitor())
					.isPresent()) {
				return Optional.empty();
			}
			return Optional.of("Pacemaker would run it on no other node");
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			return Optional.of("it is not known whether another node would run it");
		}
	}
}
