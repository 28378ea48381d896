package org.clusterwright.model.repository;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
	private static final int PUBLIC_KEY = 6;
	private static final int SECRET_SUBKEY = 7;
	/** Signatures, markers, trust, user IDs, subkeys, attributes and padding. Other packets might hold further keys. */
	private static final Set<Integer> PARTS_OF_A_KEY = Set.of(2, 10, 12, 13, 14, 17, 21);

	private record Packet(int tag, ByteBuffer body) {
	}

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
			packets(data);
			String lines = Base64.getMimeEncoder(64, new byte[] { '\n' }).encodeToString(data);
			keys.append(BEGIN + "\n\n" + lines + "\n" + checksum(data) + "\n" + END + "\n");
		}
		return keys.toString();
	}

	/**
	 * The fingerprint of each primary key as gpg prints it, and an empty one for what cannot be read. There is at least
	 * one element.
	 *
	 * @param keys from {@link #normalize}
	 */
	public static List<Optional<String>> fingerprints(String keys) {
		List<Optional<String>> found = new ArrayList<>();
		String[] blocks = keys.split(BEGIN, -1);
		for (int i = 1; i < blocks.length; i++) {
			for (Packet packet : packets(decode(blocks[i]))) {
				if (!PARTS_OF_A_KEY.contains(packet.tag())) {
					found.add(packet.tag() == PUBLIC_KEY ? fingerprint(packet.body()) : Optional.empty());
				}
			}
		}
		return found.isEmpty() ? List.of(Optional.empty()) : found.stream().distinct().toList();
	}

	/** Keys of version 4 and 6. The digest covers a header with the length, and the packet's body. */
	private static Optional<String> fingerprint(ByteBuffer key) {
		int length = key.remaining();
		int version = length == 0 ? 0 : key.get(0);
		if (version == 4 && length <= 0xffff) {
			return Optional.of(digest("SHA-1", ByteBuffer.allocate(3).put((byte) 0x99).putShort((short) length), key));
		}
		if (version == 6) {
			return Optional.of(digest("SHA-256", ByteBuffer.allocate(5).put((byte) 0x9b).putInt(length), key));
		}
		return Optional.empty();
	}

	private static String digest(String algorithm, ByteBuffer header, ByteBuffer body) {
		try {
			MessageDigest digest = MessageDigest.getInstance(algorithm);
			digest.update(header.array());
			digest.update(body);
			return HexFormat.of().withUpperCase().formatHex(digest.digest());
		} catch (NoSuchAlgorithmException e) {
			throw new IllegalStateException("every Java has " + algorithm, e);
		}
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
	private static List<Packet> packets(byte[] bytes) {
		ByteBuffer data = ByteBuffer.wrap(bytes);
		List<Packet> packets = new ArrayList<>();
		while (data.hasRemaining()) {
			int head = (int) number(data, 1);
			boolean isNewFormat = (head & 0x40) != 0;
			int tag = isNewFormat ? head & 0x3f : (head >> 2) & 0x0f;
			long length = isNewFormat ? newLength(data) : oldLength(data, head & 3);
			if (head < 0x80 || length < 0 || length > data.remaining()) {
				throw new IllegalArgumentException(DAMAGED);
			}
			if (tag == SECRET_KEY || tag == SECRET_SUBKEY) {
				throw new IllegalArgumentException(PRIVATE);
			}
			packets.add(new Packet(tag, data.slice(data.position(), (int) length)));
			data.position(data.position() + (int) length);
		}
		return packets;
	}

	/** Negative for an indeterminate length, which no part of a key has. */
	private static long oldLength(ByteBuffer data, int type) {
		return type == 3 ? -1 : number(data, 1 << type);
	}

	/** Negative for a partial length, which no part of a key has. */
	private static long newLength(ByteBuffer data) {
		long first = number(data, 1);
		if (first < 192) {
			return first;
		}
		if (first < 224) {
			return ((first - 192) << 8) + number(data, 1) + 192;
		}
		return first == 255 ? number(data, 4) : -1;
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
