package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;

/**
 * Puts the files into effect by which UEFI variables and the state of a TPM follow their guest. A guest does not start
 * without its store. So one that exists is told of its first store only when that is in use, and its node has filled
 * it. A store that takes the place of another is copied like a disk, by the storage's steps.
 */
final class GuestStateSteps {
	private final Draft draft;
	/** The changed files, by their names. */
	private final Map<String, List<FileChange>> definitions;
	private final List<FileChange> early;
	private final List<FileChange> late = new ArrayList<>();
	private final List<String> fills = new ArrayList<>();

	/** After new nodes and the storage have taken their files. */
	GuestStateSteps(Draft draft) {
		this.draft = draft;
		definitions = draft.allFiles().stream()
				.collect(Collectors.groupingBy(file -> file.path().substring(file.path().lastIndexOf('/') + 1)));
		Map<String, EffectiveGuest> earlier = new HashMap<>();
		draft.previous().stream().flatMap(old -> old.cluster().guests().described().stream())
				.forEach(guest -> earlier.put(GuestStateFiles.pathOf(guest), guest));
		Map<String, EffectiveGuest> gone = new HashMap<>(earlier);
		draft.cluster().guests().described().forEach(guest -> gone.remove(GuestStateFiles.pathOf(guest)));
		for (EffectiveGuest guest : draft.cluster().guests().described()) {
			warnOfLosses(guest);
			GuestStates.store(draft.cluster(), guest).ifPresent(store -> {
				refuseOtherUuid(guest, gone);
				if (earlier.containsKey(GuestStateFiles.pathOf(guest)) || primitive(guest).isPresent()) {
					addFirstStore(guest, store.value());
				}
			});
		}
		refuseNewTpms();
		early = draft.take(file -> GuestStateFiles.isOwn(file.path()));
	}

	private void warnOfLosses(EffectiveGuest guest) {
		String name = guest.name().value();
		if (definitions.getOrDefault(name + ".xml", List.of()).stream()
				.anyMatch(file -> hasTpm(file.before()) && !file.isRemoved() && !hasTpm(file.after()))) {
			draft.warn(name + " loses its TPM when it next starts, which may be in a failover. First turn off "
					+ "BitLocker, and whatever else in it keeps a key there.");
		}
		if (GuestStates.hasState(guest)
				&& !draft.files(file -> file.isRemoved() && file.path().equals(GuestStateFiles.pathOf(guest)))
						.isEmpty()) {
			draft.warn("The UEFI variables and the TPM's state of " + name + " no longer follow it. Keep it on its "
					+ "node, also during this change.");
		}
	}

	private static boolean hasTpm(Optional<String> definition) {
		return definition.filter(text -> text.contains("<tpm")).isPresent();
	}

	/** A UUID that is not written follows from the guest's name, so typing another name changes it. */
	private void refuseOtherUuid(EffectiveGuest guest, Map<String, EffectiveGuest> gone) {
		List<String> disks = guest.diskPaths().stream().map(Effective::value).toList();
		draft.files(file -> file.isRemoved() && gone.containsKey(file.path())).stream()
				.map(file -> gone.get(file.path()))
				.filter(old -> old.name().value().equals(guest.name().value())
						|| old.diskPaths().stream().map(Effective::value).anyMatch(disks::contains))
				.findFirst().ifPresent(old -> draft.refuse(RefusalCode.UNSUPPORTED, "With another UUID, "
						+ guest.name().value() + " would lose its UEFI variables and its TPM's state. Give it 'uuid "
						+ old.uuid().value() + "', and its NICs their MAC addresses. If it is a new guest, remove the "
						+ "old one in a change of its own."));
	}

	/** A cluster may keep a danger that it has. But the same design gave Windows 11 no TPM in earlier releases. */
	private void refuseNewTpms() {
		for (Finding finding : draft.design().parsed().findings()) {
			if (finding.code() == Code.GUEST_TPM_STAYS_BEHIND && definitions
					.getOrDefault(finding.args().getFirst() + ".xml", List.of()).stream()
					.anyMatch(file -> file.before().isPresent() && !hasTpm(file.before()))) {
				draft.refuse(RefusalCode.DESIGN, finding.message() + ". It has no TPM yet; to keep it so, set "
						+ "'tpm no'.");
			}
		}
	}

	private Optional<String> primitive(EffectiveGuest guest) {
		return draft.state().cib().stream().flatMap(cib -> cib.all("primitive"))
				.filter(one -> one.pair("instance_attributes", "config")
						.filter(pair -> pair.get("value").endsWith("/" + guest.name().value() + ".xml")).isPresent())
				.map(CibElement::id).findFirst();
	}

	private void addFirstStore(EffectiveGuest guest, String store) {
		List<FileChange> files = draft
				.take(file -> file.path().equals(GuestStateFiles.pathOf(guest)) && file.before().isEmpty());
		if (files.isEmpty()) {
			return;
		}
		late.addAll(files);
		fills.add(GuestStateFiles.PROGRAM + " fill " + quote(guest.uuid().value()) + " " + quote(store));
		if (!draft.isOffline() && primitive(guest).filter(id -> !runs(id)).isPresent()) {
			draft.warn(guest.name().value() + " is stopped, so its UEFI variables and its TPM's state are still only "
					+ "on the node where it last ran. Have it start there next.");
		}
	}

	private boolean runs(String primitive) {
		return draft.state().speaker().flatMap(SurveyedNode::monitor)
				.filter(monitor -> monitor.running().containsKey(primitive)).isPresent();
	}

	/** After the build steps: no guest starts while SELinux keeps libvirt from running a hook. */
	void addHook() {
		if (!early.isEmpty()) {
			install(draft.step(StepKind.FILES, (early.stream().allMatch(FileChange::isRemoved) ? "Stop" : "Set up")
					+ " saving the guests' UEFI and TPM state"), early);
		}
	}

	/** After the resources have been loaded. */
	void addStores() {
		if (late.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.FILES, "Save the UEFI and TPM state of the guests that run")
				.note("Any other is saved when it next starts. Start it on the node where it last ran.");
		if (!draft.isSimulated()) {
			step.run(Risk.NONE, FileChange.nodes(late), fills.toArray(String[]::new));
		}
		install(step, late);
	}

	private void install(StepBuilder step, List<FileChange> files) {
		step.install(files);
		if (!draft.isSimulated()) {
			step.reload(Risk.NONE, FileChange.nodes(files.stream().filter(file -> !file.isRemoved()).toList()),
					GuestStateFiles.PROGRAM + " activate");
		}
		step.activated(files);
	}
}
