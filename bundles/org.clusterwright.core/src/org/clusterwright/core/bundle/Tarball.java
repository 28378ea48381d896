package org.clusterwright.core.bundle;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.clusterwright.core.output.write.FlushedDirectory;
import org.eclipse.core.runtime.IProgressMonitor;

/**
 * Writes a bundle as a tar archive. Plain ustar headers, and GNU's {@code ././@LongLink} for paths of more than 100 bytes: GNU tar 1.23 and busybox both know it, while
 * busybox skips the headers of pax. Names are UTF-8 as they are.
 */
public final class Tarball {
	private static final int DIRECTORY_MODE = 0755;
	private static final String LONG_NAME = "././@LongLink";

	private final GzipStream gzip;
	private final DeflatedFiles deflated;
	private final ReadFiles read;
	private final long time;

	private Tarball(GzipStream gzip, DeflatedFiles deflated, ReadFiles read, long time) {
		this.gzip = gzip;
		this.deflated = deflated;
		this.read = read;
		this.time = time;
	}

	/** @param time of all files, in seconds since 1970 */
	public static void write(OutputStream out, Bundle bundle, long time, IProgressMonitor monitor) throws IOException {
		write(out, bundle, time, new DeflatedFiles(), monitor);
	}

	/** The same bytes, sooner if other archives were written with the same {@code deflated}. */
	public static void write(OutputStream out, Bundle bundle, long time, DeflatedFiles deflated, IProgressMonitor monitor) throws IOException {
		write(out, bundle, time, deflated, new ReadFiles(), monitor);
	}

	/** Sooner still for the entries that {@code read} has made. */
	public static void write(OutputStream out, Bundle bundle, long time, DeflatedFiles deflated, ReadFiles read,
			IProgressMonitor monitor) throws IOException {
		GzipStream gzip = new GzipStream(out);
		Tarball tarball = new Tarball(gzip, deflated, read, time);
		tarball.directory(bundle.top());
		for (String directory : bundle.directories()) {
			tarball.directory(bundle.top() + "/" + directory);
		}
		for (BundleEntry entry : bundle.entries()) {
			FlushedDirectory.checkCancelled(monitor);
			tarball.file(bundle.top() + "/" + entry.path(), entry);
		}
		gzip.write(new byte[2 * TarHeader.RECORD]);
		gzip.finish();
	}

	private void directory(String path) throws IOException {
		put(path + "/", TarHeader.DIRECTORY, DIRECTORY_MODE, 0);
	}

	private void file(String path, BundleEntry entry) throws IOException {
		put(path, TarHeader.FILE, entry.mode(), entry.size());
		Optional<byte[]> blocks = deflated.of(entry);
		if (blocks.isPresent()) {
			gzip.insert(blocks.get(), entry.size());
		}
		// Packages are compressed already, and gigabytes of images would take minutes.
		entry.writeTo(entry.content() instanceof BundleEntry.Content.OnDisk ? gzip.stored() : gzip, read);
		pad(entry.size());
	}

	private void put(String path, char type, int mode, long size) throws IOException {
		byte[] name = path.getBytes(StandardCharsets.UTF_8);
		if (name.length >= TarHeader.NAME_BYTES) {
			byte[] link = LONG_NAME.getBytes(StandardCharsets.UTF_8);
			gzip.write(TarHeader.of(link, TarHeader.LONG_NAME, 0644, name.length + 1L, time));
			gzip.write(Arrays.copyOf(name, name.length + 1));
			pad(name.length + 1L);
		}
		gzip.write(TarHeader.of(name, type, mode, size, time));
	}

	private void pad(long written) throws IOException {
		gzip.write(new byte[Math.floorMod(-written, TarHeader.RECORD)]);
	}
}
