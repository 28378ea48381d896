package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;
import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.WordList;

/** Has the cluster fence an empty node. That counts only once this node has booted anew, and no other has. */
record RequestedFencing(String name, String command, List<String> others, String otherUname) implements Action {
	private static final String STAMP = DataLines.text(RequestedFencing.class, "boot-stamp.sh");
	private static final String REJOIN = DataLines.text(RequestedFencing.class, "own-rejoin.sh");
	private static final Duration BOOT = Duration.ofMinutes(30);
	/** A hypervisor or a watchdog may act a little after its agent has returned. */
	private static final Duration EFFECT = Duration.ofMinutes(1);
	/** Another node that is silent for this long has gone down, whether or not it comes back. */
	private static final Duration SILENCE = Duration.ofMinutes(5);
	private static final Duration ANSWER = Duration.ofSeconds(30);
	private static final Duration PAUSE = Duration.ofSeconds(3);
	/** "ufw limit" rejects the sixth connection within 30 s, and goes on rejecting while they come at that rate. */
	private static final Duration PAUSE_BEFORE_LOGIN = Duration.ofSeconds(7);

	/** @param isUp whether its boot has ended */
	private record Boot(String stamp, boolean isUp) {
	}

	@Override
	public void perform(Site site) throws IOException {
		// The node's own file systems are not what is being tested.
		site.run(name, "sync");
		Map<String, Optional<Boot>> before = look(site);
		if (before.containsValue(Optional.empty())) {
			throw new Refusal(RefusalCode.UNSEEN, name + " was not fenced, because not every node tells its boot ID.");
		}
		Optional<String> failure = Optional.empty();
		try {
			new ShellActions.Run(risk(), nodes(), command).perform(site);
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			if (e instanceof Refusal refusal && refusal.code() == RefusalCode.LOCKED) {
				throw e;
			}
			// The node that asked may have switched itself off, so the nodes have to show what has happened.
			failure = Optional.of(e.getMessage());
		}
		awaitBoot(site, before, failure);
		site.log(name + " has restarted, and no other node has");
		site.log("Seeing whether " + name + " rejoins by itself");
		if (site.query(name, "set -- " + quote(otherUname) + "\n" + REJOIN).output().contains("gave up")) {
			// Corosync ends a moment after Pacemaker, and a start in between would do nothing.
			site.run(name, "systemctl stop corosync");
			site.warn("Pacemaker has started at boot on " + name + ", and has shut itself down. It does that if the "
					+ "node boots before the others have noticed that it was gone. After a real fencing, you would "
					+ "have to start it by hand. To avoid that, delay corosync's start by more than its token "
					+ "timeout.");
		}
	}

	private void awaitBoot(Site site, Map<String, Optional<Boot>> before, Optional<String> failure) throws IOException {
		long start = site.nanoTime();
		LongWait wait = new LongWait(site, name);
		Map<String, Long> lastAnswers = new HashMap<>();
		// Its connection leads to a boot that has ended.
		site.shells().of(name).close();
		while (true) {
			Map<String, Optional<Boot>> now = look(site);
			for (String node : now.keySet()) {
				if (now.get(node).isPresent()) {
					lastAnswers.put(node, site.nanoTime());
				} else {
					site.shells().of(node).close();
				}
			}
			Duration waited = Duration.ofNanos(site.nanoTime() - start);
			List<String> restarted = now.keySet().stream().filter(node -> now.get(node)
					.filter(boot -> !boot.stamp().equals(before.get(node).orElseThrow().stamp())).isPresent()).toList();
			List<String> wrong = others.stream().filter(restarted::contains).toList();
			List<String> silent = others.stream().filter(node -> now.get(node).isEmpty()).toList();
			List<String> gone = silent.stream()
					.filter(node -> site.nanoTime() - lastAnswers.getOrDefault(node, start) > SILENCE.toNanos())
					.toList();
			if (!wrong.isEmpty() || !gone.isEmpty()) {
				throw wrongNode(wrong.isEmpty() ? WordList.of(gone) + " has stopped answering"
						: WordList.of(wrong) + " has restarted");
			} else if (silent.isEmpty() && restarted.contains(name) && now.get(name).orElseThrow().isUp()) {
				if (failure.isPresent()) {
					throw new Refusal(RefusalCode.FENCING, name + " has restarted, but the cluster does not count that "
							+ "as a fencing: " + failure.get());
				}
				return;
			} else if (silent.isEmpty() && now.get(name).isPresent() && restarted.isEmpty()
					&& waited.compareTo(EFFECT) > 0) {
				throw new Refusal(RefusalCode.FENCING, failure.map(why -> name + " could not be fenced: " + why)
						.orElse("the cluster reports that " + name + " was fenced, but it has not restarted. Its fence "
								+ "device may have switched another machine"));
			} else if (waited.compareTo(BOOT) > 0) {
				throw new Refusal(RefusalCode.UNREACHABLE, name + " is not back " + BOOT.toMinutes() + " minutes after "
						+ "its fencing. Check its console, and switch it on if it is off");
			}
			wait.goesOn(silent.isEmpty() ? "it has not booted yet" : WordList.of(silent) + " does not answer, and may "
					+ "have been fenced in its place. Check the consoles now");
			site.pause(now.containsValue(Optional.empty()) ? PAUSE_BEFORE_LOGIN : PAUSE);
		}
	}

	private Refusal wrongNode(String event) {
		return new Refusal(RefusalCode.FENCING, "the cluster was to fence " + name + ", but " + event + ". The fence "
				+ "devices may be swapped, and the services may be down. Correct the devices, switch on what is off, "
				+ "and use " + operate("start") + ".");
	}

	/** Empty for a node that does not answer. */
	private Map<String, Optional<Boot>> look(Site site) throws IOException {
		return Shells.inParallel(Stream.concat(Stream.of(name), others.stream()).toList(), node -> site.shells()
				.onAny(List.of(node), site.signOfLife() + STAMP, ANSWER).flatMap(result -> result.output().lines()
						.filter(line -> line.startsWith("boot ")).findFirst()
						.map(stamp -> new Boot(stamp, result.output().lines().anyMatch("up"::equals)))));
	}

	@Override
	public Risk risk() {
		return Risk.MEMBERSHIP;
	}

	@Override
	public List<String> nodes() {
		return others.subList(0, 1);
	}

	@Override
	public List<String> commandLines() {
		return List.of(command);
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.run(Action.on(nodes()), command);
	}
}
