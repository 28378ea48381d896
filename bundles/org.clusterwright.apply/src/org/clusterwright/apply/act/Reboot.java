package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.HandOver;
import org.clusterwright.apply.step.LongWait;
import org.clusterwright.apply.step.NodeScript;
import org.clusterwright.apply.step.OwnMachine;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.text.WordList;

/**
 * Reboots nodes, and waits until they answer over a new connection. Each node records what it reboots for, so that work
 * which is resumed does not reboot it again.
 */
public final class Reboot implements Action {
	/** The purpose of a reboot that puts a member's pending files into effect. */
	public static final String FOR_FILES = "files";
	/** The purpose of a new node's first boot with the design's files. */
	public static final String FOR_SET_UP = "set-up";

	private static final String RECORD = Scripts.STATE + "/reboot";
	private static final String COMMAND = "systemctl --no-block reboot";
	private static final Duration PATIENCE = Duration.ofMinutes(30);
	private static final Duration ANSWER = Duration.ofMinutes(1);
	/** /run is empty after a boot. */
	private static final String NOT_YET = "/run/clusterwright-apply-reboot";

	private final List<String> nodes;
	private final Optional<String> purpose;

	private Reboot(List<String> nodes, Optional<String> purpose) {
		this.nodes = nodes;
		this.purpose = purpose;
	}

	/** The purpose of a reboot in the job with this number. */
	public static String forJob(int number) {
		return "job-" + number;
	}

	/** Whether the node has booted since it recorded this purpose. */
	public static boolean hasHappened(SurveyedNode node, String purpose) {
		return node.fact("rebooted").equals(purpose);
	}

	/** Goes before whatever an earlier reboot has not put into effect. */
	public static void forget(StepBuilder step, List<String> nodes) {
		if (!nodes.isEmpty()) {
			step.add(new ShellActions.Quiet(Risk.NONE, nodes, "rm -f " + RECORD));
		}
	}

	/** For nodes that have just got files which are read at boot. */
	public static void addForFiles(Draft draft, StepBuilder step, List<String> nodes, Optional<String> purpose) {
		if (nodes.isEmpty()) {
			return;
		}
		if (!draft.isSimulated() && draft.cluster().stack().packaging().format() == Packaging.Format.DEB) {
			// The NICs get their names in the initramfs.
			step.run(Risk.NONE, nodes, "update-initramfs -u");
		}
		add(draft, step, nodes, purpose);
	}

	/** @param purpose empty if the planner does not ask {@link #hasHappened}, and so cannot reboot its own machine */
	public static void add(Draft draft, StepBuilder step, List<String> nodes, Optional<String> purpose) {
		List<String> members = nodes.stream().filter(draft.members()::contains).toList();
		if (!draft.isOffline() && !members.isEmpty()) {
			step.requires(Guards.clusterIsStopped(members));
			// DRBD that was started outside the cluster ends only now.
			members.stream().map(draft::node).filter(node -> !node.runs("corosync") && !DrbdCopies.on(node).isEmpty())
					.forEach(node -> step.requires(Guards.copiesRemain(draft, node.name())));
			addKernelCheck(draft, step, members);
		}
		Reboot reboot = new Reboot(nodes, purpose);
		Optional<String> own = new OwnMachine(draft).among(nodes);
		if (own.isPresent() && purpose.isPresent()) {
			draft.note("Clusterwright runs on " + own.get() + ", so it stops for that node's reboot. You then run it "
					+ "again.");
			step.add(new DeferredReboot(reboot)).add(new HandOver(handOver(nodes, own.get())));
		} else {
			step.add(reboot);
		}
		step.reboots(nodes);
	}

	private static String handOver(List<String> nodes, String own) {
		return WordList.of(nodes) + (nodes.size() == 1 ? " reboots in a moment. When it is back"
				: " reboot in a moment. When they are back") + ", run the same command again on " + own + ".";
	}

	/** /run is written first, or the record would tell of a reboot that is still to come. */
	void record(Site site, String node) throws IOException {
		site.run(node, ": > " + NOT_YET + "; sync"
				+ purpose.map(word -> "\necho " + word + " > " + RECORD + "; sync").orElse(""));
	}

	static void addKernelCheck(Draft draft, StepBuilder step, List<String> nodes) {
		if (!new DrbdCopies(draft).isUsed()) {
			return;
		}
		// A node that was rebooted by hand has no module loaded to compare with. Only DRBD 9 names its peers.
		boolean hasNine = draft.state().nodes().stream().flatMap(node -> DrbdCopies.on(node).stream())
				.flatMap(copy -> copy.connections().stream()).anyMatch(peer -> peer.name().isPresent());
		step.add(new NodeScript(Risk.NONE, nodes, "looking for DRBD in the kernel that boots next",
				"major=" + (hasNine ? 9 : 8) + "\n" + ReadinessScript.nextKernel()))
				.note("Stops before the reboot if the kernel that boots next lacks DRBD's module.");
	}

	@Override
	public List<String> nodes() {
		return nodes;
	}

	@Override
	public List<String> commandLines() {
		return List.of(COMMAND);
	}

	@Override
	public Risk risk() {
		return Risk.MEMBERSHIP.and(Risk.CONNECTIONS);
	}

	@Override
	public void perform(Site site) throws IOException {
		new NewLogin(nodes).perform(site);
		Shells.inParallel(nodes, node -> {
			site.log(node + ": rebooting");
			record(site, node);
			// It may end the connection before it answers.
			attempt(site, node, COMMAND);
			long deadline = site.nanoTime() + PATIENCE.toNanos();
			LongWait wait = new LongWait(site, node);
			for (Optional<String> failure = Optional.of(""); failure.isPresent();) {
				if (site.nanoTime() - deadline > 0) {
					throw new Refusal(RefusalCode.UNREACHABLE,
							node + " is not back " + PATIENCE.toMinutes() + " minutes after its reboot: "
							+ failure.get() + ". Check its console. If its address has changed, correct your SSH "
							+ "configuration");
				}
				wait.goesOn(failure.get());
				site.shells().of(node).close();
				site.pause(Duration.ofSeconds(3));
				failure = attempt(site, node, "[ ! -e " + NOT_YET + " ] || { echo it has not rebooted; exit 1; }\n"
						+ "systemctl is-system-running | grep -Ex 'running|degraded' || { echo it still boots; exit "
						+ "1; }");
			}
			site.log(node + " is back");
			return node;
		});
		// Other nodes may have been reached through these.
		site.shells().close();
	}

	/** Why the script has failed, if it has. */
	private static Optional<String> attempt(Site site, String node, String script) throws IOException {
		try {
			NodeShell.Result result = site.shells().of(node).run(script, ANSWER, _ -> { });
			return Optional.of(result.lastWords()).filter(_ -> !result.isOk());
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			return Optional.of(e.getMessage());
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		new NewLogin(nodes).describe(out);
		out.run(Action.on(nodes), "reboot");
		out.text("Log in again, and return to the bundle's directory.");
	}
}
