package org.clusterwright.core.packing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

import org.clusterwright.model.secrets.SecretContent;

/**
 * What one of the user's files is, by its bytes. Its name and its mode tell nothing: Windows, a download and a checkout
 * give a key the mode of any other file.
 *
 * @param isSecret     whether it holds a private key or a password
 * @param isCredential whether it is a key, a certificate or a store of them, and not other data with one inside
 */
public record SuppliedContent(boolean isSecret, boolean isCredential) {
	/** In bytes. A larger file is a program, an image or data. */
	public static final long LARGEST_READ = 1 << 20;
	public static final SuppliedContent OTHER = new SuppliedContent(false, false);

	private static final Pattern BEGIN = Pattern.compile("-----BEGIN [A-Z0-9 ]+-----\\s*");
	/** What OpenSSL and people write between the blocks. */
	private static final Pattern REMARK = Pattern.compile("(?s)(?:[\\s#].*|(?:Bag Attributes|Key Attributes|subject ?="
			+ "|issuer ?=|Certificate:|Private-Key:|Key type:).*)?");
	/** The start of a certificate in DER: two sequences, and then its version or its serial number. */
	private static final Pattern DER_CERTIFICATE = Pattern
			.compile("(?s)0\\x82..0(?:\\x82..|\\x81.)(?:\\xa0\\x03\\x02\\x01|\\x02)");

	public static SuppliedContent of(Path file) throws IOException {
		if (!Files.isRegularFile(file) || Files.size(file) > LARGEST_READ) {
			return OTHER;
		}
		byte[] bytes = Files.readAllBytes(file);
		String text = new String(bytes, StandardCharsets.ISO_8859_1).replaceFirst("^\u00ef\u00bb\u00bf", "");
		boolean isSecret = SecretContent.holdsSecret(bytes);
		boolean isBinaryKey = isSecret && !text.contains("-----BEGIN") && text.indexOf(0) >= 0
				&& SecretContent.holdsPrivateKey(bytes);
		return new SuppliedContent(isSecret,
				isBinaryKey || DER_CERTIFICATE.matcher(text).lookingAt() || isOnlyPem(text));
	}

	private static boolean isOnlyPem(String text) {
		boolean hasBlock = false;
		boolean isInBlock = false;
		for (String line : text.lines().toList()) {
			if (isInBlock) {
				isInBlock = !line.startsWith("-----END ");
			} else if (BEGIN.matcher(line).matches()) {
				hasBlock = true;
				isInBlock = true;
			} else if (!REMARK.matcher(line).matches()) {
				return false;
			}
		}
		return hasBlock;
	}
}
