package org.clusterwright.status.logs;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.clusterwright.core.files.UntrustedTar;
import org.clusterwright.model.text.TextBytes;

/**
 * Finds the logs in files, folders and archives (tar, zip, gzip, bzip2, xz: what {@code logrotate}, {@code sosreport} and {@code crm report} make). In folders and archives a log is what
 * has time stamps at the beginnings of its first lines. Names of an archive are shown, never opened or written.
 */
public final class LogFiles implements Closeable {
	private static final int HEAD = 8192;
	private static final int MAGIC = 6;
	private static final int MAX_CIB_BYTES = 16 << 20;
	private static final int MOST_NESTED = 3;
	/** Enough for {@code xz -9}. */
	private static final int MOST_XZ_KIB = 80 * 1024;
	/** Keeps a small archive from filling the disk. */
	private static final long MAX_UNPACKED_BYTES = 8L << 30;

	/** A log and what its first lines show. */
	private record Found(String name, Instant written, long last, LogSample sample, LogFile.Content content, Optional<Path> plain) {
		LogFile file(String host, Instant latest) {
			if (!written.isAfter(latest) || !LogYears.isInDoubt(sample, written, last)) {
				return new LogFile(name, written, last, host, content, plain);
			}
			long first = LogYears.before(sample.withoutYear().getMin(), latest);
			long end = last == Stamp.wallClock(written) ? latest.toEpochMilli()
					: LogYears.before(last, Instant.ofEpochMilli(first).plus(Duration.ofDays(364)));
			return new LogFile(name, latest, end, host, content, plain);
		}
	}

	/** The CIB that a report has beside its logs. */
	public record Cib(String name, String xml) {
	}

	/** A file that {@link #keepTexts} asked for, decoded, with line feeds and without colors. */
	public record Text(String name, String text) {
	}

	private final List<Found> found = new ArrayList<>();
	private final List<Path> unpacked = new ArrayList<>();
	private final BiConsumer<String, IOException> failed;
	private final LogOwners owners = new LogOwners();
	private long unpackedBytes;
	private KeptTexts texts = new KeptTexts((name, head) -> false);
	private Optional<Cib> cib = Optional.empty();

	/** @param failed told of what in a folder or archive cannot be read, by its name; the rest goes on */
	public LogFiles(BiConsumer<String, IOException> failed) {
		this.failed = failed;
	}

	/**
	 * Keeps each wanted file below 4 MiB, log or not, up to 32 MiB in all. Call it before adding sources.
	 *
	 * @param wanted gets a file's name, with its path inside an archive, and its first 8 KiB as text
	 */
	public void keepTexts(BiPredicate<String, String> wanted) {
		texts = new KeptTexts(wanted);
	}

	/** The wanted files. A stream is among them once it has been read. */
	public List<Text> texts() {
		return texts.all();
	}

	/** A sentence, if wanted files were too large. */
	public Optional<String> textsLeftOut() {
		return texts.leftOut();
	}

	/** Adds the logs of one source. @return how many there are */
	public int add(Path source) throws IOException {
		int before = found.size();
		if (!Files.exists(source)) {
			throw new NoSuchFileException(source.toString());
		}
		if (!Files.isDirectory(source)) {
			if (!Files.isRegularFile(source)) {
				throw new IOException(source + " is neither a file nor a folder; to read a pipe, use: clusterwright logs -");
			}
			add(source, true);
			return found.size() - before;
		}
		List<Path> files = new ArrayList<>();
		// Links are not followed: those of a report lead to files of this machine.
		Files.walkFileTree(source, new SimpleFileVisitor<>() {
			@Override
			public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
				if (attributes.isRegularFile()) {
					files.add(file);
				}
				return FileVisitResult.CONTINUE;
			}

			@Override
			public FileVisitResult visitFileFailed(Path file, IOException failure) {
				failed.accept(file.toString(), failure);
				return FileVisitResult.CONTINUE;
			}
		});
		Collections.sort(files);
		for (Path file : files) {
			try {
				add(file, false);
			} catch (IOException e) {
				failed.accept(file.toString(), e);
			}
		}
		return found.size() - before;
	}

	/** Adds a stream that can be read once, as standard input. */
	public void add(String name, InputStream once) {
		Instant now = Instant.now();
		LogFile.Content content = () -> UntidyLog.ofStream(new BufferedInputStream(texts.copying(name, unpack(once))),
				head -> texts.wants(name, head));
		found.add(new Found(name, now, Stamp.wallClock(now), LogSample.of(new byte[0], now), content, Optional.empty()));
	}

	/** All logs; one that does not say whose it is gets the node of its folder, or the host of the nearest logs. */
	public List<LogFile> files() {
		LogYears years = new LogYears();
		for (Found log : found) {
			owners.addLog(log.name(), log.sample().hosts());
			years.add(log.sample(), log.written(), log.last());
		}
		Instant latest = years.latest();
		return found.stream().map(log -> log.file(owners.of(log.name()), latest)).toList();
	}

	private void add(Path file, boolean named) throws IOException {
		Instant written = Files.getLastModifiedTime(file).toInstant();
		try (BufferedInputStream text = unpack(Files.newInputStream(file))) {
			boolean whole = named && Files.size(file) < UntidyLog.POST && !isPacked(file);
			byte[] head = whole ? head(text, UntidyLog.POST) : head(text);
			owners.addFile(file.toString(), head);
			boolean kept = !isTar(head) && !isZip(head) && texts.offer(file.toString(), head, text);
			boolean asLog = named && (!kept || UntidyLog.hasLogLines(head));
			if (isTar(head)) {
				addArchive(file.toString(), text);
			} else if (isZip(head)) {
				addZip(file);
			} else if (isCib(file.toString(), head, named)) {
				addCib(file.toString(), text);
			} else if (!named && isSummary(file.toString())) {
				return;
			} else if (UntidyLog.isOne(head, asLog)) {
				LogFile.Content tidied = () -> new UntidyLog(unpack(Files.newInputStream(file)), head, asLog);
				byte[] first = new UntidyLog(new ByteArrayInputStream(head), head, asLog).readAllBytes();
				LogSample sample = LogSample.of(first, written);
				long last = sample.isLog() && (whole || head.length < HEAD)
						? Math.max(sample.withYear().getMax(), sample.withoutYear().getMax()) : Stamp.wallClock(written);
				found.add(new Found(file.toString(), written, last, sample, tidied, Optional.empty()));
			} else if (head.length == 0 || isLog(head)) {
				found.add(new Found(file.toString(), written, last(file, written), LogSample.of(head, written), () -> unpack(Files.newInputStream(file)), isPacked(file) ? Optional.empty() : Optional.of(file)));
			} else if (named && !kept) {
				throw new IOException(file + " is not a log: none of its first lines begins with a timestamp");
			}
		}
	}

	/** Logs of an archive are merged, and so must be read at the same time: they are unpacked beside each other. */
	private void addArchive(String archive, InputStream text) throws IOException {
		int before = found.size();
		TarArchiveInputStream entries = new UntrustedTar(text);
		for (TarArchiveEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
			checkSize(Math.max(unpackedBytes, entries.getBytesRead() + entry.getSize()), archive);
			if (!entry.isFile()) {
				continue;
			}
			String name = archive + "/" + entry.getName();
			try {
				addEntry(name, entry.getLastModifiedTime().toInstant(), unpack(entries));
			} catch (IOException e) {
				failed.accept(name, e);
			}
		}
		found.subList(before, found.size()).sort(Comparator.comparing(Found::name));
	}

	private void addZip(Path archive) throws IOException {
		int before = found.size();
		try (ZipFile zip = ZipFile.builder().setPath(archive).get()) {
			for (ZipArchiveEntry entry : Collections.list(zip.getEntriesInPhysicalOrder())) {
				if (entry.isDirectory() || entry.isUnixSymlink()) {
					continue;
				}
				checkSize(unpackedBytes, archive.toString());
				String name = archive + "/" + entry.getName().replace('\\', '/');
				if (entry.getGeneralPurposeBit().usesEncryption() || entry.getMethod() != ZipArchiveEntry.STORED && entry.getMethod() != ZipArchiveEntry.DEFLATED) {
					failed.accept(name, new IOException(name + " is encrypted or compressed in an unusual way; unpack the archive and open the folder"));
					continue;
				}
				try (InputStream content = zip.getInputStream(entry)) {
					addEntry(name, Instant.ofEpochMilli(entry.getTime()), unpack(content));
				} catch (IOException e) {
					failed.accept(name, e);
				}
			}
		} catch (IllegalArgumentException e) {
			throw new IOException(archive + " is a damaged zip archive; copy it again", e);
		}
		found.subList(before, found.size()).sort(Comparator.comparing(Found::name));
	}

	private static boolean isZip(byte[] head) {
		return head.length > 3 && head[0] == 'P' && head[1] == 'K' && head[2] < 8 && head[3] == head[2] + 1;
	}

	private void addEntry(String name, Instant written, BufferedInputStream saved) throws IOException {
		owners.addFile(name, head(saved));
		texts.offer(name, head(saved), saved);
		if (isCib(name, head(saved), false)) {
			addCib(name, saved);
			return;
		}
		BufferedInputStream content = UntidyLog.isOne(head(saved), false) ? new BufferedInputStream(new UntidyLog(saved, head(saved), false)) : saved;
		byte[] head = head(content);
		if (!isLog(head) || isSummary(name)) {
			return;
		}
		Path copy = Files.createTempFile("clusterwright-log", "");
		copy.toFile().deleteOnExit();
		unpacked.add(copy);
		// Written in place, so that the temporary file stays private.
		try (OutputStream out = Files.newOutputStream(copy)) {
			byte[] block = new byte[HEAD];
			for (int length = content.read(block); length >= 0; length = content.read(block)) {
				unpackedBytes += length;
				checkSize(unpackedBytes, name);
				out.write(block, 0, length);
			}
		} finally {
			// What could be read of a damaged log is kept.
			found.add(new Found(name, written, last(copy, written), LogSample.of(head, written), () -> Files.newInputStream(copy), Optional.of(copy)));
		}
	}

	/** A crm report's summary quotes lines of the nodes' files, without saying whose they are. */
	private static boolean isSummary(String name) {
		return name.endsWith("/analysis.txt");
	}

	private static boolean isCib(String name, byte[] head, boolean named) {
		return (named || name.endsWith("/cib.xml")) && TextBytes.of(head).lenient().matches("(?s)\\s*(?:<\\?xml[^>]*>\\s*)?<cib[\\s>].*");
	}

	private void addCib(String name, InputStream xml) throws IOException {
		if (cib.isEmpty()) {
			cib = Optional.of(new Cib(name, TextBytes.of(xml.readNBytes(MAX_CIB_BYTES)).lenient()));
		}
	}

	/** The first one among the sources. */
	public Optional<Cib> cib() {
		return cib;
	}

	private static void checkSize(long bytes, String name) throws IOException {
		if (bytes > MAX_UNPACKED_BYTES) {
			throw new IOException(name + ": more than " + (MAX_UNPACKED_BYTES >> 30) + " GiB to unpack; extract the logs you need and open those");
		}
	}

	private static byte[] head(BufferedInputStream text) throws IOException {
		return head(text, HEAD);
	}

	private static byte[] head(BufferedInputStream text, int length) throws IOException {
		text.mark(length);
		byte[] head = text.readNBytes(length);
		text.reset();
		return head;
	}

	/** The time of the last line; of a packed log, whose end is not to be had at once, when it was written. */
	private static long last(Path file, Instant written) throws IOException {
		try (SeekableByteChannel channel = Files.newByteChannel(file)) {
			channel.position(Math.max(channel.size() - HEAD, 0));
			LogReader reader = new LogReader(new LogFile("", written, 0, "", () -> Channels.newInputStream(channel)), new Stamp.Zone(), new Words());
			boolean stamped = false;
			while (reader.next()) {
				stamped |= reader.hasStamp();
			}
			return stamped ? reader.time() : Stamp.wallClock(written);
		}
	}

	private static boolean isTar(byte[] head) {
		return head.length > 262 && new String(head, 257, 5, StandardCharsets.ISO_8859_1).equals("ustar");
	}

	public static boolean isLog(byte[] head) {
		return LogSample.of(head, Instant.EPOCH).isLog();
	}

	private static boolean isPacked(Path file) throws IOException {
		try (InputStream in = Files.newInputStream(file)) {
			byte[] head = in.readNBytes(JournalEntries.HEAD);
			return isPacked(head) || JournalText.isJournal(head) || JournalEntries.isOne(head);
		}
	}

	private static boolean isPacked(byte[] magic) {
		return magic.length >= 3 && (isGzip(magic) || isBzip2(magic) || isXz(magic));
	}

	private static boolean isGzip(byte[] magic) {
		return magic[0] == 0x1F && magic[1] == (byte) 0x8B;
	}

	private static boolean isBzip2(byte[] magic) {
		return magic[0] == 'B' && magic[1] == 'Z' && magic[2] == 'h';
	}

	private static boolean isXz(byte[] magic) {
		return magic[0] == (byte) 0xFD && magic[1] == '7' && magic[2] == 'z';
	}

	private static BufferedInputStream unpack(InputStream packed) throws IOException {
		return unpack(packed, 0);
	}

	private static BufferedInputStream unpack(InputStream packed, int depth) throws IOException {
		BufferedInputStream in = new BufferedInputStream(packed, 1 << 16);
		in.mark(MAGIC);
		byte[] magic = in.readNBytes(MAGIC);
		in.reset();
		// Only what has come so far, since the rest of a pipe may take hours.
		in.mark(JournalEntries.HEAD);
		byte[] head = new byte[JournalEntries.HEAD];
		boolean hasEntries = in.read(head) > 0 && JournalEntries.isOne(head);
		in.reset();
		if (hasEntries) {
			return new BufferedInputStream(new JournalText(new JournalEntries(in)), 1 << 16);
		}
		if (JournalText.isJournal(magic)) {
			return new BufferedInputStream(new JournalText(in), 1 << 16);
		}
		if (depth == MOST_NESTED || !isPacked(magic)) {
			return in;
		}
		if (isGzip(magic)) {
			return unpack(new GZIPInputStream(in, 1 << 16), depth + 1);
		}
		if (isBzip2(magic)) {
			return unpack(new BZip2CompressorInputStream(in, true), depth + 1);
		}
		return unpack(XZCompressorInputStream.builder().setInputStream(in).setDecompressConcatenated(true).setMemoryLimitKiB(MOST_XZ_KIB).get(), depth + 1);
	}

	@Override
	public void close() throws IOException {
		for (Path copy : unpacked) {
			Files.deleteIfExists(copy);
		}
	}
}
