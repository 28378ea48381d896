package org.clusterwright.formats.drbd;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.effective.DrbdDialect;

/** Tells the versions of DRBD apart by what a file says. */
public final class DrbdVersions {
	private static final Set<String> CONNECTIONS = Set.of("connection", "connection-mesh");
	private static final Pattern SINCE_8_4 = Pattern.compile("\\S+ (?:volume|options)\\b.*|global udev-always-use-vnr|(?:net|disk) \\S+ (?:yes|no)"
			+ "|net (?:protocol|verify-alg|csums-|use-rle|socket-check).*|disk (?:resync-|c-|al-|read-balancing|rs-discard).*");

	private DrbdVersions() {
	}

	/** The oldest version that reads all DRBD files among these. */
	public static DrbdDialect oldestFor(List<FoundFile> files) {
		DrbdConf format = new DrbdConf();
		List<DrbdFileTree> pieces = files.stream().filter(f -> (f.alone() || format.wants(f.path())) && !DrbdImport.isHuge(f) && format.recognises(f))
				.map(FoundFile::text).distinct().flatMap(text -> new DrbdParser().read(text).tree().stream()).limit(DrbdImport.MOST_SECTIONS).toList();
		return required(pieces).filter(DrbdDialect::hasMesh).orElseGet(() -> pieces.stream().anyMatch(DrbdVersions::needs84) ? DrbdDialect.V8_4 : DrbdDialect.V8_3);
	}

	private static boolean needs84(DrbdFileTree piece) {
		return piece instanceof DrbdFileTree.Section section
				&& section.body().stream().anyMatch(p -> SINCE_8_4.matcher(section.key() + " " + DrbdFileTree.text(p.words())).matches() || needs84(p));
	}

	/** Chooses between 8.4 and 9; absent if either version reads the file. */
	static Optional<DrbdDialect> required(List<DrbdFileTree> file) {
		return file.stream().flatMap(piece -> required("", piece)).max(Comparator.naturalOrder());
	}

	private static Stream<DrbdDialect> required(String section, DrbdFileTree piece) {
		if (CONNECTIONS.contains(piece.key()) || DrbdDialect.V8_4.predates(piece.key())) {
			return Stream.of(DrbdDialect.V9);
		}
		return switch (piece) {
			case DrbdFileTree.Section inner -> inner.body().stream().flatMap(p -> required(inner.key(), p));
			case DrbdFileTree.Entry e when e.key().equals("fencing") -> Stream.of(section.equals("net") ? DrbdDialect.V9 : DrbdDialect.V8_4);
			case DrbdFileTree.Entry e when e.value().contains("fence-peer.9.sh") -> Stream.of(DrbdDialect.V9);
			case DrbdFileTree.Entry e when section.equals("syncer") && e.key().equals("rate") -> Stream.of(DrbdDialect.V8_4);
			default -> Stream.empty();
		};
	}
}
