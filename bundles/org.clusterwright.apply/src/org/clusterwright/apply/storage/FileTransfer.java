package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.act.CopyFiles;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.RunTogether;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.text.AgentFlags;

/**
 * The files at a path of a service, on their way to the device that holds that path after the change.
 *
 * @param source the file system that is at the path now; empty if the path is a plain directory
 * @param device where they go; empty for the directory below the mount
 * @param stop   the node that copies, and what stops meanwhile
 */
record FileTransfer(String point, Optional<CibMount> source, String device, CopyFiles stop, PathView view) {

	/** The servers of these agents stay in Pacemaker's control group, where the check knows them. */
	private static final Set<String> DIRECT_AGENTS = Set.of("pgsql", "nginx", "exportfs", "Dummy");

	private static final String SET_ASIDE = "a directory .clusterwright-replaced.* at the top of that file system";

	long bytes() {
		return source.isPresent() ? view.bytesAbove() : view.bytes();
	}

	/**
	 * @param type    of the device's file system
	 * @param take    makes the device usable on the node
	 * @param release undoes that after a failure
	 */
	void addCopy(StepBuilder step, String type, List<String> take, List<String> release) throws IOException {
		String mode = source.isEmpty() ? "onto" : device.isEmpty() ? "back" : "move";
		String[] operands = operands(type);
		List<String> checks = new ArrayList<>();
		doubtfulSource().map(stop::holdUnlessMounted).ifPresent(checks::add);
		checks.addAll(take);
		// Pacemaker may still mount a stopped file system elsewhere, until the stop holds it.
		if (!isSourceStopped()) {
			checks.add(CopyFilesStep.call(source.isEmpty() ? "check" : "check-" + mode, operands));
		}
		checks.add(recordCall("begin"));
		describe(step);
		view.warnOfLosses(stop.forecast().draft());
		stop.holder().ifPresent(this::warnUnlessForced);
		CopyFiles act = doubtfulSource().map(this::withoutMountOf).orElse(stop);
		act.add(step, checks, afterHold(CopyFilesStep.call(mode, operands)), release);
		step.add(sharing());
	}

	/** The check keeps the file system busy, perhaps for hours. With force_unmount, the agent ends it. */
	private void warnUnlessForced(CibMount mount) {
		if (mount.primitive().pair("instance_attributes", "force_unmount").map(pair -> pair.get("value"))
				.filter(text -> !AgentFlags.isOn("ocf:heartbeat:Filesystem", "force_unmount", text)).isPresent()) {
			stop.forecast().draft().warn(mount.primitive().id() + " has force_unmount off. If it has to stop while "
					+ "the files at " + point + " are read, that fails, and " + stop.node() + " is fenced. Turn it on "
					+ "first, in a change of its own.");
		}
	}

	/** Each command that may mount the source itself has to see that no other node has it. */
	private String afterHold(String command) {
		return doubtfulSource().map(mount -> stop.holdUnlessMounted(mount) + "\n").orElse("") + command;
	}

	/** A written way back cannot know whether the change's new file system has started. */
	private Optional<CibMount> doubtfulSource() {
		Draft draft = stop.forecast().draft();
		return source.filter(_ -> draft.isOffline() && draft.isRollback());
	}

	/** Only the file system around it has to be mounted then. */
	private CopyFiles withoutMountOf(CibMount mount) {
		Optional<CibMount> outer = CibMount.all(stop.forecast().live().live()).reversed().stream()
				.filter(other -> other.contains(mount.point())).findFirst();
		return new CopyFiles(stop.forecast(), stop.node(), outer, stop.users());
	}

	void addStartByHand(StepBuilder step) {
		stop.addStartByHand(step, doubtfulSource());
	}

	/** From here on, a resumed apply may load the design without looking at the old files again. */
	void addUse(StepBuilder step) {
		step.add(new RunTogether(Risk.DATA, Map.of(stop.node(), afterHold(recordCall("use"))), Effect.NONE))
				.add(sharing()).note("Checks that the files at " + point + " are still those that were copied.");
	}

	private String recordCall(String mode) {
		return device.isEmpty() ? CopyFilesStep.call(mode, point) : CopyFilesStep.call(mode, point, device);
	}

	private CopyRecord sharing() {
		return new CopyRecord(stop.node(), point, false,
				stop.forecast().draft().members().stream().filter(other -> !other.equals(stop.node())).toList());
	}

	private boolean isSourceStopped() {
		return source.isPresent() && !source.equals(stop.holder());
	}

	private String[] operands(String type) {
		List<String> words = new ArrayList<>(device.isEmpty() ? List.of(point) : List.of(point, device, type));
		CibElement cib = stop.forecast().live().live();
		for (CibMount inner : CibMount.all(cib)) {
			if (inner.point().startsWith(point + "/")) {
				words.addAll(List.of("--keeps", inner.point()));
			}
		}
		if (isSourceStopped() || doubtfulSource().isPresent()) {
			words.addAll(List.of("--from", source.get().device()));
		}
		if (stop.users().stream().map(cib.configuration().byId()::get).anyMatch(FileTransfer::mayHaveHelpers)) {
			words.add("--has-helpers");
		}
		return words.toArray(String[]::new);
	}

	/** Whether its processes may run in a container, a login session or a unit that Pacemaker does not know. */
	private static boolean mayHaveHelpers(CibElement user) {
		String type = user.get("type");
		if (user.get("class").equals("systemd")) {
			return !type.matches("(mariadb|postgresql@.*|redis.*|nginx|httpd|apache2)(\\.service)?");
		}
		return !DIRECT_AGENTS.contains(type) && !AgentNeeds.facts(type, "is").contains("address");
	}

	private void describe(StepBuilder step) {
		boolean isSized = !stop.forecast().draft().isOffline() && !isSourceStopped();
		step.note((isSized ? ShellLines.size(bytes()) + " are" : "The files are") + " copied and verified on "
				+ stop.node() + " while the service is stopped. It stays stopped until the design is loaded.");
		if (source.isEmpty()) {
			step.note("The originals stay below the mount.");
		} else if (device.isEmpty()) {
			step.note("Any stale files below this mount are set aside in " + SET_ASIDE + ", and none is deleted.");
		} else {
			step.note(source.get().device() + " stays as it is.");
			if (view.hasRecord(CopyRecord.State.IN_USE, source.get().device()) || doubtfulSource().isPresent()) {
				step.note("If the service has come from " + device + ", its older files there are set aside in "
						+ SET_ASIDE + ", and none is deleted.");
			}
		}
		doubtfulSource().ifPresent(mount -> step.note("If " + mount.device() + " cannot be mounted or read, leave out "
				+ "each block with " + CopyFilesStep.NAME + ", and give " + Procedure.LOAD_CIB + " the option "
				+ AdvisedOption.LEAVE_FILES.with(quote(point)) + ". The service then gets its files as they were "
				+ "before the change, without what it has written since."));
		if (view.hasRecord(CopyRecord.State.BEGUN, device)) {
			step.note("An earlier copy was begun, and is made again.");
		} else if (view.hasRecord(CopyRecord.State.VERIFIED, device)) {
			step.note("An earlier copy was verified. It is kept if the files are still the same.");
		}
	}
}
