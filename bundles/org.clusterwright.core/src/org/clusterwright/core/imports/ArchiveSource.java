package org.clusterwright.core.imports;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import org.apache.commons.compress.MemoryLimitException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.clusterwright.core.files.UntrustedTar;

/** Reads a tar archive, compressed or not, or a zip archive, without unpacking it. */
final class ArchiveSource {
	/** Enough for {@code xz -9}. */
	private static final int DECOMPRESSOR_KIB = 80 << 10;
	/** Logs and core dumps have to be decompressed just to skip them. */
	private static final long MAX_UNPACKED_BYTES = 4L << 30;

	private ArchiveSource() {
	}

	static boolean isArchive(byte[] content) {
		String start = new String(content, 0, Math.min(content.length, 512), StandardCharsets.ISO_8859_1);
		return ZipSource.isZip(content) || start.startsWith("\u001f\u008b") || start.startsWith("BZh") || start.startsWith("\u00fd7zXZ") || start.startsWith("ustar", 257);
	}

	/** A damaged archive yields the files before the damage, and a note. */
	static void read(Path archive, String prefix, SourceTree tree) throws IOException {
		try (InputStream in = Files.newInputStream(archive)) {
			if (ZipSource.isZip(in.readNBytes(4))) {
				ZipSource.read(archive, prefix, tree);
				return;
			}
		}
		try (InputStream in = new BufferedInputStream(Files.newInputStream(archive)); TarArchiveInputStream tar = new UntrustedTar(decompressed(in))) {
			entries(tar, prefix, tree);
		} catch (SourceTree.Aborted e) {
			throw e;
		} catch (MemoryLimitException e) {
			tree.skip(prefix, "decompressing it takes too much memory; unpack the archive and import the folder");
		} catch (IOException | IllegalArgumentException e) {
			tree.skip(prefix, "truncated, damaged or not a tar archive; files may be missing");
		}
	}

	private static void entries(TarArchiveInputStream tar, String prefix, SourceTree tree) throws IOException {
		Map<String, byte[]> contents = new HashMap<>();
		for (TarArchiveEntry member = tar.getNextEntry(); member != null; member = tar.getNextEntry()) {
			String entry = prefix + "/" + member.getName().replaceFirst("^(?:\\.?/)++", "");
			if (tar.getBytesRead() + member.getSize() > MAX_UNPACKED_BYTES) {
				tree.skip(prefix, "only the first " + (MAX_UNPACKED_BYTES >> 30) + " GiB were read; unpack the archive and import the folder");
				return;
			}
			boolean wanted = tree.wants(entry) && !member.isDirectory();
			if (wanted && member.isLink() && contents.containsKey(member.getLinkName())) {
				tree.add(entry, tree.read(new ByteArrayInputStream(contents.get(member.getLinkName()))));
			} else if (member.isLink() || member.isSymbolicLink()) {
				// A sosreport has shortcuts to its own files at the top, and a crm report keeps the files that all nodes share there.
				if (wanted && !member.getLinkName().startsWith("sos_commands/") && !member.getLinkName().equals(".." + entry.substring(entry.lastIndexOf('/')))) {
					tree.skip(entry, "a link to " + member.getLinkName() + ", which was not followed");
				}
			} else if (wanted || entry.contains("/sysconfig/networking/")) {
				// system-config-network keeps hard links there, and tar stores the content under whichever name comes first.
				contents.put(member.getName(), tree.read(tar));
				if (wanted) {
					tree.add(entry, contents.get(member.getName()));
				}
			}
		}
	}

	/** The content of a CIB that is only compressed, as Pacemaker keeps its scheduler's inputs. */
	static Optional<byte[]> compressedCib(Path file, SourceTree tree) {
		try (InputStream packed = new BufferedInputStream(Files.newInputStream(file));
				InputStream in = new BufferedInputStream(decompressed(packed))) {
			in.mark(512);
			byte[] start = in.readNBytes(512);
			in.reset();
			return !isArchive(start) && LargeCib.isCib(start) ? Optional.of(tree.read(in)) : Optional.empty();
		} catch (IOException | IllegalArgumentException e) {
			// Reading it as an archive says what is wrong.
			return Optional.empty();
		}
	}

	static InputStream decompressed(InputStream in) throws IOException {
		in.mark(16);
		boolean compressed = isArchive(in.readNBytes(16));
		in.reset();
		return compressed ? new CompressorStreamFactory(true, DECOMPRESSOR_KIB).createCompressorInputStream(in) : in;
	}
}
