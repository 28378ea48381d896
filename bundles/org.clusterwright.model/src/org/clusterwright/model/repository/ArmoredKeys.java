package org.clusterwright.model.repository;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** OpenPGP public keys as text, by sections 4.2 and 6 of RFC 4880. No message repeats a part of the text. */
public final class ArmoredKeys {
	private static final String BEGIN = "-----BEGIN PGP PUBLIC KEY BLOCK-----";
	private static final String END = "-----END PGP PUBLIC KEY BLOCK-----";
	private static final String PRIVATE = "this is a private key; remove it, and use the vendor's public key";
	private static final String DAMAGED = "the key is damaged or cut off; copy all of it again";
	/** The first line after the headers. A key's packet begins with one of these letters in Base64. */
	private static final Pattern FIRST_LINE = Pattern.compile("(?<=\\s)[lmx][A-Za-z0-9+/]{40}");
	private static final Pattern CHECKSUM = Pattern.compile("=[A-Za-z0-9+/]{4}$");
	private static final int SECRET_KEY = 5;
	private static final int SECRET_SUBKEY = 7;

	private ArmoredKeys() {
	}

	/**
	 * The keys as gpg exports them, without headers or text around them. The input may be indented, or have spaces for
	 * its line breaks, as in the field of a form.
	 *
	 * @throws IllegalArgumentException with a reason for the user, unless the text has whole public keys and no others
	 */
	public static String normalize(String text) {
		if (text.contains("PRIVATE KEY")) {
			throw new IllegalArgumentException(PRIVATE);
		}
		if (!text.contains(BEGIN)) {
			throw new IllegalArgumentException("this is not a public key; paste the key's text, from " + BEGIN + " on");
		}
		StringBuilder keys = new StringBuilder();
		String[] blocks = text.split(BEGIN, -1);
		for (int i = 1; i < blocks.length; i++) {
			byte[] data = decode(blocks[i]);
			checkPackets(ByteBuffer.wrap(data));
			String lines = Base64.getMimeEncoder(64, new byte[] { '\n' }).encodeToString(data);
			keys.append(BEGIN + "\n\n" + lines + "\n" + checksum(data) + "\n" + END + "\n");
		}
		return keys.toString();
	}

	private static byte[] decode(String block) {
		int end = block.indexOf(END);
		Matcher first = FIRST_LINE.matcher(block);
		if (!first.find() || end < first.start()) {
			throw new IllegalArgumentException(DAMAGED);
		}
		String body = block.substring(first.start(), end).replaceAll("[\\h\\v]", "");
		Matcher sum = CHECKSUM.matcher(body);
		boolean hasSum = sum.find();
		byte[] data;
		try {
			data = Base64.getDecoder().decode(hasSum ? body.substring(0, sum.start()) : body);
		} catch (IllegalArgumentException e) {
			throw new IllegalArgumentException(DAMAGED, e);
		}
		if (hasSum && !sum.group().equals(checksum(data))) {
			throw new IllegalArgumentException(DAMAGED);
		}
		return data;
	}

	/** The checksum is optional, and the first line may call a private key public. */
	private static void checkPackets(ByteBuffer data) {
		while (data.hasRemaining()) {
			int head = (int) number(data, 1);
			boolean isNewFormat = (head & 0x40) != 0;
			int tag = isNewFormat ? head & 0x3f : (head >> 2) & 0x0f;
			long length = isNewFormat ? newLength(data) : number(data, 1 << (head & 3));
			if (head < 0x80 || length < 0 || length > data.remaining()) {
				throw new IllegalArgumentException(DAMAGED);
			}
			if (tag == SECRET_KEY || tag == SECRET_SUBKEY) {
				throw new IllegalArgumentException(PRIVATE);
			}
			data.position(data.position() + (int) length);
		}
	}

	private static long newLength(ByteBuffer data) {
		long first = number(data, 1);
		if (first < 192) {
			return first;
		}
		return first == 255 ? number(data, 4) : ((first - 192) << 8) + number(data, 1) + 192;
	}

	private static long number(ByteBuffer data, int bytes) {
		if (data.remaining() < bytes) {
			throw new IllegalArgumentException(DAMAGED);
		}
		long number = 0;
		for (int i = 0; i < bytes; i++) {
			number = (number << 8) | (data.get() & 0xff);
		}
		return number;
	}

	/** The line with the CRC-24. */
	private static String checksum(byte[] data) {
		int crc = 0xb704ce;
		for (byte next : data) {
			crc ^= (next & 0xff) << 16;
			for (int bit = 0; bit < 8; bit++) {
				crc <<= 1;
				if ((crc & 0x1000000) != 0) {
					crc ^= 0x1864cfb;
				}
			}
		}
		byte[] sum = { (byte) (crc >> 16), (byte) (crc >> 8), (byte) crc };
		return "=" + Base64.getEncoder().encodeToString(sum);
	}
}
