package org.clusterwright.core.bundle;

import com.jcraft.jzlib.Deflater;
import com.jcraft.jzlib.JZlib;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.CRC32;

/**
 * Writes one gzip member (RFC 1952) whose bytes depend on the content alone: no name, no time, and the deflater of JZlib, since that of the JDK is whatever zlib the
 * JDK was built with, and those compress differently.
 */
final class GzipStream extends FilterOutputStream {
	/** ID1, ID2, deflate, no flags, no time, no extra flags, Unix. */
	private static final byte[] HEAD = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, 3};
	private static final int LEVEL = 6;
	private static final int BUFFER = 64 * 1024;

	private final CRC32 sum = new CRC32();
	private final Deflater deflater = new Deflater(LEVEL, true);
	private final byte[] buffer = new byte[BUFFER];
	private long size;
	/** How many of the next bytes are already written, by {@link #insert}. */
	private long inserted;
	private boolean finished;

	GzipStream(OutputStream out) throws IOException {
		super(out);
		out.write(HEAD);
	}

	/** Compresses bytes by themselves, for {@link #insert}. */
	static byte[] blocks(byte[] bytes) {
		ByteArrayOutputStream blocks = new ByteArrayOutputStream();
		try {
			GzipStream gzip = new GzipStream(blocks);
			blocks.reset();
			gzip.deflate(bytes, 0, bytes.length, JZlib.Z_FULL_FLUSH);
		} catch (IOException e) {
			throw new UncheckedIOException("writing to memory failed", e);
		}
		return blocks.toByteArray();
	}

	/** Writes {@link #blocks} in place of the next {@code length} bytes, which must still be written for the checksum. */
	void insert(byte[] blocks, long length) throws IOException {
		// A full flush ends on a byte, and nothing after it refers to what came before.
		deflate(buffer, 0, 0, JZlib.Z_FULL_FLUSH);
		out.write(blocks);
		inserted = length;
	}

	/** A stream for bytes that are not worth compressing. It must be done with before anything else is written. */
	OutputStream stored() throws IOException {
		deflate(buffer, 0, 0, JZlib.Z_FULL_FLUSH);
		return new OutputStream() {
			@Override
			public void write(int b) throws IOException {
				write(new byte[] {(byte) b}, 0, 1);
			}

			@Override
			public void write(byte[] bytes, int offset, int length) throws IOException {
				sum.update(bytes, offset, length);
				size += length;
				// RFC 1951 3.2.4: a block has at most 65,535 bytes, after its length and the complement of that.
				for (int done = 0; done < length; done += 0xffff) {
					int count = Math.min(0xffff, length - done);
					out.write(new byte[] {0, (byte) count, (byte) (count >> 8), (byte) ~count, (byte) (~count >> 8)});
					out.write(bytes, offset + done, count);
				}
			}
		};
	}

	@Override
	public void write(int b) throws IOException {
		write(new byte[] {(byte) b}, 0, 1);
	}

	@Override
	public void write(byte[] bytes, int offset, int length) throws IOException {
		if (length > 0) {
			sum.update(bytes, offset, length);
			size += length;
			int skipped = (int) Math.min(inserted, length);
			inserted -= skipped;
			if (skipped < length) {
				deflate(bytes, offset + skipped, length - skipped, JZlib.Z_NO_FLUSH);
			}
		}
	}

	private void deflate(byte[] bytes, int offset, int length, int flush) throws IOException {
		deflater.setInput(bytes, offset, length, false);
		do {
			deflater.setOutput(buffer);
			int result = deflater.deflate(flush);
			// A buffer error only says that there was nothing left to do.
			if (result != JZlib.Z_OK && result != JZlib.Z_STREAM_END && result != JZlib.Z_BUF_ERROR) {
				throw new IOException("compressing failed: " + deflater.getMessage());
			}
			out.write(buffer, 0, deflater.getNextOutIndex());
		} while (deflater.getAvailOut() == 0);
	}

	/** Ends the member, and leaves the stream below open. */
	void finish() throws IOException {
		if (!finished) {
			finished = true;
			deflate(buffer, 0, 0, JZlib.Z_FINISH);
			writeLittleEndian(sum.getValue());
			writeLittleEndian(size);
		}
	}

	private void writeLittleEndian(long value) throws IOException {
		for (int shift = 0; shift < 32; shift += 8) {
			out.write((int) (value >>> shift) & 0xff);
		}
	}

	@Override
	public void close() throws IOException {
		finish();
		out.close();
	}
}
