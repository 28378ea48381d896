package org.clusterwright.apply.run;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.Lock;

/** The lock that keeps two applies apart. It is a file on every node, so it outlives its holder. */
public final class ClusterLock {
	/** The exit status of a script that has not started. Pacemaker's tools do not use it. */
	static final int GAVE_WAY = 224;
	private static final String LOCK = Scripts.STATE + "/lock";
	/** Waits for a command that an earlier holder has left running, and keeps others out meanwhile. */
	private static final String EXCLUSIVE = "exec 8>> " + Scripts.STATE + "/busy\n"
			+ "flock -w 3000 8 || { echo 'a command of an earlier apply is still running'; exit 1; }\n";
	private static final String READ = "holder=; [ ! -f " + LOCK + " ] || read -r holder < " + LOCK + "\n";
	private static final String SHOW = "cat " + LOCK + "; stat -c %Y " + LOCK + "; exit 3";
	private static final Duration PATIENCE = Duration.ofHours(1);

	private final Shells shells;
	private final String id = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
	private final List<String> held = new ArrayList<>();
	private String unlockedGuard = "";

	ClusterLock(Shells shells) {
		this.shells = shells;
	}

	/** @param released the IDs of locks that their holders have given up on other nodes */
	void take(List<String> nodes, String who, String since, List<String> released) throws IOException {
		// Everybody locks in the same order, so one of two always gets all nodes.
		for (String node : nodes.stream().sorted().toList()) {
			NodeShell.Result result = shells.query(node, "mkdir -p " + Scripts.STATE + " && chmod 700 " + Scripts.STATE
					+ " || exit 1\n" + READ + "for old in " + Scripts.words(released)
					+ "; do [ \"$holder\" != \"$old\" ] || rm -f " + LOCK + "; done\n" + Scripts.print(id + "\n" + who
					+ "\n" + since + "\n") + " > " + LOCK + "." + id + " && sync " + LOCK + "." + id
					+ " 2> /dev/null || exit 1\ntaken=; ! ln " + LOCK + "." + id + " " + LOCK
					+ " 2> /dev/null || taken=yes\nrm -f " + LOCK + "." + id + "\n[ -n \"$taken\" ] || { " + SHOW
					+ "; }");
			if (!result.isOk()) {
				throw refusal(node, result);
			}
			held.add(node);
		}
	}

	private static Refusal refusal(String node, NodeShell.Result result) {
		return new Refusal(RefusalCode.LOCKED, Lock.parse(result.output()).map(Lock::sentence)
				.orElse("the lock on " + node + " cannot be changed: " + result.lastWords()));
	}

	/** Takes no lock, and lets no command run under another's. Work that is killed then leaves none to break. */
	void giveWay(List<String> released) {
		unlockedGuard = "mkdir -p -m 700 " + Scripts.STATE + " || exit 1\nexec 8>> " + Scripts.STATE + "/busy\n"
				+ "flock -w 10 8 || { echo 'an apply or another action is still running there, and goes on if it was "
				+ "canceled. Wait for its end; \"fuser -v " + Scripts.STATE + "/busy\" shows it'; exit " + GAVE_WAY
				+ "; }\n" + READ
				+ "for old in " + Scripts.words(released) + "; do [ \"$holder\" != \"$old\" ] || holder=; done\n"
				+ "[ -z \"$holder\" ] || { echo 'an apply holds the lock'; exit " + GAVE_WAY + "; }\n";
	}

	/** Lines to start a script with. They end it unless a lock that was taken is still this one. */
	String guard() {
		if (held.isEmpty()) {
			return unlockedGuard;
		}
		return EXCLUSIVE + READ + "[ \"$holder\" = " + id + " ] || { echo 'somebody has broken the lock'; exit 1; }\n"
				+ "touch " + LOCK + "\n";
	}

	/** A line to start a question with. It shows status and other plans that the holder still lives. */
	String signOfLife() {
		return "! grep -qsx " + id + " " + LOCK + " || touch -c " + LOCK + "\n";
	}

	/** Returns the nodes on which it stays. */
	List<String> release(Set<String> unreachable) throws IOException {
		String script = EXCLUSIVE + READ + "[ \"$holder\" = " + id + " ] || exit 0\nrm -rf " + Scripts.STATE
				+ "/bundle\necho " + id + " >> " + Scripts.STATE + "/released; rm -f " + LOCK;
		Map<String, Boolean> released = Shells.inParallel(held, node -> {
			try {
				return !unreachable.contains(node) && shells.query(node, script).isOk();
			} catch (IOException e) {
				return false;
			}
		});
		return held.stream().filter(node -> !released.get(node)).toList();
	}

	/** Removes the lock with this ID. Its holder, if it lives, runs no further command. */
	public static void breakLock(Shells shells, List<String> nodes, String id) throws IOException {
		Shells.inParallel(nodes, node -> {
			NodeShell.Result result = shells.of(node).run(READ + "[ -n \"$holder\" ] || exit 0\n[ \"$holder\" != "
					+ quote(id) + " ] || { echo \"$holder\" >> " + Scripts.STATE + "/released; rm -f " + LOCK + "\n"
					+ EXCLUSIVE + "}",
					PATIENCE, _ -> { });
			if (!result.isOk()) {
				throw refusal(node, result);
			}
			return node;
		});
	}
}
