package org.clusterwright.tests.runbook;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.RecentDesigns;

/** Runbooks and test plans of whole designs, for the tests that read them. */
final class Books {
	static final String SMALL = "cluster small version 3 {\n    node one id 1\n    node two id 2\n}\n";
	static final String STORAGE = """
			cluster init version 2 {
			    stack rhcs3
			    domain example.com
			    network bcn "Net" 10.20.0.0/16 on bond0 cluster replication
			    bond bond0 { mode active-backup }
			    node n1 id 1 { nic eth0 mac 00:00:5E:00:53:10 in bond0 link 1  nic eth1 mac 00:00:5E:00:53:11 in bond0 link 2 }
			    node n2 id 2 { nic eth0 mac 00:00:5E:00:53:20 in bond0 link 1  nic eth1 mac 00:00:5E:00:53:21 in bond0 link 2 }
			    disk sdb size 100GiB label gpt { partition 1 10GiB  partition 2 rest }
			    drbd { protocol C  dual-primary  resource r0 on sdb1 }
			    volume-group vg on r0 { volume lv_data 4GiB gfs2 data mount /data { mounted-by init } }
			}
			""";

	private static final RecentDesigns<Case> RECENT = new RecentDesigns<>(Books::make);
	private static List<Case> pacemaker;

	private Books() {
	}

	record Case(String name, EffectiveCluster cluster, Plan plan, Document runbook, Document testPlan) {
		List<Document> both() {
			return List.of(runbook(), testPlan());
		}
	}

	static Case of(String name, String design) {
		Case made = RECENT.of(design);
		return new Case(name, made.cluster(), made.plan(), made.runbook(), made.testPlan());
	}

	private static Case make(String design) {
		EffectiveCluster cluster = Designs.effective(design);
		Plan plan = (Plan) new Planner().plan(cluster, List.of());
		return new Case("", cluster, plan, Manuals.runbook(cluster, plan, Optional.empty()), Manuals.testPlan(cluster, plan));
	}

	static Case tutorial() {
		return of("tutorial", Designs.tutorial());
	}

	static Case threeNodes() {
		return of("three nodes", Designs.read("examples/three-nodes.cluster"));
	}

	/** The tutorial's design without what a statement at the top level begins with one of these words says. */
	static String without(String... words) {
		StringBuilder left = new StringBuilder();
		int depth = 0;
		boolean skipping = false;
		for (String line : Designs.tutorial().lines().toList()) {
			if (depth == 1 && !skipping) {
				skipping = Stream.of(words).anyMatch(w -> line.strip().startsWith(w + " "));
			}
			if (!skipping) {
				left.append(line).append('\n');
			}
			depth += line.replaceAll("//.*", "").chars().map(c -> c == '{' ? 1 : c == '}' ? -1 : 0).sum();
			skipping &= depth > 1;
		}
		return left.toString();
	}

	static List<Case> examples() {
		return List.of(tutorial(), threeNodes(), of("small", SMALL), of("mounted by init", STORAGE), of("without guests", without("guest", "vm")),
				of("without services", without("guest", "vm", "service", "failover-domain")), of("without LVM", without("guest", "vm", "service", "failover-domain",
						"volume-group")),
				of("without storage", without("guest", "vm", "service", "failover-domain", "volume-group", "drbd", "disk")), of("no nodes", "cluster none version 1 {\n}\n"),
				of("one node", "cluster lone version 1 {\n    network lan \"LAN\" 10.0.0.0/24 on nic eth0 cluster\n    node solo id 1 { nic eth0 mac 00:00:5E:00:53:01 }\n}\n"));
	}

	/** The text of a section, from its heading to the next. */
	static String section(String markdown, String title) {
		Matcher m = Pattern.compile("(?ms)^#{2,3} [0-9.]+ " + Pattern.quote(title) + "$.*?(?=^#{2,3} )").matcher(markdown);
		assertTrue(m.find(), title);
		return m.group();
	}

	static int count(String text, String pattern) {
		return (int) Pattern.compile(pattern).matcher(text).results().count();
	}

	/** The tutorial on EL9, three nodes on EL9, the tutorial with a quorum device on Debian, services on a SAN on Debian, then templates. */
	static synchronized List<Case> pacemaker() {
		if (pacemaker == null) {
			pacemaker = Stream.concat(Stream.of(on("el9", Designs.tutorial()), on("el9", Designs.read("examples/three-nodes.cluster")),
					on("debian12", Designs.tutorial().replace("quorum two-node", "host arbiter 10.20.0.9\n qdevice { host arbiter }")),
					on("debian12", Designs.read("testdata/findings/right/mysql-and-apache.cluster"))),
					Stream.of("guests", "nfs", "postgresql", "drbd-quorum").map(n -> of(n, Designs.read("examples/" + n + ".cluster")))).toList();
		}
		return pacemaker;
	}

	private static Case on(String stack, String design) {
		return of(stack, design.replace("stack rhcs3", "").replaceFirst("(?m)^cluster .*", "$0\n stack " + stack));
	}
}
