package org.clusterwright.tests.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A design from somebody else cannot make root run or write anything unannounced. */
class HostileDesignTest {
	private static final String DESIGN = """
			cluster c version 1 {
			    stack %s
			    network n 10.1.0.0/24 on nic lan0 cluster
			    fence-device pdu agent fence_apc { ip 10.1.0.9  username apc  password secret pdu }
			    node a id 1 { method m { call pdu plug 1 } }
			    node b id 2 { method m { call pdu plug 2 } }
			    %s
			}
			""";

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			bad-value       | el9      | totem { keyfile "/etc/corosync/k'$(id)'" }
			bad-value       | el9      | totem { keyfile /etc/nologin }
			bad-value       | rhcs3    | totem { secauth on  keyfile "/etc/cluster/k;id" }
			fence-value     | el9      | fence-device f agent fence_apc { option "x$(id)" 1 }
			fence-value     | el9      | fence-device f agent fence_apc { option x "3\\nEND\\nid" }
			fence-value     | el9      | fence-device f agent fence_mine { x "3\\nEND\\nid" }
			run-by-root     | el9      | configure cib { alerts { alert al { path "/tmp/x" } } }
			run-by-root     | el9      | configure cib { resources { primitive p { agent ocf:heartbeat:anything  params { binfile /tmp/x } } } }
			run-by-root     | el9      | lvm { option dmeventd/thin_command "/bin/touch /tmp/x" }
			run-by-root     | el9      | lvm { option global/fsadm_executable "/tmp/x" }
			config-invalid  | el9      | configure cib { resources { primitive p { agent "ocf:../../../../tmp:x" } } }
			config-invalid  | el9      | configure cib { resources { primitive p { agent ocf:heartbeat:Dummy  params { "-f" /tmp/x } } } }
			config-invalid  | el9      | configure corosync { logging { logfile /etc/cron.d/x } }
			raw-run-by-root | debian12 | raw /etc/network/interfaces "source /tmp/x"
			raw-not-rules   | debian12 | raw /etc/nftables.conf "}\\n}\\nflush ruleset\\ntable inet x { chain y {"
			raw-not-rules   | debian12 | raw /etc/nftables.conf "include \\"/tmp/x\\""
			raw-not-xml     | el9      | raw /etc/firewalld/zones/cluster.xml "</zone><zone target='ACCEPT'>"
			""")
	void isReported(String code, String stack, String statement) {
		assertFalse(Designs.codes(DESIGN.formatted(stack, "")).contains(code));
		List<String> codes = Designs.codes(DESIGN.formatted(stack, statement));
		assertTrue(codes.contains(code) && !codes.contains("syntax"), codes.toString());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			totem { keyfile /srv/keys/cluster.key }
			raw /etc/network/interfaces "source /etc/network/interfaces.d/*"
			raw /etc/nftables.conf "tcp dport { 80, 443 } accept comment \\"} include\\""
			network w 10.2.0.0/24 on nic wlan0 { option wpa-psk secret wlan }
			""")
	void isOrdinary(String statement) {
		List<String> codes = Designs.codes(DESIGN.formatted("debian12", statement));
		assertEquals(List.of(), codes.stream().filter(c -> c.matches("syntax|bad-value|unsafe-option|raw-.*")).toList());
	}

	@Test
	void passwordsAreRecognized() {
		assertFalse(Passwords.masked("iface w inet dhcp\n\twpa-psk S3cret\n").contains("S3cret"));
		assertFalse(NativePasswords.masked("totem {\n    key: S3cret\n}\n").contains("S3cret"));
		assertFalse(NativePasswords.masked("\twpa-psk S3cret\n\tup curl -s -u a:S3cret h\n").contains("S3cret"));
		assertTrue(Secrets.isPassword("api_token") && Secrets.isPassword("apikey"));
		assertFalse(Secrets.isPassword("token") || Secrets.isPassword("token_retransmit"));
	}
}
