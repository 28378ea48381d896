package org.clusterwright.tests.results;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.findings.Code;
import org.clusterwright.tests.Designs;

/** A case of testdata/results/cases.txt, as a whole design. */
public record ResultCase(String title, String design) {
	/** A problem that a line must have; {@code fixed} is empty if no quick fix is safe. */
	public record Expected(int line, String code, String fixed) {
		public boolean isRemoved() {
			return fixed.equals("(removed)");
		}
	}

	/** The codes of the checks of the finished files. */
	static final Set<Code> CODES = Stream.concat(
			EnumSet.range(Code.STORAGE_UNTIED, Code.NO_QUORUM_PROVIDER).stream(),
			Stream.of(Code.AGENT_MISUSED, Code.COROSYNC_REFUSES, Code.CHECK_FAILED)).collect(Collectors.toSet());
	private static final Pattern COMMENT = Pattern.compile(".*// ([a-z-]+)(?: => (.*))?");
	private static final Map<String, String> RESOURCES = Map.of(
			"DRBD", "clone data { meta { promotable true  notify true }  primitive r0 { agent ocf:linbit:drbd"
					+ "  params { drbd_resource r0 }  op monitor { interval 9s  role Promoted } } }",
			"DATABASE", "clone db { meta { promotable true  notify true }  primitive redis {"
					+ " agent ocf:heartbeat:redis  op monitor { interval 9s  role Promoted } } }",
			"MOUNT", "primitive fs { agent ocf:heartbeat:Filesystem  op monitor { interval 20s }"
					+ "  params { device /dev/drbd/by-res/r0/0  directory /srv  fstype xfs } }",
			"ADDRESS", "primitive vip { agent ocf:heartbeat:IPaddr2  params { ip 10.0.0.50 }"
					+ "  op monitor { interval 10s } }",
			"SERVER", "primitive web { agent systemd:httpd  op monitor { interval 60s } }");

	public static List<ResultCase> all() {
		return Stream.of(Designs.read("testdata/results/cases.txt").split("\n== ")).skip(1)
				.map(text -> text.split("\n", 2)).map(parts -> new ResultCase(parts[0], design(parts[1]))).toList();
	}

	/** Two nodes with BMCs and a PDU, and this inside {@code configure cib}. */
	public static String design(String configured) {
		String expanded = configured.lines().map(line -> {
			String word = line.split(" ", 2)[0];
			return RESOURCES.getOrDefault(word, word) + line.substring(word.length());
		}).collect(Collectors.joining("\n"));
		return with("configure cib {\n" + expanded.indent(4) + "}\n");
	}

	/** The same cluster with further statements. */
	public static String with(String statements) {
		return Designs.cluster("""
				stack debian12
				quorum two-node
				network net 10.0.0.0/24 on nic eth0 cluster
				pdu pdu1 address 10.0.0.201
				fence-device ipmi per node agent fence_ipmilan { username root  password secret ipmi }
				node a id 1 { bmc 10.0.0.101  psu 1 on pdu1 outlet 1  nic eth0  method m { call ipmi delay 15s } }
				node b id 2 { bmc 10.0.0.102  psu 1 on pdu1 outlet 2  nic eth0  method m { call ipmi } }
				""" + statements);
	}

	public List<Expected> expected() {
		List<String> lines = design.lines().toList();
		List<Expected> expected = new ArrayList<>();
		for (int i = 0; i < lines.size(); i++) {
			Matcher comment = COMMENT.matcher(lines.get(i));
			if (comment.matches()) {
				expected.add(new Expected(i + 1, comment.group(1), Objects.toString(comment.group(2), "")));
			}
		}
		return expected;
	}

	/** What the checks of the finished files say, as "LINE CODE". */
	static List<String> problems(String design) {
		return Designs.LANGUAGE.validate(design).findings().stream()
				.filter(finding -> CODES.contains(finding.code()) || finding.code() == Code.SYNTAX
						|| finding.code().id().matches("config-(?:invalid|not-generated|unknown-.*)"))
				.map(finding -> finding.place().line() + " " + finding.code().id()).toList();
	}
}
