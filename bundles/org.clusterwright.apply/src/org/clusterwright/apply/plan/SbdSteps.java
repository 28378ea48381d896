package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Commands;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Sbd;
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
		for (String device : devices) {
			step.require(added, "test -b " + quote(device), "Attach the SBD disk " + device + ", then apply again.");
			if (draft.isBuild()) {
				addHeader(draft, step, device);
			}
			step.add(new SameOutput(draft.nodes(), sbd(device) + " dump | grep '^UUID'",
					device + " must be the same disk on all nodes. Correct that, then apply again."));
		}
		step.run(added, "systemctl enable sbd").require(added, "(" + test + ")", NodeSetup.runbook("SBD"));
	}

	private static String sbd(String device) {
		return "sbd -d " + quote(device);
	}

	/** A header that is there is kept, with its timeouts, unless its slots show that another cluster has it. */
	private static void addHeader(Draft draft, StepBuilder step, String device) {
		List<String> first = draft.newNodes().subList(0, 1);
		String hasHeader = sbd(device) + " dump > /dev/null 2>&1";
		String names = draft.unames(draft.nodes()).stream().map(name -> " -e " + quote(name))
				.collect(Collectors.joining());
		// On a partition, blkid succeeds for its entry in the table alone.
		String isBlank = "[ -z \"$(blkid -p -o value -s TYPE -s PTTYPE " + quote(device) + " 2>&1)\" ]";
		step.require(first, "if " + hasHeader + "; then ! " + sbd(device) + " list | cut -f 2 | grep -vxF" + names
				+ "; else " + isBlank + "; fi", device + " holds data, or the SBD slots of other nodes. If nobody "
						+ "needs them, run \"" + sbd(device) + " create\". Then apply again.")
				.add(new Commands.Run(first, hasHeader + " || " + sbd(device) + " create", Effect.DESTROYS_DATA))
				.irreversible("writing SBD's header to " + device);
	}

	/** A node that joins takes the members' settings, since the timeouts must agree. Returns the file. */
	private static String addSettings(Draft draft, StepBuilder step) {
		String file = switch (Distribution.of(draft.cluster().stack().name()).family()) {
		case EL -> "/etc/sysconfig/sbd";
		case DEBIAN -> "/etc/default/sbd";
		};
		for (String node : draft.newNodes()) {
			if (draft.design().files(node).stream().anyMatch(own -> Design.target(own).equals(file))) {
				continue;
			}
			if (!draft.isBuild()) {
				String member = draft.members().getFirst();
				step.add(new NodeCopy(file, member, List.of(node))).run(List.of(node), "sed -i -E "
						+ quote("/^SBD_OPTS=/ s/-n *[[:alnum:]._-]+/-n " + draft.uname(node) + "/") + " " + file)
						.note(node + " gets the " + file + " of " + member + ", with its own name.");
				continue;
			}
			Map<String, String> values = new TreeMap<>(Sbd.options(draft.cluster()));
			values.put("SBD_OPTS", "-n " + draft.uname(node));
			if (!Sbd.isDiskless(draft.cluster())) {
				values.put("SBD_DEVICE", String.join(";", Sbd.devices(draft.cluster())));
			}
			List<String> lines = values.entrySet().stream()
					.map(pair -> pair.getKey() + "=\"" + pair.getValue().replaceAll("[\"$`\\\\]", "\\\\$0") + "\"")
					.toList();
			step.show(file + " on " + node, "", String.join("\n+", lines)).run(List.of(node),
					"sed -i -E '/^(" + String.join("|", values.keySet()) + ")=/d' " + file,
					"printf '%s\\n' '' " + Scripts.words(lines) + " >> " + file);
		}
		return file;
	}
}
