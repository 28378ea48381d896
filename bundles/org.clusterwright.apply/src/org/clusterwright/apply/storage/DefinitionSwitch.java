package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Install;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.WordList;

/**
 * A guest's disks are in its definition, but their constraints are in the CIB, and it must never start with only one of
 * the two. So a definition with another disk is installed while the guest is stopped, just before the design is loaded.
 */
final class DefinitionSwitch {

	private final PredictedCluster forecast;
	private final Draft draft;
	private final List<DiskUser> guests = new ArrayList<>();
	private final List<FileChange> files = new ArrayList<>();
	/** An apply has ended between the loading of the design and its note that these are in effect. */
	private final List<FileChange> inEffect = new ArrayList<>();
	/** Until then, a failure has nothing to undo, and needs no node for that. */
	private volatile boolean mayBeInstalled;

	DefinitionSwitch(PredictedCluster forecast) {
		this.forecast = forecast;
		draft = forecast.draft();
	}

	/** Keeps a guest's new definition, and the name of its store, out of all other steps. */
	void hold(DiskUser guest, List<String> paths) {
		if (guests.isEmpty()) {
			forecast.beforeRestart().add(new Silent(this::undo));
		}
		guests.add(guest);
		List<FileChange> own = draft.take(file -> paths.contains(file.path()));
		files.addAll(own);
		List<FileChange> pending = own.stream().filter(file -> draft.node(file.node()).isPending(file.path()))
				.toList();
		if (guest.isHeldByApply()) {
			mayBeInstalled |= !pending.isEmpty();
		} else {
			inEffect.addAll(pending);
		}
	}

	List<DiskUser> guests() {
		return guests;
	}

	/** Otherwise a failure would bring back the definition of a disk that the guest has left. */
	void addActivation() {
		if (!inEffect.isEmpty()) {
			draft.step(StepKind.CHECK, "Note that the guests' definitions are in effect").activated(inEffect);
		}
	}

	/** After all copies. The options name the disks that a procedure leaves to its reader. */
	void addStep(List<String> installOptions) throws IOException {
		if (guests.isEmpty()) {
			return;
		}
		StepBuilder step = draft.step(StepKind.FILES, "Switch the disks of "
				+ WordList.of(guests.stream().map(guest -> guest.primitive().id()).toList()));
		for (DiskUser guest : guests) {
			if (!forecast.isStopped() && !isStopped(guest)) {
				guest.stop().add(step, List.of(), "", List.of());
			}
		}
		step.add(new Silent(_ -> mayBeInstalled = true)).install(files, installOptions.toArray(String[]::new));
		if (!installOptions.isEmpty()) {
			step.note("Once the guests have stopped, copy the disks that install.sh is given as uncopied. It refuses "
					+ "until you name them as it says.");
		}
		if (draft.isOffline()) {
			step.note("From here on, do not start a guest by hand until the new configuration is loaded.");
		}
	}

	private boolean isStopped(DiskUser guest) {
		return CibPush.isDisabled(forecast.cib().configuration().byId().get(guest.primitive().id()))
				&& !forecast.runs(guest.primitive().id());
	}

	/** Right after the step that loads the design. */
	void finishLoad(StepBuilder load) {
		load.activated(files);
	}

	/** The first node comes last: on shared storage, only its copy is certainly from before the change. */
	private void undo(Site site) throws IOException {
		if (mayBeInstalled) {
			for (String node : FileChange.nodes(files).reversed()) {
				Install.undo(site, node, files);
			}
			mayBeInstalled = false;
		}
	}

	@FunctionalInterface
	private interface Work {
		void doOn(Site site) throws IOException;
	}

	/** Work that only apply does, so that a procedure has no line for it. */
	private record Silent(Work work) implements Action {
		@Override
		public void perform(Site site) throws IOException {
			work.doOn(site);
		}

		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void describe(DocumentBuilder out) {
			// Whoever follows a procedure goes back by its last chapter.
		}
	}
}
