package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Effect;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.ShellLines;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.model.sbd.SbdHeader;

/**
 * Writes the headers of SBD disks. That wipes their slots. A running sbd takes a new slot within seconds, but its
 * watchdog keeps the old timeout until the cluster restarts on that node.
 */
public record RewriteSbd(Draft draft, List<SbdHeader> headers) {
	private static String sbd(String disk) {
		return "sbd -d " + quote(disk);
	}

	/** The disks must be there, and be blank or this cluster's. */
	public void addChecks(StepBuilder step, List<String> nodes) {
		String names = Stream.concat(draft.unames(draft.design().nodeNames()).stream(), draft.state().nodes().stream()
				.map(node -> node.fact("uname"))).filter(name -> !name.isEmpty()).distinct()
				.map(name -> " -e " + quote(name)).collect(Collectors.joining());
		String readable = ShellLines.defineIsReadable();
		for (String disk : headers.stream().map(SbdHeader::disk).toList()) {
			// On a partition, blkid succeeds for its entry in the table alone.
			String isBlank = "[ -z \"$(blkid -p -o value -s TYPE -s PTTYPE " + quote(disk) + " 2>&1)\" ]"
					+ " && is_readable " + quote(disk);
			step.require(nodes, "test -b " + quote(disk), "Attach the SBD disk " + disk + ", then apply again.")
					.require(nodes.subList(0, 1), readable + "; if " + hasHeader(disk) + "; then slots=$("
							+ sbd(disk) + " list) && ! printf %s \"$slots\" | cut -f 2 | grep -vxF" + names
							+ "; else " + isBlank + "; fi",
							disk + " cannot be read, or holds data or the SBD slots of other nodes. If nobody needs "
									+ "them, run \"" + sbd(disk) + " create\" while no sbd uses it. Then apply again.");
		}
	}

	private static String hasHeader(String disk) {
		return sbd(disk) + " dump > /dev/null 2>&1";
	}

	/** @param keepsHeader whether one that is there stays, with its timeouts */
	public void addWhileStopped(StepBuilder step, boolean keepsHeader) {
		if (!keepsHeader && !headers.isEmpty()) {
			step.require(draft.nodes(), "all=$(ps -e -o comm=) && ! echo \"$all\" | grep -x sbd",
					"sbd may still run. Stop corosync there, then apply again.");
		}
		headers.forEach(header -> write(step, header, keepsHeader ? hasHeader(header.disk()) + " || " : ""));
	}

	private void write(StepBuilder step, SbdHeader header, String condition) {
		Optional<SbdHeader> old = draft.members().stream().flatMap(node -> draft.node(node).sbd().stream())
				.flatMap(sbd -> sbd.header(header.disk()).stream()).findFirst();
		step.show("the header of " + header.disk(), old.map(SbdHeader::timeouts).orElse(""), header.timeouts())
				.add(new ShellActions.Run(Risk.FENCING.and(Risk.DATA), draft.nodes().subList(0, 1), condition
				+ sbd(header.disk()) + " -1 "
						+ header.watchdog() + " -2 " + header.allocate() + " -3 " + header.loop() + " -4 "
						+ header.msgwait() + " create", old.isPresent() ? Effect.RELOAD : Effect.DESTROYS_DATA));
		if (old.isEmpty()) {
			step.irreversible("writing SBD's header to " + header.disk());
		}
	}

	/** No node may leave meanwhile: without its disks, the other of two would reset itself. */
	public void addWhileRunning(PredictedCluster forecast, StepBuilder step) {
		List<String> members = draft.members();
		List<String> everyone = Stream.concat(members.stream(), draft.absentNodes().stream()).toList();
		forecast.require(step, new NodesAreOnline(draft.unames(everyone), List.of()));
		forecast.require(step, Guards.sbdLivesOnQuorum(members));
		for (SbdHeader header : headers) {
			write(step, header, "");
			step.await(members.subList(0, 1), "[ \"$(" + sbd(header.disk()) + " list | wc -l)\" -ge " + members.size()
					+ " ]", "every node has a slot on " + header.disk(), Duration.ofMinutes(3));
		}
	}
}
