package org.clusterwright.status.incidents;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.status.saved.SavedStatus;

/** What went wrong with the fencing of a node: it failed, worked only later, or was confirmed while the node ran. */
record FailedFencing(NodeIncident incident) {
	private static final long OUTPUT_MILLIS = 5000;

	/** fence_ipmilan words both of these alike. */
	static String hint(String said) {
		return said.contains("Unable to obtain correct plug status")
				? ". With IPMI, that is also what a wrong user or password gives, or a BMC that does not answer." : "";
	}

	Optional<IncidentVerdict> failure() {
		Outage outage = incident.outage();
		Optional<Logged> fenced = outage.first(Outage.FENCED);
		// One device may fail, and the next one still be at work.
		Optional<Logged> failed = outage.first("fence-failed", "no-fence-device")
				.or(() -> outage.first("cannot-fence", "fence-device-failed").filter(_ -> fenced.isEmpty()))
				.filter(line -> fenced.isEmpty() || line.isBefore(fenced.get()));
		if (failed.isEmpty()) {
			return Optional.empty();
		}
		IncidentVerdict.Course course = incident.course();
		long over = fenced.or(outage::waived).map(Logged::time).orElse(course.over());
		boolean isOver = over < IncidentTimeline.NEVER;
		String what = fenced.isPresent() ? "Fencing " + outage.node + " failed"
				+ (outage.has("fence-confirmed") ? "" : " at first") + ", so recovery waited for "
				+ IncidentTimeline.duration(fenced.get().time() - incident.begin())
				: failed.get().is("fence-device-failed") ? failed.get().text()
				: outage.node + " could not be fenced" + (isOver || !outage.has("node-lost", "fencing-decided",
						"peer-silent") || failed.get().is("cannot-fence") ? "" : ", so its services are not recovered");
		String outcome = fenced.map(line -> line.text() + ".").orElse(isOver ? course.outcome()
				: "These logs do not show that it was fenced later.");
		return Optional.of(cause(failed.get(), isOver).verdict(what + ".", IncidentVerdict.Subject.ofNode(failed.get()
				.word("node")), new IncidentVerdict.Course(incident.begin(), course.end(), over, outcome, 1),
				failed.stream()));
	}

	private Cause cause(Logged failed, boolean isOver) {
		Outage outage = incident.outage();
		if (failed.is("cannot-fence")) {
			return Cause.suggested("no-fence-device", "Fencing is disabled or has no device, or this part of the"
					+ " cluster has no quorum.", "Check stonith-enabled, the devices and \"corosync-quorumtool\".",
					List.of());
		}
		Optional<Logged> device = outage.first("fence-device-failed");
		long until = Math.max(failed.time(), device.map(Logged::time).orElse(0L)) + OUTPUT_MILLIS;
		List<Logged> near = incident.timeline().between(incident.begin() - OUTPUT_MILLIS, until).toList();
		List<Logged> clues =
				new RankedLines(incident.timeline(), failed.host(), failed.time(), Set.of("fence", "stonith"))
				.rank(near.stream().filter(line -> line.kind().isEmpty()));
		List<Logged> said = Cause.firstAndLast(near.stream().filter(line -> line.is("fence-agent-said",
				"fence-agent-no-login", "sbd-disk")));
		String reason = outage.first("fence-failed").map(line -> line.word("reason")).orElse("");
		boolean triedNone = device.isEmpty()
				&& (outage.has("no-fence-device") || reason.matches(".*No (?:fence|such) device.*"));
		if (said.isEmpty() && !triedNone) {
			said = Cause.firstAndLast(near.stream().filter(line -> line.kind().isEmpty()
					&& (line.program().matches(".*fence_(?!pcmk).*|external/.*") && line.isError()
							|| line.message().contains("fence_") && Remedy.of(List.of(line)).isPresent())));
		}
		String target = ShellWords.quote(failed.word("node"));
		String advice = (failed.program().startsWith("fence") ? "Run the fence agent by hand with the action \"status\""
				: "Run " + operate("check-fencing")) + ", and correct the device. " + (isOver
				? "Give the node a second way to be fenced."
						: failed.is("fence-device-failed") ? "The cluster may still be trying another one."
						: "Then run " + operate("fence", failed.word("node"))
						+ ". Only if no device works and you have seen that the node is off, confirm it with "
						+ operate("confirm-fenced", failed.word("node")) + ", or without its checks with "
						+ (failed.program().startsWith("fence") ? "\"fence_ack_manual " : "\"stonith_admin --confirm ")
						+ target + "\"; if it is not off, that destroys data.");
		if (!said.isEmpty()) {
			String text = said.stream().map(Logged::text).distinct().collect(Collectors.joining(" / "));
			return Cause.shown("fencing-failed", text + hint(text), Remedy.of(said).map(step -> step + " ").orElse("")
					+ advice, Stream.concat(said.stream(), device.stream()).toList()).with(clues);
		}
		if (triedNone) {
			return Cause.shown("no-fence-device", "No fence device that can run lists " + outage.node + ".",
					"Add one, or check that pcmk_host_list or pcmk_host_map has the name exactly as Pacemaker spells "
							+ "it, and that the device is not disabled or banned.", List.of()).with(clues);
		}
		return new Cause("fencing-failed", IncidentVerdict.Certainty.UNKNOWN, device.map(line -> "The device "
				+ line.word("agent") + " failed. ").orElse("") + (reason.isEmpty() ? "" : "The result is \"" + reason
						+ "\". ") + RankedLines.notShown(clues), advice, device.stream().toList(), List.of())
						.with(clues);
	}

	/** No peer is left to fence it, and doing so would only stop what still runs. */
	boolean isOfLastNode(NodeHistory nodes) {
		Outage outage = incident.outage();
		if (outage.isFenced() || incident.wasMissed() || !outage.observers().isEmpty()) {
			return false;
		}
		Map<String, LoggedNode> others = nodes.statesAt(outage.lastSign());
		others.remove(outage.node);
		return !others.isEmpty() && !others.containsValue(LoggedNode.MEMBER);
	}

	/** @param reason why it was to be fenced */
	IncidentVerdict ofLastNode(IncidentVerdict failure, LossCause.Finding reason) {
		String repair = reason.subject().resource().isEmpty()
				? "Repair what failed there, and run " + operate("cleanup") + "." : reason.cause().advice();
		return new IncidentVerdict(failure.kind(), failure.what(), IncidentVerdict.Certainty.SHOWN, incident.node()
				+ " is the last node, so no peer can fence it. " + reason.what() + ".",
				SavedStatus.LAST_NODE + " " + repair, failure.subject(), failure.course(), failure.quotes(), List.of());
	}

	/** Its history tells the two causes apart: it has rebooted since, or it has not. */
	Optional<IncidentVerdict> toldOfOwnFencing() {
		Outage outage = incident.outage();
		String node = outage.node;
		return outage.first("fenced-but-alive").map(line -> {
			Optional<Logged> restart = outage.restart().or(() -> incident.timeline().by(node,
					line.time() - RankedLines.WINDOW, line.time(), "booted").findFirst()
					.filter(_ -> !outage.has(Outage.REQUEST))).filter(boot -> boot.isBefore(line));
			boolean keptRunning = restart.isEmpty() && outage.has(Outage.REQUEST) && !outage.has("peer-silent")
					&& line.time() - incident.begin() < LogEvidence.AFTER_MILLIS;
			String early = "delay the start of corosync at boot until fencing has had time to finish";
			String unharmed = "fencing only cuts its storage, as fence_scsi does, or the device switched off another "
					+ "machine or none";
			String check = "reboot it if its storage was fenced, or else check which machine the device's address and "
					+ "plug belong to";
			Cause cause = restart.isPresent() ? Cause.shown("rejoined-early", "It rebooted so fast that it came back "
					+ "before its fencing was confirmed.", "Start the cluster there again, and " + early + ".",
					restart.stream().toList())
					: keptRunning ? Cause.suggested("fenced-but-alive", "It kept running, so " + unharmed + ".",
							"At once, " + check + ".", List.of())
					: Cause.unknown("fenced-but-alive", "Either it rebooted and came back before its fencing was "
							+ "confirmed, or " + unharmed + ".", "Run \"uptime\" there. If it has rebooted, " + early
									+ ". If not, " + check + ".");
			return cause.verdict(node + " was told of its own fencing, and stopped its cluster software.",
					IncidentVerdict.Subject.ofNode(node), incident.course().from(line.time()), Stream.of(line));
		});
	}
}
