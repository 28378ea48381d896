package org.clusterwright.tests.fixes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;

import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** A database gets a second DRBD volume, inside its first one. */
class SecondVolumeTest {
	private static final String DATA = "start drbd data { start fs data_fs { mountpoint /var/lib/pgsql  fstype xfs\n"
			+ "start systemd postgresql } }\n";
	private static final String LOG = "start drbd log { start fs log_fs { mountpoint /var/lib/pgsql/log  fstype xfs } "
			+ "}\n";

	private static String design(String resources) {
		return Designs.cluster("""
				stack el9
				network lan 192.0.2.0/24 on nic eno1 cluster replication
				node a id 1 { nic eno1 }
				node b id 2 { nic eno1 }
				disk sdb size 10GiB { partition 1 1GiB  partition 2 rest }
				drbd { resource data on sdb1  resource log on sdb2 }
				service db {
				""" + resources + "}\n");
	}

	@Test
	void aMountAfterTheServerIsAProblem() {
		assertTrue(Designs.codes(design(DATA + LOG)).contains("group-order"));
	}

	@Test
	void theFixOfTheOrderKeepsEachDevice() {
		String text = design(LOG + DATA);
		ParsedDesign parsed = Designs.LANGUAGE.validate(text);
		QuickFix fix = parsed.findings().stream().filter(finding -> finding.code() == Code.STARTS_TOO_EARLY)
				.flatMap(finding -> QuickFixes.of(parsed, finding).stream()).findFirst().orElseThrow();
		String fixed = Replacement.apply(text, assertInstanceOf(EditResult.Edited.class,
				new QuickFixes(Designs.LANGUAGE).edit(text, fix)).replacements());
		assertEquals(List.of("data_fs /dev/drbd0", "log_fs /dev/drbd1", "postgresql "),
				CibTree.graph(Designs.effective(fixed)).resource("db").orElseThrow().primitives().stream()
						.map(member -> member.id() + " " + member.parameter("device").orElse("")).toList(), fixed);
		assertTrue(Collections.disjoint(List.of("group-order", "starts-too-early", "no-equivalent"),
				Designs.codes(fixed)), fixed);
	}
}
