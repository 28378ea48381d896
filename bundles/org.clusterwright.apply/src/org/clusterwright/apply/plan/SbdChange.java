package org.clusterwright.apply.plan;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.RewriteSbd;
import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.constraints.FencingProperties;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Span;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.sbd.SbdReliance;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/**
 * Changes SBD on a running cluster. The others must never wait less than a watchdog takes, so the CIB's timeouts rise
 * before SBD changes, and fall only when the design is loaded at the end.
 */
final class SbdChange {
	private final Draft draft;
	private final PredictedCluster forecast;
	private final SbdSettings wanted;
	private final SbdComparison comparison;
	private final Collection<SbdState> found;
	private final RewriteSbd rewrite;
	private final boolean changesFile;
	private final boolean changesDisks;

	SbdChange(PredictedCluster forecast) {
		this.forecast = forecast;
		draft = forecast.draft();
		wanted = SbdSettings.of(draft.cluster());
		comparison = new SbdComparison(draft);
		found = comparison.found().values();
		List<FileChange> files = draft.files(file -> file.kind() == FileKind.SBD && !file.isCosmetic()
				&& draft.members().contains(file.node()));
		changesFile = !files.isEmpty();
		changesDisks = changesFile && wanted.variables().containsKey(SbdVariable.SBD_DEVICE)
				&& found.stream().anyMatch(sbd -> !Set.copyOf(sbd.disks()).equals(Set.copyOf(wanted.disks())));
		Stream<String> blank = wanted.disks().stream()
				.filter(disk -> changesDisks && comparison.isManaged() && comparison.header(disk).isEmpty());
		rewrite = new RewriteSbd(draft,
				Stream.concat(comparison.otherHeaders().stream(), blank.map(comparison::wantedHeader)).toList());
	}

	/** Whether headers change, or have changed under an sbd that has not restarted since. */
	private boolean changesTimeouts() {
		return !rewrite.headers().isEmpty() || !restartingNodes().isEmpty();
	}

	/** sbd gives the watchdog the disks' timeout only when it starts. */
	List<String> restartingNodes() {
		return comparison.found().entrySet().stream().filter(node -> comparison.isManaged() && wanted.ownsHeaders()
				&& node.getValue().isRunning() && !node.getValue().headers().isEmpty()
				&& armed(node.getValue()) != wanted.timeout().value()).map(Map.Entry::getKey).toList();
	}

	private static long armed(SbdState sbd) {
		return sbd.formerTimeout().orElseGet(sbd::timeout);
	}

	/** While a watchdog has a longer timeout than the header, a message must be given its old time. */
	private SbdHeader meanwhile(SbdHeader header) {
		return comparison.header(header.disk())
				.filter(_ -> found.stream().anyMatch(sbd -> armed(sbd) > header.watchdog()))
				.map(old -> new SbdHeader(header.disk(), header.watchdog(), header.allocate(), header.loop(),
						Math.max(header.msgwait(), old.msgwait()))).orElse(header);
	}

	void check(CorosyncChange corosync) {
		if (draft.isSimulated() && !changesFile && draft.isNewWork(old -> !SbdComparison.assumedAnswer(old.cluster())
				.equals(SbdComparison.assumedAnswer(draft.cluster())))) {
			draft.note("A practice cluster keeps the SBD settings that it was started with. Real nodes would restart "
					+ "to change them; \"runbook --since\" shows those steps.");
		}
		if (found.isEmpty()) {
			return;
		}
		checkQuorum(corosync);
		SbdReliance before = SbdComparison.reliance(forecast.cib());
		SbdReliance after = SbdComparison.reliance(merged());
		if (changesTimeouts() || changesFile) {
			checkChange(before);
		}
		if (!changesTimeouts()) {
			comparison.faults().forEach((fault, nodes) -> draft
					.warn("On " + WordList.of(nodes) + ", " + fault.text() + ". " + fault.advice()));
		}
		for (SbdState sbd : found) {
			changed(sbd).timingFault(after).filter(fault -> !sbd.timingFault(before).equals(Optional.of(fault)))
					.ifPresent(fault -> draft.refuse(RefusalCode.FENCING,
							"After this change, " + fault.text() + ". " + fault.advice()));
			if (after.isAny() && !wanted.timeout().isSet() && changed(sbd).timeout() != wanted.timeout().value()
					&& sbd.headers().size() == sbd.disks().size()) {
				draft.note("SBD's timeout is " + sbd.timeout() + " s and stays so, but checks and predictions assume "
						+ wanted.timeout().value() + " s. Set 'sbd { timeout " + sbd.timeout() + "s }'.");
			}
		}
	}

	/** Without disks, sbd resets its node as soon as it distrusts quorum. No moment of the change may give it cause. */
	private void checkQuorum(CorosyncChange corosync) {
		boolean changesQuorum = draft.design().manages(ManagedPart.COROSYNC)
				&& corosync.keys().stream().anyMatch(key -> key.startsWith("quorum."));
		if (!changesQuorum && !changesFile || found.stream().anyMatch(sbd -> !sbd.disks().isEmpty())
				|| found.stream().noneMatch(sbd -> sbd.isRunning() || sbd.isEnabled())) {
			return;
		}
		long sync = Sbd.syncSeconds(draft.cluster()).orElse(0L);
		long timeout = found.stream().mapToLong(sbd -> changed(sbd).timeout()).min().orElseThrow();
		if (timeout < sync) {
			draft.refuse(RefusalCode.FENCING, "sbd would reset every node, because its timeout of " + timeout
					+ " s is below the quorum device's sync timeout of " + sync + " s. Set 'sbd { timeout "
					+ (sync + Sbd.DEFAULT_WATCHDOG_SECONDS) + "s }' in the design.");
		} else if (changesFile && corosync.wanted().get(WaitForAll.TWO_NODE).equals("1")) {
			draft.requireFullStop("with two_node and no disk, sbd resets a node as soon as the other one leaves");
		} else if (changesFile && changesQuorum) {
			draft.requireFullStop("sbd's settings must fit the quorum settings at every moment, and both change");
		}
	}

	private CibElement merged() {
		return forecast.live().merge(forecast.cib(), forecast.live().design()).result();
	}

	private SbdState changed(SbdState sbd) {
		Effective<String> timeout = wanted.variables().get(SbdVariable.SBD_WATCHDOG_TIMEOUT);
		return new SbdState(changesFile && timeout != null
				? SbdVariable.read(SbdVariable.SBD_WATCHDOG_TIMEOUT + "=" + timeout.value()) : sbd.file(),
				rewrite.headers().isEmpty() ? sbd.headers() : rewrite.headers(), sbd.lines());
	}

	private void checkChange(SbdReliance cib) {
		if (changesDisks && found.stream().allMatch(sbd -> sbd.disks().isEmpty() != wanted.disks().isEmpty())) {
			draft.refuse(RefusalCode.UNSUPPORTED, "Apply does not switch between SBD with and without disks. Stop the "
					+ "cluster, and follow \"SBD\" in the runbook.");
		} else if (changesDisks) {
			draft.requireFullStop("all nodes must watch the same SBD disks");
		} else if (cib.watchdogWait() < 0 && found.stream().anyMatch(sbd -> changed(sbd).timeout() != sbd.timeout())) {
			draft.requireFullStop("with a negative stonith-watchdog-timeout, each node goes by its own SBD timeout");
		} else if (!rewrite.headers().isEmpty() && !comparison.found().keySet().stream().allMatch(this::trustsQuorum)) {
			draft.requireFullStop("sbd does not go by quorum here, and would reset the nodes when a header changes");
		}
		if (!draft.newNodes().isEmpty()) {
			draft.refuse(RefusalCode.UNSUPPORTED, "A new node takes the members' SBD settings. Change those, and add "
					+ "the node, in separate applies.");
		}
		if (changesTimeouts()) {
			comparison.unread().forEach(gap -> draft.refuse(RefusalCode.UNSEEN, gap + " Repair or replace the disk."));
		}
		if (!draft.design().manages(ManagedPart.SYSTEM) && found.stream().flatMap(sbd -> sbd.startLimit().stream())
				.anyMatch(limit -> limit <= wanted.startDelay())) {
			draft.refuse(RefusalCode.NOT_READY, "sbd would wait " + wanted.startDelay()
					+ " s at its start, and systemd "
					+ "would give it up. Raise TimeoutStartSec with \"systemctl edit sbd\" on every node.");
		}
	}

	private boolean trustsQuorum(String node) {
		SbdState sbd = comparison.found().get(node);
		Map<String, String> cmap = draft.node(node).cmap();
		long sync = draft.isOffline() ? 1000 * Sbd.syncSeconds(draft.cluster()).orElse(0L)
				: !cmap.containsKey("quorum.device.model") ? 0
				: Span.millis(cmap.get("quorum.device.sync_timeout") + "ms").orElse(Sbd.DEFAULT_SYNC_MILLIS);
		return !sbd.isRunning() || sbd.watchesPacemaker() && sync <= 1000 * sbd.timeout()
				&& SbdVariable.SBD_PACEMAKER.in(sbd.file()).equals("yes");
	}

	/** Before any node restarts. */
	void addSteps() throws IOException {
		if (found.isEmpty() || !changesTimeouts() && !changesFile) {
			return;
		}
		StepBuilder check = draft.step(StepKind.CHECK, "Check SBD's watchdogs and disks");
		comparison.found().forEach((node, sbd) -> addWatchdogCheck(check, node, sbd));
		rewrite.addChecks(check, draft.members());
		if (!forecast.isStopped()) {
			addLongerWaits();
		}
		addHeaders("Change the timeouts on the SBD disks", rewrite.headers().stream().map(this::meanwhile)
				.filter(header -> !comparison.header(header.disk()).equals(Optional.of(header))).toList());
	}

	void addStepAfterRestarts() {
		addHeaders("Shorten the wait on the SBD disks",
				rewrite.headers().stream().filter(header -> !meanwhile(header).equals(header)).toList());
	}

	private void addHeaders(String title, List<SbdHeader> headers) {
		if (!headers.isEmpty() && draft.fullStopReasons().isEmpty()) {
			StepBuilder step = draft.step(StepKind.COROSYNC, title).because(wanted.timeout().origin().element());
			wanted.disks().forEach(disk -> step.add(SbdSteps.sameDisk(draft.members(), disk)));
			new RewriteSbd(draft, headers).addWhileRunning(forecast, step);
		}
	}

	/** The kernel's sysfs-class-watchdog. Older kernels lack these files, and 0 is no limit. */
	private void addWatchdogCheck(StepBuilder step, String node, SbdState sbd) {
		String device = wanted.differs(SbdVariable.SBD_WATCHDOG_DEV) ? SbdVariable.SBD_WATCHDOG_DEV.in(sbd.file())
				: wanted.value(SbdVariable.SBD_WATCHDOG_DEV).value();
		String facts = ShellQuote.single(SbdState.watchdogFolder(device));
		long seconds = changed(sbd).timeout();
		String test = draft.isSimulated() ? "test -p " : "test -c ";
		step.require(List.of(node), test + ShellQuote.single(device) + " && ! grep -qsx 1 " + facts
				+ "/nowayout && cat " + facts + "/max_timeout 2> /dev/null | awk '{ exit ($1 > 0 && $1 < " + seconds
				+ ") }'", "The watchdog " + device + " must exist, allow " + seconds
				+ " s, and not have nowayout set.");
	}

	private void addLongerWaits() throws IOException {
		Map<String, String> now = SbdComparison.properties(forecast.cib());
		Map<String, String> then = SbdComparison.properties(merged());
		Map<String, String> longer = new TreeMap<>(then);
		longer.keySet().removeIf(name -> {
			long before = SbdReliance.seconds(now, name).orElse(0L);
			long after = SbdReliance.seconds(then, name).orElse(0L);
			return !switch (FencingProperties.oldName(name)) {
				case SbdReliance.FENCE_TIMEOUT -> after > (before == 0 ? SbdReliance.DEFAULT_FENCE_TIMEOUT : before);
				// Pacemaker refuses to run with one that is shorter than its own node's watchdog.
				case SbdReliance.WATCHDOG_WAIT -> before > 0 && after > before;
				default -> false;
			};
		});
		UnaryOperator<CibElement> edit = cib -> {
			CibElement changed = cib.copy();
			longer.forEach((name, value) -> changed.configuration().section("crm_config")
					.setPair("cluster_property_set", name, value));
			return changed;
		};
		SbdReliance meanwhile = SbdComparison.reliance(edit.apply(forecast.cib()));
		if (found.stream().anyMatch(sbd -> meanwhile.outruns(changed(sbd).timeout()))) {
			draft.refuse(RefusalCode.FENCING, "Pacemaker would start with a stonith-watchdog-timeout below SBD's new "
					+ "timeout. Change that property first, in an apply of its own.");
		}
		if (!longer.isEmpty()) {
			StepBuilder step = draft.step(StepKind.RESOURCES, "Have the cluster wait longer for SBD").show(CibDifference
					.between(forecast.cib(), edit.apply(forecast.cib()), forecast.live().secrets()), LiveCib.PATH);
			String speaker = draft.state().speaker().map(SurveyedNode::name).orElse(draft.members().getFirst());
			step.causes(CibPush.add(forecast, step, speaker, edit, CibPush.setByHand(longer), List.of()));
		}
	}

	void addWhileStopped(StepBuilder step) {
		rewrite.addWhileStopped(step, false);
		if (changesDisks || changesTimeouts()) {
			wanted.disks().forEach(disk -> step.add(SbdSteps.sameDisk(draft.nodes(), disk)));
		}
	}
}
