package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row changes one thing in a sound design, and names a problem that this adds. */
class PacemakerRulesTest {
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			no-equivalent      | services | stack debian12     | $0 cman { disable-openais yes }
			no-equivalent      | services | stack debian12     | $0 quorumd { label q }
			no-equivalent      | services | recovery relocate  | recovery restart-disable
			no-equivalent      | services | start script httpd | $0 { independent-subtree 1 }
			no-equivalent      | services | plug [12]          | $0 action off
			no-equivalent      | services | stop-timeout 120s  | option self_fence 1
			no-equivalent      | services | lanplus yes        | inet4_only yes
			no-equivalent      | san      | fence_scsi         | fence_drac
			cib-impossible     | services | max-restarts 2     | depend service:1st-web
			nearest-equivalent | services | script httpd       | script custom
			nearest-equivalent | services | max-restarts 2     | $0 restart-expire-time 600s
			nearest-equivalent | san      | migrate-timeout 600s | exclusive yes
			managed-twice      | services | max-restarts 2     | start systemd apache2
			cib-impossible     | services | ocf:pacemaker:Dummy | Dummy
			cib-impossible     | services | max-restarts 2     | start drbd x { resource missing }
			second-link-unused | services | token 5s           | transport udpu
			corosync-refuses   | san      | (?s)(stack el9)(.*eno2) migration | $1 totem { transport udpu } $2 ring1
			corosync-refuses   | services | token 5s           | crypto-hash none
			corosync-refuses   | services | stack debian12     | $0 quorum two-node
			corosync-refuses   | services | highest            | "a { b"
			token-short        | services | token 5s           | token 500ms
			qdevice-host       | services | host arbiter  tie  | host b tie
			qdevice-host-unknown | services | host arbiter  tie | host other tie
			priority-delay-unused | services | stack debian12  | $0 pacemaker { priority-fencing-delay 15s }
			postgresql-version | services | pgdata /srv/db/main | $0 pgctl /usr/lib/postgresql/17/bin/pg_ctl
			unit-runs-nothing  | services | stack debian12     | $0 service mail { start systemd postfix }
			no-equivalent      | services | stack debian12     | stack debian13  raw /etc/sysctl.conf "vm.swappiness = 10"
			fence-race         | services | 'qdevice.*| delay 15s' | ''
			waits-for-all      | services | qdevice.*          | ''
			two-links-with-dlm | san      | eno2 migration     | eno2 ring1
			unsafe-property    | san      | stack el9          | $0 pacemaker { no-quorum-policy stop }
			unsafe-property    | san      | stack el9          | $0 pacemaker { stonith-enabled no }
			ipmi-cipher        | services | cipher 3           | ''
			primary-unwatched  | services | start agent marker | option promotable true $0
			data-stays-behind  | services | pgdata /srv/db/main | pgdata /srv/dbx
			fence-option-unsafe | services | cipher 3          | $0 option pcmk_reboot_action status
			fence-option-unsafe | services | cipher 3          | $0 option pcmk_host_list "a b"
			unsafe-property    | services | cipher 3           | $0 option "method" cycle
			unsafe-property    | services | max-restarts 2     | option requires nothing
			unsafe-property    | services | timeout 60s        | option on-fail ignore
			unsafe-property    | services | qdevice.*          | votequorum { wait-for-all no }
			unsafe-property    | services | stack debian12     | $0 configure cib { without order-drbd-files-clone-files }
			unsafe-property    | services | stack debian12     | $0 configure cib { clone drbd-files-clone { meta { promoted-max 2 } } }
			unsafe-property    | services | start nfsclient    | start exportfs x { directory /srv/files/x fsid 1 } start exportfs y { directory /srv/files/y fsid 1 } $0
			state-in-design    | services | stack debian12     | $0 property more: last-lrm-refresh=17
			parameter-digest   | services | stack debian12     | $0 configure status { node_state a { lrm 1 { lrm_resource r { lrm_rsc_op o { op-digest bd1de39df8f1eb812e3ecba531e04c3d } } } } }
			constraint-left-over | services | stack debian12   | $0 configure cib { location cli-prefer-db { rsc db node a.example.com score 1 } }
			corosync-refuses   | services | stack debian12     | $0 votequorum { option two_node 1 }
			agent-misused      | services | ocf:pacemaker:Dummy | ocf:heartbeat:IPadr2
			agent-misused      | services | ocf:pacemaker:Dummy | ocf:heartbeat:IPaddr2
			guest-windows      | san      | install pxe        | $0 os-variant win2k22
			unsafe-property    | san      | stack el9          | $0 configure corosync { totem { crypto_hash none } }
			timeout-short      | san      | migrate-timeout 600s | stop-timeout 1s
			timeout-short      | services | stop-timeout 120s  | stop-timeout 5s
			resource-renamed   | san      | service sql        | service dlm
			storage-service-folded | san  | start script smb   | ''
			""")
	void isReported(String code, String name, String pattern, String replacement) {
		String design = Cases.design(name);
		assertFalse(Designs.codes(design).contains(code));
		List<String> codes = Designs.codes(design.replaceAll(pattern, replacement));
		assertTrue(codes.contains(code) && !codes.contains(Code.SYNTAX.id()) && !codes.contains(Code.CHECK_FAILED.id()), codes.toString());
	}

	@Test
	void aWatchdogFencesOnlyWhereQuorumCanBeLost() {
		String design = "cluster c { stack el9  pacemaker { option stonith-watchdog-timeout 10 }  node a  node b  node c }";
		assertFalse(Designs.codes(design).contains("not-fenced"));
		assertTrue(Designs.effective(design).packages().stream().anyMatch(p -> p.name().equals("sbd")));
		assertTrue(Designs.codes(design.replace("node c", "")).contains("not-fenced"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			fence-device d agent fence_ipmilan { privlvl } | a value is missing after 'privlvl'
			alert mail                                     | 'alerts { mail
			chrony pool.example.org                        | after 'ntp'
			""")
	void guessesGetAdvice(String statement, String advice) {
		List<String> messages = Designs.LANGUAGE.validate("cluster c { stack el9 " + statement + " }").findings().stream().map(Finding::message).toList();
		assertTrue(messages.stream().anyMatch(m -> m.contains(advice)), messages.toString());
	}

	@Test
	void theTutorialHearsWhatChanges() {
		List<Finding> findings = Designs.LANGUAGE.validate(Cases.design("an-clusterA.cluster")).findings();
		assertEquals(4, findings.stream().filter(f -> f.code() == Code.AUTOSTART_IGNORED).count());
		assertEquals(List.of(), findings.stream().filter(f -> f.isError() || f.code() == Code.POST_JOIN_DELAY || f.code() == Code.SECAUTH_OFF).toList());
	}

	/** Otherwise a design that is sound on EL6 would stop at "unknown parameter". */
	@Test
	void everyWordOfEl6IsKnownOrRetired() {
		Catalog old = Stacks.named(StackName.RHCS3).catalog();
		Catalog now = Stacks.named(StackName.EL9).catalog();
		List<String> lost = new ArrayList<>();
		for (String block : old.blocks()) {
			old.named(block).stream().map(SettingSpec::key).filter(k -> now.spec(block, k).isEmpty() && now.retired(block, k).isEmpty()).forEach(k -> lost.add(block + " " + k));
		}
		for (String type : old.resourceAgents().types()) {
			now.resourceAgents().of(type).ifPresent(agent -> old.resourceAgents().of(type).orElseThrow().parameters().keySet().stream()
					.filter(k -> !agent.parameters().containsKey(k) && now.retired("resource." + type, k).isEmpty()).forEach(k -> lost.add(type + " " + k)));
		}
		assertEquals(List.of(), lost);
	}
}
