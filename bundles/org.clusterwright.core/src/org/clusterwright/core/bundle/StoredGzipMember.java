package org.clusterwright.core.bundle;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.CRC32;

import org.apache.commons.io.EndianUtils;

/**
 * A gzip member without compression. JZlib's checksum alone would take three times as long as the rest of an export.
 */
final class StoredGzipMember extends OutputStream {
	/** The most that a stored block holds; see RFC 1951, 3.2.4. */
	static final int BLOCK = 0xffff;
	/** ID1, ID2, deflate, and no flags, time or system. */
	private static final byte[] HEADER = { 0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff };

	private final OutputStream out;
	private final CRC32 sum = new CRC32();
	private int size;

	StoredGzipMember(OutputStream out) throws IOException {
		this.out = out;
		out.write(HEADER);
	}

	@Override
	public void write(int b) throws IOException {
		write(new byte[] { (byte) b });
	}

	@Override
	public void write(byte[] bytes, int offset, int length) throws IOException {
		sum.update(bytes, offset, length);
		// The trailer has only the lowest 32 bits of it.
		size += length;
		for (int done = 0; done < length; done += BLOCK) {
			int count = Math.min(BLOCK, length - done);
			beginBlock(false, count);
			out.write(bytes, offset + done, count);
		}
	}

	private void beginBlock(boolean isLast, int count) throws IOException {
		out.write(isLast ? 1 : 0);
		EndianUtils.writeSwappedInteger(out, ~count << Short.SIZE | count);
	}

	/** The stream below stays open. */
	@Override
	public void close() throws IOException {
		beginBlock(true, 0);
		EndianUtils.writeSwappedInteger(out, (int) sum.getValue());
		EndianUtils.writeSwappedInteger(out, size);
	}
}
