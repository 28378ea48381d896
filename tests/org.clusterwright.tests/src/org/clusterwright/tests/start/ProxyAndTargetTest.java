package org.clusterwright.tests.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.stacks.NativeFormats;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Golden;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The templates for HAProxy and an iSCSI target. */
class ProxyAndTargetTest {
	private static NewDesignReview review(String words) {
		return NewDesignReview.of(new NewDesign(Stream.of(words.split(" ")).map(word -> word.split("=", 2))
				.collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))), Designs.LANGUAGE, () -> false);
	}

	private static EffectiveCluster cluster(String words) {
		NewDesignReview review = review(words);
		assertFalse(review.hasErrors(), () -> review.remarks().getFirst().withPath());
		return Stacks.effective(review.design().root().orElseThrow());
	}

	private static Plan plan(EffectiveCluster cluster) {
		return (Plan) new Planner().plan(cluster, List.of());
	}

	@ParameterizedTest
	@StartsPrograms
	@CsvSource(delimiter = '|', textBlock = """
			template=haproxy health-path=/up?a=1                     | option httpchk GET /up?a=1
			template=haproxy back-ends=[2001:db8::5]:81,localhost    | server1 [2001:db8::5]:81 check
			template=haproxy proxy-ports=443                         | mode tcp
			template=haproxy proxy-ports=3306                        | mode tcp
			template=haproxy proxy-ports=80,7000                     | mode tcp
			template=haproxy proxy-ports=80,8080                     | mode http
			template=haproxy proxy-ports=7000 health-path=/          | mode http
			template=haproxy proxy-mode=tcp proxy-ports=80,443       | 192.168.10.102 check port 80
			template=nfs also=haproxy balance2=source                | bind 192.168.10.51:80
			""")
	void haproxyAcceptsItsFile(String answers, String line, @TempDir Path directory) throws IOException {
		Path unpacked = Designs.root().resolve(".build/oracles");
		String text = plan(cluster(answers)).tree("node2").orElseThrow().file("/etc/haproxy/haproxy.cfg").orElseThrow()
				.content().text();
		assertTrue(text.contains(line), text);
		// The package is only unpacked, so its account does not exist here.
		Files.writeString(directory.resolve("haproxy.cfg"), text.replaceAll("(user|group) haproxy", "$1 daemon"));
		Tool.run(directory, Map.of("LD_LIBRARY_PATH", unpacked + "/usr/lib/x86_64-linux-gnu:" + unpacked + "/usr/lib"),
				"", Tool.file(unpacked.resolve("usr/sbin/haproxy")).toString(), "-c", "-dW", "-f", "haproxy.cfg")
				.assertOk();
	}

	@Test
	void aLunAndSbdMustNotUseTheBackingDisk() {
		String design = Designs.read("examples/iscsi.cluster");
		assertFalse(Designs.codes(design).contains("wrong-block-device"));
		for (String wrong : List.of(design.replace("/dev/drbd0", "/dev/sdb1"), design.replace("minor 0", "minor 5"),
				design.replace("    disk sdb", "fence-device s agent fence_sbd { devices /dev/sdb }  disk sdb")
						.replace("method bmc", "method s { call s }  method bmc"))) {
			assertTrue(Designs.codes(wrong).contains("wrong-block-device"), wrong);
		}
	}

	@Test
	void aBindLineMustFollowItsService() {
		String design = FloatingAddressTest.spelledOut("haproxy");
		assertFalse(Designs.codes(design).contains("proxy-bind"));
		assertTrue(Designs.codes(design.replace("ip 192.168.10.50", "ip 192.168.10.51")).contains("proxy-bind"));
		assertTrue(Designs.codes(design.replace("tcp-ports 80", "tcp-ports 8080")).contains("proxy-bind"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			iscsi   | start ip 192.168.10.50    | start ip 192.168.10.60        | service-endpoint-differs
			iscsi   | 50:3260                   | 50:3261                       | service-endpoint-differs
			iscsi   | 192.168.10.50:3260        | 0.0.0.0:3260                  |
			iscsi   | action unblock            | action block                  | port-stays-blocked
			iscsi   | iqn.2026-01.com.example:c(?=lient) | c                    | iscsi-name
			haproxy | default_backend servers   | default_backend server        | proxy-backend
			haproxy | default_backend servers   | use_backend %[req.hdr(host)]  |
			haproxy | backend servers(?=\\s+bal) | listen servers                |
			haproxy | 192.168.10.50:80          | *:22                          | proxy-bind
			haproxy | 192.168.10.50:80          | :80,:81                       | proxy-bind
			haproxy | 192.168.10.50:80          | *:80                          |
			haproxy | '(?<=50:|ports )80'       | 3306                          | proxy-mode
			haproxy | 101:80                    | 101:5432                      | proxy-mode
			haproxy | (?s)mode http(.*101):80   | mode tcp$1:5432               |
			haproxy | '(?<=50:|ports )80'       | 443                           | proxy-bind
			""")
	void whatMustAgreeIsCompared(String example, String pattern, String instead, String code) {
		String design = FloatingAddressTest.spelledOut(example);
		String changed = design.replaceAll(pattern, instead);
		assertNotEquals(design, changed);
		assertEquals(Stream.ofNullable(code).toList(), Designs.codes(changed).stream().distinct()
				.filter(found -> found.matches("(proxy|iscsi|service|port)-.*")).toList());
	}

	@Test
	void onlyLinesThatMayRunSomethingAreReported() {
		String design = Designs.read("examples/haproxy.cluster");
		assertEquals(List.of(), Designs.codes(design));
		for (String instead : List.of("user haproxy\n    lua-load /tmp/x.lua", "user root", "")) {
			assertEquals(List.of("raw-run-by-root"), Designs.codes(design.replace("user haproxy", instead)));
		}
	}

	@Test
	void theRunbookLiftsSelinuxsLimitOnPorts() {
		EffectiveCluster cluster = cluster("template=haproxy stack=el9");
		String runbook = Manuals.runbook(cluster, plan(cluster), Optional.empty()).markdown();
		assertTrue(runbook.contains("haproxy -c -f /etc/haproxy/haproxy.cfg\nsetsebool -P haproxy_connect_any on"));
		assertFalse(runbook.contains("does not configure"));
	}

	private static List<CibResource> target(String answers) {
		return CibTree.graph(cluster(answers)).resource("iscsi").orElseThrow().primitives();
	}

	@ParameterizedTest
	@ValueSource(strings = { "debian12", "debian13", "el9", "el10", "ubuntu2404" })
	void targetcliHasTimeToStartAndStop(String stack) {
		EffectiveCluster cluster = cluster("template=iscsi stack=" + stack);
		String files = Golden.generate(cluster, NativeFormats.of(cluster.stack())).values().toString();
		assertEquals(List.of("60s"), Pattern.compile("<op id=\"\\S*iSCSI\\S* name=\"st.*timeout=\"(\\w+)")
				.matcher(files).results().map(match -> match.group(1)).distinct().toList());
	}

	@Test
	void thePortIsBlockedUntilTheLunIsThere() {
		List<CibResource> group = target("template=mariadb also=iscsi initiators2=IQN.1994-05.com.redhat:A,"
				+ "eui.02004567a425678d");
		assertEquals(List.of("portblock block", "IPaddr2 ", "iSCSITarget ", "iSCSILogicalUnit ", "portblock unblock"),
				group.stream().map(each -> each.agent().replace("ocf:heartbeat:", "") + " "
						+ each.parameter("action").orElse("")).toList());
		assertEquals(List.of("192.168.10.51:3260", "iqn.1994-05.com.redhat:a eui.02004567a425678d", "@SECRET(chap)@"),
				Stream.of("portals", "allowed_initiators", "incoming_password")
						.map(name -> group.get(2).parameter(name).orElseThrow()).toList());
		assertEquals("/dev/drbd1", group.get(3).parameter("path").orElseThrow());
	}

	@ParameterizedTest
	@ValueSource(strings = {"debian12", "ubuntu2404"})
	void theAddressComesLastWherePortblockIsBroken(String stack) {
		String answers = "template=iscsi stack=" + stack;
		assertEquals(List.of("iSCSITarget", "iSCSILogicalUnit", "IPaddr2"),
				target(answers).stream().map(each -> each.agent().replace("ocf:heartbeat:", "")).toList());
		assertEquals(List.of(), review(answers).design().findings().stream().map(Finding::message)
				.filter(message -> message.matches(".*(iscsi_|portblock|192\\.168\\.10\\.50).*")).toList());
		String example = Designs.read("examples/iscsi.cluster");
		assertFalse(Designs.codes(example).contains("portblock-broken"));
		assertTrue(Designs.codes(example.replace("stack el9", "stack " + stack)).contains("portblock-broken"));
	}

	@Test
	void theSerialFollowsOnlyTheTargetsName() {
		List<String> serials = Stream.of("name=a", "name=a stack=debian12 nodes=1", "name=b")
				.map(answers -> target("template=iscsi " + answers).stream()
						.flatMap(each -> each.parameter("scsi_sn").stream()).findFirst().orElseThrow()).toList();
		assertEquals(serials.get(0), serials.get(1));
		assertNotEquals(serials.get(0), serials.get(2));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			template=haproxy back-ends=http://web1       | back-ends
			template=haproxy back-ends=10.0.0.300        | back-ends
			template=haproxy back-ends=web1:70000        | back-ends
			template=haproxy back-ends=,                 | back-ends
			template=haproxy back-ends=192.168.10.50     | back-ends
			template=haproxy proxy-ports=80-90           | proxy-ports
			template=haproxy proxy-mode=http proxy-ports=443 | proxy-mode
			template=gfs2 stack=el10                     | storage
			template=haproxy health-path=/a#b            | health-path
			template=iscsi iqn=storage                   | iqn
			template=iscsi initiators=10.0.0.5           | initiators
			template=iscsi initiators= chap-user=        | initiators
			template=iscsi chap-user=a;b                 | chap-user
			template=nfs timezone=Berlin                 | timezone
			""")
	void aWrongAnswerIsReportedAtItsQuestion(String answers, String question) {
		assertEquals(List.of(question), review(answers).remarks().stream()
				.filter(remark -> remark.severity() == Severity.ERROR)
				.map(remark -> remark.question().orElseThrow().id()).toList());
	}
}
