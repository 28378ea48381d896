package org.clusterwright.tests.states;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Carries out the commands of one script in the model. It fails the test on one that it does not know. */
final class NodeCommands {
	private static final String STATE = Machine.STATE;
	private static final String OWN_FILE = "((?:" + STATE + "|/run)/[\\w./-]+)";
	private static final String PRINT = "printf %s '";

	private record Rule(String pattern, Predicate<Matcher> succeeds) {
	}

	/** The script, with TEXT0, TEXT1 and so on for the commands that print long texts. */
	final String outline;
	private final List<String> texts = new ArrayList<>();
	private final List<Rule> rules = new ArrayList<>();
	private final ModelCluster cluster;
	private final Machine node;

	NodeCommands(ModelCluster cluster, Machine node, String script) {
		this.cluster = cluster;
		this.node = node;
		StringBuilder rest = new StringBuilder();
		int from = 0;
		for (int start = script.indexOf(PRINT); start >= 0; start = script.indexOf(PRINT, from)) {
			int end = script.indexOf('\'', start + PRINT.length());
			while (script.startsWith("'\\''", end)) {
				end = script.indexOf('\'', end + 4);
			}
			rest.append(script, from, start).append("TEXT" + texts.size());
			texts.add(script.substring(start + PRINT.length(), end).replace("'\\''", "'"));
			from = end + 1;
		}
		outline = (rest + script.substring(from)).replaceAll("\n\\[ \\$\\? = 0 ].*", "").strip() + "\n";
		addFiles();
		addDaemons();
		addPacemaker();
		addDrbd();
		addReloads();
		addVolumes();
	}

	/** Returns whether all have succeeded. The caller lets the cluster react to the last one. */
	boolean run() {
		for (String rest = outline.stripLeading(); !rest.isEmpty();) {
			String commands = rest;
			Rule rule = rules.stream().filter(one -> Texts.match(one.pattern(), commands).lookingAt()).findFirst()
					.orElseThrow(() -> new AssertionError("the model does not know the command " + commands));
			Matcher match = Texts.match(rule.pattern(), rest);
			if (!match.lookingAt() || !rule.succeeds().test(match)) {
				return false;
			}
			rest = rest.substring(match.end()).stripLeading();
			if (!rest.isEmpty() && !match.group().contains(STATE)) {
				cluster.settle();
			}
		}
		return true;
	}

	private void test(String pattern, Predicate<Matcher> succeeds) {
		rules.add(new Rule("(?:" + pattern + ")(?: &&)?\n", succeeds));
	}

	private void on(String pattern, Consumer<Matcher> effect) {
		test(pattern, match -> {
			effect.accept(match);
			return true;
		});
	}

	private void ignore(String... patterns) {
		test(String.join("|", patterns), _ -> true);
	}

	private String text(String number) {
		return texts.get(Integer.parseInt(number));
	}

	private void addFiles() {
		on("(?:mkdir -p \\S+; )?: > " + OWN_FILE + "; sync.*", match -> node.files.put(match.group(1), ""));
		on("echo (\\S+) > " + OWN_FILE + "; sync", match -> node.files.put(match.group(2), match.group(1)));
		on("TEXT\\d+ > " + OWN_FILE + "\nsystemd-run .*", match -> node.files.put(match.group(1), ""));
		on("rm -f " + OWN_FILE, match -> node.files.remove(match.group(1)));
		on("mkdir -p .*\nTEXT(\\d+) \\| dd .*\nmv \\S+ " + OWN_FILE,
				match -> node.files.put(match.group(2), text(match.group(1))));
		on("cd /; rm -rf '" + STATE + "/bundle'\n\\((?s:.*?)\n\\)", upload -> Texts
				.match("TEXT(\\d+) \\| put \\d+ '(.*/files/.*)'", upload.group()).results()
				.forEach(file -> node.files.put(file.group(2), new String(Base64.getDecoder()
						.decode(text(file.group(1))), StandardCharsets.UTF_8))));
		on("for file in (.*); do\n.*/active(?s:.*?)\ndone", match -> Stream.of(match.group(1).split(" "))
				.forEach(path -> node.files.putIfAbsent(STATE + "/active" + path, node.files.get(path))));
		on("for file in (.*); do \\[ ! -f .*/active.* cp .*", match -> Stream.of(match.group(1).split(" ")).forEach(
				path -> node.files.put(path, node.files.getOrDefault(STATE + "/active" + path, node.files.get(path)))));
		on("for file in (.*); do rm -f .*/active.*", match -> Stream.of(match.group(1).split(" "))
				.forEach(path -> node.files.remove(STATE + "/active" + path)));
		on("TEXT\\d+ \\| sh install.sh .*", match -> Texts.all("--only (\\S+)", match.group()).forEach(path -> node
				.files.put(path, Layout.withSecrets(node.files.get(STATE + "/bundle/files" + path)))));
		on("cd\neval 'update-packages'", _ -> node.updates++);
		ignore(":", "true", "sleep \\d+", "update-initramfs -u", "corosync -t.*", "for address in .* ping .*",
				"timeout 5 logger -t clusterwright .*",
				"modprobe drbd", "unawaited=.*", "set -e; umask 077", "unset LC_ALL; export LANG=\\S+",
				"if (?s:.*)/built/.*(?:(?s:.*)has undone a build step.*\nfi)?",
				"\\[ -e \\S+/revert.sh ](?s:.*?)systemctl daemon-reload.*",
				"major=\\d\n(?s:.*)has DRBD \\$found\"");
	}

	private void addDaemons() {
		on("systemctl start corosync( corosync-qdevice)?", match -> {
			cluster.startCorosync(node);
			node.runsDevice |= match.group(1) != null;
		});
		on("systemctl start pacemaker", _ -> {
			cluster.checker.require(!node.isOld || cluster.partition(node).contains(node) || cluster.nodes.stream()
					.noneMatch(other -> !other.isOld && other.isOn && !other.running.isEmpty() && node.reaches(other)),
					"an older node is started into a cluster that turns it away");
			cluster.startPacemaker(node);
		});
		on("for nic in (?s:.*) dist-upgrade (?s:.*)try-restart ssh.service", _ -> {
			cluster.checker.require(!node.runsCorosync, "a member is upgraded");
			node.isOld = false;
		});
		ignore("rm -rf /var/cache/apt/trixie (?s:.*)--download-only .* && rm -rf \\S+", "sh steps/1\\d-.*",
				"crm_resource --show-metadata .*");
		test("systemctl stop pacemaker", _ -> {
			cluster.checker.require(!node.isOld || !node.runsPacemaker || cluster.isUpgrading
					|| cluster.nodes.stream().allMatch(other -> other.isOld || !other.runsPacemaker),
					"an older node is stranded");
			node.isLeaving = node.runsPacemaker;
			return !cluster.waitsForFencing(node);
		});
		test("systemctl stop corosync", _ -> shutDown());
		on("systemctl --no-block reboot", _ -> {
			if (!node.edits.containsKey("boot") && shutDown()) {
				cluster.reset(node);
				node.isOn &= !node.edits.containsKey("power");
			}
		});
		on("\\[ \"\\$\\(uname -n\\)\" = " + node.uname + " ] && echo c > /proc/sysrq-trigger", _ -> {
			if (!node.edits.containsKey("sysrq")) {
				cluster.checker.losesPower(node);
				cluster.reset(node);
				node.isOn = false;
			}
		});
		test("\\[ ! -e " + OWN_FILE + " ] .*\nsystemctl is-system-running.*",
				match -> !node.files.containsKey(match.group(1)));
		test("\\[ \"\\$\\(corosync-cmapctl runtime.* -ge (\\d) ]",
				match -> cluster.members(node).size() >= Integer.parseInt(match.group(1)));
		on("corosync-cmapctl -s quorum.cancel_wait_for_all u8 1", _ -> {
			if (node.waitsForAll) {
				cluster.checker.quorumIsOverridden(node);
			}
			node.waitsForAll = false;
		});
		test("corosync-quorumtool -s \\| grep -q '\\^Quorate: \\*Yes'( \\|\\| corosync-quorumtool -e .*Total.*)?",
				match -> {
					if (match.group(1) != null && !cluster.hasQuorum(node)) {
						cluster.checker.quorumIsOverridden(node);
						cluster.members(node).forEach(member -> member.expectedVotes = cluster.votes(node));
					}
					return cluster.hasQuorum(node);
				});
	}

	private void addReloads() {
		ignore("[{(] (! )?command -v podman .*");
		on("nft -f .*", _ -> node.hasLoadedFirewall = true);
		on("corosync-cfgtool -R", _ -> cluster.members(node).forEach(member -> {
			member.loadedCorosyncConf = member.files.get(Machine.COROSYNC_CONF);
			member.expectedVotes = cluster.nodes.size() + (member.loadedCorosyncConf.contains("device {") ? 1 : 0);
		}));
		on("systemctl (restart|disable --now) corosync-qdevice", match -> node.runsDevice = match.group(1)
				.equals("restart"));
		test("corosync-qdevice-tool .*", _ -> node.runsDevice && cluster.quorumDeviceWorks);
		ignore("nft -c .*", "\\[ \"\\$\\(corosync-cmapctl (-g|nodelist).*", "test -c '/dev/watchdog.*");
	}

	private void addVolumes() {
		test("mountpoint -q /srv(/wal)? .*", match -> node.running.containsKey(match.group(1) == null
				? "outer" : "wal"));
		test("sh steps/44-copy-files.sh (onto|back|move|begin|use) /srv/(\\w+) ?(/dev/\\w+)?.*",
				match -> cluster.files.run(node, match.group(1), match.group(2), match.group(3)));
		on("TEXT(\\d+) \\| sh steps/44-copy-files.sh keep-record /srv/(\\w+)",
				match -> node.files.put(ModelFiles.RECORD + match.group(2), text(match.group(1))));
		test("sh steps/44-copy-disk.sh (check|begin|copy|use) (\\S+) (\\S+)( --overwrite)?", match -> cluster.disks
				.run(node, match.group(1), match.group(2), match.group(3), match.group(4) != null));
		test("TEXT(\\d+) \\| sh steps/44-copy-disk.sh keep-record (\\S+)",
				match -> ModelDisks.keep(node, match.group(2), text(match.group(1))));
		test("(?:drbdadm role |crm_resource --locate --resource drbd-)(\\w+).*",
				match -> node.isPromoted("drbd-" + match.group(1)));
		ignore("sh steps/44-copy-files.sh check.*", "echo yes \\| sh steps/42-.*", "unshare --mount .*", "sync",
				"\\[ \"\\$\\(blkid .*");
	}

	/** systemd stops Pacemaker before corosync. */
	private boolean shutDown() {
		if (node.runsPacemaker) {
			node.isLeaving = true;
			cluster.settle();
		}
		if (!node.runsPacemaker) {
			cluster.stopCorosync(node);
		}
		return !node.runsCorosync;
	}

	private void addPacemaker() {
		test("crm_resource (--quiet )?--wait .*", _ -> node.runsPacemaker && !cluster.waitsForFencing(node));
		test("crm_mon .*crm_node -n.*", _ -> node.runsPacemaker);
		test("crm_attribute --node (\\S+) (?=.*--name standby).*--lifetime reboot.*", match -> {
			Machine target = cluster.node(match.group(1));
			if (cluster.partition(node).contains(target)) {
				target.isInStandbyUntilRestart = match.group().contains("--update on");
			}
			return node.runsPacemaker;
		});
		on("crm_resource --cleanup(?: --resource (\\S+))?(?: --node (\\S+))?(?: --force)?", match -> cluster
				.partition(node).stream()
				.filter(other -> match.group(2) == null || other.uname.equals(match.group(2)))
				.forEach(other -> other.failed.removeIf(id -> match.group(1) == null || match.group(1).contains(id))));
		test("crm_resource --restart --resource (\\S+)", match -> {
			String before = node.configuration;
			cluster.edit(node, "crm_resource --resource " + match.group(1)
					+ " --meta --set-parameter target-role --parameter-value Stopped");
			cluster.settle();
			cluster.configure(node, before);
			return !cluster.waitsForFencing(node);
		});
		test("((?:crm_attribute|crm_resource --(?:ban|move|resource)|cibadmin --(?:delete|create)) "
				+ "(?:[^;|&$`\n]|\\$\\(date )*?)",
				match -> cluster.edit(node, match.group(1)));
		test("work=(?s:.*)TEXT(\\d+) > \"\\$work/after\"(?s:.*)cibadmin --replace .*\nfi", match -> {
			cluster.configure(node, CibText.configurationOf(text(match.group(1))));
			return node.runsPacemaker;
		});
		test("query\\(\\) \\{ stonith_admin --query .*\n.*", _ -> cluster.fenceDevicesWork);
		test("stonith_admin --reboot (\\S+) --timeout \\d+",
				match -> cluster.fence(node, cluster.node(match.group(1))));
		on("stonith_admin --confirm (\\S+)", match -> {
			cluster.checker.fencingIsConfirmed(node, cluster.node(match.group(1)));
			cluster.takeForOff(cluster.partition(node), cluster.node(match.group(1)));
		});
	}

	private void addDrbd() {
		ReplicatedData data = cluster.drbd().orElse(null);
		if (data == null) {
			return;
		}
		ReplicatedData.Copy copy = data.on(node);
		on("peer=(?s:.*)drbdadm resume-io .*\ndone", _ -> cluster.checker.require(!data.isFrozen(node)
				|| node.unclean.isEmpty(), "I/O is resumed while a node is not fenced"));
		on("drbdadm disconnect \\S+", _ -> copy.isStandAlone = true);
		on("drbdadm connect \\S+", _ -> copy.isStandAlone = copy.hasDiverged);
		test("drbdadm secondary \\S+", _ -> !node.isPromoted(data.id));
		on("drbdadm connect --discard-my-data \\S+", _ -> {
			for (Machine other : cluster.nodes) {
				data.on(other).isCurrent |= copy.isCurrent && data.on(other).hasDiverged;
				data.on(other).hasDiverged &= !copy.isCurrent && other != node;
				data.on(other).isStandAlone &= data.on(other).hasDiverged;
			}
			copy.isCurrent = false;
		});
		test("timeout 60 sh -c 'until drbdadm cstate .*", _ -> !data.peers(node).isEmpty());
		on("echo yes \\| sh steps/30-drbd-create-md.sh .*", _ -> {
			copy.isBlank = false;
			copy.isCurrent = false;
			copy.disk = data.isUp(node) ? copy.disk : ReplicatedData.INCONSISTENT;
		});
		test("drbdadm adjust \\S+", _ -> {
			copy.isStandAlone = copy.hasDiverged;
			copy.disk = !copy.isBlank && copy.disk.equals(ReplicatedData.DISKLESS) ? ReplicatedData.INCONSISTENT
					: copy.disk;
			return !copy.isBlank;
		});
	}
}
