package org.clusterwright.tests.states;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;

import org.clusterwright.apply.act.Settling;
import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.remote.HostKey;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.DrbdState;

/** The product's connections to the model during one command, its clock, and the way in which it is interrupted. */
final class ModelShells implements Shells.Login, Shells.Clock {
	private static final String LOCK = Machine.STATE + "/lock";
	private static final String RELEASED = Machine.STATE + "/released";

	enum Interruption {
		NONE,
		/** The user presses Ctrl+C. */
		CANCEL,
		/** The product dies, and cleans up nothing. */
		KILL,
		/** The script fails: where it waits for Pacemaker, or else at its start. */
		FAIL,
		/** The script does not end in time. */
		TIMEOUT
	}

	/** The changing scripts so far. One that goes to several nodes at once counts once. */
	final List<String> changes = new ArrayList<>();
	final AtomicInteger closed = new AtomicInteger();
	/** The nodes that have been told to end a copy. */
	final List<Machine> endedCopies = new ArrayList<>();
	/** The faults that strike once the product pauses; or "cancel". */
	final List<String> duringNextPause = new ArrayList<>();
	/** Where the product has been told to look for nodes. */
	final List<String> newAddresses = new ArrayList<>();
	final ModelClients clients;
	boolean wasInterrupted;
	private final ModelCluster cluster;
	private final Interruption interruption;
	private final Predicate<List<String>> isDue;
	private final Set<Machine> receivers = new HashSet<>();
	private String current = "";
	private boolean isUnsettled;
	private long nanos;
	private int idlePauses;
	private int newLogins;

	/** @param at the changing script that is not run, counted from 1 */
	ModelShells(ModelCluster cluster, Interruption interruption, int at) {
		this(cluster, interruption, scripts -> scripts.size() == at);
	}

	/** @param isDue tells of the changing scripts so far whether the last is not run */
	ModelShells(ModelCluster cluster, Interruption interruption, Predicate<List<String>> isDue) {
		this.cluster = cluster;
		this.interruption = interruption;
		this.isDue = isDue;
		clients = new ModelClients(cluster);
	}

	@Override
	public NodeShell open(DesignNode node) {
		return new NodeShell() {
			@Override
			public Result run(String script, Duration patience, Consumer<String> lines) throws IOException {
				return receive(cluster.node(node.name()), script);
			}

			@Override
			public Optional<HostKey> keyAt(String address, int port) {
				return Optional.of(new HostKey(node.name())).filter(_ -> port == 22);
			}

			@Override
			public void alsoTry(String address, HostKey key) {
				newAddresses.add(address);
			}

			@Override
			public void close() {
				closed.incrementAndGet();
			}
		};
	}

	@Override
	public synchronized long nanoTime() {
		return nanos;
	}

	/** While nothing happens, time goes ever faster, so that a wait in vain is short. */
	@Override
	public synchronized void pause(Duration time) throws InterruptedIOException {
		settle();
		if (duringNextPause.remove("cancel")) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("canceled");
		}
		duringNextPause.forEach(fault -> Trial.strike(cluster, fault));
		duringNextPause.clear();
		idlePauses = cluster.pause() ? 0 : idlePauses + 1;
		assertTrue(idlePauses < 5000, "the product waits forever");
		nanos += Math.max(time.toNanos(), Duration.ofMinutes(Math.max(0, idlePauses - 3)).toNanos());
	}

	/** Put off until the next script, so that the order in which nodes get the same one does not matter. */
	synchronized void settle() {
		if (isUnsettled) {
			isUnsettled = false;
			cluster.settle();
		}
	}

	private synchronized NodeShell.Result receive(Machine node, String sent) throws IOException {
		// The model's controller never idles while there is work.
		String prelude = Settling.prelude(sent);
		String script = prelude.isEmpty() ? sent : sent.replace(prelude, "");
		if (script.contains("until_found=")) {
			script = Texts.match("(?m)^until_found=.*\n", script).replaceAll("");
		}
		if (script.startsWith("work() {")) {
			script = "task() {\n" + script + "\n}\n";
		}
		if (wasInterrupted && interruption == Interruption.KILL) {
			throw new InterruptedIOException("killed");
		} else if (!node.isOn || node.login == Machine.Login.SILENT) {
			throw new NoAnswer("no route to host");
		} else if (node.login == Machine.Login.SLOW) {
			throw new IOException("the command did not end in time");
		}
		if (script.equals("true") && node.edits.containsKey("logins")) {
			return newLogin(node);
		}
		int task = script.indexOf("task() {\n");
		if (task >= 0) {
			String[] parts = script.substring(task + "task() {\n".length(), script.lastIndexOf("\n}\n"))
					.replaceFirst("^:\n", "")
					.split("(?s)^work\\(\\) \\{\n|\n}\nfinish\\(\\) \\{\n|\n}\n# shellcheck.*");
			boolean isOk = change(node, parts[parts.length / 2]);
			if (!node.isOn && script.contains("sysrq-trigger")) {
				throw new IOException("the connection was lost");
			}
			if (parts.length > 1) {
				settle();
				isUnsettled = new NodeCommands(cluster, node, parts[2]).run();
			}
			return result(isOk, "");
		} else if (script.startsWith("systemctl ") || script.contains("cibadmin --delete")
				&& !script.contains("CIB_file")) {
			return result(change(node, script), "");
		}
		settle();
		return answer(node, Texts.match("^! grep -qsx .*\ncd .*\n", script).replaceFirst(""));
	}

	/** The answer "logins" has a word for the outcome of each attempt. Open connections go on working. */
	private NodeShell.Result newLogin(Machine node) throws IOException {
		String outcome = node.edited("logins", "").split(" ")[newLogins++];
		return switch (outcome) {
		case "works" -> result(true, "");
		case "expired" -> result(false, "");
		case "silent" -> throw new NoAnswer("connection refused");
		case "denied" -> throw new IOException("the key is not accepted");
		case "canceled" -> throw new InterruptedIOException("canceled");
		default -> throw new IllegalArgumentException(outcome);
		};
	}

	private boolean change(Machine node, String script) throws IOException {
		NodeCommands commands = new NodeCommands(cluster, node, script);
		String first = commands.outline.lines().findFirst().orElse("");
		// An edit of the CIB goes to one node, so the same on another is a second edit.
		if (!first.equals(current) || receivers.contains(node) || script.contains("\nadmin_epoch=")) {
			settle();
			receivers.clear();
			current = first;
			changes.add(commands.outline);
		}
		receivers.add(node);
		idlePauses = 0;
		cluster.trace.add(node + "# " + (commands.outline.length() < 250 ? commands.outline.strip() : first + " ...")
				.replace(Machine.STATE + "/", "").replace("\n", "; "));
		if (interruption != Interruption.NONE && isDue.test(changes)) {
			cluster.trace.add(interruption + " at " + changes.size());
			wasInterrupted = true;
			if (interruption == Interruption.FAIL) {
				Matcher wait = Texts.match("(?m)^crm_resource .*--wait", script);
				isUnsettled = wait.find() && new NodeCommands(cluster, node, script.substring(0, wait.start())).run();
				return false;
			}
			throw interruption == Interruption.TIMEOUT ? new IOException("the node did not answer in time")
					: new InterruptedIOException("cancelled");
		}
		isUnsettled = !first.contains(Machine.STATE);
		return commands.run();
	}

	private NodeShell.Result answer(Machine node, String script) throws IOException {
		Optional<NodeShell.Result> ofClients = clients.answer(node, script);
		if (ofClients.isPresent()) {
			return ofClients.get();
		} else if (script.contains("random/boot_id") && !script.startsWith("section_mark=")) {
			return result(true, node.edited("boot-id", "boot " + node.boots + "\nup\n"));
		} else if (script.equals(LoginsRemain.SHOW)) {
			String path = node.edited("login", "client 192.168.10.200\nserver 192.168.10.1" + node.id
					+ "\nport 22\naddress 127.0.0.1\naddress 10.20.0.1" + node.id + "\n");
			return result(!path.isBlank(), path);
		} else if (script.contains("ExecMainStatus=100")) {
			return result(true, node.edited("own-rejoin", ""));
		} else if (script.contains("; serve()'")) {
			return result(true, readiness(node, script));
		} else if (script.equals("cibadmin --query")) {
			return result(node.runsPacemaker, node.runsPacemaker ? CibText.live(cluster, node) : "");
		} else if (script.equals(CrmMon.COMMAND)) {
			return result(node.runsPacemaker,
					node.runsPacemaker ? cluster.tools.monitor(CibText.live(cluster, node)) : "");
		} else if (script.contains("copy\" look ")) {
			// The newer PostgreSQL has only its package's database.
			return result(true, ModelFiles.look(node, Texts.first("copy\" look /srv/?(\\w*)", script))
					+ (script.contains("look /srv/wal/17 ") ? "\nno-tables" : ""));
		} else if (script.contains("disk\" look ")) {
			String[] devices = Texts.first("disk\" look (.*)", script).split(" ");
			return result(true, ModelDisks.look(node, devices[0], devices[1]));
		} else if (script.startsWith("sh steps/44-copy-disk.sh record ")) {
			return result(true, ModelDisks.record(node, Texts.first("(/dev/\\w+)", script)));
		} else if (script.matches("sh steps/44-copy-(files|disk).sh cancel /")) {
			endedCopies.add(node);
			return result(true, "");
		} else if (script.startsWith("sh steps/44-copy-files.sh record ")) {
			return result(true, node.files.getOrDefault(ModelFiles.RECORD + Texts.first("/srv/(\\w+)", script), ""));
		} else if (script.contains("$sshd -t") || script.contains("--run --xml-file \"$work/cib\"")) {
			return askForUpgrade(node, script);
		} else if (script.contains("journalctl --quiet")) {
			return result(true, "");
		} else if (script.contains("CIB_file=$work/")) {
			// The fault NODES~simulator~~ breaks it.
			return node.edits.containsKey("simulator") ? result(false, "") : cluster.tools.predict(script);
		} else if (script.startsWith("section_mark=")) {
			return result(true, new NodeAnswers(cluster, node).to(script));
		} else if (script.contains("read -r holder")) {
			return lock(node, script);
		} else if (script.equals(DrbdState.COMMAND)) {
			return result(true, node.edited("drbd-state", new DrbdAnswers(cluster, node).events()));
		} else if (script.startsWith("addresses=")) {
			return result(true, node.edited("paths", Texts.lines(cluster.nodes.stream()
					.filter(other -> script.contains(other.uname) && node.reaches(other))
					.map(other -> "a ping to " + other.uname)) + (node.hasLink ? "" : "no link\n") + "end\n"));
		} else if (script.startsWith("cat " + Machine.STATE)) {
			String text = node.files.get(script.substring("cat ".length()));
			return result(text != null, Objects.toString(text, ""));
		} else if (script.contains("echo action=")) {
			return askFenceAgent(node, script);
		}
		return result(new NodeCommands(cluster, node, script).run(), "");
	}

	/** The answer "fence-agent" is the agent's input and name on one line, so that an edit can pick a device. */
	private NodeShell.Result askFenceAgent(Machine node, String script) throws IOException {
		String call = Texts.first("(?s)echo action=status; (.*); }\nif said", script)
				.replaceAll("printf \\S+|PYTHONWARNINGS=\\S+ timeout \\d+|[';}]", "").replaceAll("\\s+", " ").strip();
		String answer = call.isEmpty() ? "" : node.edited("fence-agent", call);
		return switch (answer.split(" ")[0]) {
		case NodeAnswers.FAILS -> result(false, answer);
		case "off" -> new NodeShell.Result(2, "Status: OFF", "");
		case "cut" -> throw new IOException("the connection is lost");
		case "canceled" -> throw new InterruptedIOException("canceled");
		default -> result(script.contains("=metadata") || cluster.fenceDevicesWork && !node.isCutOff,
				"<action name=\"status\" />");
		};
	}

	/** Its answers have names such as "downloaded-sshd" and "new-scheduler". UpgradeScriptsTest runs the scripts. */
	private NodeShell.Result askForUpgrade(Machine node, String script) {
		String installed = node.isOld ? "old" : "new";
		String answer = node.edited((script.contains("downloaded()") ? "downloaded" : installed)
				+ (script.contains("$sshd -t") ? "-sshd" : "-scheduler"), "ok");
		return result(answer.equals("ok") || answer.startsWith("Not checked"), answer);
	}

	/**
	 * Both rounds get the same answer. The answer "readiness" has a line "ID STATE" for each finding, and "asked" one
	 * for each service that the node has asked as a client.
	 */
	private static String readiness(Machine node, String script) {
		StringBuilder rows = new StringBuilder("own\t{}\nnode\t" + node.uname + "\n");
		String request = script.substring(script.lastIndexOf("\"only\":"));
		for (String id : Texts.first("\\[\"(.*?)\"]", request).split("\",\"")) {
			rows.append("resource\t" + id + "\t" + id + "\tknown\t\tprogram\n");
		}
		node.edited("readiness", "").lines()
				.forEach(line -> rows.append("finding\t" + line.replace(' ', '\t') + "\tprogram\tits words\n"));
		node.edited("asked", "").lines()
				.forEach(line -> rows.append("clients\t" + line.replace(' ', '\t') + "\tits words\n"));
		return (rows + "end").replaceAll("(?m)^", "readiness\t");
	}

	private static NodeShell.Result lock(Machine node, String script) {
		String holder = node.files.getOrDefault(LOCK, "").split("\n")[0];
		String taker = Texts.first("printf %s '([^']*)'", script);
		if (!script.contains(holder)) {
			return result(taker.isEmpty(), node.files.get(LOCK));
		} else if (!taker.isEmpty()) {
			node.files.put(LOCK, taker + "1798454334\n");
		} else if (node.files.remove(LOCK) != null) {
			node.files.merge(RELEASED, holder + "\n", String::concat);
		}
		return result(true, "");
	}

	private static NodeShell.Result result(boolean isOk, String output) {
		return new NodeShell.Result(isOk ? 0 : 1, output, "");
	}
}
