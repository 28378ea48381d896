package org.clusterwright.core.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Arrays;
import java.util.Optional;

import org.clusterwright.remote.local.LocalFiles;

/**
 * A document or picture that is made anew again and again. What somebody wrote into it meanwhile, results into a test plan say, is kept beside it. The file itself remembers what was written
 * (an extended attribute with its sum); one that does not is taken for the user's.
 */
public final class OutputFile {
	private static final String SUM = "clusterwright.sha256";

	private OutputFile() {
	}

	/** @return where the former content is now, when it was not as it had been written */
	public static Optional<Path> write(Path file, byte[] content) throws IOException {
		if (Files.exists(file) && !Files.isRegularFile(file)) {
			FileReplacement.put(file, content);
			return Optional.empty();
		}
		Optional<Path> kept = Optional.empty();
		if (Files.exists(file)) {
			LocalFiles.of(file).requireReplaceable(file);
			byte[] before = Files.readAllBytes(file);
			if (before.length > 0 && !Arrays.equals(before, content) && !Sha256.of(before).equals(sum(file))) {
				kept = Optional.of(Files.copy(file.toRealPath(), free(file.toRealPath()), StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS));
			}
			FileReplacement.write(file, now -> Arrays.equals(now, before), content);
		} else {
			FileReplacement.put(file, content);
		}
		remember(file, Sha256.of(content));
		return kept;
	}

	private static Path free(Path file) {
		Path name = file.resolveSibling(file.getFileName() + "~");
		for (int i = 2; Files.exists(name); i++) {
			name = file.resolveSibling(file.getFileName() + "~" + i);
		}
		return name;
	}

	private static String sum(Path file) {
		try {
			UserDefinedFileAttributeView view = attributes(file);
			ByteBuffer sum = ByteBuffer.allocate(view.size(SUM));
			view.read(SUM, sum);
			return new String(sum.array(), StandardCharsets.US_ASCII);
		} catch (IOException e) {
			return "";
		}
	}

	private static void remember(Path file, String sum) {
		try {
			attributes(file).write(SUM, StandardCharsets.US_ASCII.encode(sum));
		} catch (IOException e) {
			// The file system keeps no such attributes; then the next run keeps this content.
		}
	}

	private static UserDefinedFileAttributeView attributes(Path file) throws IOException {
		UserDefinedFileAttributeView view = Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
		if (view == null) {
			throw new IOException("no extended attributes here");
		}
		return view;
	}
}
