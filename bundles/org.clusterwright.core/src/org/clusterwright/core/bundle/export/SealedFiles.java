package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.core.bundle.BundleEntry;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.model.catalog.StackName;

/**
 * Takes the files with keys and passwords out of a bundle, and into one sealed file. Each leaves a note in its place,
 * so that the bundle can be checked without the passphrase, and has no checksum against which to try passwords.
 */
record SealedFiles(SecretSeal seal, long time) {
	static final String FILE = "files.gpg";
	/** In bytes. Nothing tells a bare password or a random key from other content, so all small files are sealed. */
	private static final long SMALL = 16 << 10;
	/** In bytes. Sealed files are kept in memory, here and on the nodes. */
	private static final long LARGEST = 8 << 20;
	private static final int LINE_LENGTH = 76;

	static boolean takes(CollectedItems collected, BundleEntry entry) {
		return entry.path().startsWith(SuppliedFile.DIRECTORY + "/")
				&& (entry.size() <= SMALL || collected.contentOf(entry.path()).isSecret());
	}

	/** The sealed file, and the note for each of these, by their paths. */
	Map<String, BundleEntry> replace(List<BundleEntry> plain) throws IOException {
		Map<String, BundleEntry> entries = new LinkedHashMap<>();
		if (plain.isEmpty()) {
			return entries;
		}
		List<String> lines = new ArrayList<>();
		for (BundleEntry entry : plain) {
			if (entry.size() > LARGEST) {
				throw new IOException(entry.path() + " holds a key or a password, but is too large to be sealed, at "
						+ "over " + (LARGEST >> 20) + " MiB. Take it out of the folder, and carry it encrypted");
			}
			lines.add(entry.path() + "\t" + Base64.getEncoder().encodeToString(bytes(entry)) + "\n");
		}
		BundleEntry sealed = whole(FILE, String.join("", lines));
		entries.put(FILE, sealed);
		// The scripts tell one export from another by the sums in MANIFEST.
		String note = "# This file is sealed in " + FILE + ", whose SHA-256 is " + sealed.sha256() + ".\n";
		plain.forEach(entry -> entries.put(entry.path(), BundleEntry.of(entry.path(), entry.mode(), note)));
		return entries;
	}

	/** A text that {@code gpg -d} prints. */
	BundleEntry whole(String path, String text) throws IOException {
		return BundleEntry.of(path, BundleContents.PRIVATE, seal.seal(text.getBytes(StandardCharsets.UTF_8), time));
	}

	/** People run a step themselves, so it has to open itself. */
	BundleEntry step(StackName stack, BundleEntry plain) throws IOException {
		String sealed = Base64.getMimeEncoder(LINE_LENGTH, new byte[] { '\n' })
				.encodeToString(seal.seal(bytes(plain), time));
		return BundleEntry.of(plain.path(), plain.mode(),
				BundleScripts.text(stack, "sealed-step.sh").replace("@SEALED@", sealed));
	}

	private static byte[] bytes(BundleEntry entry) throws IOException {
		return switch (entry.content()) {
			case BundleEntry.Content.Bytes content -> content.bytes();
			case BundleEntry.Content.OnDisk content -> {
				byte[] bytes = Files.readAllBytes(content.file());
				if (!BundleEntry.of(entry.path(), entry.mode(), bytes).sha256().equals(entry.sha256())) {
					throw new IOException(content.file() + " changed while it was being read");
				}
				yield bytes;
			}
		};
	}
}
