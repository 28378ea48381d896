package org.clusterwright.remote;

import java.io.IOException;
import java.io.InputStream;

/** A stream that only has to read blocks. */
public abstract class BlockInput extends InputStream {
	@Override
	public final int read() throws IOException {
		byte[] one = new byte[1];
		return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
	}

	@Override
	public abstract int read(byte[] data, int from, int length) throws IOException;
}
