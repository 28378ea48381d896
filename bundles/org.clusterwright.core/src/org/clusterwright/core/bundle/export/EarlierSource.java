package org.clusterwright.core.bundle.export;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.bundle.Bundle;
import org.clusterwright.core.bundle.BundleArchive;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.TextLimits;
import org.clusterwright.model.cib.ParameterDigests;
import org.clusterwright.model.text.LineEnds;

/** Finds the design that a change starts from. It reads archives, so it is not for the UI thread. */
public final class EarlierSource {
	private static final String SUFFIX = ".cluster";
	private static final Pattern DESIGN_IN_SUMS = Pattern.compile("(?m)^[0-9a-f]{64}  ([^/\n]+\\.cluster)$");

	private EarlierSource() {
	}

	/**
	 * @param path a design, a bundle in any format, the folder of an export, or one with a folder for each version
	 * @throws IOException with a message for the user
	 */
	public static ParsedDesign read(Path path, ClusterLanguage language) throws IOException {
		ParsedDesign design = language.validate(text(path));
		if (design.root().isEmpty()) {
			throw new IOException("the design in " + path + " cannot be read");
		}
		return design;
	}

	/** Whether a text from a bundle is that design. A bundle's copy has plain line ends, and no sums of passwords. */
	public static boolean isSame(String earlier, ParsedDesign design) {
		String text = LineEnds.plain(earlier);
		return text.equals(LineEnds.plain(design.text()))
				|| text.equals(LineEnds.plain(ParameterDigests.blanked(design.root().orElseThrow(), design.text())));
	}

	/** Whether a change can start from that path. */
	public static boolean hasDesign(Path path) {
		try {
			text(path);
			return true;
		} catch (IOException e) {
			// Nothing was exported yet, or it is gone.
			return false;
		}
	}

	private static String text(Path path) throws IOException {
		if (!Files.exists(path)) {
			throw new IOException(path + " does not exist");
		}
		if (Files.isRegularFile(path) && path.toString().endsWith(SUFFIX)) {
			try (InputStream in = Files.newInputStream(path)) {
				byte[] bytes = in.readNBytes(TextLimits.MAX_BYTES + 1);
				if (TextLimits.decode(bytes) instanceof TextLimits.Decoded.Text text) {
					return text.text();
				}
			}
			throw new IOException(path + " is not a design");
		}
		String reason = "";
		for (Path bundle : bundles(path)) {
			try {
				Optional<String> text = designIn(bundle);
				if (text.isPresent()) {
					return text.get();
				}
			} catch (IOException e) {
				// Another bundle of the same export may be intact.
				reason = " (" + IoMessages.of(e) + ")";
			}
		}
		throw new IOException("there is no design in " + path + reason + ". Choose a bundle or a .cluster file");
	}

	private static List<Path> bundles(Path path) throws IOException {
		if (!Files.isDirectory(path) || Files.exists(path.resolve(Bundle.SUMS))) {
			return List.of(path);
		}
		try (Stream<Path> entries = Files.list(new VersionFolders(path).newest())) {
			return entries.filter(EarlierSource::isBundle)
					.sorted(Comparator.comparingLong((Path entry) -> entry.toFile().lastModified()).reversed())
					.toList();
		}
	}

	private static boolean isBundle(Path entry) {
		String name = entry.getFileName().toString();
		return !name.startsWith(".") && (Files.isDirectory(entry) || Files.isRegularFile(entry)
				&& (name.endsWith(BundleFormat.TAR_GZ.suffix()) || name.endsWith(BundleFormat.RPM.suffix())));
	}

	/** The design may have been renamed since, so the bundle's own list says what it was called. */
	private static Optional<String> designIn(Path bundle) throws IOException {
		String sums = BundleArchive.text(bundle, Bundle.SUMS).orElse("");
		if (sums.contains(SUFFIX + ".gpg\n") && !DESIGN_IN_SUMS.matcher(sums).find()) {
			throw new IOException("its copy is sealed; gpg -d decrypts the bundle's file *.cluster.gpg");
		}
		Matcher name = DESIGN_IN_SUMS.matcher(sums);
		return name.find() ? BundleArchive.text(bundle, name.group(1)) : Optional.empty();
	}
}
