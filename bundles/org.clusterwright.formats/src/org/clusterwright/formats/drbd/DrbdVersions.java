package org.clusterwright.formats.drbd;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.clusterwright.model.effective.DrbdDialect;

/** Tells DRBD 8.4 and 9 apart by what a file says. */
final class DrbdVersions {
	private static final Set<String> CONNECTIONS = Set.of("connection", "connection-mesh");

	private DrbdVersions() {
	}

	/** Absent if either version reads the file. */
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
