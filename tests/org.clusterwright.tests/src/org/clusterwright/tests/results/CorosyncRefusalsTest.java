package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A design has an error exactly if {@code corosync -t} refuses its corosync.conf. All addresses are loopback. */
class CorosyncRefusalsTest {
	private static final String PLAIN = "crypto_cipher none  crypto_hash none  ";
	private static final List<String> BLOCKS = List.of("", "totem { transport udpu }", "totem { transport udp }",
			"totem { " + PLAIN + "transport udpu }", "totem { transport udpu  crypto_cipher none }",
			"totem { without crypto_cipher, crypto_hash  transport udpu  secauth on }",
			"totem { without crypto_cipher, crypto_hash  transport udpu  secauth off }",
			"totem { crypto_hash none }", "totem { crypto_cipher none }", "totem { crypto_cipher \"3des\" }",
			"totem { crypto_hash sha224 }", "totem { crypto_model openssl }", "totem { crypto_model gnutls }",
			"totem { transport iba }", "totem { transport KNET }", "totem { version 3 }", "totem { without version }",
			"totem { link_mode rr }", "totem { link_mode none }", "totem { rrp_mode passive }",
			"totem { ip_version ipv4 }", "totem { ip_version 4 }", "totem { knet_compression_model gzip }",
			"totem { token 10s }", "totem { token 10 }", "totem { token 100 }", "totem { token 130 }",
			"totem { token 0 }", "totem { token_retransmits_before_loss_const 200 }", "totem { consensus 40 }",
			"totem { consensus 2000  token 5000 }", "totem { join 20 }", "totem { join 4000 }",
			"totem { merge 10 }", "totem { token_warning 150 }", "totem { max_messages many }",
			"totem { interface { linknumber 8 } }", "totem { interface { linknumber 8  mcastport 5407 } }",
			"totem { interface { linknumber 0  knet_transport tcp } }",
			"totem { interface { linknumber 0  mcastport 70000 } }", "totem { interface { linknumber 0  ttl 2 } }",
			"totem { interface { linknumber 0  knet_link_priority 300 } }",
			"totem { interface { ringnumber 0  bindnetaddr 127.0.0.0  mcastport 5405  ttl 1 } }",
			"without nodelist", "node b { nodeid 1 }", "node a { without nodeid }", "node b { nodeid two }",
			"node a { ring1_addr 127.0.1.1 }", "node a { ring1_addr 127.0.1.1 }  node b { ring1_addr 127.0.1.2 }",
			"node a { ring1_addr 127.0.1.1 }  node b { ring1_addr \"::1\" }",
			"totem { " + PLAIN + "transport udpu }  node a { ring1_addr 127.0.1.1 }  node b { ring1_addr 127.0.1.2 }",
			"node b { ring0_addr \"127.0.0.2 # b\" }", "node b { ring0_addr \"127.0.0.2/8\" }",
			"node b { ring0_addr \"127.0.0.2:5405\" }", "node b { ring0_addr 127.0.0.300 }",
			"node b { ring0_addr 127.0.0.08 }", "node b { ring0_addr 127.2 }", "node b { ring0_addr \"\" }",
			"uidgid { gid \"\" }", "uidgid { gid root }",
			"quorum { wait_for_all yes }", "logging { debug yes }", "logging { timestamp hires }",
			"logging { timestamp yes }", "logging { syslog_priority loud }", "logging { syslog_priority INFO }",
			"logging { syslog_facility local4 }", "logging { syslog_facility local9 }", "system { sched_rr on }");

	@TempDir
	Path folder;

	private static String design(String block) {
		return Designs.cluster("""
				stack debian12
				quorum two-node
				network net 127.0.0.0/24 on nic eth0 cluster
				node a id 1 { nic eth0 }
				node b id 2 { nic eth0 }
				configure corosync { %s }
				""".formatted(block));
	}

	@TestFactory
	@StartsPrograms
	Stream<DynamicTest> agreesWithCorosync() throws IOException {
		Tool.require("corosync");
		Path key = Files.writeString(folder.resolve("authkey"), "k".repeat(256));
		return BLOCKS.stream().map(block -> dynamicTest("{ " + block + " }", () -> {
			String text = new CorosyncConf().generate(Designs.effective(design(block))).getFirst().content().text();
			// It must leave this machine's logs, cgroups and scheduler alone.
			Path file = Files.writeString(folder.resolve("corosync.conf"), text
					.replace("totem {", "totem {\nkeyfile: " + key).replaceAll("(to_logfile|to_syslog): yes", "$1: no")
					.replace("logging {", "logging {\nto_stderr: yes")
					+ "system {\nmove_to_root_cgroup: no\nsched_rr: no\n}\n");
			Tool.Result result = Tool.run(folder, "corosync", "-t", "-c", file.toString());
			assertEquals(result.exit() != 0, Designs.codes(design(block)).contains("corosync-refuses"),
					result.output());
		}));
	}

	@Test
	void pacemakerNeedsAQuorumProvider() {
		for (String block : List.of("without quorum", "quorum { without provider }", "quorum { provider ykd }")) {
			assertEquals(List.of("7 no-quorum-provider"), ResultCase.problems(design(block)), block);
		}
	}

	@Test
	void aQuorumDeviceExcludesTwoNode() {
		assertEquals(List.of("7 corosync-refuses"),
				ResultCase.problems(design("quorum { device { model net  net { host 127.0.0.9 } } }")));
	}

	@Test
	void aMistakeOfTheDesignsOwnStatementsIsToldOnce() {
		String design = design("totem { token 5000 }").replace("stack debian12",
				"stack debian12  totem { transport udpu  crypto-hash sha256 }");
		assertEquals(List.of("2 corosync-refuses"), ResultCase.problems(design));
	}
}
