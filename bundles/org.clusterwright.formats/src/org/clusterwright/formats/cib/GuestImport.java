package org.clusterwright.formats.cib;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Guests;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.pacemaker.StatedGuests;

/** Names the guests that only the CIB has, so that the nodes get libvirt, and says where the others are defined. */
final class GuestImport {

	private GuestImport() {
	}

	static void declare(EffectiveCluster cluster, ResourceGraph graph) {
		Map<CibResource, Guest> known = StatedGuests.find(cluster.design(), graph);
		Set<String> taken = new HashSet<>();
		Statements.all(cluster.design(), Guest.class).forEach(guest -> taken.add(guest.getName()));
		for (CibResource domain : StatedGuests.domains(graph)) {
			Guest guest = known.get(domain);
			if (guest == null) {
				StatedGuests.names(domain).filter(taken::add).findFirst().ifPresent(
						name -> Insertions.put(cluster.design(), DesignFactory.eINSTANCE.createGuest()).setName(name));
			} else if (!guest.getStatements().isEmpty()) {
				StatedGuests.definition(domain).filter(file -> file.group(2).equals(guest.getName()))
						.map(file -> file.group(1))
						.filter(path -> Guests.isDirectory(path)
								&& !path.equals(cluster.guests().definitions(guest).value()))
						.ifPresent(path -> Parameters.set(guest, "defined-in", path));
			}
		}
	}
}
