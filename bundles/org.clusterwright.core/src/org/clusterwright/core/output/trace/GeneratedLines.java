package org.clusterwright.core.output.trace;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.Origin;

/** What a part of the design makes: lines of native files, for each file that has any. */
public final class GeneratedLines {
	public static final GeneratedLines NOTHING = new GeneratedLines(new IdentityHashMap<>(), new IdentityHashMap<>());

	/** A line, counted from 0. It is {@code direct} when the part says something of it, and not only has a share in a derived value or a default. */
	public record Line(int number, boolean direct) {
	}

	private final Map<NativeFile, List<Line>> files;
	private final Map<NativeFile, Origin> origins;

	GeneratedLines(Map<NativeFile, List<Line>> files, Map<NativeFile, Origin> origins) {
		this.files = files;
		this.origins = origins;
	}

	public boolean isEmpty() {
		return files.isEmpty();
	}

	/** The files with any line. A cluster-wide file is one object for all nodes. */
	public Set<NativeFile> files() {
		return files.keySet();
	}

	/** In the order of the file. */
	public List<Line> lines(NativeFile file) {
		return files.getOrDefault(file, List.of());
	}

	/** The origin of the first text that the part makes in a file; of a direct one if there is any. */
	public Optional<Origin> firstOrigin(NativeFile file) {
		return Optional.ofNullable(origins.get(file));
	}

	/** Gathers lines in the order of files and spans; a line is direct when one of its spans is. */
	static final class Gathering {
		private final Map<NativeFile, List<Line>> files = new IdentityHashMap<>();
		private final Map<NativeFile, Origin> origins = new IdentityHashMap<>();
		private final Map<NativeFile, Origin> directOrigins = new IdentityHashMap<>();

		void add(NativeFile file, int first, int last, boolean direct, Origin origin) {
			(direct ? directOrigins : origins).putIfAbsent(file, origin);
			List<Line> lines = files.computeIfAbsent(file, f -> new ArrayList<>());
			for (int line = first; line <= last; line++) {
				int end = lines.size() - 1;
				if (end >= 0 && lines.get(end).number() == line) {
					if (direct && !lines.get(end).direct()) {
						lines.set(end, new Line(line, true));
					}
				} else {
					lines.add(new Line(line, direct));
				}
			}
		}

		GeneratedLines finish() {
			origins.putAll(directOrigins);
			return files.isEmpty() ? NOTHING : new GeneratedLines(files, origins);
		}
	}
}
