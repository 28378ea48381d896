package org.clusterwright.apply.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.core.bundle.export.SecretSeal;
import org.clusterwright.core.files.UntrustedTar;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.remote.local.LocalFiles;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;

/** A backup as a tar archive in an OpenPGP message, so that gpg and tar open it too. */
public final class BackupFile {
	/** In bytes. A backup is kept in memory, also on a node. */
	static final long LARGEST = 32 << 20;

	private static final int FORMAT_VERSION = 1;
	private static final String INDEX = "backup.json";
	private static final String DESIGN = "design.cluster";
	private static final String SECRETS = "secrets";
	private static final String CIB = "cib.xml";
	private static final String FILES = "files/%s.tar";
	private static final String SETTINGS = "settings/%s.tar";
	private static final String HISTORY = "history/";
	private static final Pattern HISTORY_FILE = Pattern
			.compile(HISTORY + "(journal|jobs|actions)/\\d{6}/(entry\\.json|design\\.cluster)");

	/** The maps have the saved paths, by node. */
	private record Index(int formatVersion, String cluster, String taken, List<String> accounts,
			Map<String, List<String>> files, Map<String, List<String>> settings) {
	}

	private BackupFile() {
	}

	/** A name that sorts by time, and that FAT accepts. */
	public static String usualName(String cluster, Instant time) {
		return cluster + LocalDateTime.ofInstant(time, ZoneOffset.UTC)
				.format(DateTimeFormatter.ofPattern("-uuuuMMdd-HHmmss")) + ".tar.gpg";
	}

	/** @throws IOException if the file is there already, since that may be the only backup that works */
	public static void requireNew(Path file) throws IOException {
		if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
			throw new IOException(file + " exists already, and a backup replaces no file");
		} else if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
			throw new IOException(file.toAbsolutePath().getParent() + " is not a folder");
		}
	}

	/** The file gets its name only when it has been read back. */
	public static void write(Backup backup, Path file, String passphrase) throws IOException {
		byte[] sealed;
		try {
			sealed = SecretSeal.of(SecretSource.NONE, passphrase).seal(archive(backup),
					Instant.parse(backup.taken()).getEpochSecond());
		} catch (IllegalArgumentException e) {
			throw new IOException(e.getMessage(), e);
		}
		if (sealed.length > LARGEST) {
			throw new IOException("the backup would be larger than " + (LARGEST >> 20) + " MiB; leave out large files "
					+ "with --leave-files");
		}
		LocalFiles files = LocalFiles.of(file);
		Path part = files.createPrivateBeside(file);
		try {
			Files.write(part, sealed);
			files.flush(part);
			read(part, passphrase);
			requireNew(file);
			Files.move(part, file);
			files.flush(file.toAbsolutePath().getParent());
		} finally {
			Files.deleteIfExists(part);
		}
	}

	private static byte[] archive(Backup backup) throws IOException {
		Map<String, byte[]> entries = new LinkedHashMap<>();
		entries.put(INDEX, new Gson().toJson(new Index(FORMAT_VERSION, backup.cluster(), backup.taken(),
				backup.accounts(), paths(backup.files()), paths(backup.settings()))).getBytes(UTF_8));
		entries.put(DESIGN, backup.design().getBytes(UTF_8));
		entries.put(SECRETS, SecretFile.format(new TreeMap<>(backup.secrets())).getBytes(UTF_8));
		entries.put(CIB, backup.cib().getBytes(UTF_8));
		backup.files().forEach((node, own) -> entries.put(FILES.formatted(node), own.archive()));
		backup.settings().forEach((node, own) -> entries.put(SETTINGS.formatted(node), own.archive()));
		backup.history().forEach((path, text) -> entries.put(HISTORY + path, text.getBytes(UTF_8)));

		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, UTF_8.name())) {
			tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
			for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
				TarArchiveEntry header = new TarArchiveEntry(entry.getKey());
				header.setMode(LocalFiles.PRIVATE);
				header.setSize(entry.getValue().length);
				tar.putArchiveEntry(header);
				tar.write(entry.getValue());
				tar.closeArchiveEntry();
			}
		}
		return bytes.toByteArray();
	}

	private static Map<String, List<String>> paths(Map<String, Backup.NodeFiles> files) {
		Map<String, List<String>> paths = new TreeMap<>();
		files.forEach((node, own) -> paths.put(node, own.paths()));
		return paths;
	}

	/** @throws IOException with a message for the user, unless the passphrase is right and the backup is whole */
	public static Backup read(Path file, String passphrase) throws IOException {
		if (Files.size(file) > LARGEST) {
			throw notABackup(file, null);
		}
		Map<String, byte[]> entries = entries(file, SecretSeal.open(file, passphrase));
		Index index;
		try {
			index = new Gson().fromJson(text(file, entries, INDEX), Index.class);
		} catch (JsonParseException e) {
			throw notABackup(file, e);
		}
		if (index != null && index.formatVersion() > FORMAT_VERSION) {
			throw new IOException(file + " is from a later version of Clusterwright; restore it with that");
		} else if (index == null || index.accounts() == null) {
			throw notABackup(file, null);
		}
		SortedMap<String, String> history = new TreeMap<>();
		for (String name : entries.keySet()) {
			if (HISTORY_FILE.matcher(name).matches()) {
				history.put(name.substring(HISTORY.length()), text(file, entries, name));
			}
		}
		return new Backup(index.cluster(), index.taken(), text(file, entries, DESIGN),
				SecretFile.of(file, text(file, entries, SECRETS)).values(), text(file, entries, CIB), index.accounts(),
				archives(file, entries, FILES, index.files()), archives(file, entries, SETTINGS, index.settings()),
				history);
	}

	private static SortedMap<String, Backup.NodeFiles> archives(Path file, Map<String, byte[]> entries, String name,
			Map<String, List<String>> paths) throws IOException {
		if (paths == null || paths.isEmpty()) {
			throw notABackup(file, null);
		}
		SortedMap<String, Backup.NodeFiles> archives = new TreeMap<>();
		for (String node : paths.keySet()) {
			archives.put(node, new Backup.NodeFiles(paths.get(node), bytes(file, entries, name.formatted(node))));
		}
		return archives;
	}

	private static Map<String, byte[]> entries(Path file, byte[] archive) throws IOException {
		Map<String, byte[]> entries = new LinkedHashMap<>();
		try (UntrustedTar tar = new UntrustedTar(new ByteArrayInputStream(archive))) {
			for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
				entries.put(entry.getName(), tar.readAllBytes());
			}
		} catch (IOException e) {
			throw notABackup(file, e);
		}
		return entries;
	}

	private static String text(Path file, Map<String, byte[]> entries, String name) throws IOException {
		return new String(bytes(file, entries, name), UTF_8);
	}

	private static byte[] bytes(Path file, Map<String, byte[]> entries, String name) throws IOException {
		if (!entries.containsKey(name)) {
			throw notABackup(file, null);
		}
		return entries.get(name);
	}

	private static IOException notABackup(Path file, Exception cause) {
		return new IOException(file + " is not a backup of a cluster", cause);
	}
}
