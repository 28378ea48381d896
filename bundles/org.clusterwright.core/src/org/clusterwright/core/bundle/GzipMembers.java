package org.clusterwright.core.bundle;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

import org.apache.commons.io.output.CloseShieldOutputStream;
import org.apache.commons.io.output.ProxyOutputStream;

import com.jcraft.jzlib.Deflater;
import com.jcraft.jzlib.GZIPOutputStream;

/**
 * A gzip file of several members (RFC 1952), so that a part of it can be compressed beforehand, or not at all. It uses
 * JZlib, because the bytes of the JDK's deflater depend on the zlib that the JDK was built with.
 */
final class GzipMembers extends ProxyOutputStream {
	private static final int LEVEL = 6;
	/** To zlib, 16 more than the window's bits ask for gzip's header. */
	private static final int GZIP_WINDOW = 15 + 16;
	private static final int BUFFER = 16 * 1024;

	private final OutputStream file;

	/** The file stays open when this is closed. */
	GzipMembers(OutputStream file) throws IOException {
		super(OutputStream.nullOutputStream());
		this.file = file;
		compress();
	}

	static OutputStream compressing(OutputStream target) throws IOException {
		return new GZIPOutputStream(target, new Deflater(LEVEL, GZIP_WINDOW), BUFFER, true);
	}

	/** Compresses what follows. */
	void compress() throws IOException {
		out.close();
		out = compressing(CloseShieldOutputStream.wrap(file));
	}

	/** Writes what follows as it is. */
	void store() throws IOException {
		out.close();
		out = new BufferedOutputStream(new StoredGzipMember(file), StoredGzipMember.BLOCK);
	}

	/** Writes a finished member in place of what follows. */
	void insert(byte[] member) throws IOException {
		out.close();
		file.write(member);
		out = OutputStream.nullOutputStream();
	}
}
