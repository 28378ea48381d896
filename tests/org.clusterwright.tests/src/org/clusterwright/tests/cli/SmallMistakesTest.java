package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slips and habits that must be neither misread nor passed over. */
class SmallMistakesTest {
	private static final String DESIGN = """
			cluster c {
			    stack debian12
			    network lan 10.0.1.0/24 on nic eth0 cluster
			    node alfa id 1 { nic eth0 }
			    node bravo id 2 { nic eth0 }
			    primitive f fence_apc_snmp { params ip=10.0.1.9 pcmk_host_map="alfa:1;bravo:2" }
			    primitive web systemd:nginx
			    %s
			}
			""";
	private static final String CRM = """
			node 1: a
			node 2: b
			primitive db pgsql params pgctl=/usr/lib/postgresql/15/bin/pg_ctl
			property stonith-enabled=false
			""";

	@TempDir
	Path folder;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			location web rule "#uname eq brave" score=100           | did you mean bravo?
			location web rule "date gt 24.12.2031" score=100        | no date of ISO 8601
			location web rule "not_defined ssd" score=-INFINITY     | this rule bans every node
			primitive p ipaddr2 { op defaults }                     | did you mean ocf:heartbeat:IPaddr2?
			template a Dummy {} template b @a                       | a template cannot use another
			""")
	void aSlipIsNamed(String statement, String words) {
		String messages = Designs.LANGUAGE.validate(DESIGN.formatted(statement)).findings().stream()
				.map(Finding::message).toList().toString();
		assertTrue(messages.contains(words), messages);
	}

	@Test
	void aLinkThatIsOnlyConfiguredIsOpen() throws IOException {
		Path design = Files.writeString(folder.resolve("c.cluster"), DESIGN.formatted("""
				configure corosync { nodelist { node alfa { ring2_addr 10.0.3.1 }
				    node bravo { ring2_addr 10.0.3.2 } } }
				configure cib { primitive probe { agent ocf:heartbeat:azure-lb  params { port 62500 } } }
				"""));
		CommandLine run = CommandLine.run("generate", design.toString(), "-o", folder + "/out");
		assertEquals(0, run.exit(), run.toString());
		String rules = Files.readString(folder.resolve("out/alfa/etc/nftables.conf"));
		assertTrue(rules.lines().anyMatch(line -> line.contains("10.0.3.2") && line.contains("5407")), rules);
		assertTrue(rules.contains("62500"), rules);
	}

	@Test
	void aDrbdResourceThatNothingUsesIsNoted() {
		String design = Designs.read("examples/nfs.cluster");
		assertFalse(Designs.codes(design).contains("drbd-unused"));
		assertTrue(Designs.codes(design.replaceFirst("(?s)\n    service .*?\n    }", "\nservice s { start Dummy d }"))
				.contains("drbd-unused"));
	}

	@Test
	void pdshsPrefixChangesNothing() {
		CommandLine clean = CommandLine.with(Map.of(), CRM, "import", "-");
		assertTrue(clean.out().contains("stack debian12"), clean.out());
		assertEquals(clean.out(),
				CommandLine.with(Map.of(), CRM.replaceAll("(?m)^.+\n", "a: $0b: $0"), "import", "-").out());
	}

	@Test
	void secretsComeFromStandardInput() throws IOException {
		CommandLine.with(Map.of(), "ipmi=hunter2\n", "generate", Designs.root() + "/examples/an-clusterA.cluster", "-o",
				folder.toString(), "--secrets", "-");
		assertTrue(Files.readString(folder.resolve("an-node01/etc/cluster/cluster.conf")).contains("hunter2"));
	}
}
