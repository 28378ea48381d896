package org.clusterwright.apply.guard;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.status.readers.DrbdState;

/**
 * Waits until a DRBD resource is in sync, for as long as a resync takes.
 *
 * @param byHand the same as a shell test
 */
public record AwaitSync(List<String> nodes, String resource, Predicate<DrbdState.Resource> isInSync, String byHand)
		implements Action {
	private static final Duration PAUSE = Duration.ofSeconds(2);
	/** A resource that neither connects nor syncs for this long will not do so by itself. */
	private static final Duration PATIENCE = Duration.ofMinutes(10);

	/** Until every host that the design gives a disk has a current copy. Tiebreakers are never UpToDate. */
	public static AwaitSync of(List<String> nodes, ReplicatedResource resource) {
		long copies = copies(resource);
		return new AwaitSync(nodes, resource.name().value(), state -> hasCopies(state, copies),
				shellTest(resource));
	}

	private String what() {
		return "the DRBD resource " + resource + " is in sync";
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		site.log("Waiting until " + what());
		for (String node : nodes) {
			await(site, node);
		}
	}

	private void await(Site site, String node) throws IOException {
		String shown = "";
		long mostKiB = 0;
		long since = 0;
		List<DrbdState.Peer> before = List.of();
		for (Duration idle = Duration.ZERO; idle.compareTo(PATIENCE) < 0; idle = idle.plus(PAUSE)) {
			// First, because a resync starts a moment after the command that causes it.
			site.pause(PAUSE);
			Optional<DrbdState> all = DrbdState.read(site.query(node, DrbdState.COMMAND).output());
			Optional<DrbdState.Resource> state = all.flatMap(known -> known.resource(resource));
			if (state.filter(isInSync).isPresent()) {
				return;
			}
			String progress = state.map(AwaitSync::progress).orElse("it is down, or DRBD does not answer");
			long leftKiB = state.stream().flatMap(one -> one.volumes().stream())
					.flatMap(volume -> volume.peers().stream()).mapToLong(peer -> peer.outOfSyncKiB().orElse(0)).sum();
			if (leftKiB >= mostKiB) {
				mostKiB = leftKiB;
				since = site.nanoTime();
			}
			if (!progress.equals(shown)) {
				shown = progress;
				site.log(node + ": " + progress
						+ estimate(mostKiB - leftKiB, Duration.ofNanos(site.nanoTime() - since), leftKiB));
			}
			// Any resync that gets on counts, since this one may be waiting for its turn.
			List<DrbdState.Peer> syncing = all.stream().flatMap(known -> known.resources().stream())
					.flatMap(one -> one.volumes().stream()).flatMap(volume -> volume.peers().stream())
					.filter(peer -> peer.replication().startsWith("Sync")).toList();
			if (!syncing.equals(before) || syncing.stream().anyMatch(peer -> peer.outOfSyncKiB().isEmpty())) {
				idle = Duration.ZERO;
			}
			before = syncing;
		}
		throw new Refusal(RefusalCode.NOT_IN_SYNC,
				"the DRBD resource " + resource + " on " + node + " is not in sync, and has not been syncing "
				+ "for " + PATIENCE.toMinutes() + " minutes (" + shown + "). See " + command("status"));
	}

	/** Empty until the rate can be told. */
	private static String estimate(long doneKiB, Duration taken, long leftKiB) {
		if (doneKiB == 0 || leftKiB == 0 || taken.toSeconds() < 10) {
			return "";
		}
		double rate = (double) doneKiB / taken.toSeconds();
		return String.format(Locale.ROOT, "; about %.0f min more at %.1f MiB/s", Math.ceil(leftKiB / rate / 60),
				rate / 1024);
	}

	private static boolean hasCopies(DrbdState.Resource state, long copies) {
		return state.isConnected() && !state.volumes().isEmpty() && state.volumes().stream().allMatch(volume -> copies
				== (volume.isUpToDate() ? 1 : 0) + volume.peers().stream().filter(DrbdState.Peer::isUpToDate).count());
	}

	private static String progress(DrbdState.Resource state) {
		return state.volumes().stream().map(volume -> volume.disk() + volume.peers().stream()
				.map(peer -> ", peer " + peer.disk() + " (" + peer.state() + share(peer) + ")")
				.collect(Collectors.joining())).collect(Collectors.joining("; "));
	}

	/** Rounded, so that a long resync does not fill the log. */
	private static String share(DrbdState.Peer peer) {
		if (peer.percentDone().isPresent()) {
			return ", " + (int) peer.percentDone().getAsDouble() + "% done";
		}
		long mebibytes = peer.outOfSyncKiB().orElse(0) / 1024;
		return mebibytes == 0 ? ""
				: ", " + BigDecimal.valueOf(mebibytes).round(new MathContext(2)).toPlainString() + " MiB left";
	}

	@Override
	public void describe(DocumentBuilder out) {
		new ShellActions.Await(nodes, byHand, what(), PATIENCE).describe(out);
	}

	/** How many of its hosts have a disk. */
	private static long copies(ReplicatedResource resource) {
		return resource.hosts().stream().filter(host -> !host.isDiskless()).count();
	}

	/** A shell test. drbdadm prints the states of all hosts, and DUnknown for one that is not connected. */
	public static String shellTest(ReplicatedResource resource) {
		String states = "states=$(drbdadm dstate " + quote(resource.name().value()) + ") && ";
		String each = "echo \"$states\" | tr / '\\n' | grep ";
		// A host that has lost its disk is Diskless like a tiebreaker, so the copies are counted.
		return states + "! " + each + "-Evx " + (copies(resource) == resource.hosts().size() ? "UpToDate"
				: "'UpToDate|Diskless' && [ \"$(" + each + "-cx UpToDate)\" = "
						+ copies(resource) * resource.volumes().size() + " ]");
	}
}
