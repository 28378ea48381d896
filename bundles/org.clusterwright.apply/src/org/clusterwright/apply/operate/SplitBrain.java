package org.clusterwright.apply.operate;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.act.DiscardChanges;
import org.clusterwright.apply.act.EditCib;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.guard.DrbdCopy;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.operate.ResourceList.Mark;
import org.clusterwright.apply.operate.ResourceList.Resource;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.PlannedCluster.Replica;

/** Plans the recovery from a DRBD split brain. Only the user chooses the copy to discard. */
final class SplitBrain {
	private final ActionDraft draft;
	private final Replica replica;
	private final String name;
	private final List<DrbdCopy> copies = new ArrayList<>();

	SplitBrain(ActionDraft draft) throws Refusal {
		this.draft = draft;
		List<Replica> all = draft.planned.replicas();
		replica = all.stream().filter(r -> r.name().equals(draft.request.subject())).findFirst()
				.orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME,
						"The design has no DRBD resource " + draft.request.subject()
						+ (all.isEmpty() ? "." : "; it has " + WordList.of(all.stream().map(Replica::name).toList())
								+ ".")));
		name = replica.name();
	}

	void plan() throws IOException {
		readCopies();
		if (copies.stream().noneMatch(DrbdCopy::isStandAlone)) {
			throw new Refusal(RefusalCode.UNSUPPORTED,
					"No copy of " + name + " is StandAlone, so DRBD has not found a split brain."
					+ (copies.stream().allMatch(DrbdCopy::hasConnection) ? "" : " Check the replication network."));
		}
		if (copies.stream().allMatch(copy -> copy.log().isEmpty())) {
			draft.warnings.add("No kernel log has \"Split-Brain detected\" for " + name + ". If it was only "
					+ "disconnected, \"drbdadm connect " + quote(name) + "\" brings it back without losing anything.");
		}
		if (draft.request.node().isEmpty()) {
			throw new Refusal(RefusalCode.CONSENT,
					"Choose the node whose changes to discard. Keep the copy that clients really wrote to; "
					+ "the amount that has changed does not tell which that is.");
		}
		DrbdCopy victim = copies.stream().filter(copy -> copy.node().equals(draft.planned.called(draft.request.node())))
				.findFirst().orElseThrow(() -> new Refusal(RefusalCode.UNKNOWN_NAME,
						draft.request.node() + " has no copy of " + name + "."));
		List<DrbdCopy> kept = copies.stream().filter(copy -> copy != victim).toList();
		new DiscardChanges(name, victim, kept).add(draft.step(),
				victim.isPrimary() ? demote(victim) : Optional.empty(), draft.planned::called);
		draft.effects.add(victim.node() + " takes the data of " + WordList.of(kept.stream().map(DrbdCopy::node)
				.toList()) + ". Until that resync is done, " + victim.node() + " cannot take over.");
		draft.warnings.add("All that was written to " + name + " on " + victim.node() + " since the split is lost for "
				+ "good. If in doubt, back it up first.");
	}

	private void readCopies() throws Refusal {
		if (draft.state.isSimulated()) {
			throw new Refusal(RefusalCode.UNSUPPORTED,
					"A practice cluster has no real DRBD, so it cannot have a split brain.");
		}
		List<String> missing = new ArrayList<>();
		for (String node : replica.nodes()) {
			Optional<DrbdCopy> copy = draft.state.node(node).flatMap(state -> DrbdCopy.of(state, replica));
			copy.ifPresentOrElse(copies::add, () -> missing.add(node));
			String services = running(node).isEmpty() ? "" : " Running there: " + WordList.of(running(node)) + ".";
			draft.facts.add(copy.map(found -> found.text() + services).orElse(node + ": "
					+ (draft.state.node(node).isPresent() ? name + " is not up." : "unknown; it does not answer.")));
		}
		if (!missing.isEmpty()) {
			throw new Refusal(RefusalCode.UNSEEN,
					"The copy on " + WordList.of(missing) + " cannot be seen. Every node of " + name
					+ " must answer and have it up, so that the copies can be compared.");
		}
	}

	/** The services on this resource that run on a node. */
	private List<String> running(String node) throws Refusal {
		if (draft.speakers().isEmpty()) {
			return List.of();
		}
		List<String> users = ManagedService.all(draft.design.cluster()).stream()
				.filter(service -> draft.design.cluster().storageStart().replicasOf(service.service()).stream()
						.anyMatch(resource -> resource.name().value().equals(name)))
				.map(ManagedService::name).toList();
		return draft.list().services().stream().filter(r -> users.contains(r.name()) && r.nodes().contains(node))
				.map(Resource::name).toList();
	}

	/** Pacemaker would promote it again, so a ban lasts until the copies have met. */
	private Optional<EditCib> demote(DrbdCopy victim) throws IOException {
		Optional<Resource> clone = managedClone();
		List<String> running = running(victim.node());
		boolean hasOtherPrimary = copies.stream().anyMatch(copy -> copy != victim && copy.isPrimary());
		// With two primaries, a guest would migrate live onto a different copy of its disk.
		if ((clone.isEmpty() || hasOtherPrimary) && !(running.isEmpty() && victim.users().isEmpty())) {
			throw new Refusal(RefusalCode.STILL_ACTIVE,
					name + " is in use on " + victim.node() + ". First " + (running.isEmpty()
					? "release " + WordList.of(victim.users()) : "disable " + WordList.of(running))
					+ ", and come back. Check a shared file system before it is mounted again, as the runbook says.");
		}
		if (clone.isEmpty()) {
			draft.effects.add(name + " becomes Secondary on " + victim.node() + ", and stays so.");
			return Optional.empty();
		}
		draft.needQuorum();
		String uname = draft.node(victim.node()).uname();
		String id = CibCommand.banId(clone.get().id(), uname);
		if (!clone.get().constraints().isEmpty()) {
			throw new Refusal(RefusalCode.HELD, clone.get().id() + " has a move or ban. Clear it first.");
		}
		EditCib ban = draft.edit();
		ActionPrediction banned = ActionPrediction.of(draft,
				ban.runBriefly(CibCommand.ban(draft.design.cluster(), clone.get().id(), uname, true), id));
		List<String> migrating = banned.changes().stream().filter(c -> c.kind() == ResourceChange.Kind.MIGRATE)
				.map(ResourceChange::service).toList();
		if (!migrating.isEmpty()) {
			throw new Refusal(RefusalCode.STILL_ACTIVE,
					"Disable " + WordList.of(migrating) + " first, or it would migrate onto the other copy.");
		}
		banned.addTo(draft, "");
		draft.effects.add("The ban is deleted when the copies have connected. Services may then move back.");
		return Optional.of(ban);
	}

	private Optional<Resource> managedClone() throws Refusal {
		if (draft.speakers().isEmpty() || !draft.list().hasCib()) {
			return Optional.empty();
		}
		return draft.cib().configuration().all("primitive").filter(primitive -> primitive
				.pair("instance_attributes", "drbd_resource").filter(p -> p.get("value").equals(name)).isPresent())
				.map(CibElement::topResource).map(CibElement::id).findFirst().flatMap(draft.list()::resource)
				.filter(clone -> !clone.is(Mark.UNMANAGED));
	}

	void readBack(List<String> found, List<String> problems) throws IOException {
		for (String node : replica.nodes()) {
			Sections sections = new Sections();
			Optional<DrbdCopy> copy = DrbdCopy.of(new SurveyedNode(node, sections.read(draft.shells.query(node,
					sections.function() + DrbdCopy.SCRIPT).output())), replica);
			if (copy.filter(c -> c.hasConnection() && !c.isStandAlone()).isPresent()) {
				found.add(copy.get().states() + ".");
			} else {
				problems.add(name + " has not connected on " + copy.map(DrbdCopy::states).orElse(node)
						+ ". Its kernel log says why.");
			}
		}
	}
}
