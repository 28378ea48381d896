package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.stack.pacemaker.PackagedAgents;
import org.clusterwright.model.stack.rhcs3.Packages;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One unknown name fails a whole installation, so every package that we name must be in testdata/packages.txt. */
class PackageNamesTest {
	private static final Pattern INSTALL = Pattern.compile("\\b(?:apt|dnf|yum) install((?: \\w[\\w.+-]*)+)");

	/** Uses everything that needs a package. It only has to be readable. */
	private static final String EVERYTHING = """
			cluster c {
			    stack %s
			    network a 10.1.0.0/24 on bond0 bridge br0 cluster { dns 10.1.0.9 }
			    network b 10.2.0.0/24 vlan 2 on bond0 ring1
			    bond bond0
			    fence-device keys agent fence_scsi
			    node n1 id 1 { nic eno1 in bond0 { ethtool "autoneg on" }  method keys { call keys } }
			    node n2 id 2 { nic eno1 in bond0 }
			    disk sdb size 10GiB { partition 1 1GiB  partition 2 1GiB  partition 3 rest }
			    array md0 level 1 of sdb1, sdb2
			    volume-group san on /dev/mapper/mpatha
			    iscsi array { }
			    drbd { version %s  dual-primary  resource r0 on sdb3 }
			    volume-group vg on r0 { volume g 1GiB gfs2 g mount /g  volume x 1GiB fs xfs }
			    guest vm1 { firmware uefi  tpm yes  image 1GiB }
			    qdevice { host q.example.com }
			    alerts { mail ops@example.com }
			    service s { start ip 10.1.0.50/24 }
			    %s
			}
			""";

	@ParameterizedTest
	@CsvSource({ "el9, 8.4 9", "debian12, 8.4 9", "debian13, 8.4 9", "el10, 8.4 9", "ubuntu2404, 8.4 9",
			"rhcs3, 8.3" })
	void theListHasExactlyThePackagesThatWeName(String stack, String drbdVersions) {
		Set<String> named = new TreeSet<>(inRunbooks(stack));
		for (String version : drbdVersions.split(" ")) {
			EffectiveCluster cluster = Designs.effective(EVERYTHING.formatted(stack, version, allAgents(stack)));
			cluster.packages().forEach(required -> named.add(required.name()));
			named.addAll(ofDaemons(cluster, stack));
		}
		agentLines(stack).forEach(words -> named.remove(words.get(1)));
		Set<String> listed = listed(stack, ".*");
		assertEquals(List.of(), named.stream().filter(name -> !listed.contains(name)).toList(), "not in the list");
		assertEquals(List.of(), listed.stream().filter(name -> !named.contains(name)).toList(), "never named");
	}

	@ParameterizedTest
	@ValueSource(strings = { "el9", "debian12", "debian13", "el10", "ubuntu2404" })
	void noFurtherNameLacksASource(String stack) {
		assertEquals(Map.of("el9", Set.of("epel-release", "gfs2-utils", "openldap-servers"), "el10",
				Set.of("epel-release", "openldap-servers")).getOrDefault(stack, Set.of()), listed(stack, "unsourced"));
	}

	private static Set<String> listed(String stack, String source) {
		Set<String> names = new TreeSet<>();
		linesOf(stack, Designs.read("testdata/packages.txt").lines().toList())
				.filter(words -> words.get(1).matches(source))
				.forEach(words -> names.addAll(words.subList(2, words.size())));
		return names;
	}

	private static Stream<List<String>> linesOf(String stack, List<String> lines) {
		return lines.stream().map(line -> List.of(line.split(" "))).filter(words -> words.getFirst().equals(stack));
	}

	private static Stream<List<String>> agentLines(String stack) {
		return linesOf(stack, DataLines.of(PackagedAgents.class, "packaged-agents.txt"));
	}

	/** Some agents need a program from another package. */
	private static String allAgents(String stack) {
		List<String> primitives = new ArrayList<>();
		agentLines(stack).forEach(words -> words.subList(3, words.size()).forEach(agent -> primitives
				.add("primitive p%d { agent %s:%s }".formatted(primitives.size(), words.get(2), agent))));
		if (stack.equals("el10")) {
			// No package has this agent there, but its users need its programs all the same.
			primitives.add("primitive paf { agent ocf:heartbeat:pgsqlms }");
		}
		return primitives.isEmpty() ? "" : "configure cib {\n" + String.join("\n", primitives) + "\n}";
	}

	/** The file's other words name no daemon, and add no package. */
	private static List<String> ofDaemons(EffectiveCluster cluster, String stack) {
		return DataLines.of(stack.equals("rhcs3") ? Packages.class : PackagedAgents.class, "service-programs.txt")
				.stream().flatMap(line -> Stream.of(line.split(" ")))
				.flatMap(word -> cluster.catalog().resourceAgents().program(word).packages().stream())
				.filter(name -> !(stack + " " + name).equals("el10 dhcp-server")).toList();
	}

	/** Runbooks also install the packages of repositories, and those of the quorum device's host. */
	private static List<String> inRunbooks(String stack) {
		String design = stack.equals("rhcs3") ? Designs.tutorial()
				: Designs.read("examples/qnetd.cluster").replace("stack debian12", "stack " + stack)
						.replace("start drbd files {", "start openldap directory\nstart drbd files {");
		return INSTALL.matcher(Books.of(stack, design).runbook().markdown()).results()
				.flatMap(match -> Stream.of(match.group(1).strip().split(" "))).toList();
	}
}
