package org.clusterwright.apply.act;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ServiceFailure;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/**
 * Asks only the survivors of a crash, until they have fenced the node and have its services.
 *
 * @param excused the primitives of which the plan has said that they have no other node
 */
record AwaitRecovery(String name, String uname, List<String> survivors, ClusterMonitor before, Set<String> excused)
		implements Action {
	private static final Duration PATIENCE = Duration.ofMinutes(10);
	private static final Duration PAUSE = Duration.ofSeconds(2);
	/** Pacemaker is idle for a moment while it waits for a promotion score. */
	private static final int LOOKS = 25;

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		PolledNodes witnesses = new PolledNodes(site, survivors.getFirst(), survivors);
		awaitFencing(site, witnesses);
		for (int look = 1;; look++) {
			List<String> missing = before.lostBy(witnesses.settle(List.of()).monitor()).keySet().stream()
					.filter(id -> !excused.contains(id)).toList();
			if (missing.isEmpty()) {
				return;
			} else if (look == LOOKS) {
				throw new ServiceFailure(name + " has been fenced, but no other node has taken over "
						+ WordList.of(missing) + "." + NodesAreOnline.SEE_STATUS);
			}
			site.pause(PAUSE);
		}
	}

	private void awaitFencing(Site site, PolledNodes witnesses) throws IOException {
		long deadline = site.nanoTime() + PATIENCE.toNanos();
		LongWait wait = new LongWait(site, "the cluster");
		for (CrmMon now = witnesses.look().monitor().report(); !isFenced(now); now = witnesses.look().monitor()
				.report()) {
			boolean isLost = now.node(uname).filter(CrmMon.Node::isUnclean).isPresent();
			if (site.nanoTime() - deadline > 0) {
				throw isLost ? new Refusal(RefusalCode.FENCING, name + " has crashed, but has not been fenced, so its "
						+ "services stay down. Cut its power, and use " + operate("confirm-fenced", name) + ".")
						: new Refusal(RefusalCode.FAILED, "the connection to " + name + " was lost, but it is still a "
								+ "member of the cluster." + NodesAreOnline.SEE_STATUS);
			}
			wait.goesOn(name + (isLost ? " is lost, and has to be fenced." : " is still a member."));
			site.pause(PAUSE);
		}
	}

	/** A node that boots quickly may be back before the first look. */
	private boolean isFenced(CrmMon now) {
		return now.node(uname).filter(node -> !node.isOnline() && !node.isUnclean()).isPresent()
				|| now.fencings().stream().anyMatch(fencing -> fencing.target().equals(uname)
						&& fencing.status().equals("success") && before.report().fencings().stream()
								.noneMatch(earlier -> earlier.completed().equals(fencing.completed())));
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("Wait until " + RichText.value(name) + " has been fenced, and its services run elsewhere.");
	}
}
