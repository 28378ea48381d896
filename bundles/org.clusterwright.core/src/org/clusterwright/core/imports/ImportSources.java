package org.clusterwright.core.imports;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.stacks.NativeFormats;

/** Reads a local source: a file of any name, a folder or an archive. An operand is {@code SOURCE} or {@code NODE=SOURCE}. {@link SshSource} reads running nodes. */
public final class ImportSources {
	private static final Pattern NAMED = Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]*)=(.+)");
	/** XML, three words before the first slash, or a pair after a space. */
	private static final Pattern CONTENT = Pattern.compile("<|(?:[^\\s/\\\\]++\\s++){2}|\\S++\\s[^=]*+=");

	private ImportSources() {
	}

	/** The file or folder that an operand names. */
	public static Path path(String operand) {
		return Path.of(location(operand));
	}

	/** Whether an operand names a file or folder. On Windows, an address or a pasted text is not even a path. */
	public static boolean exists(String operand) {
		return new File(location(operand)).exists();
	}

	public static Optional<String> node(String operand) {
		Matcher named = NAMED.matcher(operand);
		return named.matches() && !new File(operand).exists() ? Optional.of(named.group(1)) : Optional.empty();
	}

	static String location(String operand) {
		return node(operand).map(n -> operand.substring(n.length() + 1)).orElse(operand);
	}

	/**
	 * Interrupting the thread cancels.
	 *
	 * @throws IOException with a message for the user if the source cannot be read
	 */
	public static List<FoundFile> read(String operand) throws IOException {
		return read(operand, name -> { });
	}

	/** @param seen gets the name of every file that is met in a folder or archive */
	public static List<FoundFile> read(String operand, Consumer<String> seen) throws IOException {
		Path source = path(operand);
		SourceTree tree = new SourceTree(source.toString(), node(operand));
		tree.tell(seen);
		if (operand.isEmpty() || !Files.exists(source)) {
			throw new IOException(operand.isEmpty() ? "a source has no name" : source + " does not exist");
		}
		if (Files.isDirectory(source)) {
			FolderSource.read(source, tree);
			return tree.files();
		}
		if (!Files.isRegularFile(source)) {
			throw new IOException(source + " is neither a file nor a folder");
		}
		byte[] content;
		try (InputStream in = Files.newInputStream(source)) {
			content = tree.read(in);
		}
		content = ArchiveSource.isArchive(content) ? ArchiveSource.compressedCib(source, tree).orElse(content)
				: content;
		if (ArchiveSource.isArchive(content)) {
			ArchiveSource.read(source, "", tree);
			return tree.files();
		}
		return single(source.toString(), source.toAbsolutePath().toString(), node(operand), content, tree);
	}

	/** Reads one file that has no path: standard input, or the clipboard. {@code name} stands for it in messages. */
	public static List<FoundFile> read(String name, Optional<String> node, InputStream in) throws IOException {
		SourceTree tree = new SourceTree(name, node);
		byte[] content = tree.read(in);
		if (content.length == 0 || ArchiveSource.isArchive(content)) {
			throw new IOException(name + (content.length == 0 ? " is empty" : " is an archive; name its file instead"));
		}
		return single(name, "/" + name, node, content, tree);
	}

	/** The XML of a saved CIB with its status, compressed or not, without what a terminal has put around it. */
	public static String cib(String name, InputStream in) throws IOException {
		byte[] content;
		try {
			content = ArchiveSource.decompressed(new BufferedInputStream(in)).readNBytes(2 * LargeCib.MAX_BYTES + 1);
		} catch (IOException | IllegalArgumentException e) {
			throw new IOException(name + " cannot be read or unpacked: " + e.getMessage(), e);
		}
		if (content.length > 2 * LargeCib.MAX_BYTES || ArchiveSource.isArchive(content)) {
			throw new IOException(name + (ArchiveSource.isArchive(content) ? " is an archive; unpack its cib.xml"
					: " is larger than the limit of " + (LargeCib.MAX_BYTES >> 19) + " MiB"));
		}
		String text = text(name, content);
		int end = text.indexOf("</cib>");
		return end < 0 ? text : text.substring(Math.clamp(text.indexOf("<cib"), 0, end), end + "</cib>".length());
	}

	private static String text(String source, byte[] content) throws IOException {
		try {
			return SourceText.of(content);
		} catch (IOException e) {
			throw new IOException(source + ": " + e.getMessage(), e);
		}
	}

	/** Whether an import would read a file: one of a format that it knows, or the text of pcs or crmsh. */
	public static boolean isConfiguration(FoundFile file) {
		return TextSources.isText(file) || NativeFormats.importable().stream()
				.anyMatch(format -> (file.alone() || format.wants(file.path())) && format.recognises(file));
	}

	/** Whether an operand is {@code -} or {@code NODE=-}. */
	public static boolean isStandardInput(String operand) {
		return location(operand).equals("-");
	}

	/** Whether what was entered as a source is the configuration itself, which may have passwords. */
	public static boolean isContent(String entered) {
		String text = entered.strip();
		return text.lines().count() > 1 || CONTENT.matcher(text).lookingAt() && !new File(text).exists();
	}

	private static List<FoundFile> single(String source, String path, Optional<String> node, byte[] content,
			SourceTree tree) throws IOException {
		Optional<String> tooLarge = SourceTree.whyTooLarge(content);
		if (tooLarge.isPresent()) {
			throw new IOException(source + " is " + tooLarge.get());
		}
		FoundFile file = new FoundFile(source, path, node, text(source, content), true);
		return !tree.hasSkippedStatus() ? List.of(file) : List.of(file,
				new FoundFile(file.name() + " (status)", file.path(), file.node(), "", true, file.root(), Optional.of(LargeCib.STATUS_SKIPPED)));
	}
}
