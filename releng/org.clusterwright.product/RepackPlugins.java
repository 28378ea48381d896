import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Rewrites the product's plug-ins for a fast start: {@code RepackPlugins DIR}. Entries are stored, because the JVM compares each class file with its cached
 * copy and would have to inflate it first. Signatures go, because the JVM caches no signed class of the framework; the release is signed as a whole.
 */
final class RepackPlugins {
	/** Large, and not read during a start. */
	private static final Pattern LEFT_ALONE = Pattern.compile("(com\\.ibm\\.icu|bc(prov|pg|util)|com\\.sun\\.jna).*");
	private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]*\\.(SF|RSA|DSA|EC)");

	private RepackPlugins() {
	}

	public static void main(String[] args) throws IOException {
		try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(args[0]), "*.jar")) {
			for (Path jar : jars) {
				if (!LEFT_ALONE.matcher(jar.getFileName().toString()).matches()) {
					Path repacked = jar.getParent().resolveSibling("repacked.tmp");
					repack(jar, repacked);
					Files.move(repacked, jar, StandardCopyOption.REPLACE_EXISTING);
				}
			}
		}
	}

	private static void repack(Path from, Path to) throws IOException {
		try (ZipFile in = new ZipFile(from.toFile()); ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
			for (ZipEntry entry : Collections.list(in.entries())) {
				if (!SIGNATURE.matcher(entry.getName()).matches()) {
					byte[] content = in.getInputStream(entry).readAllBytes();
					store(out, entry, entry.getName().equals(JarFile.MANIFEST_NAME) ? withoutDigests(content) : content);
				}
			}
		}
	}

	private static byte[] withoutDigests(byte[] content) throws IOException {
		Manifest manifest = new Manifest(new ByteArrayInputStream(content));
		manifest.getEntries().values().removeIf(section -> section.keySet().stream().allMatch(name -> name.toString().endsWith("-Digest")));
		ByteArrayOutputStream rest = new ByteArrayOutputStream();
		manifest.write(rest);
		return rest.toByteArray();
	}

	private static void store(ZipOutputStream out, ZipEntry original, byte[] content) throws IOException {
		CRC32 sum = new CRC32();
		sum.update(content);
		ZipEntry entry = new ZipEntry(original.getName());
		entry.setMethod(ZipEntry.STORED);
		entry.setSize(content.length);
		entry.setCrc(sum.getValue());
		entry.setTime(original.getTime());
		out.putNextEntry(entry);
		out.write(content);
	}
}
