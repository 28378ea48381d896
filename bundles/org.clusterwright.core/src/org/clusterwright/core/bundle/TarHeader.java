package org.clusterwright.core.bundle;

import java.nio.charset.StandardCharsets;

/**
 * The ustar header of an entry that root owns. Commons Compress would write the same bytes, but setting it up takes as
 * long as packing a bundle.
 */
final class TarHeader {

	/** The bytes of a header, and the unit that content is padded to. */
	static final int RECORD = 512;
	static final int NAME_BYTES = 100;
	static final char FILE = '0';
	static final char DIRECTORY = '5';
	/** GNU's entry whose content is the name of the next one. */
	static final char LONG_NAME = 'L';
	private static final int CHECKSUM = 148;

	private final byte[] bytes = new byte[RECORD];

	private TarHeader() {
	}

	/**
	 * @param name in UTF-8; what does not fit is cut off, at a whole character
	 * @param time in seconds since 1970
	 */
	static byte[] of(byte[] name, char type, int mode, long size, long time) {
		TarHeader header = new TarHeader();
		int length = Math.min(name.length, NAME_BYTES);
		while (length < name.length && (name[length] & 0xc0) == 0x80) {
			length--;
		}
		System.arraycopy(name, 0, header.bytes, 0, length);
		header.number(100, 8, mode);
		header.number(108, 8, 0);
		header.number(116, 8, 0);
		header.number(124, 12, size);
		header.number(136, 12, time);
		header.bytes[156] = (byte) type;
		header.text(257, type == LONG_NAME ? "ustar  " : "ustar\0" + "00");
		header.text(265, "root");
		header.text(297, "root");
		header.number(329, 8, 0);
		header.number(337, 8, 0);
		header.addChecksum();
		return header.bytes;
	}

	/** Octal and a space; in base 256, as star and GNU tar write it, if that does not fit. */
	private void number(int at, int width, long value) {
		String digits = Long.toOctalString(value);
		if (digits.length() < width) {
			text(at, "0".repeat(width - 1 - digits.length()) + digits + " ");
			return;
		}
		for (int i = 0; i < Long.BYTES; i++) {
			bytes[at + width - 1 - i] = (byte) (value >>> Byte.SIZE * i);
		}
		bytes[at] = (byte) 0x80;
	}

	private void text(int at, String text) {
		System.arraycopy(text.getBytes(StandardCharsets.US_ASCII), 0, bytes, at, text.length());
	}

	/** Of all bytes, with spaces in its own place. */
	private void addChecksum() {
		text(CHECKSUM, " ".repeat(8));
		int sum = 0;
		for (byte one : bytes) {
			sum += one & 0xff;
		}
		number(CHECKSUM, 7, sum);
		bytes[CHECKSUM + 6] = 0;
	}
}
