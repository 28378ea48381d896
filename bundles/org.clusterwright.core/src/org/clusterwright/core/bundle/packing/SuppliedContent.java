package org.clusterwright.core.bundle.packing;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.model.secrets.SecretContent;

/**
 * What one of the user's files is, by its bytes. Its name and its mode tell nothing: Windows, a download and a checkout
 * give a key the mode of any other file.
 *
 * @param isSecret     whether it holds a private key or a password
 * @param isCredential whether it is a key, a certificate or a store of them, and not other data with one inside
 */
public record SuppliedContent(boolean isSecret, boolean isCredential) {
	/** In bytes. A larger text is read in parts, and of any other larger file only the start. */
	public static final long LARGEST_READ = 1 << 20;
	public static final SuppliedContent OTHER = new SuppliedContent(false, false);

	/** In bytes. A program, a package, an archive or an image has a zero among so many. */
	private static final int START = 64 << 10;
	/** In characters. */
	private static final int PART = 256 << 10;
	/** So many characters are read again with the next part, since a key has several lines. */
	private static final int OVERLAP = 4 << 10;
	private static final Pattern BEGIN = Pattern.compile("-----BEGIN [A-Z0-9 ]+-----\\s*");
	/** What OpenSSL and people write between the blocks. */
	private static final Pattern REMARK = Pattern.compile("(?s)(?:[\\s#].*|(?:Bag Attributes|Key Attributes|subject ?="
			+ "|issuer ?=|Certificate:|Private-Key:|Key type:).*)?");
	/** The start of a certificate in DER: two sequences, and then its version or its serial number. */
	private static final Pattern DER_CERTIFICATE = Pattern
			.compile("(?s)0\\x82..0(?:\\x82..|\\x81.)(?:\\xa0\\x03\\x02\\x01|\\x02)");

	public static SuppliedContent of(Path file) throws IOException {
		if (!Files.isRegularFile(file)) {
			return OTHER;
		}
		if (Files.size(file) > LARGEST_READ) {
			return ofLarge(file);
		}
		byte[] bytes = Files.readAllBytes(file);
		String text = SecretContent.text(bytes);
		boolean isBinaryKey = !text.contains("-----BEGIN") && text.indexOf(0) >= 0 && SecretContent.isBinaryKey(bytes);
		return new SuppliedContent(SecretContent.holdsSecret(bytes),
				isBinaryKey || DER_CERTIFICATE.matcher(text).lookingAt() || new PemLines().read(text).isAll());
	}

	private static SuppliedContent ofLarge(Path file) throws IOException {
		try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
			in.mark(START);
			byte[] bytes = in.readNBytes(START);
			in.reset();
			String start = new String(bytes, StandardCharsets.ISO_8859_1);
			// Editors on Windows write a byte order mark, and some write UTF-16.
			boolean isWide = start.startsWith("\u00ff\u00fe") || start.startsWith("\u00fe\u00ff");
			if (!isWide && start.indexOf(0) >= 0) {
				return SecretContent.beginsAsKeyStore(bytes) ? new SuppliedContent(true, true) : OTHER;
			}
			in.skipNBytes(start.startsWith("\u00ef\u00bb\u00bf") ? 3 : 0);
			return ofText(new BufferedReader(
					new InputStreamReader(in, isWide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1)));
		}
	}

	private static SuppliedContent ofText(Reader in) throws IOException {
		PemLines pem = new PemLines();
		boolean isSecret = false;
		String before = "";
		long read = 0;
		for (String part = nextPart(in); !part.isEmpty() && !(isSecret && pem.hasOther); part = nextPart(in)) {
			// The last line keeps a part of one word from passing for a bare key.
			isSecret = isSecret || SecretContent.holdsPrivateKey(before + part + "\n.")
					|| SecretContent.holdsSecret((read < LARGEST_READ ? part : linesOfPasswords(part)) + "\n.\n.");
			read += part.length();
			pem.read(part);
			String end = part.substring(Math.max(0, part.length() - OVERLAP));
			int feed = end.indexOf('\n');
			before = feed < end.length() - 1 ? end.substring(feed + 1) : end;
		}
		return new SuppliedContent(isSecret, pem.isAll());
	}

	/** To try every shape of a password on each line would take minutes for a database's dump. */
	private static String linesOfPasswords(String part) {
		return part.lines().filter(line -> line.toLowerCase(Locale.ROOT).contains("passw"))
				.collect(Collectors.joining("\n"));
	}

	/** It ends with a whole line, unless that is very long. Empty at the end of the text. */
	private static String nextPart(Reader in) throws IOException {
		char[] part = new char[2 * PART];
		int length = Math.max(0, in.read(part, 0, PART));
		while (length > 0 && length < part.length && part[length - 1] != '\n' && in.read(part, length, 1) > 0) {
			length++;
		}
		return new String(part, 0, length);
	}

	/** Tells whether a text has only blocks of PEM and remarks. */
	private static final class PemLines {
		private boolean hasBlock;
		private boolean isInBlock;
		private boolean hasOther;

		PemLines read(String text) {
			for (Iterator<String> lines = text.lines().iterator(); !hasOther && lines.hasNext();) {
				String line = lines.next();
				if (isInBlock) {
					isInBlock = !line.startsWith("-----END ");
				} else if (BEGIN.matcher(line).matches()) {
					hasBlock = true;
					isInBlock = true;
				} else {
					hasOther = !REMARK.matcher(line).matches();
				}
			}
			return this;
		}

		boolean isAll() {
			return hasBlock && !hasOther;
		}
	}
}
