package org.clusterwright.tests.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.failure.Fence;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.model.failure.Prediction;
import org.clusterwright.model.failure.Verdict;
import org.clusterwright.model.failure.WhatIf;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters with the values of the clouds' guides, and one mistake at a time. */
class CloudTest {
	private static final Map<String, String> RESOURCES = Map.of("aws", """
			primitive f fence_aws { params pcmk_host_map="a:i-0aaaaaaaaaaaaaaa1;b:i-0aaaaaaaaaaaaaaa2" region=eu-west-1
			    pcmk_delay_max=30 power_timeout=240 }
			group g {
			    primitive mover aws-vpc-move-ip { params ip=192.168.0.50 routing_table=rtb-1 interface=eth0
			        op defaults }
			    primitive vip IPaddr2 { params ip=192.168.0.50 nic=eth0 cidr_netmask=32  op defaults }
			""", "azure", """
			primitive f fence_azure_arm { params pcmk_host_map="a:vm1;b:vm2" msi=true pcmk_delay_max=15 }
			group g {
			    primitive probe azure-lb { params port=62500  op defaults } /**/
			    primitive vip IPaddr2 { params ip=10.0.1.50  op defaults }
			""", "google", """
			primitive fa fence_gce { params port=a zone=z pcmk_delay_max=30 }
			primitive fb fence_gce { params port=b zone=z }
			location fa avoids a
			location fb avoids b
			group g {
			    primitive probe service:haproxy { op monitor interval=10s }
			    primitive vip IPaddr2 { params ip=10.0.1.50 nic=eth0 cidr_netmask=32  op defaults }
			""");

	private static String design(String cloud) {
		return """
				cluster c {
				    stack debian12
				    manages resources, corosync
				    totem { token 30s }
				    network lan 10.0.1.0/24 on nic eth0 cluster
				    node a id 1 { nic eth0 mac 02:00:00:00:00:01 }
				    node b id 2 { nic eth0 mac 02:00:00:00:00:02 }
				    property stonith-timeout=900
				    %s primitive web systemd:nginx { op monitor interval=30s } }
				}
				""".formatted(RESOURCES.get(cloud));
	}

	private static List<String> warnings(String text) {
		return Designs.LANGUAGE.validate(text).findings().stream().filter(f -> f.severity() != Severity.INFO)
				.map(finding -> finding.code().id() + " " + finding.message()).toList();
	}

	private static Prediction predict(String text, String part) {
		EffectiveCluster cluster = Designs.effective(text);
		return WhatIf.of(cluster).failure(List.of(Parts.of(cluster).named(part).orElseThrow()));
	}

	@ParameterizedTest
	@ValueSource(strings = { "aws", "azure", "google" })
	void aGuidesClusterIsFineAndFencesOnlyWithANetwork(String cloud) {
		assertEquals(List.of(), warnings(design(cloud)));
		for (String node : List.of("a", "b")) {
			Prediction cut = predict(design(cloud), node + "/lan");
			assertEquals(Verdict.FAILOVER, cut.verdict(), cut.summary());
			assertEquals(List.of(node), cut.fences().stream().flatMap(fence -> fence.hit().stream())
					.map(hit -> hit.name().value()).toList());
			assertTrue(cut.mayTakeLonger());
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			aws    | pcmk_delay_max=30      |                              | stonith-race
			aws    | pcmk_host_map="[^"]*"  |                              | cloud-instance
			aws    | aaaa2                  | aaaa1                        | fence-target-twice
			aws    | region=                | regoin=                      | name-misspelled
			google | token 30s              |                              | cloud-token
			azure  | property stonith.*     |                              | cloud-fence-timeout
			aws    | power_timeout=240      | power_timeout=1200           | cloud-fence-timeout .*power_timeout
			aws    | primitive mover[^}]*}  |                              | cloud-address .*Add aws
			aws    | 0.50 routing           | 0.51 routing                 | cloud-address .*0.51 instead
			aws    | 192.168.0              | 10.0.1                       | agent-misused .*outside
			aws    | routing_table=rtb-1    |                              | agent-misused .*routing_table
			aws    | i-0a*1                 | shop1                        | cloud-instance
			aws    | token 30s              | token 30s  transport udp     | totem-frail .*multicast
			google | port=b                 | port=bb                      | fence-host-unknown .*fb.*did you mean b
			google | port=b                 | port=a                       | fence-other-node
			google | (?s)avoids a(.*)avoids b | avoids b$1avoids a         | fence-other-node
			azure  | /[*][*]/ | primitive p azure-lb { params port=62500 } | agent-misused .*port of 'probe'
			azure  | msi=true               |                              | agent-misused .*msi or username
			azure  | msi=true               | username=app                 | agent-misused .*tenantId
			azure  | /[*][*]/               | } group h {                  | cloud-address .*another node
			azure  | /[*][*]/\\s+.*         | } group h {                  | agent-misused .*tied to no service
			""")
	void aMistakeIsNamed(String cloud, String pattern, String replacement, String expected) {
		List<String> found = warnings(design(cloud).replaceAll(pattern, Objects.toString(replacement, "")));
		assertTrue(found.stream().anyMatch(message -> message.matches(expected + ".*")), found::toString);
	}

	@Test
	void anAddressThatTheCloudIsNotToldOfDoesNotJustFailOver() {
		String text = design("azure").replaceAll("primitive probe.*", "")
				.replace("group g", "location g prefers a  group g");
		assertEquals(Verdict.UNKNOWN, predict(text, "a").verdict());
		assertEquals(Verdict.FAILOVER, predict(text, "b").verdict());
	}

	@Test
	void aBannedDeviceCostsNoTime() {
		String text = design("google");
		assertEquals(predict(text.replaceAll(".* fa .*", ""), "b").fences().getFirst().atMillis(),
				predict(text, "b").fences().getFirst().atMillis());
	}

	private static String threeAtGoogle() {
		return design("google").replace("property", """
				node c id 3 { nic eth0 mac 02:00:00:00:00:03 }
				property""").replace("group g", """
				primitive fc fence_gce { params port=c zone=z }
				location fc avoids c
				group g""");
	}

	/** Pacemaker 2.1.5 picked any of such devices, whatever their order, and reported success. */
	@ParameterizedTest
	@ValueSource(strings = { "a", "b", "c" })
	void fixedPlugsOfThreeNodesNeedHostLists(String node) {
		String text = threeAtGoogle();
		assertEquals(1, warnings(text).stream().filter(message -> message
				.matches("fence-plug-fixed .*'f" + node + "'.*pcmk_host_list=" + node)).count());
		assertEquals(Fence.Result.WRONG_NODE, predict(text, node).fences().getFirst().result());

		String listed = text.replaceAll("port=(.)", "$0 pcmk_host_list=$1");
		assertEquals(List.of(), warnings(listed));
		assertEquals(Fence.Result.FENCED, predict(listed, node).fences().getFirst().result());
	}

	@Test
	void aMistypedPlugIsBlamedOnItsOwnDevice() {
		assertEquals(List.of("fence-other-node This call fences 'b' instead of 'c': b belongs to b"),
				warnings(threeAtGoogle().replace("port=c", "port=b")).stream()
						.filter(message -> message.startsWith("fence-other-node") || message.contains("'fc'"))
						.toList());
	}
}
