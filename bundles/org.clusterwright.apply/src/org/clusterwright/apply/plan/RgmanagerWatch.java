package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.text.WordList;

/**
 * Waits until rgmanager has acted on a new cluster.conf, and starts what it has left down. rgmanager does not tell
 * which version it has. It begins up to 10 s after cman, and finds a broken resource only at a later status check, so
 * the only sign of the end is that clustat stays the same.
 *
 * @param starts dependencies come first
 */
record RgmanagerWatch(String node, Duration pollInterval, List<Start> starts) implements Action {
	private static final String CLUSTAT = "timeout 20 clustat -x";
	private static final int LOOK_SECONDS = 5;
	private static final int PATIENCE_SECONDS = 600;

	/** @param isReplaced whether the reload itself disables it, and not a person or its recovery policy */
	record Start(String id, Optional<String> member, boolean isReplaced) {
		String command() {
			return "clusvcadm -e " + quote(id) + member.map(name -> " -m " + quote(name)).orElse("");
		}
	}

	/** Fails unless these services run. */
	record NoneLost(String node, List<String> ids) implements Action {
		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void perform(Site site) throws IOException {
			RgmanagerState state = settled(site, node, 0);
			List<String> lost = ids.stream().filter(id -> !state.runs(id)).map(id -> id + " is " + state.word(id))
					.toList();
			if (!lost.isEmpty()) {
				throw new ServiceFailure("the cluster has the new configuration, but has lost what ran before: "
						+ WordList.of(lost) + ". To find out why, see " + command("logs") + ".", true);
			}
		}

		@Override
		public void describe(DocumentBuilder out) {
			out.check(List.of(), "in `clustat`, what ran before and is still in the design is `started`, and what "
					+ "was `disabled` before this procedure still is");
		}
	}

	private long quietSeconds() {
		return 20 + 2 * pollInterval.toSeconds();
	}

	@Override
	public Risk risk() {
		return Risk.SERVICES;
	}

	@Override
	public void perform(Site site) throws IOException {
		site.log("Waiting until rgmanager has changed nothing for " + quietSeconds() + " s");
		RgmanagerState state = settled(site, node, quietSeconds());
		for (Start start : starts) {
			if (state.isStopped(start.id()) || start.isReplaced() && state.isDisabled(start.id())) {
				site.log(node + "# " + start.command());
				// One that fails must not keep the others down. clustat decides afterward.
				site.run(node, start.command() + " || :");
				state = settled(site, node, LOOK_SECONDS);
			}
		}
	}

	private static RgmanagerState settled(Site site, String node, long quietSeconds) throws IOException {
		Optional<RgmanagerState> last = Optional.empty();
		long quiet = 0;
		for (long waited = 0; waited <= PATIENCE_SECONDS + quietSeconds; waited += LOOK_SECONDS) {
			String pause = waited == 0 ? "" : "sleep " + LOOK_SECONDS + "s; ";
			Optional<RgmanagerState> now = RgmanagerState.read(site.query(node, pause + CLUSTAT).output());
			quiet = now.equals(last) ? quiet + LOOK_SECONDS : 0;
			last = now;
			if (now.isPresent() && now.get().changing().isEmpty() && quiet >= quietSeconds) {
				return now.get();
			}
		}
		throw new Refusal(RefusalCode.NOT_SETTLED,
				"rgmanager " + (last.isEmpty() ? "does not answer on " + node : "has not settled")
				+ " after " + PATIENCE_SECONDS + " s. See " + command("status") + ".");
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("rgmanager acts some seconds later. Repeat this until nothing has changed for " + quietSeconds()
				+ " s.");
		out.run(Action.on(List.of(node)), "clustat");
		starts.forEach(start -> out.run("If " + RichText.value(start.id()) + " ran before, on the node where it did:",
				start.command()));
	}
}
