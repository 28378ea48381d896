package org.clusterwright.tests.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.clusterwright.status.readers.NodeMask;
import org.clusterwright.status.readiness.FailureCause;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

/** Saved evidence of real failovers gives the cause that the node gave, or says what it lacks. */
class SameCauseTest {
	private static final String RECORDED = "testdata/readiness/recorded/";

	private static String live(String round, String resource) {
		return FailureCause.of(NodeReadiness.read(Designs.read(RECORDED + round + "/readiness.txt"), new NodeMask()),
				resource).orElseThrow();
	}

	private static JsonObject saved(String round, String resource) {
		String folder = Designs.root().resolve(RECORDED + round) + "/";
		return CommandLine.run("logs", "--events", "--json", folder + "status.txt", folder + "shop1.log",
				folder + "shop2.log").out().lines().map(line -> JsonParser.parseString(line).getAsJsonObject())
				.filter(object -> object.has("verdict")
						&& object.toString().contains("\"" + resource + " could not start on shop2"))
				.findFirst().orElseThrow();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			machine  | proxy_ip | Invalid interface name [eth2]
			machine  | postgres | /srv/pg/data is not writable by postgres
			machine  | my_fs    | /var/volumes/my
			machine  | nginx    | /var/log/nginx
			settings | apache   | /var/log/shopweb/access.log
			settings | haproxy  | /etc/haproxy/old.cfg
			settings | postgres | This account is currently not available
			settings | redis    | Bad directive or wrong number of arguments
			settings | nginx    | key values mismatch
			""")
	void bothNameTheFault(String round, String resource, String words) {
		assertTrue(live(round, resource).contains(words), live(round, resource));
		String cause = saved(round, resource).get("cause").getAsString();
		assertTrue(cause.contains(words), cause);
	}

	@Test
	void aProgramThatIsNotNamedLikeItsUnitNeedsTheJournal() {
		assertTrue(live("settings", "orders").contains("Illegal option"));
		String verdict = saved("settings", "orders").toString();
		assertTrue(verdict.contains("do not say which lines are its own"), verdict);
		assertTrue(verdict.contains("journalctl -u orders.service"), verdict);
	}

	@Test
	void whatANodeLacksFollowsItsLogAndNeverStandsAlone() {
		String lacking = Designs.read(RECORDED + "settings/readiness.txt").replace(
				"not-ready\tprogram\t/opt/orders/serve has Windows line ends",
				"lacks\tenvironment\torders.service's environment has no PORT, unlike on shop1");
		String cause = FailureCause.of(NodeReadiness.read(lacking, new NodeMask()), "orders").orElseThrow();
		assertTrue(cause.startsWith("Its log says: "), cause);
		assertTrue(cause.endsWith(". A possible cause: orders.service's environment has no PORT, unlike on shop1"),
				cause);
		String withoutLog = lacking.replaceAll("readiness\tlog\torders\t.*\n", "");
		assertTrue(FailureCause.of(NodeReadiness.read(withoutLog, new NodeMask()), "orders").isEmpty());
	}

	@Test
	void anotherAgentsErrorIsNoEvidence() {
		assertFalse(saved("settings", "apache").toString().contains("pgsql"));
	}

	@Test
	void theValueOfAMisspelledPasswordSettingIsHidden() {
		assertFalse((live("settings", "redis") + saved("settings", "redis")).contains("Tr0ub4dorRedis"));
	}
}
