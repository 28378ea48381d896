package org.clusterwright.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

/** A design with a password or a private key in each place that can hold one. Every one of them has Zq7 in it. */
public final class PlantedSecrets {
	public static final String MARK = "Zq7";
	private static final String FILES = """
			    // The old password was Zq7comment.
			    primitive share ocf:heartbeat:Filesystem {
			        params device="//nas/share" directory="/mnt/share" fstype=cifs options="user=a,password=Zq7mount"
			    }
			    raw /etc/nginx/site.pem at file '''
			%s'''
			    raw /etc/shop/tls at file owner root:shop mode 0640 '''
			%s'''
			    raw /etc/postfix/sasl_passwd at file '''[mail.example.org]:587 mailer:Zq7relay'''
			    raw /etc/shop/pgpass at file owner shop "db:5432:*:shop:Zq7pgpass\\n"
			    raw /etc/shop/env at file '''
			DATABASE_URL=postgres://shop:Zq7url@db/shop
			API_TOKEN=Zq7token
			'''
			    raw /etc/haproxy/haproxy.cfg at file '''
			listen stats
			    stats auth admin:Zq7stats
			'''
			    raw /etc/chrony.conf at file mode 0600 '''
			# password=Zq7comment2
			include /etc/chrony.d/*.conf
			'''
			    raw /etc/network/interfaces '''
			# uplink: https://admin:Zq7added@192.0.2.1/
			'''
			""".formatted(key("Zq7one"), key("Zq7two"));

	private PlantedSecrets() {
	}

	/** A private key in PEM whose lines begin with this word. */
	public static String key(String word) {
		return "-----BEGIN PRIVATE KEY-----\n" + word + "IBADANBgkqhkiG9w0BAQEFAASCBKcw\n" + word
				+ "==\n-----END PRIVATE KEY-----\n";
	}

	/** The recorded file server, with all of them. */
	public static String design() {
		String text = Designs.read("testdata/machines/recorded/survey/files.cluster");
		text = edited(text, "password secret bmc", "password Zq7fence");
		text = edited(text, "port 7789", "port 7789  net { cram-hmac-alg sha256  shared-secret Zq7drbd }");
		text = edited(text, "start drbd files {",
				"check-command \"curl -fsu probe:Zq7check http://192.168.10.50/\"\n        start drbd files {");
		text = edited(text, "bmc 10.20.0.111",
				"bmc 10.20.0.111\n        raw /etc/shop/users at file mode 0600 '''ann:$apr1$Zq7salt0$abcdefgh'''");
		return edited(text, "    silence {", FILES + "    silence {");
	}

	private static String edited(String text, String passage, String replacement) {
		assertTrue(text.contains(passage), passage);
		return text.replace(passage, replacement);
	}

	/** Fails with the lines that have one. */
	public static void assertNoneIn(String what, String text) {
		assertEquals(List.of(), text.lines().filter(line -> line.contains(MARK)).map(line -> line
				.substring(Math.max(0, line.indexOf(MARK) - 100), Math.min(line.length(), line.indexOf(MARK) + 40)))
				.toList(), what);
	}
}
