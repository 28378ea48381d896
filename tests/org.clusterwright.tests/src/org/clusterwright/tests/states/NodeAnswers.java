package org.clusterwright.tests.states;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Answers the questions of a script: from the model what it has, and the rest from the recording. */
record NodeAnswers(ModelCluster cluster, Machine node) {
	private static final String STATE = Machine.STATE;
	/** An answer that is edited to start with this is a failure. */
	static final String FAILS = "FAILS";
	/** The scripts' own headings, and questions that these clusters are never asked. */
	private static final Set<String> UNASKED = Set.of("status", "asked", "end", "cman", "cman-nodes", "fence-domain",
			"clustat", "drbd", "practice", "drbd-backing");
	private static final Map<String, List<String>> QUESTIONS = new HashMap<>();

	static String mark(String script) {
		return Texts.first("section_mark=(\\S+)", script);
	}

	String to(String script) {
		String mark = mark(script);
		Map<String, String> sections = new LinkedHashMap<>();
		if (!script.contains("ask facts") && script.contains("entry.json")) {
			journal(script, sections);
		}
		List<String> asked = new ArrayList<>();
		for (String question : questions(script.substring(script.indexOf(mark) + mark.length()))) {
			String heading = question.substring(question.indexOf(' ') + 1);
			if (question.startsWith("section ")) {
				sections.put(heading, Objects.toString(edited(heading, script), ""));
			} else if (!heading.equals(node.runsPacemaker ? "stored-cib" : "monitor")) {
				asked.add(heading);
			}
		}
		if (asked.contains("pending")) {
			configurationFiles().keySet().forEach(path -> asked.add("file " + path));
			node.edits.keySet().stream().filter(UNASKED::contains).forEach(asked::add);
			pending().forEach(path -> asked.add("before " + path.substring(STATE.length() + 1)));
		}
		for (String heading : asked) {
			String text = edited(heading, script);
			sections.put(heading, Objects.toString(text, ""));
			sections.put("status of " + heading, text == null ? "222\n\n" : text.startsWith(FAILS) ? "1\n\n" : "0\n");
		}
		if (script.contains("section asked")) {
			sections.put("asked", Texts.lines(asked.stream()) + ".");
			sections.put("end", "");
		}
		StringBuilder output = new StringBuilder();
		sections.forEach((heading, text) -> output.append("\n" + mark + " " + heading + "\n").append(text));
		return output.toString();
	}

	private static List<String> questions(String script) {
		return QUESTIONS.computeIfAbsent(script, _ -> Texts.all("(?m)(?:^|[;&|] )\\s*((?:ask|section) "
				+ "(?:[a-z][\\w-]*|'[^']*'))", script).stream().map(question -> question.replace("'", ""))
				.filter(question -> !UNASKED.contains(question.split(" ", 2)[1])).distinct().toList());
	}

	private void journal(String script, Map<String, String> sections) {
		node.below(STATE + (script.contains(STATE + "/jobs") ? "/jobs/" : "/journal/")).forEach((path, text) -> {
			if (script.contains("design.cluster")) {
				sections.put(path.replaceFirst("(.*)/(\\w+)\\.\\w+", "$2 $1"), text);
			} else if (path.endsWith("entry.json")) {
				sections.put(path, text);
			}
		});
	}

	private String edited(String heading, String script) {
		return node.edited(heading, UNASKED.contains(heading) ? "" : answer(heading, script));
	}

	/** Null if there is no such thing. */
	private String answer(String heading, String script) {
		DrbdAnswers drbd = new DrbdAnswers(cluster, node);
		String[] words = heading.split(" ", 2);
		return switch (words[0]) {
		case "facts" -> recorded(heading) + "qdevice-certificates yes\n" + rebooted();
		case "processes" -> (node.runsCorosync ? "corosync\n" : "") + (node.runsDevice ? "corosync-qdevic\n" : "")
				+ (node.runsPacemaker ? "pacemakerd\n" : "");
		case "file", "patched" -> node.files.get(words[1]);
		case "before" -> node.files.get(STATE + "/" + words[1]);
		case "installed" -> Texts.lines(configurationFiles().entrySet().stream()
				.map(file -> Texts.sha256(file.getValue()) + " " + file.getKey()));
		case "marks" -> Texts.lines(node.below(STATE + "/marks/").keySet().stream()).replace(STATE + "/marks/", "");
		case "pending" -> Texts.lines(pending());
		case "released", "lock" -> node.files.get(STATE + "/" + heading);
		case "entry" -> last("/journal/", "entry.json");
		case "latest" -> last(script.contains(STATE + "/actions") ? "/actions/" : "/jobs/", "entry.json");
		case "job" -> last("/jobs/", "entry.json");
		case "job-command" -> last("/jobs/", "command");
		case "drill" -> node.files.get(STATE + "/drill.json");
		case "pacemaker-at-boot" -> "UnitFileState=disabled\n";
		case "design" -> node.files.get(STATE + "/applied.cluster");
		case "packages" -> recorded(heading) + "corosync-qdevice 3.0.3-2\nsbd 1.5.2-1\npostgresql 17\n"
				+ Texts.lines(ownPackages().map(name -> name + " 1"));
		case "units" -> recorded(heading) + "\nNames=sbd.service\nUnitFileState=enabled\n"
				+ "\nNames=corosync-qdevice.service\nUnitFileState=disabled\n" + Texts.lines(ownUnits());
		case "skipped" -> Texts.first("ask skipped printf \\S+ (.*)", script).replace(' ', '\n') + "\n";
		case "cmap" -> node.runsCorosync ? cmap() : null;
		case "quorum" -> node.runsCorosync ? quorum() : null;
		case "cib" -> node.runsPacemaker ? CibText.live(cluster, node) : null;
		case "stored-cib" -> CibText.stored(cluster, node);
		case "monitor" -> node.runsPacemaker ? cluster.tools.monitor(CibText.live(cluster, node)) : null;
		case "constraints" -> Texts.first("(?s)(<constraints>.*</constraints>)", node.configuration);
		case "build-step" -> "done\n";
		case "restarts" -> "";
		case "masked-units", "forbidden-modules", "missing-devices", "other-firewalls", "root-login" -> "end\n";
		case "module" -> recorded("module drbd");
		case "package-manager" -> "apt-get\n";
		case "os-release" -> node.isOld ? Layout.THREE.recorded(node.name).get(heading) : recorded(heading);
		case "upgrade" -> "end -\n";
		case "features" -> !node.isOld && cluster.nodes.stream().anyMatch(other -> other.isOld)
				? "Pacemaker 3.0.0 (Build: 3.0.0)\n Supporting v3.20.0: agent-manpages\n"
				: "Pacemaker 2.1.5 (Build: a3f44794f94)\n Supporting v3.16.1: agent-manpages\n";
		case "storage" -> drbd.storage();
		case "drbd-state", "drbd-events" -> drbd.events();
		case "drbd-disks" -> drbd.disks();
		case "drbd-proc" -> cluster.drbd().isPresent() ? drbd.proc() : null;
		case "drbd-settings" -> cluster.drbd().isEmpty() ? null : cluster.layout.isPair() ? drbd.proc()
				: "resource \"db\" {\n    options {\n        quorum          \tmajority;\n    }\n}\n";
		case "login-path" -> "client 192.168.10.200\nserver 192.168.10.1" + node.id + "\naddress 127.0.0.1\n"
				+ "address 192.168.10.1" + node.id + "\n";
		case "drbd-users", "drbd-log", "redhat-release" -> null;
		case "sbd" -> cluster.layout != Layout.SBD ? null : node.sbdFile() + "UnitFileState=enabled\n"
				+ (node.runsCorosync ? "sbd: inquisitor\nsbd: watcher: Pacemaker\nsbd: watcher: Cluster\n" : "");
		default -> recorded(heading);
		};
	}

	private String rebooted() {
		String purpose = node.files.get(STATE + "/reboot");
		boolean isToCome = node.files.containsKey("/run/clusterwright-apply-reboot");
		return purpose == null || isToCome ? "" : "rebooted " + purpose + "\n";
	}

	private Map<String, String> configurationFiles() {
		Map<String, String> files = new TreeMap<>(node.below("/etc/"));
		files.putAll(node.below(ModelDisks.DEFINITIONS));
		return files;
	}

	/** The recorded machine had no guests, LUNs or database. */
	private Stream<String> ownPackages() {
		List<String> usual = Layout.TWO.design().packages();
		return cluster.layout.compareTo(Layout.GUEST) < 0 ? Stream.empty()
				: cluster.layout.design().packages().stream().filter(name -> !usual.contains(name));
	}

	private Stream<String> ownUnits() {
		return cluster.layout.compareTo(Layout.GUEST) < 0 ? Stream.empty()
				: cluster.layout.design().bootServices(node.name).stream().map(unit -> "\nNames=" + unit.name()
						+ (unit.name().contains(".") ? "" : ".service") + "\nUnitFileState="
						+ (unit.on().value() ? "enabled" : "disabled"));
	}

	private String recorded(String heading) {
		return Objects.requireNonNull(cluster.layout.recorded(node.name).get(heading),
				() -> "the model does not know the question " + heading);
	}

	private Stream<String> pending() {
		return node.below(STATE + "/active/").keySet().stream();
	}

	private String last(String directory, String name) {
		return node.below(STATE + directory).entrySet().stream().filter(file -> file.getKey().endsWith(name))
				.map(Map.Entry::getValue).reduce((_, later) -> later).orElse(null);
	}

	private String cmap() {
		StringBuilder text = new StringBuilder(Texts.lines(recorded("cmap").lines()
				.filter(line -> line.startsWith("nodelist."))));
		List<String> path = new ArrayList<>();
		for (String line : node.loadedCorosyncConf.lines().map(String::strip).toList()) {
			if (line.endsWith(" {")) {
				path.add(line.replace(" {", "."));
			} else if (line.equals("}")) {
				path.removeLast();
			} else if (line.contains(": ") && !path.contains("nodelist.")) {
				text.append(String.join("", path) + line.replace(": ", " (str) = ") + "\n");
			}
		}
		return text + Texts.lines(cluster.members(node).stream()
				.map(member -> "runtime.members." + member.id + ".status (str) = joined"));
	}

	String quorum() {
		boolean isQuorate = cluster.hasQuorum(node);
		List<Machine> members = cluster.members(node);
		int deviceVotes = cluster.votes(node) - members.size();
		String flags = (node.loadedCorosyncConf.contains("two_node: 1") ? "2Node " : "") + (isQuorate ? "Quorate " : "")
				+ (node.loadedCorosyncConf.contains("wait_for_all: 1") ? "WaitForAll " : "")
				+ (node.runsDevice ? "Qdevice " : "");
		Map<String, Object> values = Map.of("Nodes", members.size(), "Quorate", isQuorate ? "Yes" : "No",
				"Expected votes", node.expectedVotes, "Highest expected", node.expectedVotes, "Total votes",
				cluster.votes(node), "Quorum", cluster.votesNeeded(node) + (isQuorate ? "  " : " Activity blocked"),
				"Flags", flags);
		String head = Texts.match("(?m)^(([\\w ]+): +)(.*)", Texts.first("(?s)(.* Votes) Name", recorded("quorum")))
				.replaceAll(line -> line.group(1) + values.getOrDefault(line.group(2), line.group(3)));
		String device = !node.runsDevice ? "" : deviceVotes > 0 ? "    A,V,NMW" : "   A,NV,NMW";
		return head + (node.runsDevice ? "    Qdevice" : "") + " Name\n" + Texts.lines(members.stream()
				.map(member -> "         " + member.id + "          1" + device + " " + member.uname
						+ (member == node ? " (local)" : "")))
				+ (node.runsDevice ? "         0          " + deviceVotes + "            Qdevice\n" : "");
	}
}
