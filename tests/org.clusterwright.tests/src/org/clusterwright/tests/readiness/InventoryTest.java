package org.clusterwright.tests.readiness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.status.readiness.ClusterReadiness;
import org.clusterwright.status.readiness.NodeReadiness;
import org.clusterwright.status.readiness.Readiness;
import org.clusterwright.status.readiness.Readiness.Gap;
import org.clusterwright.status.readiness.ReadinessCheck;
import org.clusterwright.tests.StartsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How two machines are compared, what a node has saved for its next boot, and what it says of its own units. */
@StartsPrograms
class InventoryTest {
	private static final String APP = """
			app ocf:site:app binfile=/opt/app/tool backend=198.51.100.7:9000 => any
			  both agent app; script /opt/app/tool
			""";

	@TempDir
	Path work;

	private ClusterReadiness ask(String cases) throws IOException {
		return new NamespaceNodes(work, cases).both(new ReadinessCheck(10), script -> script);
	}

	private static void assertSays(Readiness answer, Gap gap, String... phrases) {
		for (String phrase : phrases) {
			assertTrue(answer.only(gap).remarks().stream().anyMatch(remark -> remark.words().contains(phrase)),
					phrase + " in " + answer);
		}
	}

	@Test
	void whatTheStandbyLacksIsAWarningAndRefusesNothing() throws IOException {
		NodeReadiness standby = ask(APP + """
				  active put /etc/sysctl.d/a.conf net.ipv4.ip_unprivileged_port_start=80
				  active sysctl -q net.ipv4.ip_unprivileged_port_start=80 net.ipv4.ip_nonlocal_bind=1
				  standby sysctl -q net.ipv6.conf.all.disable_ipv6=1; chmod 600 /etc/nsswitch.conf
				  active ip route add default via 192.0.2.254; hold 9
				  standby ip route add blackhole 203.0.113.0/24; ip address add 192.0.2.9/24 dev lan
				  standby ip rule add from 192.0.2.8/29 table 7
				  active nft 'add table ip n; add chain ip n pre { type nat hook prerouting priority 0; }'
				  active nft add rule ip n pre tcp dport 443 redirect to 8443
				  active put /usr/local/share/ca-certificates/shop.crt issuer
				ip IPaddr2 ip=192.0.2.9 => any
				""").on("standby");
		assertSays(standby.machine(), Gap.LACKS, "ip_unprivileged_port_start is 1024, and 80 on active",
				"ip_nonlocal_bind is 0, and 1", "disable_ipv6 is 1", "/etc/nsswitch.conf has the mode 600",
				"there is no default route", "203.0.113.0/24 is a blackhole",
				"the floating address 192.0.2.9 is on lan",
				"there is a routing rule from 192.0.2.8/29 lookup 7", "does not redirect port 443",
				"there is no /usr/local/share/ca-certificates/shop.crt");
		assertFalse(standby.of("app").orElseThrow().isNotReady());
	}

	@Test
	void anotherValueIsANote() throws IOException {
		Readiness machine = ask(APP + """
				  both put /etc/sysctl.d/a.conf net.core.somaxconn=1
				  active put /etc/sysctl.d/a.conf net/ipv4/tcp_keepalive_time=60
				  active sysctl -q net.ipv4.tcp_keepalive_time=60 net.core.somaxconn=1000
				  standby sysctl -q net.core.somaxconn=2000; ip link set lan mtu 1400; put /etc/hosts.deny 'ALL: a'
				  active ip route add 203.0.113.0/24 via 192.0.2.254
				""").on("standby").machine();
		assertEquals(Optional.of(Gap.DIFFERS), machine.worstGap(), machine.toString());
		assertSays(machine, Gap.DIFFERS, "somaxconn is 2000, and 1000", "tcp_keepalive_time is 7200, and 60",
				"the MTU on 192.0.2.0/24 is 1400", "/etc/hosts.deny", "no route to 203.0.113.0/24");
	}

	@ParameterizedTest
	@ValueSource(strings = { "deb", "rpm_of" })
	void thePackagesOfTheServicesAreCompared(String install) throws IOException {
		Readiness machine = ask("""
				app ocf:site:app a_bin=/opt/a b_bin=/opt/b c_bin=/opt/c d_bin=/opt/d => any
				  both agent app; for name in a b c d unused; do script /opt/$name; done; INSTALL same 1 /opt/d
				  active INSTALL patched 2.1.0 /opt/a; INSTALL old 2.0 /opt/b; INSTALL gone 1 /opt/c
				  active INSTALL unused 1 /opt/unused
				  standby INSTALL patched 2.1.1 /opt/a; INSTALL old 1.9 /opt/b
				""".replace("INSTALL", install)).on("standby").machine();
		assertSays(machine, Gap.LACKS, "gone is not installed, which is used on active by app", "old is 1.9");
		assertSays(machine, Gap.DIFFERS, "patched is 2.1.1");
		assertEquals(3, machine.remarks().size(), machine.toString());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			udp port 5405 of corosync is open now, but the rules saved in /etc/nftables.conf \
			| saved 'iif lan tcp dport 22 accept; udp dport 1024-9999 drop'; rule udp dport 5405 accept
			| saved 'iif lan udp dport 5405 accept; udp dport 1024-9999 drop'; rule udp dport 5405 accept
			| saved 'udp dport 5405 drop'; nft add table inet other
			of corosync is open now, but not in firewalld's permanent | firewalld ssh
			| firewalld high-availability
			ip_nonlocal_bind is 1 now, but no file sets it | sysctl -q net.ipv4.ip_nonlocal_bind=1
			| sysctl -q net.ipv4.ip_nonlocal_bind=1; put /etc/sysctl.d/a.conf 'net.ipv4.ip_nonlocal_bind = 1'
			uses the route to 198.51.100.0/24 | ip route add 198.51.100.0/24 via 192.0.2.254
			| ip route add 198.51.100.0/24 via 192.0.2.254; put /etc/network/interfaces 'up ip r a 198.51.100.0/24'
			corosync uses 192.0.2.1 on lan | ring; put /etc/network/interfaces 'address 192.0.2.11/24'
			| ring; put /etc/network/interfaces 'address 192.0.2.1/24'
			""")
	void whatRunsIsComparedWithWhatIsSaved(String words, String commands) throws IOException {
		Readiness reboot = ask(APP + """
				  active saved() { put /etc/nftables.d/a 'table inet t { chain in { type filter hook input priority 0;'
				  active put /etc/nftables.d/a "$1; }; }"; : > /etc/nftables.conf
				  active put /etc/nftables.conf 'flush ruleset' 'include "/etc/nftables.d/*"'; }
				  active ring() { sed -i 's/ring0_addr: .*/ring0_addr: 192.0.2.1/' /etc/corosync/corosync.conf; }
				  active firewalld() { put /etc/systemd/system/a.wants/firewalld.service; mkdir -p /etc/firewalld
				  active cp -a /run/oracles/usr/lib/firewalld/services /etc/firewalld
				  active put /etc/firewalld/zones/public.xml "<zone><service name='$1'/></zone>"
				  active nft 'add table inet firewalld; add chain inet firewalld a'
				  active nft add rule inet firewalld a udp dport 5405 accept; }
				""" + "  active " + commands).on("active").reboot();
		List<String> said = reboot.remarks().stream()
				.filter(remark -> List.of("firewall", "settings", "network", "folders").contains(remark.question()))
				.map(Readiness.Remark::words).toList();
		assertEquals(words == null ? 0 : 1, said.size(), said.toString());
		assertTrue(words == null || said.getFirst().contains(words.strip()), said.toString());
	}

	@Test
	void tryingTheSavedRulesLeavesTheRunningOnesAlone() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, APP + """
				  both rule udp dport 5405 accept; : > /etc/nftables.conf
				  both put /etc/nftables.conf 'flush ruleset' 'table inet t {' 'chain in {'
				  both put /etc/nftables.conf 'type filter hook input priority 0; policy drop;' '}' '}'
				""");
		NodeReadiness standby = nodes.standby(new ReadinessCheck(10),
				script -> "nft list ruleset > /run/rules\n" + script + "\nnft list ruleset | diff /run/rules -\n");
		assertTrue(standby.reboot().words().contains("saved in /etc/nftables.conf"), standby.reboot().toString());
	}

	@Test
	void aDeadUnitIsReportedAndItsNodeIsNoModel() throws IOException {
		ClusterReadiness answers = ask("""
				worker systemd:worker => any
				  both unit worker /bin/sleep
				  active dead worker; more worker Environment=WRONG=1
				well systemd:well => any
				  both unit well /bin/sleep
				""");
		assertEquals(Optional.of("worker.service is failed"), answers.on("active").resources().get("worker").death());
		assertEquals(Optional.empty(), answers.on("active").resources().get("well").death());
		assertEquals(Optional.empty(), answers.on("standby").resources().get("worker").death());
		ReadinessScriptTest.assertAnswer("unasked no running copy", answers.on("standby").of("worker").orElseThrow());
	}

	@Test
	void aUnitThatTheClusterIsStoppingIsNotDead() throws IOException {
		NamespaceNodes nodes = new NamespaceNodes(work, """
				worker systemd:worker => any
				  both unit worker /bin/sleep; dead worker inactive
				""");
		Path cib = work.resolve("cib.xml");
		Files.writeString(cib, Files.readString(cib).replace("</lrm_resource>",
				"<lrm_rsc_op operation='stop' call-id='-1' rc-code='193' op-status='-1'/></lrm_resource>"));
		assertEquals(Optional.empty(), nodes.both(new ReadinessCheck(10), script -> script).on("active").resources()
				.get("worker").death());
	}

	@Test
	void aHungSystemdIsNoAnswer() throws IOException {
		NodeReadiness standby = new NamespaceNodes(work, """
				worker systemd:worker => any
				  both unit worker /bin/sleep
				  standby rm /usr/local/bin/systemctl; script /usr/local/bin/systemctl 'exec sleep 100'
				ip IPaddr2 ip=192.0.2.9 => any
				""").standby(new ReadinessCheck(1), script -> script);
		ReadinessScriptTest.assertAnswer("silent no answer", standby.of("worker").orElseThrow());
	}

	@Test
	void eachAgentReachesItsQuestionsAsItIsPackaged() throws IOException {
		String script = ReadinessScript.standalone();
		List<String> agents = Pattern.compile("\"([\\w-]+)\": (?:need_\\w+|\\w+_agent)[,}]").matcher(script).results()
				.map(found -> found.group(1)).toList();
		assertTrue(agents.containsAll(List.of("pgsqlms", "IPv6addr", "drbd", "redis")), agents.toString());
		StringBuilder cases = new StringBuilder();
		for (String agent : agents) {
			cases.append(agent + (agent.equals("drbd") ? " ocf:linbit:" : " ") + agent + " => any\n");
		}
		// Each function is replaced by one that only says that it was called.
		Files.writeString(work.resolve("ready.sh"), script.replace("sys.exit(by_hand", """
				for table in (AGENTS, SERVER_AGENTS):
				    table.update(dict.fromkeys(table, lambda one, *_: one.note(SURE, "a", "a", Answer(BAD, "reached"))))
				sys.exit(by_hand"""));
		String said = new NamespaceNodes(work, cases.toString()).run("standby", "sh $work/ready.sh").output();
		assertEquals(List.of(),
				agents.stream().filter(agent -> !said.contains(agent + ": not ready: reached")).toList(), said);
	}
}
