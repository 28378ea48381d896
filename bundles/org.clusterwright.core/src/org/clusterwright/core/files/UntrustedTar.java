package org.clusterwright.core.files;

import java.io.IOException;
import java.io.InputStream;

import org.apache.commons.io.input.ProxyInputStream;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads a tar archive with limits on its headers. The library keeps headers of any size in memory and recurses once for each. */
public final class UntrustedTar extends TarArchiveInputStream {

	private static final int MAX_HEADER_BYTES = 1 << 20;
	private static final int MOST_HEADERS = 16;

	private final Allowance source;
	private int depth;

	public UntrustedTar(InputStream in) {
		this(new Allowance(in));
	}

	private UntrustedTar(Allowance source) {
		super(source);
		this.source = source;
	}

	@Override
	public TarArchiveEntry getNextEntry() throws IOException {
		try {
			if (++depth > MOST_HEADERS) {
				throw new IOException("the archive is damaged: an entry has too many headers");
			}
			TarArchiveEntry entry = super.getNextEntry();
			if (depth == 1 && entry != null) {
				source.left = (entry.isDirectory() ? 0 : entry.getSize()) + MAX_HEADER_BYTES;
			}
			return entry;
		} finally {
			depth--;
		}
	}

	/** Allows the content of the current entry and the headers of the next. */
	private static final class Allowance extends ProxyInputStream {
		private long left = MAX_HEADER_BYTES;

		Allowance(InputStream archive) {
			super(archive);
		}

		@Override
		protected void afterRead(int bytes) throws IOException {
			left -= Math.max(bytes, 0);
			if (left < 0) {
				throw new IOException("the archive is damaged: a header is too large");
			}
		}
	}
}
