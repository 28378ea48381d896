package org.clusterwright.remote;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.clusterwright.remote.local.LocalFiles;

import com.jcraft.jsch.ChannelSftp;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.SftpATTRS;
import com.jcraft.jsch.SftpException;
import com.jcraft.jsch.SftpProgressMonitor;

/**
 * The files of a host, over SFTP; for one thread at a time, which {@link #close} frees from any other. A file appears under its name only when it is there as a whole. Links to folders are not followed.
 */
public final class SshFiles implements Closeable {
	private static final int PERMISSIONS = 0777;
	/** New files keep the mode of their source, less the usual umask. */
	private static final int NEW_PERMISSIONS = 0755;
	/** Of files that are not there as a whole yet. */
	private static final String PART = ".part";

	/** @param folder also for a link to one */
	public record Entry(String name, boolean folder, boolean link, long size, Instant changed) {
	}

	/** Told on the copying thread. */
	public interface Progress {
		/** @param name of the file that is being copied; it may be the host's */
		void copied(String name, long bytes, long total);

		/** Whether to write over the file that is there at a path. */
		boolean replaces(String path, Entry there, Entry by);

		boolean isCancelled();
	}

	private final SshHost host;
	private final ChannelSftp channel;

	SshFiles(SshHost host, ChannelSftp channel) throws JSchException {
		this.host = host;
		this.channel = channel;
		channel.connect((int) host.timeout().toMillis());
	}

	private interface Step<T> {
		T run() throws SftpException, IOException;
	}

	private <T> T attempt(String what, Step<T> step) throws IOException {
		try {
			return step.run();
		} catch (SftpException e) {
			throw new IOException(what + " on " + host.name() + ": " + switch (e.id) {
				case ChannelSftp.SSH_FX_NO_SUCH_FILE -> "there is no such file";
				case ChannelSftp.SSH_FX_PERMISSION_DENIED -> "permission denied";
				default -> channel.isConnected() ? e.getMessage() : "the connection was lost";
			}, e);
		}
	}

	/** Where a login begins. */
	public String home() throws IOException {
		return attempt("home", channel::getHome);
	}

	/** What is in a folder, folders first. */
	public List<Entry> list(String folder) throws IOException {
		return attempt(folder, () -> {
			List<Entry> entries = new ArrayList<>();
			for (ChannelSftp.LsEntry found : channel.ls(exact(folder))) {
				String name = found.getFilename();
				// A host that names something outside the folder is up to no good.
				if (!name.equals(".") && !name.equals("..") && name.indexOf('/') < 0 && name.indexOf('\0') < 0 && !name.isEmpty()) {
					SftpATTRS is = found.getAttrs();
					entries.add(new Entry(name, is.isDir() || is.isLink() && leadsToFolder(folder + "/" + name), is.isLink(), is.getSize(), Instant.ofEpochSecond(is.getMTime())));
				}
			}
			entries.sort(Comparator.comparing(Entry::folder).reversed().thenComparing(Entry::name));
			return entries;
		});
	}

	private boolean leadsToFolder(String link) {
		try {
			return channel.stat(exact(link)).isDir();
		} catch (SftpException e) {
			// To nowhere.
			return false;
		}
	}

	/** Paths are patterns to JSch. */
	private static String exact(String path) {
		return path.replaceAll("[\\\\*?]", "\\\\$0");
	}

	private static String name(String path) {
		return path.substring(path.lastIndexOf('/') + 1);
	}

	/** Copies a file, or a folder with all in it, into a folder of this machine. */
	public void download(String path, Path into, Progress progress) throws IOException {
		SftpATTRS is = attempt(path, () -> channel.stat(exact(path)));
		String name = name(path);
		requireStorable(into, List.of(name));
		Path target = into.resolve(name).normalize();
		if (name.isEmpty() || !into.normalize().equals(target.getParent())) {
			throw new IOException(path + " cannot be used as a file name here");
		}
		if (is.isDir()) {
			List<Entry> entries = list(path);
			requireStorable(into, entries.stream().map(entry -> name + "/" + entry.name()).toList());
			Files.createDirectories(target);
			for (Entry entry : entries) {
				if (!entry.folder() || !entry.link()) {
					download(path + "/" + entry.name(), target, progress);
				}
			}
		} else if (is.isReg() && (!Files.exists(target) || progress.replaces(target.toString(), entry(target), entry(name, is)))) {
			Path part = LocalFiles.of(into).createPrivateBeside(target);
			try (OutputStream out = Files.newOutputStream(part)) {
				attempt(path, () -> {
					channel.get(exact(path), out, new Copying(name, is.getSize(), progress));
					return null;
				});
				failWhenCancelled(progress);
				out.close();
				LocalFiles.of(into).rename(part, target);
			} finally {
				Files.deleteIfExists(part);
			}
		}
	}

	private static void requireStorable(Path into, List<String> names) throws IOException {
		Optional<String> problem = LocalFiles.of(into).whyNotStorable(names);
		if (problem.isPresent()) {
			throw new IOException(problem.get() + "; pack it with tar on the node, and copy the archive");
		}
	}

	/** Copies a file, or a folder with all in it, into a folder of the host. A replaced file keeps its owner, its mode and the symbolic links to it. */
	public void upload(Path file, String into, Progress progress) throws IOException {
		String path = (into.endsWith("/") ? into : into + "/") + file.getFileName();
		SftpATTRS there = existing(path);
		if (Files.isDirectory(file)) {
			if (there == null) {
				attempt(path, () -> {
					channel.mkdir(path);
					channel.chmod(permissions(file) | 0700, exact(path));
					return null;
				});
			}
			try (DirectoryStream<Path> inside = Files.newDirectoryStream(file)) {
				for (Path each : inside) {
					if (!Files.isSymbolicLink(each) || !Files.isDirectory(each)) {
						upload(each, path, progress);
					}
				}
			}
		} else if (there == null || progress.replaces(path, entry(name(path), there), entry(file))) {
			put(file, there == null ? path : attempt(path, () -> channel.realpath(path)), there, progress);
		}
	}

	/** @param replaced null for a new file */
	private void put(Path file, String path, SftpATTRS replaced, Progress progress) throws IOException {
		String part = path + "." + Long.toHexString(System.nanoTime()) + PART;
		try (InputStream in = Files.newInputStream(file)) {
			attempt(path, () -> {
				// Private before the first byte arrives: it may be a key.
				channel.put(InputStream.nullInputStream(), exact(part));
				channel.chmod(0600, exact(part));
				channel.put(in, exact(part), new Copying(file.getFileName().toString(), Files.size(file), progress));
				failWhenCancelled(progress);
				if (replaced != null) {
					keepOwner(replaced, part);
				}
				channel.chmod(replaced == null ? permissions(file) : replaced.getPermissions() & PERMISSIONS, exact(part));
				channel.rename(exact(part), exact(path));
				return null;
			});
		} catch (IOException e) {
			remove(part);
			throw e;
		}
	}

	private void keepOwner(SftpATTRS replaced, String part) throws SftpException {
		try {
			channel.chgrp(replaced.getGId(), exact(part));
			channel.chown(replaced.getUId(), exact(part));
		} catch (SftpException e) {
			// Only root may give files away.
			if (e.id != ChannelSftp.SSH_FX_PERMISSION_DENIED) {
				throw e;
			}
		}
	}

	private static Entry entry(String name, SftpATTRS is) {
		return new Entry(name, is.isDir(), is.isLink(), is.getSize(), Instant.ofEpochSecond(is.getMTime()));
	}

	private static Entry entry(Path file) throws IOException {
		return new Entry(file.getFileName().toString(), Files.isDirectory(file), Files.isSymbolicLink(file), Files.size(file), Files.getLastModifiedTime(file).toInstant());
	}

	private SftpATTRS existing(String path) {
		try {
			return channel.stat(exact(path));
		} catch (SftpException e) {
			return null;
		}
	}

	private static int permissions(Path file) throws IOException {
		return LocalFiles.of(file).facts(file.toRealPath()).mode() & NEW_PERMISSIONS;
	}

	private void remove(String part) {
		try {
			channel.rm(exact(part));
		} catch (SftpException e) {
			// The connection is gone, or it was never there.
		}
	}

	private static void failWhenCancelled(Progress progress) throws IOException {
		if (progress.isCancelled()) {
			throw new IOException("cancelled");
		}
	}

	private static final class Copying implements SftpProgressMonitor {
		private final String name;
		private final long total;
		private final Progress progress;
		private long copied;

		Copying(String name, long total, Progress progress) {
			this.name = name;
			this.total = total;
			this.progress = progress;
		}

		@Override
		public void init(int operation, String from, String to, long size) {
			progress.copied(name, 0, total);
		}

		@Override
		public boolean count(long more) {
			copied += more;
			progress.copied(name, copied, total);
			return !progress.isCancelled();
		}

		@Override
		public void end() {
			// The caller knows.
		}
	}

	@Override
	public void close() {
		channel.disconnect();
	}
}
