package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.clusterwright.apply.act.RewriteSbd;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;
import org.clusterwright.model.text.WordList;

/** Sets up SBD on new nodes. "pcs stonith sbd enable" would also rewrite the members' settings and the CIB. */
final class SbdSteps {
	private SbdSteps() {
	}

	/** @param test shows that SBD is on */
	static void add(Draft draft, String test) {
		List<String> added = draft.newNodes();
		List<String> devices = Sbd.devices(draft.cluster());
		StepBuilder step = draft.step(StepKind.SYSTEM, "Set up SBD on " + WordList.of(added))
				.outlastsRollback("the setup of SBD");
		String file = addSettings(draft, step);
		step.require(added, "(. " + file + " && test -c \"${SBD_WATCHDOG_DEV:-/dev/watchdog}\")", "SBD needs a "
				+ "watchdog. Turn it on in the firmware or add one to the virtual machine, then apply again.");
		if (draft.restoring().isPresent()) {
			devices.forEach(device -> step.require(added, "sbd -d " + quote(device) + " dump", "Attach the SBD disk "
					+ device + ". If it is new, give it a header as in \"SBD\" in the runbook. Then restore again."));
		} else if (draft.isBuild()) {
			RewriteSbd headers = new RewriteSbd(draft,
					devices.stream().map(new SbdComparison(draft)::wantedHeader).toList());
			headers.addChecks(step, added);
			// After an interrupted build, sbd may run already.
			headers.addWhileStopped(step, !SbdSettings.of(draft.cluster()).ownsHeaders() || added.stream()
					.anyMatch(node -> draft.node(node).sbd().filter(SbdState::isRunning).isPresent()));
		} else {
			devices.forEach(device -> step.require(added, "test -b " + quote(device),
					"Attach the SBD disk " + device + ", then apply again."));
		}
		devices.forEach(device -> step.add(sameDisk(draft.nodes(), device)));
		step.run(Risk.FENCING, added, "systemctl enable sbd")
				.require(added, "(" + test + ")", NodeSetupSteps.runbook("SBD"));
	}

	static SameOutput sameDisk(List<String> nodes, String device) {
		return new SameOutput(nodes, "sbd -d " + quote(device) + " dump | grep '^UUID'",
				device + " must be the same disk on all nodes. Correct that, then apply again.");
	}

	/** A node that joins takes the members' settings, since the timeouts must agree. Returns the file. */
	private static String addSettings(Draft draft, StepBuilder step) {
		String file = SbdSettings.of(draft.cluster()).file();
		for (String node : draft.newNodes()) {
			if (draft.design().file(node, file).filter(NativeFile.Whole.class::isInstance).isPresent()) {
				continue;
			}
			if (!draft.isBuild()) {
				String member = draft.members().getFirst();
				step.add(new NodeCopy(file, member, List.of(node))).run(Risk.FENCING, List.of(node), "sed -i -E "
						+ quote("/^SBD_OPTS=/ s/-n *[[:alnum:]._-]+/-n " + draft.uname(node) + "/") + " " + file)
						.note(node + " gets the " + file + " of " + member + ", with its own name.");
				continue;
			}
			Map<String, String> values = new TreeMap<>(Sbd.options(draft.cluster()));
			if (Parameter.find(draft.cluster().daemons().written(SbdSettings.SECTION), "SBD_OPTS").isEmpty()) {
				values.put("SBD_OPTS", "-n " + draft.uname(node));
			}
			if (!Sbd.isDiskless(draft.cluster())) {
				values.put("SBD_DEVICE", String.join(";", Sbd.devices(draft.cluster())));
			}
			List<String> lines = values.entrySet().stream()
					.map(pair -> pair.getKey() + "=\"" + pair.getValue().replaceAll("[\"$`\\\\]", "\\\\$0") + "\"")
					.toList();
			step.show(file + " on " + node, "", String.join("\n+", lines)).run(Risk.FENCING, List.of(node),
					"sed -i -E '/^(" + String.join("|", values.keySet()) + ")=/d' " + file,
					"printf '%s\\n' '' " + Scripts.words(lines) + " >> " + file);
		}
		return file;
	}
}
