package org.clusterwright.core.bundle;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.clusterwright.core.output.write.FlushedDirectory;
import org.eclipse.core.runtime.IProgressMonitor;

/**
 * Writes a bundle as a tar archive. Plain ustar headers, and GNU's {@code ././@LongLink} for paths of more than 100 bytes: GNU tar 1.23 and busybox both know it, while
 * busybox skips the headers of pax. Names are UTF-8 as they are.
 */
public final class Tarball {
	private static final int DIRECTORY_MODE = 0755;

	private final GzipMembers gzip;
	private final TarArchiveOutputStream tar;
	private final DeflatedFiles deflated;
	private final ReadFiles read;
	private final long time;

	private Tarball(GzipMembers gzip, DeflatedFiles deflated, ReadFiles read, long time) {
		this.gzip = gzip;
		this.deflated = deflated;
		this.read = read;
		this.time = time;
		tar = new TarArchiveOutputStream(gzip, TarConstants.DEFAULT_RCDSIZE, StandardCharsets.UTF_8.name());
		tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
		tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
	}

	/**
	 * It is done sooner if other archives were written with the same {@code deflated}, and for the entries that {@code read} has made.
	 *
	 * @param time of all files, in seconds since 1970
	 */
	public static void write(OutputStream out, Bundle bundle, long time, DeflatedFiles deflated, ReadFiles read,
			IProgressMonitor monitor) throws IOException {
		Tarball tarball = new Tarball(new GzipMembers(out), deflated, read, time);
		tarball.directory(bundle.top());
		for (String directory : bundle.directories()) {
			tarball.directory(bundle.top() + "/" + directory);
		}
		for (BundleEntry entry : bundle.entries()) {
			FlushedDirectory.checkCancelled(monitor);
			tarball.file(bundle.top() + "/" + entry.path(), entry);
		}
		tarball.tar.close();
	}

	private void directory(String path) throws IOException {
		put(path + "/", TarConstants.LF_DIR, DIRECTORY_MODE, 0);
		tar.closeArchiveEntry();
	}

	private void file(String path, BundleEntry entry) throws IOException {
		put(path, TarConstants.LF_NORMAL, entry.mode(), entry.size());
		Optional<byte[]> member = deflated.of(entry);
		// Packages are compressed already, and gigabytes of images would take minutes.
		boolean isStored = entry.content() instanceof BundleEntry.Content.OnDisk;
		if (member.isPresent()) {
			gzip.insert(member.get());
		} else if (isStored) {
			gzip.store();
		}
		entry.writeTo(tar, read);
		tar.closeArchiveEntry();
		if (member.isPresent() || isStored) {
			gzip.compress();
		}
	}

	private void put(String path, byte type, int mode, long size) throws IOException {
		TarArchiveEntry header = new TarArchiveEntry(path, type);
		header.setMode(mode);
		header.setSize(size);
		header.setIds(0, 0);
		header.setNames("root", "root");
		header.setModTime(FileTime.from(time, TimeUnit.SECONDS));
		tar.putArchiveEntry(header);
	}
}
