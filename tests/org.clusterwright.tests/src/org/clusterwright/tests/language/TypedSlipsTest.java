package org.clusterwright.tests.language;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each slip is one message that names it, and its quick fix gives the design that was meant. */
class TypedSlipsTest {
	private static final String GOOD = """
			// Two mail servers
			cluster mail version 1 {
			    stack el9
			    ntp 192.0.2.1, 192.0.2.2
			    network lan "Main floor" 192.0.2.0/24 on nic eno1 { gateway 192.0.2.254 }
			    network sync 10.20.0.0/24 on nic eno2 cluster replication
			    fence-device bmc per node agent fence_ipmilan { username admin  password secret bmc  cipher 3 }
			    node a id 1 {
			        bmc 192.0.2.111
			        nic eno1 mac 00:00:5E:00:53:01
			        nic eno2 mac 00:00:5E:00:53:02
			        method bmc { call bmc delay 15s }
			    }
			    node b id 2 {
			        bmc 192.0.2.112
			        nic eno1 mac 00:00:5E:00:53:03
			        nic eno2 mac 00:00:5E:00:53:04
			        method bmc { call bmc }
			    }
			    disk sdb size 1500GB label gpt { partition 1 rest }
			    drbd { rate 30MiB/s  resource spool on sdb1 }
			    service mail {
			        start drbd spool {
			            start fs spool {
			                mountpoint /srv/spool // on both
			                fstype xfs
			                options "rw,logbsize=256k"
			                start ip 192.0.2.50/24
			            }
			        }
			    }
			}
			""";

	/** What is right | what was typed in its place | part of the message. */
	private static final String SLIPS = """
				    node|\u00a0\u00a0\u00a0\u00a0node|no-break space <U+00A0>
				stack el9|stack\u00a0el9|no-break space
				fstype|fs\u200btype|<U+200B>
				cluster mail|\u001b[1mcluster\u001b[0m mail|color code
				stack el9|stack EL9|did you mean el9?
				stack el9|stack rhel9|not one of
				stack el9|stack el 9|write el9
				// Two|# Two|Comments start with //
				// Two|; Two|Comments start with //
				// on both|# on both|Comments start with //
				fstype xfs|fstype=xfs|write 'fstype xfs'
				fstype xfs|fstype = xfs|write 'fstype xfs'
				fstype xfs|fstype: xfs|fstype
				delay 15s|delay=15s|write 'delay 15s'
				username admin|username=admin|write 'username admin'
				options "|options="|has no '='
				fstype xfs|fstype xfs;|semicolon
				192.0.2.254 }|192.0.2.254; }|semicolon
				192.0.2.254 }|192.0.2.254, }|Commas
				192.0.2.1, 192.0.2.2|[192.0.2.1, 192.0.2.2]|no brackets
				"Main floor"|\u201cMain floor\u201d|straight quotes
				"Main floor"|\u201eMain floor\u201c|straight quotes
				"Main floor"|"Main floor\u201d|straight quotes
				"Main floor"|'Main floor'|double quotes
				"rw,logbsize=256k"|rw,logbsize=256k|double quotes
				"Main floor"|"Main floor|closing quote
				"Main floor"|Main floor|A label needs double quotes
				// on both|/* on both|never closed
				192.0.2.1, 192|192.0.2.1 192|commas between
				cluster replication|cluster, replication|Commas
				/srv/spool |/srv/spool/ |does not end in /
				1 rest|1 100%|write rest
				{ call bmc }|{ call bmc|starts in line 18 is not closed
				stack el9|Stack el9|did you mean stack?
				node a|Node a|did you mean node?
				cluster mail|Cluster mail|did you mean cluster?
				service mail|sevice mail|did you mean service?
				fence-device|fence_device|did you mean fence-device?
				fence-device|fence\u2013device|typographic dash
				on nic eno2|on NIC eno2|did you mean nic?
				disk sdb|disk /dev/sdb|write sdb
				1500GB|1.5TB|write 1500GB
				1500GB|1,5TB|write 1500GB
				1500GB|1500gb|write 1500GB
				1500GB|1500G|write 1500GiB or 1500GB
				1500GB|1500 GB|write 1500GB
				1500GB|1.5 TB|write 1500GB
				30MiB/s|30 MiB/s|write 30MiB/s
				30MiB/s|30M|30MiB/s
				15s|15 s|write 15s
				15s|15 seconds|write 15s
				15s|15sec|write 15s
				15s|0.25min|write 15s
				192.0.2.0/24|192.0.2.0/255.255.255.0|write 192.0.2.0/24
				192.0.2.0/24|192.0.2.0 netmask 255.255.255.0|write 192.0.2.0/24
				192.0.2.0/24|192.0.2.0 /24|write 192.0.2.0/24
				192.0.2.0/24|192.0.2.7/24|the subnet is 192.0.2.0/24
				192.0.2.111|192.0.2.111/24|192.0.2.111
				00:00:5E:00:53:01|00-00-5E-00-53-01|colons
				00:00:5E:00:53:01|0000.5E00.5301|colons
				id 1|id 01|leading zero
				fstype xfs|fstype XFS|did you mean xfs?
				on sdb1|on SDB1|did you mean sdb1?
				""";

	static Stream<String> slips() {
		return SLIPS.lines();
	}

	private static List<Finding> added(ParsedDesign design) {
		List<String> usual = Designs.LANGUAGE.validate(GOOD).findings().stream().map(Finding::message).toList();
		return design.findings().stream().filter(f -> f.severity() != Severity.INFO && !usual.contains(f.message()))
				.toList();
	}

	@ParameterizedTest
	@MethodSource("slips")
	void isOneMessageWithAFix(String row) {
		String[] parts = row.split("\\|");
		String text = GOOD.replace(parts[0], parts[1]);
		assertFalse(text.equals(GOOD), GOOD);
		ParsedDesign design = Designs.LANGUAGE.validate(text);
		List<Finding> findings = added(design);
		String said = findings.stream().map(f -> f.code().id() + " " + f.message()).toList().toString();
		assertTrue(findings.size() == 1 && findings.getFirst().isError() && said.contains(parts[2]), said);
		List<QuickFix> fixes = QuickFixes.of(design, findings.getFirst());
		List<String> results = fixes.stream().map(fix -> new QuickFixes(Designs.LANGUAGE).edit(text, fix))
				.map(edit -> Replacement.apply(text, ((EditResult.Edited) edit).replacements())).toList();
		assertTrue(results.contains(GOOD), results::toString);
	}

	@Test
	void otherErrorsKeepTheirPlaces() {
		assertFalse(Designs.LANGUAGE.validate(GOOD).hasErrors());
		String text = GOOD.replace("// Two", "# Two").replace("cipher 3", "cipher=3")
				.replace("fstype xfs", "fstype XFS");
		Finding last = added(Designs.LANGUAGE.validate(text)).getLast();
		assertEquals(text.indexOf("XFS"), last.place().offset());
	}

	@Test
	void aPasswordIsNotRepeated() {
		for (String typed : List.of("password=hunter2", "password hunter2!", "password = hunter2")) {
			List<Finding> errors = Designs.LANGUAGE.validate(GOOD.replace("password secret bmc", typed))
					.findings().stream()
					.filter(Finding::isError).toList();
			assertTrue(errors.size() == 1 && !errors.getFirst().message().contains("hunter"), errors.toString());
		}
	}

	@Test
	void anotherEncodingIsNamed() {
		assertTrue(refusal(("\ufeff" + GOOD).getBytes(StandardCharsets.UTF_16LE)).message().contains("UTF-16"));
		String unmarked = new String(GOOD.getBytes(StandardCharsets.UTF_16LE), StandardCharsets.UTF_8);
		assertTrue(TextLimits.check(unmarked).orElseThrow().message().contains("UTF-16"));
		Finding latin = refusal(GOOD.replace("Main", "B\u00fcro").getBytes(StandardCharsets.ISO_8859_1));
		assertTrue(latin.place().line() == 5 && latin.message().contains("0xFC"), latin.message());
	}

	private static Finding refusal(byte[] bytes) {
		return ((TextLimits.Decoded.Refused) TextLimits.decode(bytes)).finding();
	}
}
