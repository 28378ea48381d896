package org.clusterwright.apply.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.san.ReservationFiles;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReservationSetup;
import org.clusterwright.model.text.WordList;

/** A disk is reserved before it gets data, and is released once no fence device has it anymore. */
final class ReservationSteps {
	private static final String PARAMETERS = "instance_attributes";
	private static final String DEVICES = "devices";
	private static final Duration PATIENCE = Duration.ofMinutes(3);

	private final Draft draft;
	private final LiveCib cib;
	private final ReservationSetup wanted;

	ReservationSteps(Draft draft, LiveCib cib) {
		this.draft = draft;
		this.cib = cib;
		wanted = draft.cluster().reservations();
	}

	/** An agent that does not find a node's key has nothing to remove, and reports that it has fenced the node. */
	void check() {
		Optional<EffectiveCluster> earlier = draft.previous().filter(_ -> !draft.isBuild()).map(Design::cluster);
		for (EffectiveNode old : earlier.map(EffectiveCluster::nodes).orElse(List.of())) {
			String name = old.name().value();
			Optional<String> before = earlier.get().reservations().key(old).map(Effective::value);
			Optional<String> after = draft.design().node(name).flatMap(wanted::key).map(Effective::value);
			if (before.isPresent() && after.isPresent() && !before.equals(after)) {
				draft.refuse(RefusalCode.UNSUPPORTED, "The reservation key of " + name + " would change from "
						+ before.get() + " to " + after.get() + ", and the old one would stay on the disks, where it "
						+ "lets a fenced node write. Keep it: add 'key " + before.get() + "' to the node's call.");
			}
		}
	}

	private static Map<String, CibElement> devices(CibElement cib) {
		Map<String, CibElement> devices = new TreeMap<>();
		cib.configuration().all("primitive")
				.filter(device -> device.isFenceDevice() && AgentNeeds.fencesThrough(device.get("type"), "keys"))
				.forEach(device -> devices.put(device.id(), device));
		return devices;
	}

	private static Optional<String> list(CibElement device) {
		return device.pair(PARAMETERS, DEVICES).map(pair -> pair.get("value"));
	}

	private static List<String> listed(CibElement device) {
		return list(device).map(list -> List.of(list.strip().split("[,\\s]+"))).orElse(List.of());
	}

	private static List<String> allDisks(CibElement cib) {
		return devices(cib).values().stream().flatMap(device -> listed(device).stream()).distinct().toList();
	}

	/** Those that a fence device of the running cluster gets in its list, which it may not have had. */
	List<String> newDisks() {
		Map<String, CibElement> live = devices(cib.live());
		List<String> added = new ArrayList<>();
		devices(cib.design()).forEach((id, device) -> listed(device).stream()
				.filter(disk -> live.containsKey(id) && !listed(live.get(id)).contains(disk)).forEach(added::add));
		return draft.isBuild() ? List.of() : added.stream().distinct().toList();
	}

	/** The disks that leave stay in the list for now, since services may still be on them. */
	CibElement withNewDisks(CibElement live) {
		CibElement changed = live.copy();
		Map<String, CibElement> designed = devices(cib.design());
		devices(changed).forEach((id, device) -> {
			if (designed.containsKey(id) && !listed(device).containsAll(listed(designed.get(id)))) {
				Set<String> both = new LinkedHashSet<>(listed(designed.get(id)));
				boolean keepsAll = !both.addAll(list(device).isPresent() ? listed(device) : earlierDisks());
				device.setPair(PARAMETERS, DEVICES,
						keepsAll ? list(designed.get(id)).orElseThrow() : String.join(",", both));
			}
		});
		return changed;
	}

	private List<String> earlierDisks() {
		return draft.previous().map(old -> old.cluster().reservations().disks()).orElse(List.of());
	}

	private boolean hasProgram() {
		return !draft.isSimulated() && draft.design().manages(ManagedPart.STORAGE);
	}

	/** After a step that has given Pacemaker the fence devices. */
	void addWait(StepBuilder step) {
		for (String node : hasProgram() ? draft.nodes() : List.<String>of()) {
			List<String> disks = wanted.of(draft.design().node(node).orElseThrow()).stream()
					.filter(one -> one.agent().parameter(DEVICES).isPresent())
					.filter(one -> draft.isBuild() || devices(cib.live()).containsKey(one.device()))
					.flatMap(one -> one.disks().stream()).distinct().toList();
			if (!disks.isEmpty() && !draft.isOut(node)) {
				step.await(List.of(node), ReservationFiles.PROGRAM + " check " + Scripts.words(disks),
						"the shared disks are reserved, and have the key of " + node, PATIENCE);
			}
		}
	}

	/**
	 * After the design has been loaded. The last design tells the disks also after an interruption, when the CIB no
	 * longer has them.
	 */
	void addRelease() {
		Set<String> gone = new TreeSet<>(allDisks(cib.live()));
		gone.addAll(earlierDisks());
		gone.removeAll(wanted.disks());
		gone.removeAll(allDisks(cib.design()));
		// An agent without a list may find any of them by itself.
		boolean mayBeUsed = devices(cib.design()).values().stream().anyMatch(device -> list(device).isEmpty());
		if (gone.isEmpty() || mayBeUsed || draft.isBuild() || draft.isSimulated()) {
			return;
		}
		List<String> holder = draft.members().stream().filter(node -> !draft.isOut(node)).limit(1).toList();
		if (!hasProgram() || wanted.registrations().isEmpty()
				&& holder.stream().allMatch(node -> draft.node(node).file(ReservationFiles.PROGRAM).isEmpty())) {
			draft.warn("The reservation stays on " + WordList.of(List.copyOf(gone)) + ", and locks out a node that "
					+ "reboots. Afterward, remove it with sg_persist --out --clear.");
			return;
		}
		// The same disk may be fenced under another name.
		draft.step(StepKind.STORAGE, "Release the reservation on " + WordList.of(List.copyOf(gone))).run(Risk.FENCING,
				holder, ReservationFiles.PROGRAM + " release " + Scripts.words(List.copyOf(gone))
						+ (wanted.disks().isEmpty() ? "" : " --keep " + Scripts.words(wanted.disks())));
	}
}
