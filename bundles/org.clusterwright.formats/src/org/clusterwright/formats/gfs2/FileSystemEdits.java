package org.clusterwright.formats.gfs2;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.formats.lvm.CommandOptions;
import org.clusterwright.model.design.LogicalVolume;

/** Edits of the options of mkfs and of the line for fstab in the steps. Other edits are led back by the trace. */
record FileSystemEdits(TracedText content) {
	List<DesignChange> ways(NativeDiff difference) {
		if (!(difference instanceof NativeDiff.Changed changed)) {
			return List.of();
		}
		return volume(changed.before()).flatMap(volume -> options(changed.before()).flatMap(was -> options(changed.after()).filter(is -> !is.equals(was))
				.map(is -> new DesignChange(Reach.HERE, DesignWords.title(volume) + ": " + describe(was, is), () -> CommandOptions.update(volume, was, is))))).stream().toList();
	}

	private Optional<LogicalVolume> volume(NativeLine line) {
		return content.spans().stream().filter(s -> s.start() >= line.offset() && s.start() < line.offset() + line.length()).map(s -> s.origin().element())
				.filter(LogicalVolume.class::isInstance).map(LogicalVolume.class::cast).findFirst();
	}

	/** Mount options are taken as typed, even those that mount(8) would assume. They are the last word before {@code >> /etc/fstab}. */
	private static Optional<Map<String, String>> options(NativeLine line) {
		return FoundFileSystem.command(new TableLine(0, line.source()), "")
				.map(f -> f.point().isEmpty() ? f.settings() : Map.of(FoundFileSystem.OPTIONS, f.line().words().reversed().get(2)));
	}

	private static String describe(Map<String, String> was, Map<String, String> is) {
		return Stream.concat(was.keySet().stream(), is.keySet().stream()).distinct().filter(key -> !Objects.equals(was.get(key), is.get(key)))
				.map(key -> is.containsKey(key) ? key + " " + is.get(key) : "remove " + key).collect(Collectors.joining(", "));
	}
}
