package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Site;

/** The nodes that are asked during a move. One that fails to answer is passed over from then on. */
final class PolledNodes {
	private static final int LOSS_SECONDS = 30;

	private final Site site;
	private final List<String> nodes;
	/** Those that have answered, and have no Pacemaker that does. */
	private final Set<String> stopped = new HashSet<>();

	PolledNodes(Site site, String first, List<String> others) {
		this.site = site;
		nodes = new ArrayList<>(Stream.concat(Stream.of(first), others.stream()).distinct().toList());
	}

	List<String> nodes() {
		return nodes.stream().filter(node -> !site.lostNodes().contains(node)).toList();
	}

	QuickStatus look() throws IOException {
		return onAny(node -> QuickStatus.on(site, node));
	}

	/** Whether each of these has said that Pacemaker does not run there. Silence says nothing. */
	boolean areStopped(Collection<String> members) {
		return stopped.containsAll(members);
	}

	/** Returns the cluster once it is at rest, or as soon as one of these primitives has failed for good. */
	QuickStatus settle(Collection<String> watched) throws IOException {
		return onAny(node -> {
			new SettleWait(node).perform(site, watched);
			return QuickStatus.on(site, node);
		});
	}

	/** Until corosync notices that a node is dead, all seems to run there. */
	QuickStatus lookAfterLoss(UnaryOperator<String> called) throws IOException {
		QuickStatus now = look();
		for (int look = 0; look < LOSS_SECONDS
				&& now.monitor().online().stream().map(called).anyMatch(site.lostNodes()::contains); look++) {
			site.pause(Duration.ofSeconds(1));
			now = look();
		}
		return now;
	}

	private QuickStatus onAny(Shells.Work<String, QuickStatus> work) throws IOException {
		IOException last = new IOException("no node answers");
		for (String node : nodes()) {
			try {
				return work.on(node);
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				nodes.remove(node);
				if (e instanceof Refusal refusal && refusal.code() == RefusalCode.UNSEEN) {
					stopped.add(node);
				}
				last = e;
			}
		}
		throw last;
	}
}
