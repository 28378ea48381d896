package org.clusterwright.model.secrets;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the private keys that are no text. The bytes are given as the characters of ISO 8859-1. */
final class BinaryKeys {
	/** The head of a SEQUENCE in DER. */
	private static final String SEQUENCE = "\\x30(?:[\\x00-\\x80]|\\x81.|\\x82..|\\x83...)";
	private static final Pattern START = Pattern.compile(String.join("|",
			// PKCS #1, PKCS #8, SEC 1 and DSA begin with the version 0 or 1, which no certificate or public key does.
			SEQUENCE + "\\x02\\x01[\\x00\\x01][\\x02\\x04\\x30]",
			// Encrypted PKCS #8 begins with a scheme of PKCS #5 or PKCS #12.
			SEQUENCE + SEQUENCE + "\\x06[\\x09\\x0a]\\x2a\\x86\\x48\\x86\\xf7\\x0d\\x01[\\x05\\x0c]",
			// Java's JCEKS, a Kerberos keytab, and the packet of a secret key of OpenPGP.
			"\\xce\\xce\\xce\\xce", "\\x05\\x02(?:\\x00\\x00|\\xff\\xff)",
			"(?:\\x94.|\\x95..|\\xc5[\\x00-\\xbf]|\\xc5[\\xc0-\\xdf].)[\\x03-\\x06]",
			// The keys of gpg-agent, of OpenSSH without their armor, and of SSH 1.
			"(?:Created: \\w++\\s++)?(?:Key: )?\\((?:[0-9]++:)?(?:protected-)?private-key", "openssh-key-v1\\x00",
			"SSH PRIVATE KEY FILE"), Pattern.DOTALL);
	/** The bags of PKCS #12 for keys and secrets, and what protects a key in JKS. A trust store has none of them. */
	private static final List<String> KEY_BAGS = Stream
			.of("060b2a864886f70d010c0a0101", "060b2a864886f70d010c0a0102", "060b2a864886f70d010c0a0105",
					"060a2b060104012a02110101")
			.map(id -> new String(HexFormat.of().parseHex(id), StandardCharsets.ISO_8859_1)).toList();
	private static final Pattern STORE = Pattern.compile(SEQUENCE + "\\x02\\x01\\x03|\\xfe\\xed\\xfe\\xed",
			Pattern.DOTALL);
	private static final int SHORTEST_RANDOM = 16;
	private static final int LONGEST_RANDOM = 8192;

	private BinaryKeys() {
	}

	static boolean isOne(String bytes) {
		if (isStore(bytes)) {
			return KEY_BAGS.stream().anyMatch(bytes::contains);
		}
		return START.matcher(bytes).lookingAt() || isRandom(bytes)
				|| bytes.startsWith("SQLite format 3") && bytes.contains("nssPrivate");
	}

	static boolean isStore(String bytes) {
		return STORE.matcher(bytes).lookingAt();
	}

	/** As the keys of corosync, MUNGE and LUKS are: a power of two of bytes, of which no value is frequent. */
	private static boolean isRandom(String bytes) {
		int size = bytes.length();
		if (size < SHORTEST_RANDOM || size > LONGEST_RANDOM || Integer.bitCount(size) != 1) {
			return false;
		}
		boolean isText = StandardCharsets.UTF_8.decode(StandardCharsets.ISO_8859_1.encode(bytes)).chars()
				.noneMatch(character -> character == 0xfffd);
		double expected = 256 * (1 - Math.exp(-size / 256.0));
		return !isText && bytes.chars().distinct().count() >= expected * 3 / 4;
	}
}
