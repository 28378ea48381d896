package org.clusterwright.tests.core;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import javax.crypto.spec.SecretKeySpec;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.SecretContent;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Growth;
import org.junit.jupiter.api.Test;

/** What counts as a key or a password in a file, whatever its name. Every secret here has Zq in it. */
class SecretContentTest {
	private static final String BODY = "MIIEvZqIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAg";
	private static final List<String> KEYS = List.of(armored("PRIVATE KEY", ""), armored("OPENSSH PRIVATE KEY", ""),
			armored("RSA PRIVATE KEY", "Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n"),
			armored("PGP PRIVATE KEY BLOCK", "\n"), armored("OpenVPN Static key V1", ""),
			armored("EC PRIVATE KEY", "").replace("\n", "\r\n"), armored("PRIVATE KEY", "").replace("\n", "\n# "),
			"{\"pem\": \"" + armored("PRIVATE KEY", "").replace("\n", "\\n") + "\"}",
			"---- BEGIN SSH2 ENCRYPTED PRIVATE KEY ----\nComment: \"mine\"\n" + BODY + "\n---- END SSH2",
			"PuTTY-User-Key-File-3: ssh-rsa\nPrivate-Lines: 2\n" + BODY + "\nZq==\nPrivate-MAC: 00\n",
			"[Interface]\nPrivateKey = " + BODY + "=\n", BODY + "=\n", "AGE-SECRET-KEY-1QQPQ9Z",
			"key \"ddns\" {\n\talgorithm hmac-sha256;\n\tsecret \"" + BODY + "=\";\n};\n",
			"Private-key-format: v1.3\nKey: " + BODY + "=\n", "{\"kty\":\"EC\",\"d\":\"" + BODY + "\"}",
			"client-key-data: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQpZq\n");
	private static final List<String> PASSWORDS = List.of("[mail.example.org]:587 relay:Zqword",
			"mail.example.org me@example.org:Zqword", "db1:5432:*:shop:Zqword", "*:*:*:postgres:Zq word",
			"ann:$apr1$Zqsalt00$abcdefghijk", "ann:$2y$05$Zqabcdefghijk", "ann:{SHA}ZqabcdefghijklmnopqrstuvwxY=",
			"backup:Zqword77\nother:Zqword88", "\"shop\" \"Zqword\"", "Zq8wordalone\n",
			"listen stats\n    stats auth admin:Zqword", "requirepass Zqword", "user shop on >Zqone >Zqtwo ~* +@all",
			"[client]\npassword = Zqword", "export DB_PASSWORD='Zqword'", "API_TOKEN=Zqword", "SECRET_KEY=Zqword",
			"DATABASE_URL=postgres://shop:Zqword@db/shop", "machine example.org login ann password Zqword",
			"primary_conninfo = 'host=db password=Zqword'", "{\"password\": \"Zqword\"}", "bindpw Zqword",
			"  incominguser ann Zqword", "createUser ann SHA Zqone AES Zqtwo", "rocommunity Zqword",
			"proxy_set_header Authorization \"Basic ZqWFubjp3b3Jk\";", "options=\"-uroot -pZqword\"",
			"CREATE USER a@'%' IDENTIFIED BY 'Zqword';", "alter user a identified with ed25519\n  by \"Zqword\";",
			"GRANT ALL ON *.* TO a IDENTIFIED VIA ed25519 USING PASSWORD('Zqword');", "SET PASSWORD FOR a = 'Zqword';",
			"CREATE ROLE a LOGIN ENCRYPTED PASSWORD 'Zqword';",
			"echo 'app:Zqword' | sudo chpasswd", "chpasswd <<< app:Zqword", "sqlplus -s app/Zqword@db @job.sql",
			"$db = new PDO('mysql:host=db', 'app', 'Zqword');", "mysqli_connect($host, \"app\", \"Zqword\", 'shop');",
			"https://hooks.slack.com/services/T000/B000/Zqword1234",
			"auth_pass Zqword", "#DBPassword=Zqword77", "define('DB_PASSWORD', 'Zqword');", "db:\n  password: Zqword");
	private static final List<String> HARMLESS = List.of("", armored("CERTIFICATE", ""), armored("PUBLIC KEY", ""),
			armored("PGP PUBLIC KEY BLOCK", "\n"), "ssh-ed25519 " + BODY + " ann@desk", "mail.example.org\n",
			"grep -e '-----BEGIN PRIVATE KEY-----' \"$1\"", "password_encryption = scram-sha-256", "PASS_MAX_DAYS 99",
			"# requirepass foobared", "requirepass @SECRET(redis)@", "DBPassword=\"@SECRET(db)@\"", "passwd: files sss",
			"[mail.example.org]:587 relay:@SECRET(relay)@", "db1:5432:*:shop:@SECRET(db)@", "stats auth a:@SECRET(b)@",
			"ssl_certificate_key site.key;", "ssl_key = /etc/ssl/a.key", "proxy_cache_key $host$uri;",
			"CREATE USER a IDENTIFIED BY '@SECRET(a)@';", "CREATE USER a IDENTIFIED VIA unix_socket;",
			"echo \"app:$NEW\" | chpasswd", "sqlplus / as sysdba @/opt/job.sql", "new PDO($dsn, $user, $word);",
			"sqlplus / as sysdba > $LOG/out.log", "rman target / log=logs/backup.log", "expdp parfile=$DIR/exp.par",
			"proxy_pass http://backend;", "fastcgi_pass php;", "proxy_pass $upstream;", "PasswordAuthentication no",
			"example.org smtp:mail.example.org", "fd00:10:1:2:3::1 node1", "52:54:00:aa:bb:cc", "allow fd00::/64;",
			"unix password sync = yes", "passwd program = /usr/bin/passwd %u", "smtp_sasl_password_maps = hash:/etc/a",
			"host all all 10.0.0.0/24 password", "password=$1", "PASSWORD=$(cat /etc/a)", "key_buffer_size = 16M",
			"password = read_password()", "token: 3000", "password required pam_unix.so", "postmaster: root",
			"case $ex$translate_it in", "PS1='\\[a\\]:\\[b\\]@\\h'", "CIPHERS='DEFAULT:!RC4:@STRENGTH'",
			"Password for the monitoring user.", "pass  # nothing to do", "kpasswd 464/tcp", "private_key = $dir/a",
			"# The password is asked for at the start.", "server a 10.0.0.1:80 check", "echo \"Password: \"");

	private static String armored(String kind, String head) {
		return "-----BEGIN " + kind + "-----\n" + head + BODY + "\nZq==\n-----END " + kind + "-----\n";
	}

	private static List<String> having(List<String> texts, boolean isKey, boolean isSecret) {
		return texts.stream().filter(text -> SecretContent.holdsPrivateKey(text.getBytes(UTF_8)) == isKey
				&& SecretContent.holdsSecret(text.getBytes(UTF_8)) == isSecret).toList();
	}

	private static void assertAll(List<String> texts, boolean isKey, boolean isSecret) {
		List<String> right = having(texts, isKey, isSecret);
		assertEquals(List.of(), texts.stream().filter(text -> !right.contains(text)).toList());
	}

	@Test
	void keysInTextAreKeys() {
		assertAll(KEYS, true, true);
		assertTrue(SecretContent.holdsPrivateKey(KEYS.getFirst().getBytes(UTF_16)));
	}

	@Test
	void passwordsAreSecretsButNoKeys() {
		assertAll(PASSWORDS, false, true);
	}

	@Test
	void whatOnlySpeaksOfThemIsNeither() {
		assertAll(HARMLESS, false, false);
	}

	@Test
	void theSettingsOfCommonProgramsAreToldApart() {
		List<String> wrong = new ArrayList<>();
		for (String line : Designs.read("testdata/secrets/settings.txt").lines().toList()) {
			String file = "a = b\n" + line + "\nc = d\n";
			if (!line.startsWith("#") && (SecretContent.holdsSecret(file) != line.contains("Zq")
					|| PasswordFinder.masked("", file).contains("Zq"))) {
				wrong.add(line);
			}
		}
		assertEquals(List.of(), wrong);
		assertTrue(SecretContent.holdsSecret("password = correct horse battery staple\n"));
		assertTrue(SecretContent.holdsSecret("password: \"super-secret-password\"\n"));
		assertTrue(SecretContent.holdsSecret("<key>password</key>\n<string>Zqword1</string>\n"));
		assertTrue(SecretContent.holdsSecret("requirepass \"change-this-password\"\n"));
		for (String name : List.of("DB_PASSWORD_RO", "NONCE_KEY", "SECRET_SALT")) {
			assertFalse(PasswordFinder.masked("", "define('" + name + "', 'Zqword');").contains("Zq"), name);
		}
		assertFalse(SecretContent.holdsSecret("#!/bin/sh\nread -r word\nPASSWORD=$word\n"));
	}

	@Test
	void aMaskLeavesTheSyntaxAroundAPassword() {
		assertEquals("password = '\u2026'\ndefine( 'DB_PASSWORD', '\u2026' );\npassword = \"@SECRET(a)@\"",
				PasswordFinder.masked("", "password = 'a'\ndefine( 'DB_PASSWORD', 'b' );\npassword = \"@SECRET(a)@\""));
	}

	@Test
	void whatIsRecognizedIsAlsoMasked() {
		for (List<String> texts : List.of(KEYS, PASSWORDS)) {
			assertEquals(List.of(), texts.stream()
					.map(text -> PasswordFinder.replaced(text, PasswordFinder.inFile("", text), _ -> "*"))
					.filter(masked -> masked.contains("Zq")).toList());
		}
	}

	@Test
	void binaryKeysAreKeysAndTheirPublicHalvesAreNot() throws Exception {
		for (String algorithm : List.of("EC", "Ed25519")) {
			KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
			assertTrue(SecretContent.holdsPrivateKey(pair.getPrivate().getEncoded()), algorithm);
			assertFalse(SecretContent.holdsSecret(pair.getPublic().getEncoded()), algorithm);
		}
		assertTrue(SecretContent.holdsPrivateKey(store("PKCS12", true)));
		assertTrue(SecretContent.holdsPrivateKey(store("JCEKS", true)));
		assertFalse(SecretContent.holdsSecret(store("PKCS12", false)));
		assertFalse(SecretContent.holdsSecret(store("JKS", false)));
		assertTrue(SecretContent.holdsPrivateKey(HexFormat.of().parseHex("0502000000470002")), "a keytab");
		byte[] authkey = new byte[256];
		new Random(1).nextBytes(authkey);
		assertTrue(SecretContent.holdsPrivateKey(authkey));
	}

	private static byte[] store(String type, boolean hasKey) throws Exception {
		char[] password = "changeit".toCharArray();
		KeyStore store = KeyStore.getInstance(type);
		store.load(null, password);
		if (hasKey) {
			store.setKeyEntry("key", new SecretKeySpec(new byte[16], "AES"), password, null);
		}
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		store.store(out, password);
		return out.toByteArray();
	}

	@Test
	void timeGrowsLinearly() {
		for (String piece : List.of("a", " ", "\n", "a:", "a.b ", "password=no ", "password = yes\n", "\"d\":\"",
				"-----BEGIN PRIVATE KEY-----#", "user a ", "password: |", "<pass>", "$1$", "'pass' => '", "pass, ",
				"pass(((")) {
			assertTrue(Growth.isLinear(piece, 32_000, text -> SecretContent.holdsSecret(text.getBytes(UTF_8))), piece);
		}
	}
}
